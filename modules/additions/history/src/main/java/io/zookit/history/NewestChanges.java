package io.zookit.history;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * Collects the newest znode changes that a history query finds, up to a maximum count and total size. Older changes are
 * dropped one whole transaction at a time, so a follow-up query can continue just before the oldest zxid that was kept.
 * A transaction is truncated only if it exceeds the limits by itself.
 */
final class NewestChanges implements HistoryQueries.Listener {
    /** The estimated size of one change in a response. */
    private static final int CHANGE_BYTES = 1024;

    private final int countMax;
    private final long bytesMax;
    private final Deque<ZnodeChange> changes = new ArrayDeque<>();
    private long bytes;
    private boolean hasOlder;
    private long cutChanges;

    /** Creates an empty list. The newest change is kept regardless of its size. */
    NewestChanges(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    /** Collects the newest changes in {@code (after, last]}, without replaying the transactions that would be dropped. */
    NewestChanges collect(Timeline timeline, Scope scope, long after, long last, QueryLimits limits) {
        long older = findOlderZxid(timeline, scope, after, last);
        new ChangeReplay(scope, limits, this).replay(timeline, older, last);
        hasOlder |= older > after && !changes.isEmpty();
        if (older > after && changes.isEmpty()) {
            // No readable snapshot precedes those changes, but an earlier span may have others.
            new ChangeReplay(scope, limits, this).replay(timeline, after, older);
        }
        return this;
    }

    /** Searches the log backwards for the newest transaction that would be dropped. Returns {@code after} if there is none. */
    private long findOlderZxid(Timeline timeline, Scope scope, long after, long last) {
        int missing = countMax + 1;
        for (Timeline.Span span : timeline.spans().reversed()) {
            long end = Math.min(last, span.last());
            for (long base : span.bases().headSet(end, false).reversed()) {
                // One zxid for each change. A larger transaction is truncated, and fills the list by itself.
                Deque<Long> zxids = new ArrayDeque<>();
                timeline.log().replay(scope, Math.max(base, after), end, logged -> {
                    int count = Math.min(
                            countMax,
                            Writes.paths(logged.txn(), scope::contains).size());
                    zxids.addAll(Collections.nCopies(count, logged.header().zxid()));
                    while (zxids.size() > countMax + 1) {
                        zxids.removeFirst();
                    }
                });
                if (zxids.size() >= missing) {
                    return List.copyOf(zxids).get(zxids.size() - missing);
                }
                missing -= zxids.size();
                end = base;
            }
        }
        return after;
    }

    @Override
    public void change(ZnodeChange change) {
        changes.add(change);
        bytes += bytes(change);
        while (changes.size() > 1 && (changes.size() > countMax || bytes > bytesMax)) {
            long oldest = changes.getFirst().header().zxid();
            if (oldest == change.header().zxid()) {
                cutChanges++;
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
    List<ZnodeChange> changes() {
        return List.copyOf(changes);
    }

    /** Returns whether older transactions were dropped. */
    boolean hasOlder() {
        return hasOlder;
    }

    /** Returns the number of changes that are missing from the oldest transaction that was kept. */
    long omittedOfTransaction() {
        return cutChanges;
    }
}
