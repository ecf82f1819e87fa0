package io.zookit.history;

import io.zookit.wire.LoggedTxn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A run of consecutive changes, and the znodes that a replay must hold to report them. Other znodes of the subtree take no memory.
 *
 * <p>A window may end within a transaction. A closeSession that does not list its znodes is divided by the hashes of their paths.
 */
final class ChangeWindow {
    /** The assumed size of a znode, without its path. */
    private static final int ZNODE_BYTES = 512;

    /** The number of parts of a closeSession without a list. Each counts as one byte, because the session may have had no znode. */
    private static final int BUCKETS = 4096;

    /** The charge for a further change of a znode. It limits how far the log is read ahead, because a response may need only the first changes. */
    private static final int REPEAT_BYTES = 32;

    /** @param index the number of earlier changes of the transaction, or the bucket */
    record Position(long zxid, int index) {
        static Position inUnlistedClose(long zxid, String path) {
            return new Position(zxid, Math.floorMod(path.hashCode(), BUCKETS));
        }

        boolean precedes(Position other) {
            return zxid < other.zxid || (zxid == other.zxid && index < other.index);
        }
    }

    private final Position start;
    private final Set<String> paths = new HashSet<>();
    private final Map<Long, Long> closeZxids = new HashMap<>();

    /** The first position after the window. */
    Position end = new Position(Long.MAX_VALUE, 0);

    /** The estimated memory for the window's znodes. */
    long bytes;

    /** Creates a window without an end. It needs no znode until transactions are added. */
    ChangeWindow(Position start) {
        this.start = start;
    }

    /** Adds the changes of the next transaction while their memory fits, and at least one. Throws {@link ArchivedLog.StopException} when it is full. */
    void add(LoggedTxn logged, Scope scope, long bytesMax) {
        long zxid = logged.header().zxid();
        int first = zxid == start.zxid() ? start.index() : 0;
        if (Writes.isUnlistedClose(logged.txn())) {
            int rest = BUCKETS - first;
            int taken = bytes + rest <= bytesMax ? rest : bytes > 0 ? 0 : Math.clamp(bytesMax, 1, rest);
            closeZxids.putIfAbsent(logged.header().sessionId(), zxid);
            bytes += taken;
            endIf(taken < rest, zxid, first + taken);
        }
        var changed = Writes.paths(logged.txn(), scope::contains);
        for (int index = first; index < changed.size(); index++) {
            String path = changed.get(index);
            long more = paths.contains(path) ? REPEAT_BYTES : ZNODE_BYTES + 2L * path.length();
            endIf(bytes > 0 && bytes + more > bytesMax, zxid, index);
            bytes += more;
            paths.add(path);
        }
    }

    private void endIf(boolean isFull, long zxid, int index) {
        if (isFull) {
            end = new Position(zxid, index);
            throw new ArchivedLog.StopException();
        }
    }

    boolean contains(Position position) {
        return !position.precedes(start) && position.precedes(end);
    }

    /** Returns whether a change of the window may concern a znode. */
    boolean needs(PastZnode znode) {
        Long closeZxid = znode.isEphemeral() ? closeZxids.get(znode.stat().ephemeralOwner()) : null;
        return paths.contains(znode.path())
                || (closeZxid != null && contains(Position.inUnlistedClose(closeZxid, znode.path())));
    }
}
