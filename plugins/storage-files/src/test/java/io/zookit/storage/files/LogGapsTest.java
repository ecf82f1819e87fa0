package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.ValueFiles;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The files of a server that has received snapshots from its leader, was killed, or has lost files. */
class LogGapsTest {
    private static final int RECORD_BYTES = 40;

    private final SimulatedDisk disk = new SimulatedDisk();

    private static byte[] record(long zxid) {
        return ByteBuffer.allocate(RECORD_BYTES).putLong(12, zxid).array();
    }

    /** Writes a log file in Apache ZooKeeper's format. */
    private void apacheLog(long... zxids) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(4096).put(LogFormat.header(0));
        for (long zxid : zxids) {
            Storages.putEntry(content, record(zxid));
        }
        put(Storages.logFile(zxids[0]), content.array());
    }

    private void put(Path file, byte[] content) throws IOException {
        disk.createDirectories(file.getParent());
        try (DiskFile created = disk.open(file, DiskCalls.Access.CREATE)) {
            created.write(ByteBuffer.wrap(content), 0);
            created.force();
        }
        disk.forceDirectory(file.getParent());
    }

    private static void write(FilesStorage storage, long... zxids) {
        for (long zxid : zxids) {
            storage.log().append(zxid, record(zxid));
            storage.log().sync();
        }
    }

    private long unbrokenFrom() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            return storage.log().unbrokenFrom();
        }
    }

    private static long at(long epoch, long counter) {
        return Zxid.of(epoch, counter);
    }

    @Test
    void consecutiveFilesFormOneHistory() throws IOException {
        apacheLog(at(1, 4), at(1, 5));
        apacheLog(at(1, 6), at(1, 7));
        assertEquals(at(1, 4), unbrokenFrom());
    }

    @Test
    void aSnapshotFromALeaderLeavesAGapBetweenFiles() throws IOException {
        apacheLog(at(1, 1), at(1, 2));
        apacheLog(at(1, 300), at(1, 301));
        assertEquals(at(1, 300), unbrokenFrom());
    }

    @Test
    void aSnapshotFromALeaderLeavesAGapWithinAFile() throws IOException {
        apacheLog(at(1, 1), at(1, 2), at(1, 300), at(1, 301));
        apacheLog(at(1, 302));
        assertEquals(at(1, 300), unbrokenFrom());
    }

    /** The earlier epoch may have had further transactions, which the server received in a snapshot. */
    @Test
    void epochChangeBreaksTheHistoryInApacheFiles() throws IOException {
        apacheLog(at(1, 1), at(1, 2), at(2, 1));
        apacheLog(at(2, 2));
        assertEquals(at(2, 1), unbrokenFrom());
        apacheLog(at(3, 1), at(3, 2));
        assertEquals(at(3, 1), unbrokenFrom());
    }

    @Test
    void anEpochWithoutItsFirstTransactionsIsAGap() throws IOException {
        apacheLog(at(1, 1), at(1, 2));
        apacheLog(at(2, 65), at(2, 66));
        assertEquals(at(2, 65), unbrokenFrom());
    }

    @Test
    void logContinuedByThisStorageIsKnownToBeContiguous() throws IOException {
        apacheLog(at(2, 1), at(2, 2));
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, at(2, 3), at(2, 4), at(3, 1));
            assertEquals(at(2, 1), storage.log().unbrokenFrom());
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, at(4, 1));
        }
        assertEquals(at(2, 1), unbrokenFrom(), "also where an epoch ends with a file");
    }

    @Test
    void aMissingFileAtTheEndOfAnEpochIsAGap() throws IOException {
        for (long zxid : new long[] {at(1, 1), at(1, 2), at(2, 1), at(2, 2)}) {
            try (FilesStorage storage = Storages.openOn(disk)) {
                write(storage, zxid);
            }
        }
        assertEquals(at(1, 1), unbrokenFrom());
        disk.delete(Storages.logFile(at(1, 2)));
        assertEquals(at(2, 1), unbrokenFrom());
    }

    @Test
    void nextTransactionFollowsASnapshotNewerThanTheLog() throws IOException {
        apacheLog(at(1, 1), at(1, 2));
        try (FilesStorage storage = Storages.openOn(disk)) {
            try (SnapshotWriter writer = storage.snapshots().write(at(2, 0))) {
                writer.end(null);
            }
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, at(2, 1), at(2, 2));
            assertEquals(at(2, 1), storage.log().unbrokenFrom());
        }
        assertEquals(at(2, 1), unbrokenFrom());
    }

    @Test
    void snapshotInstalledWhileTheLogIsOpenAlsoLeavesAGap() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, at(1, 1), at(1, 2));
            try (SnapshotWriter writer = storage.snapshots().write(at(2, 5))) {
                writer.end(null);
            }
            write(storage, at(3, 1), at(3, 2), at(4, 1));
            assertEquals(at(3, 1), storage.log().unbrokenFrom());
        }
        assertEquals(at(3, 1), unbrokenFrom());
    }

    /** The server was killed during a write, and restarted so far behind that its leader sent a snapshot. */
    @Test
    void tornTailIsToleratedWhenASnapshotCoversIt() throws IOException {
        for (long next : new long[] {at(1, 300), at(2, 1), at(2, 65)}) {
            apacheLog(at(1, 1), at(1, 2), at(1, 3));
            byte[] torn = disk.content(Storages.logFile(at(1, 1)));
            int end = LogFormat.HEADER_BYTES + 3 * LogFormat.entryBytes(RECORD_BYTES);
            Arrays.fill(torn, end - 20, end, (byte) 0);
            disk.content(Storages.logFile(at(1, 1)), torn);
            apacheLog(next, next + 1);
            try (FilesStorage storage = Storages.openOn(disk)) {
                if (next != at(2, 1)) {
                    assertThrows(CorruptStorageException.class, () -> zxids(storage));
                }
                try (SnapshotWriter writer = storage.snapshots().write(next - 1)) {
                    writer.end(null);
                }
                assertEquals(List.of(at(1, 1), at(1, 2), next, next + 1), zxids(storage));
                assertEquals(List.of(next, next + 1), zxidsAfter(storage, next - 1));
            }
            disk.delete(Storages.logFile(next));
            disk.delete(Storages.snapshotFile(next - 1));
        }
    }

    /** The zxids alone cannot show that the end of the previous epoch is missing. */
    @Test
    void aMissingFileIsDetectedAtTheEndOfAnEpoch() throws IOException {
        for (long zxid : new long[] {at(1, 1), at(1, 2), at(2, 1)}) {
            try (FilesStorage storage = Storages.openOn(disk)) {
                write(storage, zxid);
            }
        }
        disk.delete(Storages.logFile(at(1, 2)));
        try (FilesStorage storage = Storages.openOn(disk)) {
            CorruptStorageException refused = assertThrows(CorruptStorageException.class, () -> zxids(storage));
            String message = String.valueOf(refused.getMessage());
            assertTrue(message.contains("missing between 0x100000001 and 0x200000001"), message);
            assertEquals(List.of(at(2, 1)), zxidsAfter(storage, at(1, 2)));
            try (SnapshotWriter writer = storage.snapshots().write(at(1, 2))) {
                writer.end(null);
            }
            assertThrows(CorruptStorageException.class, () -> zxids(storage), "this reader does not have the snapshot");
        }
    }

    @Test
    void damagedLinksOnlyMakeTheHistoryShorter() throws IOException {
        for (long zxid : new long[] {at(1, 1), at(2, 1)}) {
            try (FilesStorage storage = Storages.openOn(disk)) {
                write(storage, zxid);
            }
        }
        disk.flip(Storages.DATA.resolve(FilesStorage.DIRECTORY).resolve("value." + LogLinks.NAME), 20);
        assertEquals(at(2, 1), unbrokenFrom());
    }

    @Test
    void aLinkThatCannotBeSavedAppliesAndIsSavedLater() {
        ValueStore values = new ValueFiles(disk, Storages.DATA.resolve(FilesStorage.DIRECTORY), Set.of());
        Storages.openOn(disk).close();
        LogLinks links = new LogLinks(values, new ArrayList<>());
        disk.failFrom(1);

        links.add(at(2, 1), at(1, 5));
        links.trySave();

        assertTrue(links.has(at(2, 1), at(1, 5)));
        assertThrows(StorageException.class, () -> links.dropStale(at(2, 1), at(1, 6), at(1, 6)));
        disk.stopFailing();
        links.trySave();
        assertTrue(new LogLinks(values, new ArrayList<>()).has(at(2, 1), at(1, 5)));
    }

    @Test
    void leftoversOfServersEditorsAndBackupToolsAreIgnored() throws IOException {
        apacheLog(1, 2, 3);
        byte[] other = {1, 2, 3};
        Path snapshot = Storages.snapshotFile(2);
        Path log = Storages.logFile(1);
        for (String ending : List.of(".tmp", "~", ".bak", ".orig", ".part", ".2026", ".gz.tmp")) {
            put(snapshot.resolveSibling("snapshot.2" + ending), other);
            put(log.resolveSibling("log.2" + ending), other);
        }
        put(log.resolveSibling("log.2.gz"), other);
        put(snapshot.resolveSibling("currentEpoch.tmp"), other);
        put(snapshot.resolveSibling(".snapshot.2.swp"), other);
        List<Path> before = List.copyOf(disk.files());
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(List.of(), storage.repairs());
            assertEquals(List.of(), storage.snapshots().zxids());
            assertEquals(List.of(1L, 2L, 3L), zxids(storage));
            storage.log().purgeBefore(3);
        }
        assertTrue(disk.files().containsAll(before), "none of them is ours to delete");
    }

    /** The server was killed just after it created the file, and continued in a later epoch. */
    @Test
    void olderFileWithoutAHeaderIsIgnored() throws IOException {
        apacheLog(at(1, 1), at(1, 2));
        put(Storages.logFile(at(1, 3)), new byte[0]);
        apacheLog(at(2, 1));
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(1, storage.repairs().size());
            assertEquals(List.of(at(1, 1), at(1, 2), at(2, 1)), zxids(storage));
        }
    }

    private static List<Long> zxids(FilesStorage storage) {
        return zxidsAfter(storage, 0);
    }

    private static List<Long> zxidsAfter(FilesStorage storage, long after) {
        List<Long> zxids = new ArrayList<>();
        try (LogReader reader = storage.log().read(after)) {
            while (reader.next()) {
                zxids.add(reader.zxid());
            }
        }
        return zxids;
    }
}
