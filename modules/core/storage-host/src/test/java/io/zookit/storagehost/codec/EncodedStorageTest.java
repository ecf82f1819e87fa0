package io.zookit.storagehost.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storagehost.ExpectedLog;
import io.zookit.storagehost.KeyedCodec;
import io.zookit.storagehost.MemoryByteStorage;
import io.zookit.storagehost.SampleSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class EncodedStorageTest {
    private static final byte[] SECRET = "session secret".getBytes(UTF_8);

    private final MemoryByteStorage bytes = new MemoryByteStorage();
    private final ExpectedLog records = new ExpectedLog();

    /** The storage below the codec that was opened last. */
    private Storage stored;

    private Storage open(Integer... keys) {
        stored = bytes.framed();
        Storage storage = new EncodedStorage(stored, "keyed", new KeyedCodec(keys));
        storage.open();
        return storage;
    }

    @Test
    void everythingIsStoredEncodedAndReadAsWritten() {
        try (Storage storage = open(1)) {
            records.write(storage.log(), 1, 3, 20);
            SampleSnapshot.write(storage, 3);
            storage.values().put("secret", SECRET);
        }
        assertFalse(bytes.contains(ExpectedLog.body(2, 20)));
        assertFalse(bytes.contains(SampleSnapshot.lastData(3)));
        assertFalse(bytes.contains("/last".getBytes(UTF_8)));
        assertFalse(bytes.contains(SECRET));
        try (Storage storage = open(1)) {
            records.assertIn(storage.log());
            SampleSnapshot.assertIn(storage.snapshots(), 3);
            assertArrayEquals(SECRET, storage.values().get("secret"));
            assertFalse(storage.archive().orElseThrow().allowsPlaintextIndexes());
        }
    }

    @Test
    void aMissingKeyFailsTheStartupButIsNoCorruption() {
        records.write(open(1).log(), 1, 1, 20);
        String message =
                assertThrowsExactly(StorageException.class, () -> open(2)).getMessage();
        assertTrue(message.endsWith("cannot decode the log record 0x1: key 1 is missing"), message);
    }

    @Test
    void dataInTheWrongPlaceIsCorrupt() {
        Storage storage = open(1);
        records.write(storage.log(), 1, 1, 20);
        SampleSnapshot.write(storage, 1);
        storage.values().put("secret", SECRET);

        try (LogReader reader = stored.log().read(0);
                SnapshotWriter writer = stored.snapshots().write(2)) {
            assertTrue(reader.next());
            stored.log().append(2, ExpectedLog.bytes(reader.record()));
            stored.log().sync();
            stored.snapshots().read(1, writer);
        }
        stored.values().put("other", stored.values().get("secret"));

        try (LogReader reader = storage.log().read(1)) {
            assertThrows(CorruptStorageException.class, reader::next);
        }
        assertThrows(CorruptStorageException.class, () -> SampleSnapshot.assertIn(storage.snapshots(), 2));
        assertThrows(CorruptStorageException.class, () -> storage.values().get("other"));
    }

    @Test
    void dataThatIsNotEncodedIsCorrupt() {
        Storage storage = open(1);
        SampleSnapshot.write(stored, 1);
        stored.values().put("secret", SECRET);
        assertThrows(CorruptStorageException.class, () -> SampleSnapshot.assertIn(storage.snapshots(), 1));
        assertThrows(CorruptStorageException.class, () -> storage.values().get("secret"));
    }

    @Test
    void aValueOfTheMaximumSizeCanBeReplaced() {
        ValueStore values = open(1).values();
        for (int version = 0; version < 3; version++) {
            values.put("large", ExpectedLog.body(version, 64 << 10));
            assertArrayEquals(ExpectedLog.body(version, 64 << 10), values.get("large"));
        }
    }

    @Test
    void theOldKeyIsNotNeededAfterARotationAndAPurge() {
        try (Storage storage = open(1)) {
            storage.values().put("secret", SECRET);
            records.write(storage.log(), 1, 2, 20);
        }
        try (Storage storage = open(2, 1)) {
            records.write(storage.log(), 3, 4, 20);
            records.assertIn(storage.log());
            storage.log().purgeBefore(3);
        }
        try (Storage storage = open(2)) {
            assertArrayEquals(SECRET, storage.values().get("secret"));
            records.assertReadableIn(storage.log(), 2);
        }
    }

    @Test
    void aSnapshotThatCannotBeDecodedDoesNotCountAsRetained() {
        SampleSnapshot.write(open(1), 1);
        SampleSnapshot.write(open(1), 2);
        SampleSnapshot.write(open(2), 3);

        assertThrows(StorageException.class, () -> open(3).snapshots().retain(1));
        assertEquals(2, open(1).snapshots().retain(1));
        assertEquals(List.of(3L, 2L), stored.snapshots().zxids());
    }

    @Test
    void theArchiveContinuesAfterARecordWhoseKeyIsMissing() {
        records.write(open(2).log(), 1, 1, 20);
        records.write(open(1, 2).log(), 2, 2, 20);
        records.write(open(2).log(), 3, 3, 20);

        StorageArchive archive = open(2).archive().orElseThrow();
        try (LogReader reader = archive.read(archive.segments().get(0)).orElseThrow()) {
            assertTrue(reader.next() && reader.next());
            assertThrowsExactly(StorageException.class, reader::record);
            assertTrue(reader.next());
            assertArrayEquals(ExpectedLog.record(3, 20), ExpectedLog.bytes(reader.record()));
        }
    }
}
