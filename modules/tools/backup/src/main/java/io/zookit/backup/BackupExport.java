package io.zookit.backup;

import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes a backup file from znodes in memory. */
public final class BackupExport {
    private static final String SOURCE = "history";

    private BackupExport() {}

    /**
     * Writes the file, replacing an existing one.
     *
     * @param zxid the last transaction that the znodes reflect
     * @param znodes a subtree: its root first, and parents before their children
     */
    public static BackupSummary write(Path file, long zxid, long timeMillis, List<SavedZnode> znodes)
            throws IOException {
        Header header = new Header(zxid, timeMillis, SOURCE, znodes.get(0).path());
        try (BackupWriter writer = new BackupWriter(file, header)) {
            for (SavedZnode znode : znodes) {
                writer.write(znode);
            }
            return writer.finish();
        }
    }
}
