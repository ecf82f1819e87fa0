package io.zookit.pipeline.stage.apply;

import io.zookit.monitoring.fourletter.ServerFacts.DigestAt;
import io.zookit.tree.DataTree;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Keeps the tree digest of every 128th zxid, for the {@code hash} command. Servers with the same history have the same entries.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class DigestLog {
    private static final long INTERVAL = 128;
    private static final int ENTRIES_MAX = 1024;

    private final boolean enabled;
    private final ArrayDeque<DigestAt> entries = new ArrayDeque<>();

    /** @param enabled whether the tree maintains a digest */
    public DigestLog(boolean enabled) {
        this.enabled = enabled;
    }

    void applied(long zxid, DataTree tree) {
        if (zxid % INTERVAL == 0 && enabled) {
            if (entries.size() == ENTRIES_MAX) {
                entries.poll();
            }
            entries.add(new DigestAt(zxid, tree.digest()));
        }
    }

    /** Returns the entries, oldest first. */
    public List<DigestAt> entries() {
        return List.copyOf(entries);
    }
}
