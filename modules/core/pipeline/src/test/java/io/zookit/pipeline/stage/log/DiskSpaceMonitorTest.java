package io.zookit.pipeline.stage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.NearlyFullStorage;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import org.junit.jupiter.api.Test;

class DiskSpaceMonitorTest {
    private static final long FLOOR = 1_000;

    private final NearlyFullStorage storage = new NearlyFullStorage();
    private final LogGrowthCounter logGrowth = new LogGrowthCounter(0, 0);
    private final DiskSpaceMonitor diskSpace =
            new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.fixed(FLOOR), () -> 0);

    @Test
    void theFloorFitsTheDataBetweenItsBounds() {
        FreeSpaceFloor floor = new FreeSpaceFloor(16, 128);
        assertEquals(16, floor.bytes(0));
        assertEquals(16, floor.bytes(8));
        assertEquals(100, floor.bytes(50));
        assertEquals(128, floor.bytes(64));
        assertEquals(128, floor.bytes(Long.MAX_VALUE));
        assertEquals(0, FreeSpaceFloor.NONE.bytes(Long.MAX_VALUE));
        storage.usableBytes(20);
        DiskSpaceMonitor little = new DiskSpaceMonitor(storage, logGrowth, floor, () -> 1);
        little.beginCycle(0);
        assertFalse(little.isLow());
        DiskSpaceMonitor much = new DiskSpaceMonitor(storage, logGrowth, floor, () -> 11);
        much.beginCycle(0);
        assertTrue(much.isLow());
    }

    @Test
    void bytesWrittenInACycleCountBeforeTheNextDiskCheck() {
        storage.usableBytes(2 * FLOOR);
        diskSpace.beginCycle(0);
        logGrowth.add((int) FLOOR);
        assertFalse(diskSpace.isLow());
        logGrowth.add(1);
        assertTrue(diskSpace.isLow());
        diskSpace.beginCycle(1);
        assertFalse(diskSpace.isLow(), "the log had the room already");
    }

    @Test
    void diskIsCheckedOnceASecondAndRecoveryIsDetected() {
        storage.usableBytes(FLOOR - 1);
        diskSpace.beginCycle(-5_000);
        diskSpace.beginCycle(-4_001);
        assertEquals(1, storage.spaceChecks());
        assertTrue(diskSpace.isLow());
        storage.usableBytes(FLOOR);
        diskSpace.beginCycle(-4_001);
        assertTrue(diskSpace.isLow());
        diskSpace.beginCycle(-4_000);
        assertFalse(diskSpace.isLow());
        assertEquals(2, storage.spaceChecks());
    }

    @Test
    void fastLogGrowthTriggersAnImmediateDiskCheck() {
        storage.usableBytes(FLOOR);
        diskSpace.beginCycle(0);
        logGrowth.add((int) FLOOR / 8 - 1);
        storage.usableBytes(FLOOR - 1);
        diskSpace.beginCycle(1);
        assertFalse(diskSpace.isLow());
        logGrowth.add(1);
        diskSpace.beginCycle(1);
        assertTrue(diskSpace.isLow());
        diskSpace.beginCycle(2);
        assertEquals(2, storage.spaceChecks());
    }

    @Test
    void snapshotMustKeepTheMinimumFreeSpaceOrHalfOfItWhenAlreadyLow() {
        storage.usableBytes(FLOOR + 50);
        diskSpace.beginCycle(0);
        assertTrue(diskSpace.hasRoomFor(50));
        assertFalse(diskSpace.hasRoomFor(51));
        storage.usableBytes(FLOOR - 10);
        diskSpace.beginCycle(1_000);
        assertTrue(diskSpace.hasRoomFor(FLOOR / 2 - 10));
        assertFalse(diskSpace.hasRoomFor(FLOOR / 2 - 9));
        assertTrue(new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.NONE, () -> 0).hasRoomFor(Long.MAX_VALUE));
    }

    @Test
    void remainingSnapshotSizeCountsAsUsedSpace() {
        storage.usableBytes(FLOOR + 50);
        diskSpace.reserve(51);
        diskSpace.beginCycle(0);
        assertTrue(diskSpace.isLow());
        diskSpace.reserve(0);
        diskSpace.beginCycle(1_000);
        assertFalse(diskSpace.isLow());
    }

    @Test
    void diskSpaceIsNotCheckedWithoutAMinimum() {
        DiskSpaceMonitor unlimited = new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.NONE, () -> 0);
        unlimited.beginCycle(0);
        assertEquals(0, storage.spaceChecks());
        assertFalse(unlimited.isLow());
    }

    @Test
    void aFullLogVolumeStopsWritesButNotSnapshots() {
        storage.usableBytes(10 * FLOOR);
        storage.logBytes(FLOOR - 1);
        diskSpace.measure();
        assertTrue(diskSpace.isLow());
        assertTrue(diskSpace.hasRoomFor(9 * FLOOR));
        assertFalse(diskSpace.hasRoomFor(9 * FLOOR + 1));
        assertTrue(diskSpace.hasRoomToReclaim(9 * FLOOR + 1));
    }

    @Test
    void eachVolumeIsChargedOnlyForItsOwnFiles() {
        LogGrowthCounter growth = new LogGrowthCounter(0, 0);
        DiskSpaceMonitor volumes = new DiskSpaceMonitor(storage, growth, new FreeSpaceFloor(10, 500), () -> 200);
        storage.usableBytes(300);
        storage.logBytes(1_000);
        volumes.measure();
        volumes.reserve(200);
        growth.add(800);
        assertEquals(90, volumes.snapshotBytesBeforeFloor());
        assertEquals(190, volumes.logBytesBeforeFloor());
        assertEquals(90, volumes.bytesBeforeFloor());
        assertFalse(volumes.isLow());
        volumes.reserve(291);
        assertTrue(volumes.isLow());
    }
}
