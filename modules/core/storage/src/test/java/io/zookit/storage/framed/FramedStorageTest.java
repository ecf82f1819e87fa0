package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.RealDisk;
import io.zookit.model.Acl;
import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.StorageAdapters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The contracts of a byte storage, and what the server's formats detect beyond them. */
class FramedStorageTest extends ByteStorageContract {
    private static final Path DATA = Path.of("/data");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogRecords records = new LogRecords();

    @Override
    protected ByteStorageProvider provider() {
        return new ByteStorageProvider() {
            @Override
            public String id() {
                return "simulated";
            }

            @Override
            public ByteStorage byteStorage(PluginContext context) {
                return new DiskByteStorage(new RealDisk(false));
            }
        };
    }

    private Storage open() {
        Storage storage = DiskByteStorage.framed(disk);
        storage.open();
        return storage;
    }

    private void writeThreeSegments(Storage storage) {
        for (int first = 1; first < 9; first += 3) {
            storage.log().roll();
            records.write(storage.log(), first, first + 2, 5);
        }
    }

    private void readEverything() {
        try (Storage storage = open()) {
            records.assertIn(storage.log());
            storage.snapshots().read(3, SnapshotSink.discarding(() -> {}));
            storage.values().get("epoch");
        }
    }

    private void flip(String name, long offset) throws IOException {
        try (DiskFile file = disk.open(DATA.resolve(name), DiskCalls.Access.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            file.read(one, offset);
            file.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 0x10)}), offset);
        }
    }

    @Test
    void everyChangedByteIsReportedWithItsBlob() throws IOException {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
            storage.values().put("epoch", new byte[] {1});
            try (SnapshotWriter writer =
                    BlockEncodingWriter.of(storage.snapshots().write(3))) {
                writer.node("/", null, Acl.OPEN_UNSAFE, WrittenSnapshot.stat(new Random(1)));
                writer.end(1L);
            }
        }
        DiskByteStorage blobs = new DiskByteStorage(disk);
        blobs.open(DATA, DATA);
        int shutdownMarkBytes = 13;
        for (String name : blobs.names().stream()
                .filter(name -> !name.endsWith("unfinishedSnapshot"))
                .toList()) {
            long length = blobs.length(name) - (name.equals("log.7.6") ? shutdownMarkBytes : 0);
            for (long offset = 0; offset < length; offset++) {
                flip(name, offset);
                String message = assertThrows(CorruptStorageException.class, this::readEverything, name + " " + offset)
                        .getMessage();
                assertTrue(message.contains(name.replace("value.", "value ")), message);
                flip(name, offset);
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
        disk.damage(LogRecords.record(10, 100));
        List<Long> read = new ArrayList<>();
        try (Storage storage = DiskByteStorage.framed(disk)) {
            assertThrows(CorruptStorageException.class, storage::open);
            StorageArchive archive = storage.archive().orElseThrow();
            assertThrows(CorruptStorageException.class, () -> archive.segments().forEach(segment -> {
                LogReader reader = archive.read(segment).orElseThrow();
                while (reader.next()) {
                    read.add(reader.zxid());
                }
            }));
        }
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L), read);
    }

    @Test
    void aMissingSegmentFailsOnlyTheReadersThatNeedIt() throws IOException {
        try (Storage storage = open()) {
            writeThreeSegments(storage);
        }
        disk.delete(DATA.resolve("log.4.3"));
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
            assertArrayEquals(LogRecords.transaction(5, 77), LogRecords.bytes(reader.record()));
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
            records.sync(storage.log());
            assertEquals(2, storage.inventory().orElseThrow().logFiles().size());
        }
        try (Storage storage = open()) {
            records.assertIn(storage.log());
        }
    }

    @Test
    void aChangedLogDirectoryIsAConfigurationErrorAndNoDamage() throws IOException {
        Path data = directory.resolve("data");
        try (Storage storage = PluginUnderTest.create(provider(), Map.of(), data, directory.resolve("log"))) {
            storage.open();
            assertTrue(StorageAdapters.isInUse(data));
        }
        assertFalse(StorageAdapters.isInUse(data));
        try (Storage storage = PluginUnderTest.create(provider(), Map.of(), data, directory.resolve("typo"))) {
            assertEquals(
                    StorageException.class,
                    assertThrows(StorageException.class, storage::open).getClass());
        }
        assertFalse(Files.exists(directory.resolve("typo")));
    }

    @Test
    void filesOfAnotherFormatAreRefused() throws IOException {
        open().close();
        for (String name : List.of("log.0000000000000001", "snapshot.0000000000000001")) {
            disk.open(DATA.resolve(name), DiskCalls.Access.CREATE).close();
            String message = assertThrows(StorageException.class, this::open).getMessage();
            assertTrue(message.startsWith(name + " in " + DATA + " was not written by this storage"), message);
            disk.delete(DATA.resolve(name));
        }
    }
}
