package io.zookit.snapshotting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.FreeSpace;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Plans the purge of ten snapshots of 1 MiB at the zxids 100 to 1000. One hour and one log file of 100 MiB precede each, and the last has just
 * been completed.
 *
 * <p>The <em>base</em> is the oldest snapshot to keep; everything before it is deleted. Each policy here keeps three snapshots for recovery,
 * which is base 800. The older files are the <em>history</em>. Base 800 frees 800 MiB of log and 7 MiB of snapshots, and each further
 * snapshot frees 100 + 1 MiB more.
 */
class PurgePlanTest {
    private static final long MIB = 1 << 20;
    private static final long HOUR = 3_600_000;
    private static final long PLENTY = 100_000 * MIB;
    private static final RetentionPolicy NO_HISTORY = RetentionPolicy.ofCount(3);
    private static final RetentionPolicy ONE_DAY = history(24, RetentionPolicy.AUTOMATIC);

    private FreeSpace free = FreeSpace.shared(PLENTY);

    /** The free space below which writes are rejected. */
    private long floorBytes = MIB;

    private long nextSnapshotBytes = MIB;

    /** The zxid from which the log has no gap. With 0, the history keeps every snapshot. */
    private long unbrokenFrom = 1;

    private Set<Long> corruptSnapshots = Set.of();

    private static RetentionPolicy history(int hours, long budgetBytes) {
        return new RetentionPolicy(3, hours * HOUR, budgetBytes);
    }

    private void useTwoVolumes(long dataFree, long logFree) {
        free = FreeSpace.separate(dataFree, logFree);
        unbrokenFrom = 0;
    }

    private PurgePlan plan(RetentionPolicy policy) {
        StoredFiles files = new StoredFiles(new TreeMap<>(), new TreeMap<>());
        files.logBytes().put(1L, 100 * MIB);
        for (long hour = 1; hour <= 10; hour++) {
            files.snapshots().put(100 * hour, new StoredFiles.Snapshot(MIB, hour * HOUR));
            files.logBytes().put(100 * hour + 1, 100 * MIB);
        }
        List<Volume> volumes = Volume.of(free, floorBytes, nextSnapshotBytes);
        return new PurgePlan(files, corruptSnapshots, unbrokenFrom, policy, volumes, 10 * HOUR);
    }

    @Test
    void recentHistoryKeepsItsLogButNotEverySnapshot() {
        PurgePlan plan = plan(ONE_DAY);
        assertEquals(PurgePlan.KEEP_LOG, plan.base());
        // The history keeps a snapshot every 24 / 4 hours, or every 4096 / 8 MiB of log. After 100, that is 700.
        assertEquals(Set.of(200L, 300L, 400L, 500L, 600L), plan.deletedSnapshots());
    }

    @Test
    void theSnapshotsOfACrashLoopDoNotDisplaceTheHistory() {
        StoredFiles files = new StoredFiles(new TreeMap<>(), new TreeMap<>());
        files.snapshots().put(100L, new StoredFiles.Snapshot(100 * MIB, 0));
        files.logBytes().put(101L, 100 * MIB);
        List<Volume> volumes = Volume.of(free, floorBytes, 100 * MIB);
        // Together, these snapshots would exceed the budget of 4 GiB five times.
        for (long zxid = 1_000; zxid < 1_200; zxid++) {
            long nowMillis = 30 * HOUR + zxid * 5_000;
            files.snapshots().put(zxid, new StoredFiles.Snapshot(100 * MIB, nowMillis));
            files.logBytes().put(zxid + 1, 4_096L);
            PurgePlan plan = new PurgePlan(files, Set.of(), unbrokenFrom, ONE_DAY, volumes, nowMillis);
            files.snapshots().keySet().removeAll(plan.deletedSnapshots());
            assertTrue(plan.base() <= 100);
        }
        assertEquals(
                Set.of(100L, 1_000L, 1_197L, 1_198L, 1_199L), files.snapshots().keySet());
    }

    @Test
    void snapshotsBeforeAGapAreNotThinnedOut() {
        unbrokenFrom = 401;
        assertEquals(Set.of(500L, 600L, 700L), plan(ONE_DAY).deletedSnapshots());
    }

    @Test
    void historyEndsWithItsDurationOrItsBudget() {
        // Snapshot 500 is five hours old.
        assertEquals(500, plan(history(5, PLENTY)).base());
        // The history from 600 to 800 takes 2 * 101 MiB, and that from 500 would take 303 MiB.
        assertEquals(600, plan(history(24, 250 * MIB)).base());
        assertEquals(800, plan(NO_HISTORY).base());
    }

    @Test
    void aCorruptSnapshotDoesNotCount() {
        corruptSnapshots = Set.of(900L);
        assertEquals(700, plan(NO_HISTORY).base());
    }

    @Test
    void lowSpaceTakesTheHistoryFirstAndThenAsFewSnapshotsAsPossible() {
        free = FreeSpace.shared(0);
        // The floor and the next snapshot need 501 MiB, and the history frees 807 MiB.
        floorBytes = 500 * MIB;
        assertEquals(800, plan(ONE_DAY).base());
        assertFalse(plan(ONE_DAY).isForced());

        // They need 851 MiB, and base 900 frees 908 MiB.
        floorBytes = 850 * MIB;
        assertEquals(900, plan(ONE_DAY).base());
        assertTrue(plan(ONE_DAY).isForced());
    }

    @Test
    void noSnapshotIsGivenUpIfThatCannotHelp() {
        free = FreeSpace.shared(0);
        // All files together take only 1,110 MiB.
        floorBytes = PLENTY;
        assertEquals(800, plan(ONE_DAY).base());
    }

    /** A log volume needs twice the floor, whatever the size of the next snapshot. */
    @Test
    void aSmallLogVolumeIsPurgedOnlyForTheLog() {
        useTwoVolumes(/* dataFree= */ PLENTY, /* logFree= */ 0);
        nextSnapshotBytes = 950 * MIB;
        assertEquals(800, plan(NO_HISTORY).base());

        // Base 900 frees 2 * 450 MiB of log.
        floorBytes = 450 * MIB;
        nextSnapshotBytes = 5_000 * MIB;
        assertEquals(900, plan(ONE_DAY).base());
    }

    @Test
    void theLogIsNotChargedToASmallDataVolume() {
        // The history has 800 MiB of log, but only 7 MiB of snapshots.
        useTwoVolumes(/* dataFree= */ 50 * MIB, /* logFree= */ PLENTY);
        assertEquals(PurgePlan.KEEP_LOG, plan(ONE_DAY).base());
    }

    @Test
    void deletingTheLogFreesNothingOnTheDataVolume() {
        useTwoVolumes(/* dataFree= */ 0, /* logFree= */ PLENTY);
        // The floor and the next snapshot need 8 MiB, which takes the eight snapshots before 900.
        floorBytes = 7 * MIB;
        assertEquals(900, plan(ONE_DAY).base());
    }

    @Test
    void theConfiguredBudgetCoversBothVolumesTogether() {
        useTwoVolumes(/* dataFree= */ PLENTY, /* logFree= */ PLENTY);
        // The history from 600 has 200 MiB of log and 2 MiB of snapshots. Each fits into the budget, but their sum does
        // not.
        assertEquals(700, plan(history(24, 201 * MIB)).base());
    }
}
