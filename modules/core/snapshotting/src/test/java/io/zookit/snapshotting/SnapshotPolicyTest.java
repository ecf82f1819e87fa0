package io.zookit.snapshotting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotPolicyTest {
    private static final long MEGABYTE = 1 << 20;

    @Test
    void explicitSnapCountAloneTriggersSnapshots() {
        SnapshotPolicy policy = SnapshotPolicy.byTransactions(100);
        assertFalse(policy.isDue(60, 59, 1 << 30, 0));
        assertTrue(policy.isDue(60, 60, 1, 1L << 40));
    }

    @Test
    void otherwiseTheLogHasToOutgrowTheData() {
        SnapshotPolicy policy = SnapshotPolicy.byGrowth(100_000);
        assertFalse(policy.isDue(60_000, 59_999, 1 << 30, 0), "too few transactions");
        assertFalse(policy.isDue(60_000, 1_000_000, 255 * MEGABYTE, 0), "not worth it yet");
        assertTrue(policy.isDue(60_000, 60_000, 256 * MEGABYTE, 128 * MEGABYTE));
        assertFalse(policy.isDue(60_000, 1_000_000, 399 * MEGABYTE, 200 * MEGABYTE), "the data is too large");
        assertTrue(policy.isDue(60_000, 1_000_000, 400 * MEGABYTE, 200 * MEGABYTE));
        assertTrue(policy.isDue(60_000, 1_000_000, SnapshotPolicy.LOG_BYTES_MAX, 1L << 40), "there is an end");
    }

    @ParameterizedTest
    @CsvSource({
        // drawn threshold, logged transactions, logged megabytes, used share of the budget, due
        "50000, 49999, 299, 9,   false",
        "50000, 50000, 1,   9,   true",
        "50000, 1,     300, 9,   true",
        "50000, 50000, 300, 0.5, false",
        "99999, 62000, 374, 9,   false",
        "99999, 62500, 1,   9,   true",
        "99999, 1,     375, 9,   true"
    })
    void theReplayBudgetWaitsForHalfOfSnapCountOrALogThatExceedsTheData(
            int wanted, long transactions, long megabytes, double usedShare, boolean due) {
        SnapshotPolicy policy = SnapshotPolicy.byGrowth(100_000);
        assertEquals(
                due, policy.isReplayTooLong(wanted, transactions, megabytes * MEGABYTE, 200 * MEGABYTE, usedShare));
    }

    @Test
    void theLogSizeLimitOverridesTheTransactionCount() {
        SnapshotPolicy policy = SnapshotPolicy.byGrowth(100_000).withLogLimit(100 * MEGABYTE);
        assertFalse(policy.isDue(50_000, 10, 50 * MEGABYTE - 1, 1L << 40));
        assertTrue(policy.isDue(50_000, 10, 50 * MEGABYTE, 1L << 40));
        assertFalse(policy.withLogLimit(0).isDue(50_000, 10, 1L << 40, 0));
    }
}
