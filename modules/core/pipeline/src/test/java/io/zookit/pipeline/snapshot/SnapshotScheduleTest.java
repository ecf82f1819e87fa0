package io.zookit.pipeline.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.pipeline.snapshot.SnapshotSchedule.Reason;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.session.SessionTable;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeOptions;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotScheduleTest {
    private final LogGrowthCounter log = new LogGrowthCounter(0, 0);
    private final DataTree tree = new DataTree(new TreeOptions(false, false));
    private final ReplicaState state =
            new ReplicaState(tree, new SessionTable<>(), 0, new ChildListCache(0, 0), TxnHistory.NONE);

    enum Volume implements SnapshotSchedule.Disk {
        LARGE,
        SMALL,
        FILLING;

        @Override
        public boolean hasRoomForEarlySnapshot() {
            return this != SMALL;
        }

        @Override
        public boolean needsSnapshotToPurge(long loggedBytes, boolean countsDeletedData) {
            return this == FILLING;
        }

        @Override
        public boolean isWorthFreeing(long logBytes) {
            return logBytes >= 1_000;
        }
    }

    @ParameterizedTest
    @CsvSource({
        // snapCount, replayed transactions, logged transactions, requested zxid, volume, reason
        "100, 0,        49,   , LARGE,   NONE",
        "100, 0,        100,  , SMALL,   LOG_GROWTH",
        "100, 1,        0,    , LARGE,   LOG_REOPENED",
        "100, 1,        0,    , SMALL,   NONE",
        "   , 1,        100,  , LARGE,   NONE",
        "   , 10000000, 0,    , LARGE,   REPLAY_BUDGET",
        "   , 10000000, 0,    , SMALL,   NONE",
        "100, 0,        0,   0, SMALL,   REQUEST",
        "100, 0,        0,   1, LARGE,   NONE",
        "100, 0,        1,    , FILLING, FREE_SPACE",
        "100, 0,        0,    , FILLING, NONE"
    })
    void aReasonHoldsUntilASnapshotStarts(
            Integer snapCount, int replayed, int logged, Long requestedZxid, Volume volume, Reason expected) {
        SnapshotPolicy policy =
                snapCount == null ? SnapshotPolicy.byGrowth(100) : SnapshotPolicy.ofZooKeeper(snapCount, true);
        SnapshotSchedule schedule =
                new SnapshotSchedule(state, log, policy, volume, () -> false, () -> false, new Random(1));
        schedule.restart(replayed, 0);
        for (int i = 0; i < logged; i++) {
            log.add(100);
        }
        if (requestedZxid != null) {
            schedule.request(requestedZxid, /* duringTraversal= */ false);
        }
        assertEquals(expected, schedule.reason(0));

        schedule.started(0, true);
        assertEquals(Reason.NONE, schedule.reason(0));
    }

    @Test
    void aLogFileThatTheLastWriteHasAddedIsNoticedWithoutAnotherRequest() {
        SnapshotPolicy policy = SnapshotPolicy.byGrowth(100).withBoundedLogFiles(true);
        SnapshotSchedule schedule = new SnapshotSchedule(
                state, log, policy, Volume.LARGE, () -> false, () -> log.transactions() > 1, new Random(1));
        log.add(100);
        assertEquals(Reason.NONE, schedule.reason(0));
        assertEquals(Long.MAX_VALUE, schedule.nextDeadlineMillis(0));

        log.add(100);
        assertEquals(Reason.NONE, schedule.reason(1));
        assertEquals(250, schedule.nextDeadlineMillis(1));
        assertEquals(Reason.LOG_FILES, schedule.reason(250));
    }

    @ParameterizedTest
    @CsvSource({"true, LOG_REOPENED", "false, NONE"})
    void aTruncationCountsAsARestart(boolean afterRestart, Reason expected) {
        SnapshotPolicy policy = SnapshotPolicy.ofZooKeeper(100, afterRestart);
        SnapshotSchedule schedule =
                new SnapshotSchedule(state, log, policy, Volume.LARGE, () -> false, () -> false, new Random(1));
        log.add(100);
        assertEquals(Reason.NONE, schedule.reason(0));

        schedule.logTruncated();
        assertEquals(expected, schedule.reason(0));
    }

    @ParameterizedTest
    @CsvSource({
        // rolls, covers the old file, bytes in that file, reason
        "true,  true,  1000, NONE",
        "true,  false, 1000, FREE_SPACE",
        "false, true,  1000, FREE_SPACE",
        "false, true,  999,  NONE"
    })
    void aLargeFileThatASnapshotLeavesNeededCausesOneMore(boolean rolls, boolean covers, int bytes, Reason expected) {
        SnapshotSchedule schedule = scheduleAfter(bytes, rolls);
        schedule.written(covers);
        assertEquals(Reason.NONE, schedule.reason(0), "an idle log is covered completely");

        log.add(1);
        assertEquals(expected, schedule.reason(0));
        schedule.started(0, true);
        schedule.written(true);
        log.add(1);
        assertEquals(Reason.NONE, schedule.reason(60_000));
    }

    @Test
    void theLogBeforeAFailedSnapshotCausesAnotherAfterAPause() {
        SnapshotSchedule schedule = scheduleAfter(1_000, true);

        assertEquals(Reason.NONE, schedule.reason(9_999));
        assertEquals(Reason.FREE_SPACE, schedule.reason(10_000));
    }

    private SnapshotSchedule scheduleAfter(int loggedBytes, boolean rolls) {
        SnapshotPolicy policy = SnapshotPolicy.byTransactions(100);
        SnapshotSchedule schedule =
                new SnapshotSchedule(state, log, policy, Volume.LARGE, () -> false, () -> false, new Random(1));
        log.add(loggedBytes);
        schedule.started(0, rolls);
        return schedule;
    }
}
