package io.zookit.history;

import io.zookit.model.Txn;
import io.zookit.wire.LoggedTxn;
import java.util.function.Supplier;

/**
 * A deletion that a query has selected, before its znodes are collected.
 *
 * @param root the queried path
 * @param mayBeginEarlier whether deletes of the same mistake may precede the part of the history that holds the deletion
 * @param precedesGap whether znodes of the subtree may have been deleted during a later gap
 */
record FoundDeletion(String root, Deletion deletion, Choice choice, boolean mayBeginEarlier, boolean precedesGap) {
    /** The time window before the deletion in which other deletes are reported, because they may belong to the same mistake. */
    static final long NEARBY_MILLIS = 10 * 60_000;

    /** How the deletion was selected. The names are part of the protocol. */
    enum Choice {
        /** The only deletion below the root. */
        ONLY,
        /** The last of several deletions. */
        LAST,
        /** The user has chosen it from a list. */
        LISTED,
        /** The deletes of all sessions within a range of zxids. */
        RANGE
    }

    static FoundDeletion of(Timeline timeline, String root, Deletion deletion, Choice choice) {
        if (choice == Choice.RANGE) {
            return new FoundDeletion(root, deletion, choice, false, false);
        }
        HistoryRange range = timeline.range();
        long start = range.fromZxid();
        boolean precedesGap = false;
        for (HistoryRange.Gap gap : range.gaps()) {
            start = gap.untilZxid() < deletion.firstZxid() ? gap.untilZxid() : start;
            precedesGap |= gap.afterZxid() >= deletion.lastZxid()
                    && traces(timeline, new Scope(root, true, true), gap.untilZxid())
                            .allowsDeleteAfter(gap.afterZxid());
        }
        LoggedTxn first = start == 0 ? null : timeline.log().firstAfter(start);
        boolean mayBeginEarlier = first != null
                && deletion.firstTime() - first.header().timeMillis() <= NEARBY_MILLIS
                && traces(timeline, new Scope(root, true, false), start).showsDelete();
        return new FoundDeletion(root, deletion, choice, mayBeginEarlier, precedesGap);
    }

    private static DeletionTraces traces(Timeline timeline, Scope scope, long zxid) {
        return timeline.replay(scope, zxid, zxid, () -> new DeletionTraces(scope));
    }

    /** Returns the znodes to replay. A listed deletion may be a small part of the queried subtree. */
    Scope scope() {
        return new Scope(choice == Choice.LISTED ? deletion.root() : root, true, true);
    }

    /** Passes the state before the deletion, its transactions and the nearby deletes to a new sink, and returns it. */
    <T extends StateSink> T replay(Timeline timeline, Supplier<T> sinks) {
        timeline.requireUnbroken(deletion.firstZxid(), deletion.lastZxid());
        T sink = timeline.replay(scope(), deletion.firstZxid() - 1, deletion.lastZxid(), sinks);
        if (choice == Choice.LAST) {
            replayNearby(timeline, sink);
        }
        return sink;
    }

    private void replayNearby(Timeline timeline, StateSink sink) {
        Scope scope = new Scope(root, true, false);
        long afterZxid = timeline.log()
                .crossings(deletion.firstTime() - NEARBY_MILLIS, timeline.lastZxid(), 1)
                .get(0);
        ClientDeletes deletes = new ClientDeletes();
        long[] creates = {0};
        timeline.log().replay(scope, 0, deletion.lastZxid(), logged -> {
            long zxid = logged.header().zxid();
            long sessionId = logged.header().sessionId();
            boolean isPartOfDeletion = zxid >= deletion.firstZxid() && sessionId == deletion.sessionId();
            deletes.begin(logged.txn(), sessionId);
            for (Txn write : Writes.of(logged.txn())) {
                String path = Writes.path(write);
                if (scope.contains(path)) {
                    creates[0] += RecoveryAdvice.isPersistentCreate(write) ? 1 : 0;
                    if (deletes.losesData(write, sessionId) && !isPartOfDeletion && zxid > afterZxid) {
                        sink.nearbyDelete(zxid, path, creates[0]);
                    }
                }
            }
        });
    }
}
