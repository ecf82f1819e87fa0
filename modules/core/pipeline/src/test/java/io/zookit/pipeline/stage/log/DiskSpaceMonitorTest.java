package io.zookit.pipeline.stage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.NearlyFullStorage;
import io.zookit.jobs.JobRunner;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskSpaceMonitorTest {
    private static final long FLOOR = 1_000;

    private final NearlyFullStorage storage = new NearlyFullStorage();
    private final LogGrowthCounter logGrowth = new LogGrowthCounter(0, 0);
    private final DiskSpaceMonitor diskSpace =
            new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.fixed(FLOOR), () -> 0);
    private final SteppedWorker worker = new SteppedWorker();
    private final List<Throwable> failures = new ArrayList<>();

    /** Runs a job only when the test requests it. */
    private static final class SteppedWorker implements JobRunner, JobRunner.Handle {
        private Job job = () -> OVER;
        private int woken;

        @Override
        public Handle begin(String role, Job begun) {
            job = begun;
            return this;
        }

        long step() {
            return job.work();
        }

        @Override
        public void wake() {
            woken++;
        }

        @Override
        public void join() {}
    }

    private static void check(DiskSpaceMonitor monitor) {
        monitor.measure();
        monitor.update();
    }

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
        check(little);
        assertFalse(little.isLow());
        DiskSpaceMonitor much = new DiskSpaceMonitor(storage, logGrowth, floor, () -> 11);
        check(much);
        assertTrue(much.isLow());
    }

    @Test
    void bytesWrittenInACycleCountBeforeTheNextDiskCheck() {
        storage.usableBytes(2 * FLOOR);
        check(diskSpace);
        logGrowth.add((int) FLOOR);
        assertFalse(diskSpace.isLow());
        logGrowth.add(1);
        assertTrue(diskSpace.isLow());
        diskSpace.update();
        check(diskSpace);
        assertFalse(diskSpace.isLow(), "the log had the room already");
    }

    @Test
    void onlyTheWorkerChecksTheDiskOnceASecondAndRecoveryIsDetected() {
        storage.usableBytes(FLOOR - 1);
        diskSpace.start(worker, () -> {}, failures::add);
        storage.usableBytes(FLOOR);
        diskSpace.update();
        diskSpace.prepare(FreeSpaceFloor.fixed(FLOOR));
        diskSpace.floor(FreeSpaceFloor.fixed(FLOOR));
        assertEquals(1, storage.spaceChecks());
        assertTrue(diskSpace.isLow());
        assertEquals(1_000, worker.step());
        diskSpace.update();
        assertFalse(diskSpace.isLow());
        assertEquals(2, storage.spaceChecks());
        diskSpace.close();
        assertEquals(JobRunner.OVER, worker.step());
        assertEquals(List.of(), failures);
    }

    @Test
    void fastLogGrowthTriggersAnImmediateDiskCheck() {
        storage.usableBytes(FLOOR);
        diskSpace.start(worker, () -> {}, failures::add);
        logGrowth.add((int) FLOOR / 8 - 1);
        diskSpace.update();
        assertEquals(0, worker.woken);
        logGrowth.add(1);
        diskSpace.update();
        assertEquals(1, worker.woken);
        storage.usableBytes(FLOOR - 1);
        assertEquals(1_000, worker.step());
        diskSpace.update();
        assertTrue(diskSpace.isLow());
        assertEquals(1, worker.woken);
    }

    @Test
    void theLogGrowthIsSubtractedWhileTheWorkerHangs() {
        storage.usableBytes(2 * FLOOR);
        diskSpace.start(worker, () -> {}, failures::add);
        logGrowth.add((int) FLOOR / 2);
        diskSpace.update();
        assertEquals(FLOOR / 2, diskSpace.bytesBeforeFloor());
        assertEquals(1, storage.spaceChecks());
    }

    @Test
    void snapshotMustKeepTheMinimumFreeSpaceOrHalfOfItWhenAlreadyLow() {
        storage.usableBytes(FLOOR + 50);
        check(diskSpace);
        assertTrue(diskSpace.hasRoomFor(50));
        assertFalse(diskSpace.hasRoomFor(51));
        storage.usableBytes(FLOOR - 10);
        check(diskSpace);
        assertTrue(diskSpace.hasRoomFor(FLOOR / 2 - 10));
        assertFalse(diskSpace.hasRoomFor(FLOOR / 2 - 9));
        assertTrue(new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.NONE, () -> 0).hasRoomFor(Long.MAX_VALUE));
    }

    @Test
    void remainingSnapshotSizeCountsAsUsedSpace() {
        storage.usableBytes(FLOOR + 50);
        diskSpace.reserve(51);
        check(diskSpace);
        assertTrue(diskSpace.isLow());
        diskSpace.reserve(0);
        check(diskSpace);
        assertFalse(diskSpace.isLow());
    }

    @Test
    void diskSpaceIsNotCheckedWithoutAMinimum() {
        DiskSpaceMonitor unlimited = new DiskSpaceMonitor(storage, logGrowth, FreeSpaceFloor.NONE, () -> 0);
        unlimited.start(worker, () -> {}, failures::add);
        assertEquals(JobRunner.UNTIL_WOKEN, worker.step());
        unlimited.update();
        assertEquals(0, storage.spaceChecks());
        assertFalse(unlimited.isLow());
        unlimited.prepare(FreeSpaceFloor.fixed(FLOOR));
        assertEquals(1, storage.spaceChecks());
    }

    @Test
    void aFullLogVolumeStopsWritesButNotSnapshots() {
        storage.usableBytes(10 * FLOOR);
        storage.logBytes(FLOOR - 1);
        check(diskSpace);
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
        check(volumes);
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
