package io.zookit.history;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Collects the newest znode changes that a history query finds, up to a maximum count and total size. Older changes are
 * dropped one whole transaction at a time, so a follow-up query can continue just before the oldest zxid that was kept.
 * A transaction is truncated only if it exceeds the limits by itself.
 */
public final class NewestChanges implements HistoryQueries.Listener {
    /** The estimated size of one change in a response. */
    private static final int CHANGE_BYTES = 1024;

    private final int countMax;
    private final long bytesMax;
    private final Deque<ZnodeChange> changes = new ArrayDeque<>();
    private long bytes;
    private boolean hasOlder;
    private long cutZxid = -1;
    private long cutChanges;

    /** Creates an empty list. The newest change is kept regardless of its size. */
    public NewestChanges(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    @Override
    public void change(ZnodeChange change) {
        changes.add(change);
        bytes += bytes(change);
        while (changes.size() > 1 && (changes.size() > countMax || bytes > bytesMax)) {
            long oldest = changes.getFirst().header().zxid();
            if (oldest == change.header().zxid()) {
                cutChanges = oldest == cutZxid ? cutChanges + 1 : 1;
                cutZxid = oldest;
                bytes -= bytes(changes.removeFirst());
            } else {
                hasOlder = true;
                cutChanges = 0;
                while (changes.getFirst().header().zxid() == oldest) {
                    bytes -= bytes(changes.removeFirst());
                }
            }
        }
    }

    private static long bytes(ZnodeChange change) {
        PastZnode before = change.before();
        PastZnode after = change.after();
        return CHANGE_BYTES + (before == null ? 0 : before.heapBytes()) + (after == null ? 0 : after.heapBytes());
    }

    /** Returns the changes, oldest first. */
    public List<ZnodeChange> changes() {
        return List.copyOf(changes);
    }

    /** Returns whether older transactions were dropped. */
    public boolean hasOlder() {
        return hasOlder;
    }

    /** Returns the number of changes that are missing from the oldest transaction that was kept. */
    public long omittedOfTransaction() {
        return cutChanges;
    }
}
