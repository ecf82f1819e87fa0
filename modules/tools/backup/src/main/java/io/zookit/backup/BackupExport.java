package io.zookit.backup;

import io.zookit.model.Acl;
import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Writes a backup file from znodes in memory. */
public final class BackupExport {
    private static final String SOURCE = "history";

    private BackupExport() {}

    /**
     * Writes the file, replacing an existing one.
     *
     * @param zxid the last transaction that the znodes reflect
     * @param znodes a subtree: its root first, and parents before their children
     * @param ancestorAcls the ACL of each ancestor below the root, by path
     * @param progress runs after each znode
     */
    public static BackupSummary write(
            Path file,
            long zxid,
            long timeMillis,
            List<SavedZnode> znodes,
            Map<String, List<Acl>> ancestorAcls,
            Runnable progress)
            throws IOException {
        String top = znodes.get(0).path();
        List<List<Acl>> acls = AncestorAcls.pathsAbove(top).stream()
                .map(path -> ancestorAcls.getOrDefault(path, List.of()))
                .toList();
        Header header = new Header(zxid, timeMillis, SOURCE, top, new AncestorAcls(top, acls));
        try (BackupWriter writer = new BackupWriter(file, header)) {
            for (SavedZnode znode : znodes) {
                writer.write(znode);
                progress.run();
            }
            return writer.finish();
        }
    }
}
