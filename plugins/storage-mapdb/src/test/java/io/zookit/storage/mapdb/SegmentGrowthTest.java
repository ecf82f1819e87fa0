package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a segment grows, and when the next one starts. */
final class SegmentGrowthTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    private Storage open() {
        Storage storage = Storages.with(disk, new LogOptions(1 << 20, Long.MAX_VALUE, true, 1_000));
        storage.open();
        return storage;
    }

    private static void syncEach(Storage storage, int records, int bytes) {
        for (int i = 0; i < records; i++) {
            storage.log().append(storage.log().lastZxid() + 1, new byte[bytes]);
            storage.log().sync();
        }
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

    @ParameterizedTest
    @CsvSource({"version-2, 0, 1", "version-2, 16, 2", "data, 0, 5", "data, 16, 2"})
    void insideVersion2OnlyARollOrTheSizeLimitStartsASegment(
            String name, String limit, int expected, @TempDir Path root) {
        Map<String, String> settings = Map.of("preAllocSize", "8", "txnLogSizeLimitInKb", limit);
        Path parent = root.resolve(name);
        try (Storage storage = PluginUnderTest.create(new MapdbStorageProvider(), settings, parent, parent)) {
            storage.open();
            syncEach(storage, 10, 3_000);
            assertEquals(expected, segments(storage));
            storage.log().roll();
            syncEach(storage, 1, 1);
            assertEquals(expected + 1, segments(storage));
        }
    }

    @Test
    void aRestartContinuesTheSegment() {
        for (int run = 1; run <= 3; run++) {
            try (Storage storage = open()) {
                syncEach(storage, 3, 400_000);
                assertEquals(1, segments(storage));
                assertRecords(3L * run, storage);
            }
        }
    }

    @Test
    void onlySmallFramesPreallocate() {
        try (Storage storage = open()) {
            syncEach(storage, 1, 5_000);
            assertEquals(2 * DiskBlocks.BYTES, disk.content(Storages.logFile(1)).length);
            syncEach(storage, 1, 100);
            int calls = disk.calls();
            syncEach(storage, 1_000, 100);
            assertEquals(2_000, disk.calls() - calls);
            assertEquals(2 * DiskBlocks.BYTES + DiskVolume.ZERO_CHUNK_BYTES, disk.content(Storages.logFile(1)).length);
        }
    }

    @Test
    void lowDiskSpaceShrinksTheSegmentsUntilAFrameDoesNotFit() {
        try (Storage storage = open()) {
            disk.usableBytes(4 * DiskBlocks.BYTES);
            syncEach(storage, 6, 3_000);
            assertEquals(3, segments(storage));
            syncEach(storage, 1, 16_000);
            String refusal = assertThrows(StorageException.class, () -> syncEach(storage, 1, 17_000))
                    .getMessage();
            assertTrue(refusal.contains("not enough disk space"), refusal);
        }
    }

    @Test
    void aFailedWriteNamesTheSegment() {
        try (Storage storage = open()) {
            syncEach(storage, 1, 100);
            disk.failFrom(1);
            String failure = assertThrows(StorageException.class, () -> syncEach(storage, 1, 100))
                    .getMessage();
            assertTrue(failure.contains(Storages.logFile(1).toString()), failure);
        }
    }

    @Test
    void aTruncationCopiesSmallFramesInLargeWrites() {
        try (Storage storage = open()) {
            syncEach(storage, 2_000, 300);
            int calls = disk.calls();
            storage.log().truncateAfter(1_999);
            assertTrue(disk.calls() - calls < 100, disk.calls() - calls + " calls");
            syncEach(storage, 2, 300);
        }
        try (Storage storage = open()) {
            assertRecords(2_001, storage);
        }
    }

    @ParameterizedTest
    @CsvSource({"8192, 1", "4096, 2"})
    void aPreallocatedSegmentOfAnEarlierReleaseGrowsUnlessItWasShortened(int length, int expected) throws IOException {
        try (Storage storage = open()) {
            syncEach(storage, 1, 100);
        }
        Path file = Storages.logFile(1);
        Storages.preallocate(disk, file, 8_192);
        disk.content(file, Arrays.copyOf(disk.content(file), length));
        disk.open(file.resolveSibling("spare"), DiskCalls.Access.CREATE).close();
        try (Storage storage = open()) {
            syncEach(storage, 5, 3_000);
            assertEquals(expected, segments(storage));
            assertRecords(6, storage);
            assertFalse(disk.files().contains(file.resolveSibling("spare")));
        }
    }
}
