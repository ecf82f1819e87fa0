package io.zookit.snapshotting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.snapshotting.SnapshotPolicy.LogState;
import io.zookit.snapshotting.SnapshotPolicy.RestartRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotPolicyTest {
    private static final long MEGABYTE = 1 << 20;
    private static final SnapshotPolicy BY_GROWTH = SnapshotPolicy.byGrowth(100_000);

    @Test
    void explicitSnapCountAloneTriggersSnapshots() {
        SnapshotPolicy policy = SnapshotPolicy.byTransactions(100);
        assertEquals(LogState.SHORT, policy.logState(60, 59, 1 << 30, 0, 9));
        assertEquals(LogState.DUE, policy.logState(60, 60, 1, 1L << 40, 0));
    }

    @ParameterizedTest
    @CsvSource({
        // logged transactions, logged megabytes, megabytes of data, state
        "59999,   1024, 0,       SHORT",
        "1000000, 255,  0,       POSTPONED",
        "60000,   256,  128,     DUE",
        "1000000, 399,  200,     POSTPONED",
        "1000000, 400,  200,     DUE",
        "1000000, 4096, 1000000, DUE"
    })
    void otherwiseTheLogHasToOutgrowTheData(long transactions, long logMegabytes, long dataMegabytes, LogState state) {
        assertEquals(
                state, BY_GROWTH.logState(60_000, transactions, logMegabytes * MEGABYTE, dataMegabytes * MEGABYTE, 0));
    }

    @ParameterizedTest
    @CsvSource({
        // drawn threshold, logged transactions, logged megabytes, used share of the budget, state
        "50000, 49999, 299, 9,   SHORT",
        "50000, 50000, 1,   9,   SLOW_TO_REPLAY",
        "50000, 1,     300, 9,   SLOW_TO_REPLAY",
        "50000, 50000, 300, 0.5, POSTPONED",
        "99999, 62000, 374, 9,   SHORT",
        "99999, 62500, 1,   9,   SLOW_TO_REPLAY",
        "99999, 1,     375, 9,   SLOW_TO_REPLAY"
    })
    void theReplayBudgetWaitsForHalfOfSnapCountOrALogThatExceedsTheData(
            int wanted, long transactions, long megabytes, double usedShare, LogState state) {
        assertEquals(state, BY_GROWTH.logState(wanted, transactions, megabytes * MEGABYTE, 200 * MEGABYTE, usedShare));
    }

    @Test
    void theLogSizeLimitOverridesTheTransactionCount() {
        SnapshotPolicy policy = BY_GROWTH.withLogLimit(100 * MEGABYTE);
        assertEquals(LogState.SHORT, policy.logState(50_000, 10, 50 * MEGABYTE - 1, 1L << 40, 0));
        assertEquals(LogState.DUE, policy.logState(50_000, 10, 50 * MEGABYTE, 1L << 40, 0));
        assertEquals(LogState.SHORT, policy.withLogLimit(0).logState(50_000, 10, 1L << 40, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"SNAPSHOT_WHEN_SERVING, BOUND_LOG_FILES", "SNAPSHOT_AT_ONCE, SNAPSHOT_AT_ONCE", "NONE, NONE"})
    void theDataOfAMemberKeepsTheBoundOfItsLogFiles(RestartRule configured, RestartRule expected) {
        assertEquals(BY_GROWTH.with(expected), BY_GROWTH.with(configured).forMemberDataRunningStandalone());
    }
}
