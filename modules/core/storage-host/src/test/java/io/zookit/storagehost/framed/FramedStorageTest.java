package io.zookit.storagehost.framed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.ExpectedLog;
import io.zookit.storagehost.MemoryByteStorage;
import io.zookit.storagehost.SampleSnapshot;
import io.zookit.wire.BlockEncoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The corruption that the server's formats detect, and the log across several segments. */
class FramedStorageTest {
    private final MemoryByteStorage blobStore = new MemoryByteStorage();
    private final ExpectedLog records = new ExpectedLog();

    private Storage open() {
        return blobStore.openFramed();
    }

    /** Writes the zxids 1 to 9 to log.1.0, log.4.3 and log.7.6. A name has the first zxid and the one before it. */
    private void writeThreeSegments(Storage storage) {
        for (int first = 1; first < 9; first += 3) {
            storage.log().roll();
            records.write(storage.log(), first, first + 2, 5);
        }
    }

    @Test
    void spaceThatWasNotReclaimedBeforeARestartIsReclaimedAfterIt() {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
            storage.log().purgeBefore(8);
        }
        try (Storage storage = open()) {
            assertEquals(List.of(), blobStore.compacted());
            storage.inventory().orElseThrow().reclaimSpace();
            assertEquals(blobStore.names(), blobStore.compacted());
        }
    }

    @Test
    void spaceIsReclaimedAgainOnlyAfterDeletionsAndOutsideThePurge() {
        try (Storage storage = open()) {
            storage.inventory().orElseThrow().reclaimSpace();
            writeThreeSegments(storage);
            storage.inventory().orElseThrow().reclaimSpace();
            int before = blobStore.names().size();

            storage.log().purgeBefore(8);
            assertEquals(List.of(), blobStore.compacted());
            storage.inventory().orElseThrow().reclaimSpace();

            assertEquals(before - 2, blobStore.compacted().size());
            assertEquals(blobStore.names(), blobStore.compacted());
        }
    }

    @Test
    void onlyFailuresThatThePluginRecognizesAreDamage() {
        try (Storage storage = open()) {
            blobStore.failGets(new IOException("locked"));
            assertFalse(
                    assertThrows(StorageException.class, () -> storage.values().get("epoch"))
                            .isDamage());

            blobStore.failGets(new IOException("wrapped", new ZipException("wrong checksum")));
            assertThrows(CorruptStorageException.class, () -> storage.values().get("epoch"));
        }
    }

    private void readEverything() {
        try (Storage storage = open()) {
            records.assertIn(storage.log());
            storage.snapshots().read(3, SnapshotSink.discarding(() -> {}));
            storage.values().get("epoch");
        }
    }

    @Test
    void everyChangedByteIsReportedWithItsBlob() {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
            storage.values().put("epoch", new byte[] {1});
            try (SnapshotWriter writer = storage.snapshots().write(3)) {
                BlockEncoder encoder = new BlockEncoder(0, writer::block);
                encoder.node("/", null, Acl.OPEN_UNSAFE, SampleSnapshot.STAT);
                encoder.flush();
                writer.end(1L);
            }
        }
        int shutdownMarkBytes = 13;
        for (String name : blobStore.names().stream()
                .filter(name -> !name.endsWith("unfinishedSnapshot") && !name.equals("values.custom"))
                .toList()) {
            long length = blobStore.length(name) - (name.equals("log.7.6") ? shutdownMarkBytes : 0);
            for (int offset = 0; offset < length; offset++) {
                blobStore.flip(name, offset);
                String message = assertThrows(CorruptStorageException.class, this::readEverything, name + " " + offset)
                        .getMessage();
                assertTrue(message.contains(name.replace("value.", "value ")), message);
                blobStore.flip(name, offset);
            }
        }
        readEverything();
    }

    @Test
    void theArchiveOfALogThatCannotBeOpenedHasTheRecordsBeforeTheDamage() {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
            records.write(storage.log(), 10, 11, 100);
        }
        blobStore.damage(ExpectedLog.body(10, 100));
        List<Long> read = new ArrayList<>();
        try (Storage storage = blobStore.framed()) {
            assertThrows(CorruptStorageException.class, storage::open);
            StorageArchive archive = storage.archive().orElseThrow();
            assertThrows(
                    CorruptStorageException.class,
                    () -> archive.segments().forEach(segment -> {
                        LogReader reader = archive.read(segment).orElseThrow();
                        while (reader.next()) {
                            read.add(reader.zxid());
                        }
                    }));
        }
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L), read);
    }

    @Test
    void aMissingSegmentFailsOnlyTheReadersThatNeedIt() {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
        }
        blobStore.delete("log.4.3");
        try (Storage storage = open()) {
            records.assertReadableIn(storage.log(), 6);
            assertThrows(CorruptStorageException.class, () -> records.assertReadableIn(storage.log(), 3));
            assertEquals(7, storage.log().unbrokenFrom());
        }
    }

    @Test
    void aReaderContinuesAfterAPurgeAndATruncation() {
        try (Storage storage = open();
                LogReader reader = storage.log().read(0)) {
            writeThreeSegments(storage);
            assertTrue(reader.next());
            storage.log().purgeBefore(4);
            assertTrue(reader.next());
            assertEquals(4, reader.zxid());
            records.truncateAfter(storage.log(), 4);
            records.write(storage.log(), 5, 5, 77);
            assertTrue(reader.next());
            assertArrayEquals(ExpectedLog.record(5, 77), ExpectedLog.bytes(reader.record()));
            assertFalse(reader.next());
        }
    }

    @Test
    void aLongBatchSpansSegmentsAndIsVisibleOnlyAfterItsSync() {
        try (Storage storage = open()) {
            for (int zxid = 1; zxid <= 30; zxid++) {
                records.append(storage.log(), zxid, 400_000);
            }
            assertEquals(0, storage.log().firstZxid());
            storage.log().sync();
            assertEquals(2, storage.inventory().orElseThrow().logFiles().size());
        }
        try (Storage storage = open()) {
            records.assertIn(storage.log());
        }
    }

    @Test
    void checksumFilesAndCopiesOfBlobsAreIgnored() {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
            SampleSnapshot.write(storage, 3);
            for (String name : blobStore.names()) {
                List.of(".sha256", ".gz", "~").forEach(suffix -> blobStore.append(name + suffix, 0, new byte[1]));
            }
            SampleSnapshot.write(storage, 6);
        }
        try (Storage storage = open()) {
            records.assertIn(storage.log());
            assertEquals(List.of(6L, 3L), storage.snapshots().zxids());
        }
    }

    @Test
    void filesOfAnotherFormatAreRefused() {
        open().close();
        for (String name : List.of("log.0000000000000001", "snapshot.0000000000000001", "log.1.dat")) {
            blobStore.append(name, 0, new byte[0]);
            String message = assertThrows(StorageException.class, this::open).getMessage();
            assertTrue(
                    message.startsWith(
                            name + " in " + MemoryByteStorage.DIRECTORY + " was not written by this storage"),
                    message);
            blobStore.delete(name);
        }
    }

    @Test
    void blobsThatCannotBeDeletedAreHiddenAndReportedUntilARetrySucceeds() {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
            SampleSnapshot.write(storage, 3);
            blobStore.failPurges(new ZipException("bad page"));
            storage.inventory().orElseThrow().deleteSnapshot(3);
            storage.log().purgeBefore(4);
            assertThrows(CorruptStorageException.class, storage.inventory().orElseThrow()::reclaimSpace);
            blobStore.failPurges(null);
            storage.log().purgeBefore(7);
            assertEquals(List.of("deleted.log.1.0", "log.1.0", "log.7.6"), logBlobs());
        }
        try (Storage storage = open()) {
            assertEquals(7, storage.log().firstZxid());
            assertEquals(List.of(), storage.snapshots().zxids());
            storage.inventory().orElseThrow().reclaimSpace();
            assertEquals(List.of("log.7.6"), logBlobs());
        }
    }

    private List<String> logBlobs() {
        return blobStore.names().stream().filter(name -> name.contains("log.")).toList();
    }

    @Test
    void theNameOfAHiddenBlobCanBeUsedAgain() {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
            blobStore.failPurges(new IOException("busy"));
            storage.log().purgeBefore(4);
            blobStore.failPurges(null);
            records.truncateAfter(storage.log(), 0);
            records.write(storage.log(), 1, 2, 9);
            storage.inventory().orElseThrow().reclaimSpace();
        }
        try (Storage storage = open()) {
            records.assertIn(storage.log());
        }
    }

    private record WithDefaultValues(BlobStore log, BlobStore snapshots) implements ByteStorage {
        @Override
        public void open(Path dataDirectory, Path logDirectory) {}

        @Override
        public void close() {}
    }

    private Storage framed(boolean customValues) {
        return customValues
                ? blobStore.framed()
                : new FramedStorage(
                        new WithDefaultValues(blobStore, blobStore),
                        MemoryByteStorage.DIRECTORY,
                        MemoryByteStorage.DIRECTORY,
                        ServerClock.system());
    }

    @ParameterizedTest
    @CsvSource({"false, none", "true, value.epoch", "true, values.custom"})
    void aPluginThatHasChangedGetAndPutIsRefused(boolean hadCustomValues, String deletedBlob) {
        try (Storage storage = framed(hadCustomValues)) {
            storage.open();
            storage.values().put("epoch", new byte[] {1});
        }
        blobStore.delete(deletedBlob);
        try (Storage changed = framed(!hadCustomValues)) {
            StorageException refusal = assertThrows(StorageException.class, changed::open);
            assertFalse(refusal.isDamage());
            assertTrue(refusal.getMessage().contains("get and put"), refusal::getMessage);
        }
        try (Storage original = framed(hadCustomValues)) {
            assertDoesNotThrow(original::open);
        }
    }
}
