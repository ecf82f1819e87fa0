package io.zookit.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.FreeSpace;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Plans for ten snapshots of 1 MiB at the zxids 100 to 1000, one hour and one log file of 100 MiB apart. */
class PurgePlanTest {
    private static final long MIB = 1 << 20;
    private static final long HOUR = 3_600_000;
    private static final long PLENTY = 100_000 * MIB;
    private static final RetentionPolicy DAY = new RetentionPolicy(3, 24 * HOUR, RetentionPolicy.AUTOMATIC);

    private static PurgePlan plan(
            RetentionPolicy policy, long freeBytes, long floorBytes, long unbrokenFrom, Long... corrupt) {
        return plan(policy, Volume.of(FreeSpace.shared(freeBytes), floorBytes, MIB), unbrokenFrom, corrupt);
    }

    private static long baseOnTwoVolumes(
            RetentionPolicy policy, long dataFree, long logFree, long floor, long snapshot) {
        return plan(policy, Volume.of(FreeSpace.separate(dataFree, logFree), floor, snapshot), 0)
                .base();
    }

    private static PurgePlan plan(RetentionPolicy policy, List<Volume> volumes, long unbrokenFrom, Long... corrupt) {
        StoredFiles files = new StoredFiles(new TreeMap<>(), new TreeMap<>());
        files.logBytes().put(1L, 100 * MIB);
        for (long hour = 1; hour <= 10; hour++) {
            files.snapshots().put(100 * hour, new StoredFiles.Snapshot(MIB, hour * HOUR));
            files.logBytes().put(100 * hour + 1, 100 * MIB);
        }
        return new PurgePlan(files, Set.of(corrupt), unbrokenFrom, policy, volumes, 10 * HOUR);
    }

    @Test
    void recentHistoryKeepsItsLogButNotEverySnapshot() {
        PurgePlan plan = plan(DAY, PLENTY, MIB, 1);
        assertEquals(PurgePlan.KEEP_LOG, plan.base());
        assertEquals(Set.of(200L, 300L, 400L, 500L, 600L), plan.deletedSnapshots());
    }

    @Test
    void snapshotsBeforeAGapAreNotThinnedOut() {
        assertEquals(Set.of(500L, 600L, 700L), plan(DAY, PLENTY, MIB, 401).deletedSnapshots());
    }

    @Test
    void historyEndsWithItsDurationOrItsBudget() {
        assertEquals(
                500,
                plan(new RetentionPolicy(3, 5 * HOUR, PLENTY), PLENTY, MIB, 1).base());
        assertEquals(
                600,
                plan(new RetentionPolicy(3, 24 * HOUR, 250 * MIB), PLENTY, MIB, 1)
                        .base());
        assertEquals(800, plan(RetentionPolicy.ofCount(3), PLENTY, MIB, 1).base());
    }

    @Test
    void aCorruptSnapshotDoesNotCount() {
        assertEquals(700, plan(RetentionPolicy.ofCount(3), PLENTY, MIB, 1, 900L).base());
    }

    @Test
    void lowSpaceTakesTheHistoryFirstAndThenAsFewSnapshotsAsPossible() {
        PurgePlan history = plan(DAY, 0, 500 * MIB, 1);
        assertEquals(800, history.base());
        assertFalse(history.isForced());
        PurgePlan snapshots = plan(DAY, 0, 850 * MIB, 1);
        assertEquals(900, snapshots.base());
        assertTrue(snapshots.isForced());
    }

    @Test
    void noSnapshotIsGivenUpIfThatCannotHelp() {
        assertEquals(800, plan(DAY, 0, PLENTY, 1).base());
    }

    @Test
    void aSmallLogVolumeIsPurgedOnlyForTheLog() {
        assertEquals(800, baseOnTwoVolumes(RetentionPolicy.ofCount(3), PLENTY, 0, MIB, 950 * MIB));
        assertEquals(900, baseOnTwoVolumes(DAY, PLENTY, 0, 450 * MIB, 5_000 * MIB));
    }

    @Test
    void theLogIsNotChargedToASmallDataVolume() {
        assertEquals(PurgePlan.KEEP_LOG, baseOnTwoVolumes(DAY, 50 * MIB, PLENTY, MIB, MIB));
    }

    @Test
    void deletingTheLogFreesNothingOnTheDataVolume() {
        assertEquals(900, baseOnTwoVolumes(DAY, 0, PLENTY, 7 * MIB, MIB));
    }

    @Test
    void theConfiguredBudgetCoversBothVolumesTogether() {
        assertEquals(700, baseOnTwoVolumes(new RetentionPolicy(3, 24 * HOUR, 201 * MIB), PLENTY, PLENTY, MIB, MIB));
    }
}
