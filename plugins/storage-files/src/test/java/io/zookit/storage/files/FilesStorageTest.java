package io.zookit.storage.files;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The guarantees beyond the contracts: the file names, order and bytes that Apache ZooKeeper expects. */
final class FilesStorageTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    private static void write(FilesStorage storage, long first, long last) {
        for (long zxid = first; zxid <= last; zxid++) {
            storage.log().append(zxid, ByteBuffer.allocate(60).putLong(12, zxid).array());
            storage.log().sync();
        }
    }

    private static long recordCount(FilesStorage storage) {
        long count = 0;
        try (LogReader reader = storage.log().read(0)) {
            while (reader.next()) {
                count++;
            }
        }
        return count;
    }

    @Test
    void aLogIsPrecededByAnInitialSnapshot() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(List.of(), storage.snapshots().zxids());
            write(storage, 1, 1);
            assertEquals(List.of(0L), storage.snapshots().zxids());
        }
    }

    /** The first client may connect while an operator takes a snapshot of an empty server. */
    @Test
    void theFirstEntryDoesNotWaitForASnapshotThatIsBeingWritten() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            try (SnapshotWriter writer = storage.snapshots().write(0)) {
                write(storage, 1, 1);
                assertEquals(List.of(0L), storage.snapshots().zxids());
                writer.end(7L);
            }
            assertEquals(List.of(0L), storage.snapshots().zxids());
            assertEquals(0, storage.snapshots().retain(1));
        }
        assertTrue(disk.files().stream().noneMatch(file -> file.toString().contains("unfinished")));
    }

    @Test
    void usableBytesComesFromTheDiskWhenAvailable() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            disk.usableBytes(12_345);
            assertEquals(12_345, storage.usableBytes());
        }
        assertThrows(IllegalStateException.class, () -> Storages.on(disk).usableBytes());
    }

    @Test
    void fileNamesAndSizesMatchApache() {
        FilesStorage storage = Storages.openOn(disk);
        write(storage, 0x1_0000_001aL, 0x1_0000_001bL);
        Path file = Storages.logFile(0x1_0000_001aL);
        assertEquals("log.10000001a", file.getFileName().toString());
        assertEquals(
                LogFormat.HEADER_BYTES + Storages.OPTIONS.growthBytes(),
                disk.content(file).length,
                "header and preallocation");
        storage.close();
        assertEquals(
                LogFormat.HEADER_BYTES + 2 * (12 + 60 + 1), disk.content(file).length, "a clean close trims the file");
    }

    @Test
    void epochsAreTextAndNothingElse() throws IOException {
        try (FilesStorage storage = Storages.openOn(disk)) {
            storage.values().put("currentEpoch", "12".getBytes(US_ASCII));
            storage.values().put("acceptedEpoch", "13".getBytes(US_ASCII));
        }
        Path directory = Storages.DATA.resolve(FilesStorage.DIRECTORY);
        assertArrayEquals("12".getBytes(US_ASCII), disk.content(directory.resolve("currentEpoch")));
        assertArrayEquals("13".getBytes(US_ASCII), disk.content(directory.resolve("acceptedEpoch")));
    }

    @Test
    void damageInSyncedRecordsIsCorruptionAndOnlyTheTailIsTorn() {
        FilesStorage storage = Storages.openOn(disk);
        write(storage, 1, 4);
        int entryBytes = LogFormat.entryBytes(60);
        for (int entry = 0; entry < 4; entry++) {
            byte[] original = disk.content(Storages.logFile(1));
            disk.flip(Storages.logFile(1), LogFormat.HEADER_BYTES + entry * entryBytes + 40);
            disk.heal();
            FilesStorage reopened = Storages.on(disk);
            if (entry < 3) {
                assertThrows(CorruptStorageException.class, reopened::open, "entry " + entry);
            } else {
                reopened.open();
                assertEquals(3, recordCount(reopened), "the power may have failed while the last was written");
                assertEquals(1, reopened.repairs().size());
            }
            reopened.close();
            disk.content(Storages.logFile(1), original);
        }
    }

    @Test
    void fileTruncatedAtARecordBoundaryIsValid() throws IOException {
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, 1, 4);
        }
        try (DiskFile file = disk.open(Storages.logFile(1), DiskCalls.Access.WRITE)) {
            file.truncate(LogFormat.HEADER_BYTES + 2L * LogFormat.entryBytes(60));
            file.force();
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(2, recordCount(storage));
        }
    }

    @Test
    void aCorruptSyncedOffsetBeforeTheEndDoesNotPreventWrites() throws IOException {
        for (long offset : new long[] {-1, 3, LogFormat.HEADER_BYTES + 5}) {
            SimulatedDisk damaged = new SimulatedDisk();
            try (FilesStorage storage = Storages.openOn(damaged)) {
                write(storage, 1, 4);
            }
            try (DiskFile file = damaged.open(Storages.logFile(1), DiskCalls.Access.WRITE)) {
                file.write(LogRecovery.syncedOffset(offset), LogFormat.SYNCED_OFFSET_AT);
                file.force();
            }
            try (FilesStorage storage = Storages.openOn(damaged)) {
                write(storage, 5, 5);
                assertEquals(5, recordCount(storage), "offset " + offset);
            }
        }
    }

    /** Apache ZooKeeper's files do not record how far they were synced. */
    @Test
    void holeBeforeAValidEntryIsCorruptionInAnApacheFile() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, 1, 1);
        }
        for (int hole = 1; hole <= 40; hole++) {
            ByteBuffer content = ByteBuffer.allocate(1000);
            content.put(LogFormat.header(0));
            Storages.putEntry(content, ByteBuffer.allocate(60).putLong(12, 1).array());
            int end = content.position();
            content.position(end + hole);
            Storages.putEntry(content, ByteBuffer.allocate(60).putLong(12, 2).array());
            disk.content(Storages.logFile(1), content.array());
            try (FilesStorage reopened = Storages.on(disk)) {
                CorruptStorageException damage =
                        assertThrows(CorruptStorageException.class, reopened::open, "hole of " + hole);
                String message = String.valueOf(damage.getMessage());
                assertTrue(message.contains("a valid entry follows at offset " + (end + hole)), message);
            }
        }
    }

    @Test
    void aRecordWithAnotherZxidIsABug() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertThrows(IllegalStateException.class, () -> storage.log().append(7, new byte[60]));
            assertThrows(IllegalStateException.class, () -> storage.log().append(7, new byte[31]));
        }
    }

    @Test
    void filesInTheWrongOneOfTwoDirectoriesAreRefused() {
        try (FilesStorage storage = inOneDirectory()) {
            storage.open();
            write(storage, 1, 2);
        }
        FilesStorage moved = Storages.on(disk);
        StorageException refused = assertThrows(StorageException.class, moved::open);
        moved.close();
        assertTrue(String.valueOf(refused.getMessage()).contains("dataLogDir"), refused.getMessage());
    }

    private FilesStorage inOneDirectory() {
        return new FilesStorage(disk, Storages.DATA, Storages.DATA, Storages.OPTIONS, "", ServerClock.system());
    }

    /** If dataLogDir is removed from the configuration, the server must not revert to its newest snapshot. */
    @Test
    void startupFailsWithoutTheSeparateLogDirectory() {
        try (FilesStorage storage = Storages.on(disk)) {
            storage.open();
            write(storage, 1, 2);
        }
        FilesStorage withoutLogDir = inOneDirectory();
        String refused =
                assertThrows(StorageException.class, withoutLogDir::open).getMessage();
        withoutLogDir.close();
        assertTrue(refused.contains("Set dataLogDir=" + Storages.LOG + " "), refused);
        try (FilesStorage storage = Storages.on(disk)) {
            storage.open();
            assertEquals(2, storage.log().lastZxid());
            storage.log().truncateAfter(0);
        }
        try (FilesStorage storage = inOneDirectory()) {
            storage.open();
            assertEquals(0, storage.log().lastZxid());
        }
    }

    @Test
    void aSnapshotReplacesTheCompressedOneOfItsZxid() throws IOException {
        try (FilesStorage compressing =
                new FilesStorage(disk, Storages.DATA, Storages.LOG, Storages.OPTIONS, ".gz", ServerClock.system())) {
            compressing.open();
            try (SnapshotWriter writer = compressing.snapshots().write(5)) {
                writer.end(1L);
            }
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            try (SnapshotWriter writer = storage.snapshots().write(5)) {
                writer.end(2L);
            }
            assertEquals(List.of(5L), storage.snapshots().zxids());
        }
        long snapshots = disk.files().stream()
                .filter(file -> file.getFileName().toString().startsWith("snapshot."))
                .count();
        assertEquals(1, snapshots);
    }
}
