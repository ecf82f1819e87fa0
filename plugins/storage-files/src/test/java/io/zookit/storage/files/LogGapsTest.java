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

/**
 * Detection of missing transactions in the log. A gap arises when a server receives a snapshot from its leader, or loses a file. Within an epoch, the
 * zxids reveal it. Between epochs they cannot, so this storage records the last zxid before an epoch change in {@link LogLinks}; Apache ZooKeeper does
 * not.
 */
class LogGapsTest {
    private static final int RECORD_BYTES = 40;

    private final SimulatedDisk disk = new SimulatedDisk();

    private static byte[] record(long zxid) {
        return ByteBuffer.allocate(RECORD_BYTES).putLong(12, zxid).array();
    }

    /** Writes a log file in Apache ZooKeeper's format. */
    private void writeApacheLog(long... zxids) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(4096).put(LogFormat.header(0));
        for (long zxid : zxids) {
            Storages.putEntry(content, record(zxid));
        }
        writeFile(Storages.logFile(zxids[0]), content.array());
    }

    private void writeFile(Path file, byte[] content) throws IOException {
        disk.createDirectories(file.getParent());
        try (DiskFile created = disk.open(file, DiskCalls.Access.CREATE)) {
            created.write(ByteBuffer.wrap(content), 0);
            created.force();
        }
        disk.forceDirectory(file.getParent());
    }

    private static void append(FilesStorage storage, long... zxids) {
        for (long zxid : zxids) {
            storage.log().append(zxid, record(zxid));
            storage.log().sync();
        }
    }

    /** Restarts the storage for each transaction, which therefore gets its own log file. */
    private void appendOneFileEach(long... zxids) {
        for (long zxid : zxids) {
            try (FilesStorage storage = Storages.openOn(disk)) {
                append(storage, zxid);
            }
        }
    }

    private static void writeSnapshot(FilesStorage storage, long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.end(null);
        }
    }

    /** Opens the storage, and returns the first zxid after the log's last gap. */
    private long unbrokenFrom() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            return storage.log().unbrokenFrom();
        }
    }

    private static long zxid(long epoch, long counter) {
        return Zxid.of(epoch, counter);
    }

    @Test
    void consecutiveFilesHaveNoGap() throws IOException {
        writeApacheLog(zxid(1, 4), zxid(1, 5));
        writeApacheLog(zxid(1, 6), zxid(1, 7));
        assertEquals(zxid(1, 4), unbrokenFrom());
    }

    @Test
    void aSnapshotFromALeaderLeavesAGapBetweenFiles() throws IOException {
        writeApacheLog(zxid(1, 1), zxid(1, 2));
        writeApacheLog(zxid(1, 300), zxid(1, 301));
        assertEquals(zxid(1, 300), unbrokenFrom());
    }

    @Test
    void aSnapshotFromALeaderLeavesAGapWithinAFile() throws IOException {
        writeApacheLog(zxid(1, 1), zxid(1, 2), zxid(1, 300), zxid(1, 301));
        writeApacheLog(zxid(1, 302));
        assertEquals(zxid(1, 300), unbrokenFrom());
    }

    /** Apache's files do not show whether the earlier epoch had more transactions, so a gap must be assumed. */
    @Test
    void everyEpochChangeInApacheFilesIsAGap() throws IOException {
        writeApacheLog(zxid(1, 1), zxid(1, 2), zxid(2, 1));
        writeApacheLog(zxid(2, 2));
        assertEquals(zxid(2, 1), unbrokenFrom());
        writeApacheLog(zxid(3, 1), zxid(3, 2));
        assertEquals(zxid(3, 1), unbrokenFrom());
    }

    @Test
    void anEpochWithoutItsFirstTransactionsIsAGap() throws IOException {
        writeApacheLog(zxid(1, 1), zxid(1, 2));
        writeApacheLog(zxid(2, 65), zxid(2, 66));
        assertEquals(zxid(2, 65), unbrokenFrom());
    }

    @Test
    void anEpochChangeThatThisStorageWroteIsNoGap() throws IOException {
        writeApacheLog(zxid(2, 1), zxid(2, 2));
        try (FilesStorage storage = Storages.openOn(disk)) {
            append(storage, zxid(2, 3), zxid(2, 4), zxid(3, 1));
            assertEquals(zxid(2, 1), storage.log().unbrokenFrom());
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            append(storage, zxid(4, 1));
        }
        assertEquals(zxid(2, 1), unbrokenFrom(), "no gap where the epoch changes between two files");
    }

    @Test
    void aMissingFileAtTheEndOfAnEpochIsAGap() throws IOException {
        appendOneFileEach(zxid(1, 1), zxid(1, 2), zxid(2, 1), zxid(2, 2));
        assertEquals(zxid(1, 1), unbrokenFrom());
        disk.delete(Storages.logFile(zxid(1, 2)));
        assertEquals(zxid(2, 1), unbrokenFrom());
    }

    @Test
    void aSnapshotNewerThanTheLogLeavesAGap() throws IOException {
        writeApacheLog(zxid(1, 1), zxid(1, 2));
        try (FilesStorage storage = Storages.openOn(disk)) {
            writeSnapshot(storage, zxid(2, 0));
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            append(storage, zxid(2, 1), zxid(2, 2));
            assertEquals(zxid(2, 1), storage.log().unbrokenFrom());
        }
        assertEquals(zxid(2, 1), unbrokenFrom());
    }

    @Test
    void snapshotInstalledWhileTheLogIsOpenAlsoLeavesAGap() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            append(storage, zxid(1, 1), zxid(1, 2));
            writeSnapshot(storage, zxid(2, 5));
            append(storage, zxid(3, 1), zxid(3, 2), zxid(4, 1));
            assertEquals(zxid(3, 1), storage.log().unbrokenFrom());
        }
        assertEquals(zxid(3, 1), unbrokenFrom());
    }

    /** The server was killed during a write, and restarted so far behind that its leader sent a snapshot. */
    @Test
    void tornTailIsToleratedWhenASnapshotCoversIt() throws IOException {
        long startOfNextEpoch = zxid(2, 1);
        for (long next : new long[] {zxid(1, 300), startOfNextEpoch, zxid(2, 65)}) {
            writeApacheLogWithTornLastEntry(zxid(1, 1), zxid(1, 2), zxid(1, 3));
            writeApacheLog(next, next + 1);
            try (FilesStorage storage = Storages.openOn(disk)) {
                // Without a snapshot, transactions are evidently missing, unless the next file starts an epoch.
                if (next != startOfNextEpoch) {
                    assertThrows(CorruptStorageException.class, () -> zxids(storage));
                }
                writeSnapshot(storage, next - 1);
                assertEquals(List.of(zxid(1, 1), zxid(1, 2), next, next + 1), zxids(storage));
                assertEquals(List.of(next, next + 1), zxidsAfter(storage, next - 1));
            }
            disk.delete(Storages.logFile(next));
            disk.delete(Storages.snapshotFile(next - 1));
        }
    }

    private void writeApacheLogWithTornLastEntry(long... zxids) throws IOException {
        writeApacheLog(zxids);
        Path file = Storages.logFile(zxids[0]);
        byte[] content = disk.content(file);
        int end = LogFormat.HEADER_BYTES + zxids.length * LogFormat.entryBytes(RECORD_BYTES);
        Arrays.fill(content, end - RECORD_BYTES / 2, end, (byte) 0);
        disk.content(file, content);
    }

    @Test
    void readingAcrossAMissingFileAtTheEndOfAnEpochFails() throws IOException {
        appendOneFileEach(zxid(1, 1), zxid(1, 2), zxid(2, 1));
        disk.delete(Storages.logFile(zxid(1, 2)));
        try (FilesStorage storage = Storages.openOn(disk)) {
            CorruptStorageException refused = assertThrows(CorruptStorageException.class, () -> zxids(storage));
            String message = String.valueOf(refused.getMessage());
            assertTrue(message.contains("missing between 0x100000001 and 0x200000001"), message);
            assertEquals(List.of(zxid(2, 1)), zxidsAfter(storage, zxid(1, 2)));
            writeSnapshot(storage, zxid(1, 2));
            assertThrows(
                    CorruptStorageException.class,
                    () -> zxids(storage),
                    "a read from before the gap still fails, because a snapshot does not replace the missing records for it");
        }
    }

    @Test
    void corruptLinksMakeAnEpochChangeAGap() throws IOException {
        appendOneFileEach(zxid(1, 1), zxid(2, 1));
        disk.flip(Storages.DATA.resolve(FilesStorage.DIRECTORY).resolve("value." + LogLinks.NAME), 20);
        assertEquals(zxid(2, 1), unbrokenFrom());
    }

    @Test
    void aLinkThatCannotBeSavedIsKeptInMemoryAndSavedLater() {
        ValueStore values = new ValueFiles(disk, Storages.DATA.resolve(FilesStorage.DIRECTORY), Set.of());
        Storages.openOn(disk).close();
        LogLinks links = new LogLinks(values, new ArrayList<>());
        disk.failFrom(1);

        links.add(zxid(2, 1), zxid(1, 5));
        links.trySave();

        assertTrue(links.has(zxid(2, 1), zxid(1, 5)));
        assertThrows(StorageException.class, () -> links.dropStale(zxid(2, 1), zxid(1, 6), zxid(1, 6)));
        disk.stopFailing();
        links.trySave();
        assertTrue(new LogLinks(values, new ArrayList<>()).has(zxid(2, 1), zxid(1, 5)));
    }

    @Test
    void temporaryAndBackupFilesAreIgnored() throws IOException {
        writeApacheLog(1, 2, 3);
        byte[] other = {1, 2, 3};
        Path snapshot = Storages.snapshotFile(2);
        Path log = Storages.logFile(1);
        for (String ending : List.of(".tmp", "~", ".bak", ".orig", ".part", ".2026", ".gz.tmp")) {
            writeFile(snapshot.resolveSibling("snapshot.2" + ending), other);
            writeFile(log.resolveSibling("log.2" + ending), other);
        }
        writeFile(log.resolveSibling("log.2.gz"), other);
        writeFile(snapshot.resolveSibling("currentEpoch.tmp"), other);
        writeFile(snapshot.resolveSibling(".snapshot.2.swp"), other);
        List<Path> before = List.copyOf(disk.files());
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(List.of(), storage.repairs());
            assertEquals(List.of(), storage.snapshots().zxids());
            assertEquals(List.of(1L, 2L, 3L), zxids(storage));
            storage.log().purgeBefore(3);
        }
        assertTrue(disk.files().containsAll(before), "a purge must not delete unrelated files");
    }

    /** The server was killed between creating a log file and writing its header, and restarted in a later epoch. */
    @Test
    void olderFileWithoutAHeaderIsIgnored() throws IOException {
        writeApacheLog(zxid(1, 1), zxid(1, 2));
        writeFile(Storages.logFile(zxid(1, 3)), new byte[0]);
        writeApacheLog(zxid(2, 1));
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(1, storage.repairs().size());
            assertEquals(List.of(zxid(1, 1), zxid(1, 2), zxid(2, 1)), zxids(storage));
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
