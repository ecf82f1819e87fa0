package io.zookit.storagehost.framed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.storagehost.ExpectedLog;
import io.zookit.storagehost.MemoryByteStorage;
import io.zookit.storagehost.StorageAdapters;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test that opens the storage again without closing it simulates a kill. */
class FramedLogTest {
    private static final String FIRST_SEGMENT = "log.1.0";

    private final MemoryByteStorage bytes = new MemoryByteStorage();
    private final ExpectedLog records = new ExpectedLog();
    private final Storage storage = bytes.openFramed();
    private final TransactionLog log = storage.log();

    private void writeBatch(long first, long last) {
        LongStream.rangeClosed(first, last).forEach(zxid -> records.append(log, zxid, 10));
        log.sync();
    }

    @Test
    void syncedRecordsOfSeveralEpochsSurviveAKill() {
        writeBatch(1, 3);
        writeBatch(Zxid.of(2, 1), Zxid.of(2, 3));
        log.append(Zxid.of(2, 4), ExpectedLog.record(Zxid.of(2, 4), 10));

        Storage restarted = bytes.openFramed();
        records.assertIn(restarted.log());
        records.assertReadableIn(restarted.log(), 2);
        assertEquals(1, restarted.log().unbrokenFrom());
        assertEquals(List.of(), restarted.repairs());
    }

    @Test
    void zxidsMustIncrease() {
        writeBatch(1, 2);
        assertThrows(IllegalArgumentException.class, () -> log.append(2, ExpectedLog.record(2, 10)));
        records.assertIn(log);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIncompleteLastWriteOfAnyLengthIsTruncated(boolean inNewSegment) {
        writeBatch(1, 2);
        String name = inNewSegment ? "log.3.2" : FIRST_SEGMENT;
        long intact = bytes.length(name);
        int frameBytes = Frame.HEADER_BYTES + LogSegment.RECORD_HEADER_BYTES + ExpectedLog.record(3, 10).length;
        TransactionLog current = log;
        for (int written = 1; written < frameBytes; written++) {
            if (inNewSegment) {
                current.roll();
            }
            current.append(3, ExpectedLog.record(3, 10));
            current.sync();
            bytes.truncate(name, intact + written);

            Storage restarted = bytes.openFramed();
            assertEquals(
                    List.of(name + " in " + MemoryByteStorage.DIRECTORY + ": truncated an incomplete write of "
                            + written + " bytes"),
                    restarted.repairs());
            current = restarted.log();
            records.assertIn(current);
        }
    }

    @Test
    void corruptionBeforeTheLastWriteIsNotTruncated() {
        records.write(log, 1, 3, 10);
        bytes.damage(ExpectedLog.body(2, 10));
        long length = bytes.length(FIRST_SEGMENT);

        assertThrows(CorruptStorageException.class, bytes::openFramed);
        assertEquals(length, bytes.length(FIRST_SEGMENT));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2, 3, 4, 6})
    void theLogContinuesAfterATruncationAtAnyRecord(long kept) {
        writeBatch(1, 3);
        log.roll();
        writeBatch(4, 6);

        records.truncateAfter(log, kept);
        records.assertIn(log);
        records.write(log, kept + 1, kept + 2, 20);
        records.assertIn(bytes.openFramed().log());
    }

    @Test
    void aTruncationAtAMissingRecordChangesNothing() {
        writeBatch(1, 3);
        writeBatch(Zxid.of(2, 1), Zxid.of(2, 2));
        assertThrows(StorageException.class, () -> log.truncateAfter(4));
        records.assertIn(log);
    }

    @Test
    void startupCompletesAnInterruptedTruncationWithinABatch() {
        writeBatch(1, 3);
        bytes.failSyncs(new IOException("killed"));
        bytes.failPurges(new IOException("killed"));
        assertThrows(StorageException.class, () -> log.truncateAfter(2));
        bytes.failSyncs(null);
        bytes.failPurges(null);

        Storage restarted = bytes.openFramed();
        assertEquals(2, restarted.log().lastZxid());
        assertTrue(restarted.repairs().get(0).endsWith("completed an interrupted truncation"));
        assertEquals(List.of(FIRST_SEGMENT), bytes.names());
    }

    @Test
    void aPurgeKeepsTheSegmentOfItsZxidAndTheNewestOne() {
        for (int first = 1; first < 9; first += 3) {
            log.roll();
            writeBatch(first, first + 2);
        }
        log.purgeBefore(5);
        assertEquals(List.of(3L, 4L), List.of(log.precedingZxid(), log.firstZxid()));
        records.assertReadableIn(log, 3);
        log.purgeBefore(100);
        assertEquals(List.of("log.7.6"), bytes.names());
    }

    @Test
    void noWriteFollowsAFailedSync() {
        writeBatch(1, 2);
        log.append(3, ExpectedLog.record(3, 10));
        bytes.failSyncs(new IOException("No space left on device"));
        assertThrows(StorageException.class, log::sync);
        bytes.failSyncs(null);

        String message = assertThrows(StorageException.class, log::sync).getMessage();
        assertTrue(message.contains("an earlier write"), message);
        records.assertIn(log);
    }

    @Test
    void anArchiveReaderReturnsToAPosition() {
        writeBatch(1, 3);
        writeBatch(4, 6);
        for (StorageArchive archive :
                List.of(storage.archive().orElseThrow(), StorageAdapters.archive(withoutArchive()))) {
            try (StorageArchive.SegmentReader reader =
                    archive.read(archive.segments().get(0)).orElseThrow()) {
                NavigableMap<Long, Long> positions = new TreeMap<>();
                while (reader.next()) {
                    positions.put(reader.zxid(), reader.position());
                }
                assertEquals(6, positions.size());
                reader.seek(positions.get(4L));
                assertTrue(reader.next());
                assertArrayEquals(ExpectedLog.record(4, 10), ExpectedLog.bytes(reader.record()));
            }
        }
    }

    private Storage withoutArchive() {
        return new ForwardingStorage() {
            @Override
            public Storage wrapped() {
                return storage;
            }

            @Override
            public Optional<StorageArchive> archive() {
                return Optional.empty();
            }
        };
    }
}
