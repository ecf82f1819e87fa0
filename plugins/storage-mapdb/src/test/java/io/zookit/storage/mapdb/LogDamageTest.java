package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Corruption of synced log bytes. The storage reports the location, and neither serves nor truncates them. */
@Tag("slow")
final class LogDamageTest {
    private static final int RECORDS = 12;
    private static final int RECORD_BYTES = 700;
    private static final int FRAME_BYTES =
            FrameLayout.padded(FrameLayout.HEADER_BYTES + FrameLayout.RECORD_HEADER_BYTES + RECORD_BYTES);

    private static byte[] record(long zxid) {
        byte[] record = new byte[RECORD_BYTES];
        new Random(zxid).nextBytes(record);
        return record;
    }

    /** Writes two segments, which start at zxids 1 and 7, and leaves the storage open. */
    private static MapdbStorage writeTwoSegments(SimulatedDisk disk) {
        MapdbStorage storage = Storages.openOn(disk);
        for (long zxid = 1; zxid <= RECORDS; zxid++) {
            if (zxid == 7) {
                storage.log().roll();
            }
            storage.log().append(zxid, record(zxid));
            storage.log().sync();
        }
        return storage;
    }

    private static SimulatedDisk logAfterCleanShutdown() {
        SimulatedDisk disk = new SimulatedDisk();
        writeTwoSegments(disk).close();
        return disk;
    }

    private static SimulatedDisk logAfterPowerFailure() {
        SimulatedDisk disk = new SimulatedDisk();
        writeTwoSegments(disk);
        disk.cutPowerAt(0);
        return disk.afterPowerLoss(new Random(1));
    }

    /** Opens and reads the whole log, and returns the last zxid. */
    private static long readAll(SimulatedDisk disk) {
        MapdbStorage storage = Storages.on(disk);
        try {
            storage.open();
            long last = 0;
            try (LogReader reader = storage.log().read(0)) {
                while (reader.next()) {
                    last = reader.zxid();
                    byte[] record = new byte[reader.record().remaining()];
                    reader.record().get(record);
                    assertArrayEquals(record(last), record);
                }
            }
            assertEquals(last, storage.log().lastZxid());
            return last;
        } finally {
            storage.close();
        }
    }

    private static int usedLength(byte[] content) {
        int length = content.length;
        while (content[length - 1] == 0) {
            length--;
        }
        return length;
    }

    @Test
    void aChangedByteAnywhereIsFoundAfterAnOrderlyStop() {
        for (Path file : new Path[] {Storages.logFile(1), Storages.logFile(7)}) {
            SimulatedDisk disk = logAfterCleanShutdown();
            byte[] content = disk.content(file);
            int sealBytes = file.equals(Storages.logFile(7)) ? FrameLayout.HEADER_BYTES : 0;
            for (int offset = 0; offset < usedLength(content) - sealBytes; offset++) {
                disk.flip(file, offset);
                String change = "a changed byte at " + offset + " of " + file;
                CorruptStorageException e = assertThrows(CorruptStorageException.class, () -> readAll(disk), change);
                assertTrue(e.getMessage().contains(file.toString()), e.getMessage());
                assertTrue(e.getMessage().contains("offset "), e.getMessage());
                disk.content(file, content);
            }
            assertEquals(RECORDS, readAll(disk));
        }
    }

    @Test
    void corruptByteNeverAltersReturnedRecords() {
        SimulatedDisk disk = logAfterPowerFailure();
        Path last = Storages.logFile(7);
        byte[] content = disk.content(last);
        for (int offset = 0; offset < usedLength(content); offset += 3) {
            disk.flip(last, offset);
            try {
                // Only the last frame of a log that was not closed can be mistaken for an unfinished write.
                assertTrue(readAll(disk) >= RECORDS - 1, "a changed byte at " + offset + " has cut the log");
            } catch (CorruptStorageException e) {
                assertTrue(e.getMessage().contains(last.toString()), e.getMessage());
            }
            disk.content(last, content);
        }
    }

    @Test
    void theDamagedOffsetIsNamed() {
        SimulatedDisk disk = logAfterCleanShutdown();
        int offset = SegmentHeader.BYTES + 2 * FRAME_BYTES;
        disk.flip(Storages.logFile(7), offset + 100);
        MapdbStorage storage = Storages.on(disk);
        CorruptStorageException e = assertThrows(CorruptStorageException.class, storage::open);
        storage.close();
        assertTrue(
                e.getMessage().contains("log.0000000000000007 is corrupt at offset " + offset + ":"), e.getMessage());
        assertTrue(e.getMessage().endsWith("shows that it was synced"), e.getMessage());
    }

    @Test
    void aMissingFileInTheMiddleIsFound() throws IOException {
        SimulatedDisk disk = logAfterCleanShutdown();
        try (MapdbStorage storage = Storages.openOn(disk)) {
            storage.log().roll();
            storage.log().append(RECORDS + 1, record(RECORDS + 1));
            storage.log().sync();
        }
        disk.delete(Storages.logFile(7));
        CorruptStorageException e = assertThrows(CorruptStorageException.class, () -> readAll(disk));
        assertTrue(e.getMessage().contains("log.0000000000000007, which is missing"), e.getMessage());
    }

    @Test
    void anEmptyOrShortenedFileIsFound() {
        for (Path file : new Path[] {Storages.logFile(1), Storages.logFile(7)}) {
            SimulatedDisk disk = logAfterCleanShutdown();
            byte[] content = disk.content(file);
            for (int length : new int[] {0, 1, 63}) {
                disk.content(file, Arrays.copyOf(content, length));
                assertThrows(CorruptStorageException.class, () -> readAll(disk), file + " cut to " + length);
            }
            disk.content(file, new byte[content.length]);
            assertThrows(CorruptStorageException.class, () -> readAll(disk), file + " all zero");
        }
        SimulatedDisk disk = logAfterCleanShutdown();
        byte[] content = disk.content(Storages.logFile(1));
        for (int length = 64; length < content.length; length += 50) {
            disk.content(Storages.logFile(1), Arrays.copyOf(content, length));
            assertThrows(CorruptStorageException.class, () -> readAll(disk), "cut to " + length);
        }
    }

    @Test
    void aPreallocatedFileThatEndsWithinAFrameWasTruncated() {
        SimulatedDisk disk = new SimulatedDisk();
        MapdbStorage storage = Storages.openOn(disk);
        for (long zxid = 1; zxid <= 8; zxid++) {
            storage.log().append(zxid, record(zxid));
            storage.log().sync();
        }
        Path file = Storages.logFile(1);
        Storages.preallocate(disk, file, Storages.SEGMENT_BYTES);
        SimulatedDisk killed = disk.afterKill();
        killed.content(file, Arrays.copyOf(disk.content(file), 4096));
        assertThrows(CorruptStorageException.class, () -> readAll(killed));
        killed.content(file, Arrays.copyOf(disk.content(file), 7000));
        assertEquals(8, readAll(killed), "only unused space is missing");
    }

    @Test
    void anEmptyNewestFileRemainsAsEvidenceOfDamageBeforeIt() {
        SimulatedDisk disk = logAfterPowerFailure();
        Path newest = Storages.logFile(7);
        disk.content(newest, Arrays.copyOf(Arrays.copyOf(disk.content(newest), SegmentHeader.BYTES), 4096));
        disk.flip(Storages.logFile(1), usedLength(disk.content(Storages.logFile(1))) - 1);
        assertThrows(CorruptStorageException.class, () -> readAll(disk));
        assertTrue(disk.files().contains(newest));
    }

    @Test
    void aReaderDoesNotSkipAFileThatWasDeletedWhileTheLogIsOpen() throws IOException {
        SimulatedDisk disk = logAfterCleanShutdown();
        try (MapdbStorage storage = Storages.openOn(disk)) {
            storage.log().roll();
            storage.log().append(RECORDS + 1, record(RECORDS + 1));
            storage.log().sync();
            disk.delete(Storages.logFile(7));
            try (LogReader reader = storage.log().read(6)) {
                assertThrows(CorruptStorageException.class, reader::next);
            }
            assertEquals(1, storage.log().firstZxid());
            assertEquals(RECORDS + 1, storage.log().unbrokenFrom());
        }
    }

    @Test
    void aFileUnderAnotherNameIsFound() throws IOException {
        SimulatedDisk disk = logAfterCleanShutdown();
        disk.rename(Storages.logFile(7), Storages.logFile(8));
        assertThrows(CorruptStorageException.class, () -> readAll(disk));
    }

    @Test
    void aFileOfANewerFormatIsNotReportedAsCorrupt() {
        SimulatedDisk disk = logAfterCleanShutdown();
        byte[] content = disk.content(Storages.logFile(1));
        // Sets the format version in the segment header, and recomputes the header's checksum.
        content[11] = 2;
        java.util.zip.CRC32C crc = new java.util.zip.CRC32C();
        crc.update(content, 0, 60);
        java.nio.ByteBuffer.wrap(content).putInt(60, (int) crc.getValue());
        disk.content(Storages.logFile(1), content);
        StorageException e = assertThrows(StorageException.class, () -> readAll(disk));
        assertFalse(e instanceof CorruptStorageException, e.getMessage());
        assertTrue(e.getMessage().contains("log format 2"), e.getMessage());
    }

    @Test
    void aTornTailIsTruncatedAndReported() {
        SimulatedDisk disk = logAfterPowerFailure();
        byte[] content = disk.content(Storages.logFile(7));
        int lastFrame = SegmentHeader.BYTES + 5 * FRAME_BYTES;
        // The frame's last sector was written, but not its first.
        Arrays.fill(content, lastFrame, lastFrame + 400, (byte) 0);
        disk.content(Storages.logFile(7), content);
        try (MapdbStorage storage = Storages.openOn(disk)) {
            assertEquals(RECORDS - 1, storage.log().lastZxid());
            assertEquals(1, storage.repairs().size());
            assertTrue(
                    storage.repairs().get(0).contains("bytes of an unfinished write at offset " + lastFrame),
                    () -> storage.repairs().toString());
            storage.log().append(RECORDS, new byte[0]);
            storage.log().sync();
        }
        try (MapdbStorage storage = Storages.openOn(disk)) {
            assertEquals(0, storage.repairs().size());
            assertEquals(RECORDS, storage.log().lastZxid());
        }
    }
}
