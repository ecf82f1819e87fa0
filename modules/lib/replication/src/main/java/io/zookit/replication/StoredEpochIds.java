package io.zookit.replication;

import io.zookit.model.Zxid;
import io.zookit.wire.EpochIds;
import io.zookit.wire.MemberRecordStore;
import io.zookit.wire.Unsynced;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.HistoryOrigin;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the {@link EpochIds} at startup. The saved list is written late, and neither ZooKeeper nor a release before 2.0.0 updates
 * it. It therefore applies only up to the snapshot that it names, and only if the history still continues that snapshot. The log
 * supplies the later entries.
 *
 * @param snapshots their zxids
 * @param log returns the transaction with a zxid, if it can be read
 */
record StoredEpochIds(List<Long> snapshots, MemberRecordStore values, LongFunction<byte @Nullable []> log) {
    EpochIds of(History history, long origin) {
        if (values.unsynced() == Unsynced.DAMAGED) {
            // The data that the list describes is not available for a check.
            return values.epochIds();
        }
        EpochIds ids = saved(history, origin);
        List<Long> ends = history.epochEnds();
        for (int i = Math.max(0, ends.size() - EpochIds.COUNT_MAX); i < ends.size(); i++) {
            long first = Zxid.of(Zxid.epoch(ends.get(i)), 1);
            byte[] record = first > ids.newestZxid() && first >= history.afterZxid() ? log.apply(first) : null;
            if (record != null) {
                long logged = i == 0 ? history.afterZxid() : ends.get(i - 1);
                ids = ids.with(new EpochIds.Entry(Zxid.epoch(first), HistoryOrigin.of(record), before(first, logged)));
            }
        }
        return ids;
    }

    private EpochIds saved(History history, long origin) {
        for (long snapshot : snapshots) {
            if (snapshot >= history.afterZxid() && values.hasEpochIdsOf(snapshot)) {
                EpochIds ids = values.epochIds().upTo(snapshot);
                return hasOtherOrigin(ids, origin) ? EpochIds.NONE : ids;
            }
        }
        return EpochIds.NONE;
    }

    /** An unrelated history may have a snapshot with the same zxid. The id of a history's first epoch is its origin. */
    private static boolean hasOtherOrigin(EpochIds ids, long origin) {
        return origin != HistoryOrigin.UNKNOWN
                && !ids.isEmpty()
                && ids.all().get(0).previousZxid() == 0
                && ids.all().get(0).id() != origin;
    }

    /** Returns an upper bound for the zxid before the first one of an epoch. ZooKeeper keeps its old log when it receives a snapshot. */
    private long before(long firstZxid, long loggedZxid) {
        long previous = Math.min(loggedZxid, firstZxid - 1);
        for (long snapshot : snapshots) {
            previous = snapshot < firstZxid ? Math.max(previous, snapshot) : previous;
        }
        return previous;
    }
}
