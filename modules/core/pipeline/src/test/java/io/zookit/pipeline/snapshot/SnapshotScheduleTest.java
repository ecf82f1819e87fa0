package io.zookit.pipeline.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.snapshot.SnapshotSchedule.Reason;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.session.SessionTable;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.snapshotting.SnapshotPolicy.RestartRule;
import io.zookit.spi.consensus.Role;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotScheduleTest {
    private static final long TEN_MINUTES = 600_000;
    private static final SnapshotPolicy MAPDB = SnapshotPolicy.byGrowth(100).with(RestartRule.SNAPSHOT_WHEN_SERVING);

    private final LogGrowthCounter log = new LogGrowthCounter(0, 0);
    private final DataTree tree = new DataTree(new TreeOptions(false, false));
    private final ReplicaState state =
            new ReplicaState(tree, new SessionTable<>(), 0, new ChildListCache(0, 0), TxnHistory.NONE);
    private Role role = Role.LEADING;

    enum Volume implements SnapshotSchedule.Disk {
        LARGE,
        PURGED,
        SMALL,
        FILLING;

        @Override
        public boolean hasRoomForEarlySnapshot() {
            return this != SMALL;
        }

        @Override
        public boolean isPurged() {
            return this == PURGED;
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
        SnapshotPolicy policy = snapCount == null
                ? SnapshotPolicy.byGrowth(100)
                : SnapshotPolicy.byTransactions(snapCount).with(RestartRule.SNAPSHOT_AT_ONCE);
        SnapshotSchedule schedule = schedule(policy, volume);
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
        SnapshotPolicy policy = SnapshotPolicy.byGrowth(100).with(RestartRule.BOUND_LOG_FILES);
        SnapshotSchedule schedule = new SnapshotSchedule(
                state, log, policy, Volume.LARGE, () -> role, () -> false, () -> log.transactions() > 1, new Random(1));
        log.add(100);
        assertEquals(Reason.NONE, schedule.reason(0));
        assertEquals(Long.MAX_VALUE, schedule.nextDeadlineMillis(0));

        log.add(100);
        assertEquals(Reason.NONE, schedule.reason(1));
        assertEquals(250, schedule.nextDeadlineMillis(1));
        assertEquals(Reason.LOG_FILES, schedule.reason(250));
    }

    @ParameterizedTest
    @CsvSource({
        "SNAPSHOT_AT_ONCE, LOG_REOPENED",
        "SNAPSHOT_WHEN_SERVING, LOG_REOPENED",
        "BOUND_LOG_FILES, NONE",
        "NONE, NONE"
    })
    void aTruncationCountsAsARestart(RestartRule rule, Reason expected) {
        SnapshotPolicy policy = SnapshotPolicy.byTransactions(100).with(rule);
        SnapshotSchedule schedule = schedule(policy, Volume.LARGE);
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

    @ParameterizedTest
    @CsvSource({"LARGE, POSTPONED", "SMALL, NONE"})
    void growthPostponesASnapshotByTenMinutesEvenIfTheWritesEnd(Volume volume, Reason expected) {
        SnapshotSchedule schedule = schedule(SnapshotPolicy.byGrowth(100), volume);
        write(49, 1);
        assertEquals(Reason.NONE, schedule.reason(0));
        assertEquals(Reason.NONE, schedule.reason(TEN_MINUTES), "ZooKeeper takes none yet either");

        write(51, 1);
        assertEquals(Reason.NONE, schedule.reason(TEN_MINUTES));
        assertEquals(2 * TEN_MINUTES, schedule.nextDeadlineMillis(TEN_MINUTES));
        assertEquals(Reason.NONE, schedule.reason(2 * TEN_MINUTES - 1));
        assertEquals(expected, schedule.reason(2 * TEN_MINUTES));
        assertEquals(Long.MAX_VALUE, schedule.nextDeadlineMillis(2 * TEN_MINUTES));

        schedule.started(2 * TEN_MINUTES, true);
        schedule.written(true);
        assertEquals(Reason.NONE, schedule.reason(100 * TEN_MINUTES));
    }

    @ParameterizedTest
    @CsvSource({
        // role, volume, bytes of data, bytes replayed, pause
        "LEADING,   LARGE,  1000,   100,    0",
        "FOLLOWING, LARGE,  1000,   100,    0",
        "LEADING,   LARGE,  900000, 100,    1000",
        "FOLLOWING, PURGED, 900000, 100,    1000",
        "FOLLOWING, LARGE,  900000, 900000, 1000",
        "FOLLOWING, LARGE,  900000, 100,    600000",
        "OBSERVING, LARGE,  900000, 100,    600000"
    })
    void aSnapshotFollowsAReplayOnceTheServerServes(
            Role serving, Volume volume, int dataBytes, int replayedBytes, long pauseMillis) {
        write(1, dataBytes);
        SnapshotSchedule schedule = schedule(MAPDB, volume);
        schedule.restart(1, replayedBytes);
        role = Role.LOOKING;
        assertEquals(Reason.NONE, schedule.reason(-TEN_MINUTES));

        role = serving;
        if (pauseMillis > 0) {
            assertEquals(Reason.NONE, schedule.reason(0));
            assertEquals(pauseMillis, schedule.nextDeadlineMillis(0));
            assertEquals(Reason.NONE, schedule.reason(pauseMillis - 1));
        }
        assertEquals(Reason.LOG_REOPENED, schedule.reason(pauseMillis));
    }

    @ParameterizedTest
    @CsvSource({"0, LARGE", "1, SMALL"})
    void aRestartCausesNoSnapshotWithoutAReplayOrWithoutRoom(int replayed, Volume volume) {
        SnapshotSchedule schedule = schedule(MAPDB, volume);
        schedule.restart(replayed, 100L * replayed);

        assertEquals(List.of(Reason.NONE, Reason.NONE), List.of(schedule.reason(0), schedule.reason(TEN_MINUTES)));
    }

    @ParameterizedTest
    @CsvSource({"SNAPSHOT_WHEN_SERVING, POSTPONED", "SNAPSHOT_AT_ONCE, NONE"})
    void aSnapshotThatAnElectionInterruptsIsRepeated(RestartRule rule, Reason expected) {
        SnapshotSchedule schedule = schedule(MAPDB.with(rule), Volume.LARGE);
        schedule.restart(1, 100);
        schedule.started(0, true);

        assertEquals(Reason.NONE, schedule.reason(TEN_MINUTES - 1));
        assertEquals(expected, schedule.reason(TEN_MINUTES));
    }

    @Test
    void theDataOfAMemberThatRunsStandaloneGetsNoSnapshotWithoutATransaction() {
        SnapshotSchedule schedule = schedule(MAPDB.forMemberDataRunningStandalone(), Volume.LARGE);
        schedule.restart(100, 10_000);
        assertEquals(List.of(Reason.NONE, Reason.NONE), List.of(schedule.reason(0), schedule.reason(TEN_MINUTES)));

        write(1, 1);
        assertEquals(Reason.NONE, schedule.reason(TEN_MINUTES));
        assertEquals(Reason.POSTPONED, schedule.reason(2 * TEN_MINUTES));
    }

    private void write(int transactions, int bytes) {
        for (int i = 0; i < transactions; i++) {
            Txn set = new Txn.SetData(OpCode.SET_DATA, "/", new byte[bytes], 1);
            tree.apply(new TxnHeader(1, 1, tree.lastZxid() + 1, 1), set, TreeListener.NONE);
            log.add(bytes);
        }
    }

    private SnapshotSchedule schedule(SnapshotPolicy policy, Volume volume) {
        return new SnapshotSchedule(state, log, policy, volume, () -> role, () -> false, () -> false, new Random(1));
    }

    private SnapshotSchedule scheduleAfter(int loggedBytes, boolean rolls) {
        SnapshotPolicy policy = SnapshotPolicy.byTransactions(100);
        SnapshotSchedule schedule = schedule(policy, Volume.LARGE);
        log.add(loggedBytes);
        schedule.started(0, rolls);
        return schedule;
    }
}
