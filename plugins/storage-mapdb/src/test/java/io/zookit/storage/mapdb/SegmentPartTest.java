package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageArchive.Segment;
import io.zookit.spi.storage.StorageArchive.SegmentReader;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.SimulatedDisk;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Divides a segment into the parts that history queries index. */
final class SegmentPartTest {
    private static final int RECORD_BYTES = 1_000;
    private static final int PART_BYTES = 10_000;
    private static final Path FILE = Storages.logFile(1);

    private final SimulatedDisk disk = new SimulatedDisk();

    private Storage open() {
        Storage storage = Storages.with(disk, new LogOptions(1 << 20, Long.MAX_VALUE, true, 1_000));
        storage.open();
        return storage;
    }

    private static void append(Storage storage, int records, byte[] record) {
        for (int i = 0; i < records; i++) {
            storage.log().append(storage.log().lastZxid() + 1, record);
            storage.log().sync();
        }
    }

    private static StorageArchive archive(Storage storage) {
        return storage.archive().orElseThrow();
    }

    private List<Segment> parts(Storage storage) {
        try (DiskVolume volume = DiskVolume.open(disk, FILE, DiskCalls.Access.READ)) {
            return SegmentPart.divide(archive(storage).segments().get(0), volume, PART_BYTES);
        }
    }

    /** Checks that the parts continue each other up to the end of the log. */
    private static void assertContiguous(Storage storage, List<Segment> parts) {
        long zxid = parts.get(0).firstZxid() - 1;
        for (Segment part : parts) {
            try (SegmentReader reader = archive(storage).read(part).orElseThrow()) {
                assertEquals(zxid, reader.previousZxid());
                assertEquals(zxid + 1, part.firstZxid());
                while (reader.next()) {
                    zxid++;
                    assertEquals(zxid, reader.zxid());
                }
            }
        }
        assertEquals(storage.log().lastZxid(), zxid);
    }

    @Test
    void onlyTheLastPartChangesWhenTheSegmentGrows() {
        List<Segment> complete = List.of();
        for (int i = 0; i < 40; i++) {
            // Each close appends an empty frame.
            try (Storage storage = open()) {
                append(storage, 1, new byte[RECORD_BYTES]);
                List<Segment> parts = parts(storage);
                assertContiguous(storage, parts);
                assertEquals(complete, parts.subList(0, complete.size()));
                complete = parts.subList(0, parts.size() - 1);
            }
        }
        assertEquals(3, complete.size());
    }

    @Test
    void aTruncationThatRewritesTheFileOutdatesItsParts() {
        try (Storage storage = open()) {
            append(storage, 30, new byte[RECORD_BYTES]);
            Segment first = parts(storage).get(0);
            storage.log().truncateAfter(25);
            assertTrue(archive(storage).read(first).isEmpty());
            assertContiguous(storage, parts(storage));
        }
    }

    @Test
    void aRestoredCopyThatGrowsDifferentlyHasOtherFingerprints() {
        byte[] record = new byte[RECORD_BYTES];
        try (Storage storage = open()) {
            append(storage, 5, record);
        }
        byte[] copy = disk.content(FILE);
        Segment before;
        try (Storage storage = open()) {
            append(storage, 10, record);
            before = parts(storage).get(0);
        }
        disk.content(FILE, copy);
        Arrays.fill(record, (byte) 1);
        try (Storage storage = open()) {
            append(storage, 10, record);
            assertEquals(SegmentPart.of(before), SegmentPart.of(parts(storage).get(0)));
            assertNotEquals(before, parts(storage).get(0));
        }
    }

    @ParameterizedTest
    @ValueSource(bytes = {0, 1})
    void corruptionAffectsOnlyItsPart(byte filler) {
        try (Storage storage = open()) {
            append(storage, 30, new byte[RECORD_BYTES]);
            byte[] content = disk.content(FILE);
            Arrays.fill(content, SegmentHeader.BYTES, RECORD_BYTES, filler);
            disk.content(FILE, content);
            List<Segment> parts = parts(storage);
            assertThrows(CorruptStorageException.class, () -> assertContiguous(storage, parts));
            assertContiguous(storage, parts.subList(1, parts.size()));
        }
    }

    @Test
    @Tag("slow")
    void theArchiveDividesAFileAbove64Megabytes(@TempDir Path root) {
        Path parent = root.resolve("version-2");
        try (Storage storage = PluginUnderTest.create(new MapdbStorageProvider(), Map.of(), parent, parent)) {
            storage.open();
            StorageArchive archive = archive(storage);
            append(storage, 64, new byte[1 << 20]);
            assertEquals(1, archive.parts(archive.segments().get(0)).size());
            append(storage, 1, new byte[RECORD_BYTES]);
            List<Segment> parts = archive.parts(archive.segments().get(0));
            assertEquals(
                    List.of(1L, 65L), parts.stream().map(Segment::firstZxid).toList());
            assertContiguous(storage, parts);
        }
    }
}
