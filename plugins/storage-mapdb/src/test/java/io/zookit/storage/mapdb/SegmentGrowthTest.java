package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogOptions;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.TestClock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when a log segment grows, and when the next one starts. The <em>reserve</em> is its preallocated, unused space, of up to 4 MiB.
 * {@link Preallocator} adds it in <em>steps</em> of 256 KiB. A <em>frame</em> is the unit of writing, and holds one record in these tests.
 */
final class SegmentGrowthTest {
    /** 252 KiB, because each step ends one block of 4 KiB before a multiple of 256 KiB. */
    private static final int FIRST_STEP_BYTES = DiskVolume.ZERO_CHUNK_BYTES - DiskBlocks.BYTES;

    private final TestClock clock = new TestClock(Instant.EPOCH);
    private SimulatedDisk disk = new SimulatedDisk();
    private long segmentBytesMax = Long.MAX_VALUE;

    private Storage open() {
        return open(disk);
    }

    private Storage open(DiskCalls calls) {
        LogOptions options = new LogOptions(8 << 20, segmentBytesMax, true, 1_000);
        Storage storage = new MapdbStorage(
                new MapdbArchive(
                        calls,
                        Storages.DATA.resolve(MapdbStorage.DIRECTORY),
                        Storages.LOG.resolve(MapdbStorage.DIRECTORY)),
                false,
                options,
                clock,
                42,
                Thread::new);
        storage.open();
        return storage;
    }

    private static void appendAndSync(Storage storage, int records, int bytes) {
        for (int i = 0; i < records; i++) {
            storage.log().append(storage.log().lastZxid() + 1, new byte[bytes]);
            storage.log().sync();
        }
    }

    private void preallocateAfterAPause(Storage storage) {
        clock.forward(Duration.ofSeconds(1));
        storage.log().preallocate();
    }

    private int segmentBytes(long firstZxid) {
        return disk.content(Storages.logFile(firstZxid)).length;
    }

    private static int segments(Storage storage) {
        return storage.archive().orElseThrow().segments().size();
    }

    private static void assertRecords(long last, Storage storage) {
        List<Long> zxids = new ArrayList<>();
        try (LogReader reader = storage.log().read(0)) {
            while (reader.next()) {
                zxids.add(reader.zxid());
            }
        }
        assertEquals(LongStream.rangeClosed(1, last).boxed().toList(), zxids);
    }

    /** Writes ten records of 3,000 bytes. A limit of 0 is none, 8 KiB hold two records, and 16 KiB hold five. The directory makes no difference. */
    @ParameterizedTest
    @CsvSource({"version-2, 0, 1", "version-2, 8, 5", "version-2, 16, 2", "data, 0, 1", "data, 16, 2"})
    void aRollOrTheSizeLimitStartsASegmentButPreAllocSizeDoesNot(
            String directory, String limitInKb, int expectedSegments, @TempDir Path root) {
        Map<String, String> settings = Map.of("preAllocSize", "8", "txnLogSizeLimitInKb", limitInKb);
        Path parent = root.resolve(directory);
        try (Storage storage = PluginUnderTest.create(new MapdbStorageProvider(), settings, parent, parent)) {
            storage.open();
            appendAndSync(storage, 10, 3_000);
            assertEquals(expectedSegments, segments(storage));
            storage.log().roll();
            appendAndSync(storage, 1, 1);
            assertEquals(expectedSegments + 1, segments(storage));
        }
    }

    @Test
    void aRestartContinuesTheSegment() {
        for (int run = 1; run <= 3; run++) {
            try (Storage storage = open()) {
                appendAndSync(storage, 3, 400_000);
                assertEquals(1, segments(storage));
                assertRecords(3L * run, storage);
            }
        }
    }

    @Test
    void onlySmallFramesPreallocate() {
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 5_000);
            assertEquals(2 * DiskBlocks.BYTES, segmentBytes(1));
            appendAndSync(storage, 1, 100);
            int calls = disk.calls();
            appendAndSync(storage, 1_000, 100);
            assertEquals(2_000, disk.calls() - calls, "one write and one force for each record");
            assertEquals(FIRST_STEP_BYTES, segmentBytes(1));
        }
    }

    @Test
    void onAFullDiskTheLogContinuesInItsReserve() {
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 100);
            preallocateAfterAPause(storage);
            int reserved = FIRST_STEP_BYTES + Preallocator.RESERVE_BYTES;
            assertEquals(reserved, segmentBytes(1));

            disk.usableBytes(0);
            storage.log().roll();
            appendAndSync(storage, 100, 40_000);
            preallocateAfterAPause(storage);
            assertEquals(1, segments(storage));
            assertEquals(reserved, segmentBytes(1));

            disk.usableBytes(2L * Preallocator.RESERVE_BYTES);
            clock.forward(Duration.ofSeconds(1));
            appendAndSync(storage, 100, 100);
            assertTrue(segmentBytes(1) > 4_000_000 + Preallocator.RESERVE_BYTES);
        }
    }

    /**
     * Each row gives the free space and the length of the file, in KiB.
     *
     * <ul>
     *   <li>511: less than twice a step is free, so the file has only the block of its record.
     *   <li>512: twice a step is free, which allows the first step.
     *   <li>8191: further steps need twice the reserve, which is 8,192 KiB.
     * </ul>
     */
    @ParameterizedTest
    @CsvSource({"511, 4", "512, 252", "8191, 252"})
    void onANearlyFullDiskANewSegmentGetsOnlyItsFirstStep(long freeKilobytes, int expectedKilobytes) {
        try (Storage storage = open()) {
            disk.usableBytes(freeKilobytes << 10);
            appendAndSync(storage, 1, 100);
            preallocateAfterAPause(storage);
            assertEquals(expectedKilobytes << 10, segmentBytes(1));
        }
    }

    /**
     * Idle time earns credit for zeros at 8 MiB per second. Each record spends it on one step at most.
     *
     * <ul>
     *   <li>0 ms: without credit, there is only the first step.
     *   <li>280 ms: 2.2 MiB of credit pay for eight steps.
     *   <li>999 and 60000 ms: the credit is capped at the reserve, which is 16 steps.
     * </ul>
     */
    @ParameterizedTest
    @CsvSource({"0, 252, 252", "280, 252, 2044", "999, 252, 4092", "60000, 252, 4092"})
    void aBusyLogBuildsItsReserveInStepsAtALimitedRate(int idleMillis, int firstKilobytes, int laterKilobytes) {
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 100);
            storage.log().roll();
            clock.forward(Duration.ofMillis(idleMillis));
            appendAndSync(storage, 1, 100);
            assertEquals(1024 * firstKilobytes, segmentBytes(2));

            appendAndSync(storage, 20, 100);
            assertEquals(1024 * laterKilobytes, segmentBytes(2));
        }
    }

    /**
     * Frames and zeros share a rate, so a log keeps its reserve if it grows at up to half of that rate.
     *
     * <ul>
     *   <li>8 GiB free: the rate is 8 MiB per second, which suffices for 4, but not for 6.
     *   <li>7 GiB free: the rate is 26 MiB per second, which suffices for 13, but not for 20.
     * </ul>
     */
    @ParameterizedTest
    @CsvSource({"8, 4, true", "8, 6, false", "7, 6, true", "7, 13, true", "7, 20, false"})
    void aFasterLogKeepsItsReserveIfTheFreeSpaceIsLow(long freeGigabytes, int megabytesPerSecond, boolean kept) {
        try (Storage storage = open()) {
            int frames = 160;
            clock.forward(Duration.ofSeconds(1));
            for (int i = 0; i < frames; i++) {
                disk.usableBytes((freeGigabytes << 30) + (1 << 20));
                appendAndSync(storage, 1, 100_000);
                clock.forward(Duration.ofNanos(100_000_000 / megabytesPerSecond));
            }
            long reserve = segmentBytes(1) - 100_000L * frames;
            assertTrue(kept ? reserve > 3_500_000 : reserve < 1_000_000, reserve + " bytes are preallocated");
        }
    }

    @Test
    void anIdleLogRestoresItsReserveOnce() {
        try (Storage storage = open()) {
            appendAndSync(storage, 6, 1_000_000);
            clock.forward(Duration.ofMillis(999));
            storage.log().preallocate();
            assertTrue(segmentBytes(1) < 6_010_000);
            preallocateAfterAPause(storage);
            assertTrue(segmentBytes(1) > 6_000_000 + Preallocator.RESERVE_BYTES);
            assertTrue(disk.isForced());

            int calls = disk.calls();
            preallocateAfterAPause(storage);
            assertEquals(calls, disk.calls());
        }
    }

    @Test
    void aLogThatWasNotWrittenIsNotPreallocated() {
        try (Storage storage = open()) {
            preallocateAfterAPause(storage);
            appendAndSync(storage, 1, 5_000);
        }
        try (Storage storage = open()) {
            int calls = disk.calls();
            preallocateAfterAPause(storage);
            assertEquals(calls, disk.calls());
        }
    }

    /** The parameter is the number of the disk call at which the power fails. */
    @ParameterizedTest
    @CsvSource({"1", "2", "9", "17"})
    void aPowerCutWhileAnIdleLogIsPreallocatedLosesNothing(int call) {
        try (Storage storage = open()) {
            appendAndSync(storage, 3, 5_000);
            disk.cutPowerAt(call);
            assertThrows(StorageException.class, () -> preallocateAfterAPause(storage));
            assertThrows(StorageException.class, () -> appendAndSync(storage, 1, 100));
            disk = disk.afterPowerLoss(new Random(call));
        }
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 100);
            assertRecords(4, storage);
        }
    }

    /** The quota ends with the first step (258048), within the second, or later in the reserve. {@link QuotaDisk} defines {@code losesCache}. */
    @ParameterizedTest
    @CsvSource({"258048, false", "300000, false", "2000000, false", "4000000, false", "2000000, true"})
    void anIdleLogAtItsQuotaStaysWritable(long quota, boolean losesCache) {
        QuotaDisk quotaDisk = new QuotaDisk(disk, losesCache);
        try (Storage storage = open(quotaDisk.calls())) {
            appendAndSync(storage, 1, 100);
            quotaDisk.fileBytesMax(quota);
            preallocateAfterAPause(storage);
            assertEquals(1, quotaDisk.refusals());
            appendAndSync(storage, 10, 5_000);

            quotaDisk.fileBytesMax(Long.MAX_VALUE);
            preallocateAfterAPause(storage);
            assertTrue(segmentBytes(1) > Preallocator.RESERVE_BYTES);
            disk = disk.afterPowerLoss(0, new Random(quota));
        }
        try (Storage storage = open()) {
            assertRecords(11, storage);
        }
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aBusyLogKeepsEveryRecordThatFitsIntoItsQuota(boolean losesCache) {
        QuotaDisk quotaDisk = new QuotaDisk(disk, losesCache);
        quotaDisk.fileBytesMax(1_050_000);
        try (Storage storage = open(quotaDisk.calls())) {
            for (int i = 0; i < 10; i++) {
                clock.forward(Duration.ofSeconds(1));
                appendAndSync(storage, 1, 100_000);
            }
            assertTrue(quotaDisk.refusals() > 0);
            assertThrows(StorageException.class, () -> appendAndSync(storage, 1, 100_000));
            assertThrows(StorageException.class, () -> appendAndSync(storage, 1, 100));
            disk = disk.afterKill();
        }
        try (Storage storage = open()) {
            assertRecords(10, storage);
        }
    }

    @Test
    void aLiveCopyThatEndsWhereTheQuotaEndedIsNotDamaged() {
        int quota = 73 * DiskBlocks.BYTES;
        QuotaDisk quotaDisk = new QuotaDisk(disk, false);
        try (Storage storage = open(quotaDisk.calls())) {
            appendAndSync(storage, 1, 100);
            quotaDisk.fileBytesMax(quota);
            preallocateAfterAPause(storage);
            int forces = disk.forces();
            preallocateAfterAPause(storage);
            assertEquals(forces, disk.forces());

            quotaDisk.fileBytesMax(Long.MAX_VALUE);
            preallocateAfterAPause(storage);
            appendAndSync(storage, 4, 100_000);
            disk = disk.afterKill();
        }
        disk.content(Storages.logFile(1), Arrays.copyOf(disk.content(Storages.logFile(1)), quota));
        try (Storage storage = open()) {
            assertRecords(3, storage);
        }
    }

    @Test
    void aFaultyDiskFailsTheLogDuringPreallocation() {
        try (Storage storage = open()) {
            appendAndSync(storage, 3, 5_000);
            disk.failFrom(2);
            assertThrows(StorageException.class, () -> preallocateAfterAPause(storage));
            disk.stopFailing();
            assertThrows(StorageException.class, () -> appendAndSync(storage, 1, 100));
        }
    }

    @Test
    void largeFramesAtAModerateRateKeepTheReserve() {
        try (Storage storage = open()) {
            clock.forward(Duration.ofSeconds(1));
            for (int i = 0; i < 6; i++) {
                appendAndSync(storage, 1, 1_000_000);
                clock.forward(Duration.ofMillis(300));
            }
            assertTrue(segmentBytes(1) > 6_000_000 + Preallocator.RESERVE_BYTES);
        }
    }

    /** Two lengths are within the first step, and two within the second. No step ends at a round size such as 262144. */
    @ParameterizedTest
    @CsvSource({"8192", "65536", "262144", "300000"})
    void aFileThatEndsWithinPreallocatedSpaceWasTruncated(int length) {
        killAndTruncateTo(length);
        String refusal = assertThrows(CorruptStorageException.class, this::open).getMessage();
        assertTrue(refusal.contains("truncated to " + length + " bytes"), refusal);
    }

    @Test
    void aCopyWithAnEarlierLengthOfTheFileOpens() {
        killAndTruncateTo(FIRST_STEP_BYTES);
        try (Storage storage = open()) {
            // After the segment header of 64 bytes, 252 KiB hold 84 whole frames of 3,048 bytes.
            assertRecords(84, storage);
        }
    }

    private void killAndTruncateTo(int length) {
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 3_000);
            preallocateAfterAPause(storage);
            appendAndSync(storage, 100, 3_000);
            disk = disk.afterKill();
        }
        disk.content(Storages.logFile(1), Arrays.copyOf(disk.content(Storages.logFile(1)), length));
    }

    /**
     * Each record has 1 MB. A split leaves two segments.
     *
     * <ul>
     *   <li>3 records, 100 MB free: they are copied to a file that replaces the segment.
     *   <li>3 records, 1.1 MB free: the space holds only a copy of the last frame, so the segment is split.
     *   <li>10 records: they exceed the 8 MiB that a truncation copies at most, so the segment is split.
     * </ul>
     */
    @ParameterizedTest
    @CsvSource({"3, 100000000, 1", "3, 1100000, 2", "10, 100000000, 2"})
    void aTruncationSplitsASegmentThatIsLargeOrLacksSpaceForACopy(int kept, long freeBytes, int expectedSegments) {
        try (Storage storage = open()) {
            appendAndSync(storage, kept + 1, 1_000_000);
            disk.usableBytes(freeBytes);
            storage.log().truncateAfter(kept);
            assertEquals(expectedSegments, segments(storage));
            assertRecords(kept, storage);
            appendAndSync(storage, 2, 100);
        }
        try (Storage storage = open()) {
            assertRecords(kept + 2, storage);
            assertEquals(1, storage.log().unbrokenFrom());
        }
    }

    @ParameterizedTest
    @CsvSource({"5000", "50000"})
    void aReaderThatASplitOvertakesIsToldToRetry(int recordBytes) {
        try (Storage storage = open()) {
            appendAndSync(storage, 10, recordBytes);
            try (LogReader reader = storage.log().read(0)) {
                assertTrue(reader.next());
                disk.usableBytes(2L * recordBytes);
                storage.log().truncateAfter(5);
                StorageException failure = assertThrows(StorageException.class, () -> {
                    for (long zxid = 2; reader.next(); zxid++) {
                        assertEquals(zxid, reader.zxid());
                    }
                });
                assertTrue(failure.getMessage().endsWith("retry the read"), failure.getMessage());
            }
        }
    }

    @Test
    void aSegmentAboveTheLimitOpensAndEndsWithTheNextRecord() {
        try (Storage storage = open()) {
            appendAndSync(storage, 10, 100_000);
        }
        segmentBytesMax = 200_000;
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 100);
            assertEquals(2, segments(storage));
            assertRecords(11, storage);
        }
    }

    /** The first record reaches the last sixteenth of the size limit. The log continues there on a full disk, and otherwise starts a segment. */
    @ParameterizedTest
    @CsvSource({"0, 1", "1000000000, 2"})
    void theEndOfASegmentIsUsedOnlyOnAFullDisk(long freeBytes, int expectedSegments) {
        segmentBytesMax = 1 << 20;
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 990_000);
            preallocateAfterAPause(storage);
            disk.usableBytes(freeBytes);
            appendAndSync(storage, 100, 100);
            assertEquals(expectedSegments, segments(storage));
            assertRecords(101, storage);
        }
    }

    @Test
    void aFailedWriteNamesTheSegment() {
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 100);
            disk.failFrom(1);
            String failure = assertThrows(StorageException.class, () -> appendAndSync(storage, 1, 100))
                    .getMessage();
            assertTrue(failure.contains(Storages.logFile(1).toString()), failure);
        }
    }

    @Test
    void aTruncationCopiesSmallFramesInLargeWrites() {
        try (Storage storage = open()) {
            appendAndSync(storage, 2_000, 300);
            int calls = disk.calls();
            storage.log().truncateAfter(1_999);
            assertTrue(disk.calls() - calls < 100, disk.calls() - calls + " calls");
            appendAndSync(storage, 2, 300);
        }
        try (Storage storage = open()) {
            assertRecords(2_001, storage);
        }
    }

    /** The header states a length of 8192. A file of that length grows, and a shorter one is followed by a new segment. */
    @ParameterizedTest
    @CsvSource({"8192, 1", "4096, 2"})
    void aPreallocatedSegmentOfAnEarlierReleaseGrowsUnlessItWasShortened(int length, int expected) throws IOException {
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 100);
        }
        Path file = Storages.logFile(1);
        Storages.preallocate(disk, file, 8_192);
        disk.content(file, Arrays.copyOf(disk.content(file), length));
        // Releases up to 1.2.0 keep this zero-filled file for their next segment. Opening the storage deletes it.
        Path spare = file.resolveSibling("spare");
        disk.open(spare, DiskCalls.Access.CREATE).close();
        try (Storage storage = open()) {
            appendAndSync(storage, 5, 5_000);
            assertEquals(expected, segments(storage));
            assertRecords(6, storage);
            assertFalse(disk.files().contains(spare));
        }
    }

    @Test
    void aRestartDirectlyAfterASnapshotStillEndsTheSegment() {
        try (Storage storage = open()) {
            appendAndSync(storage, 2, 100);
            try (SnapshotWriter writer = storage.snapshots().write(2)) {
                writer.end(null);
            }
        }
        try (Storage storage = open()) {
            appendAndSync(storage, 1, 100);
            assertEquals(2, storage.log().filesNeededAfter(1));
            assertEquals(1, storage.log().filesNeededAfter(2));
        }
    }

    @Test
    @Tag("slow")
    void theStartOfALargeSegmentIsValidatedByItsReaders(@TempDir Path root) throws IOException {
        try (Storage storage = PluginUnderTest.create(new MapdbStorageProvider(), Map.of(), root, root)) {
            storage.open();
            appendAndSync(storage, 17, LogRecovery.SCANNED_BYTES / 8);
        }
        Path segment = root.resolve(MapdbStorage.DIRECTORY).resolve(FileNames.of(ZxidFiles.LOG, 1));
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(1_000);
            file.write(1);
        }
        try (Storage storage = PluginUnderTest.create(new MapdbStorageProvider(), Map.of(), root, root)) {
            storage.open();
            assertEquals(17, storage.log().lastZxid());
            assertThrows(CorruptStorageException.class, () -> assertRecords(17, storage));
            assertEquals(17, storage.log().unbrokenFrom());
        }
    }
}
