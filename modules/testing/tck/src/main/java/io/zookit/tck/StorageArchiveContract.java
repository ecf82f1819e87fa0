package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storagehost.StorageAdapters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Contract test for the archive through which history queries read a storage: its own, or the server's default. */
public abstract class StorageArchiveContract extends StorageContract {
    private static final int BODY_BYTES = 300;

    /** Constructor for subclasses. */
    protected StorageArchiveContract() {}

    private StorageArchive archive() {
        return StorageAdapters.archive(storage());
    }

    private void write(long first, long last) {
        new LogRecords().write(storage().log(), first, last, BODY_BYTES);
    }

    private void writeThreeFiles() {
        for (long first = 1; first < 30; first += 10) {
            storage().log().roll();
            write(first, first + 9);
        }
    }

    /** Reads all segments, verifies each record, and returns the zxids. */
    private List<Long> archived() {
        List<Long> zxids = new ArrayList<>();
        for (StorageArchive.Segment segment : archive().segments()) {
            try (StorageArchive.SegmentReader reader = archive().read(segment).orElseThrow()) {
                assertTrue(reader.previousZxid() < segment.firstZxid(), "previousZxid");
                for (long expected = segment.firstZxid(); reader.next(); expected++) {
                    assertEquals(expected, reader.zxid());
                    assertArrayEquals(LogRecords.transaction(expected, BODY_BYTES), LogRecords.bytes(reader.record()));
                    zxids.add(expected);
                }
            }
        }
        return zxids;
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    @Test
    @Remedy("List every file of the log in segments(), oldest first, and read its synced records.")
    void theSegmentsHoldAllSyncedRecordsInOrder() {
        assertEquals(List.of(), archived());
        writeThreeFiles();
        assertEquals(range(1, 30), archived());
        write(31, 32);
        fixture().reopen();
        assertEquals(range(1, 32), archived());
    }

    @Test
    @Remedy("Return a position() from which seek() reaches the current record in any reader of the segment.")
    void aPositionLeadsAnotherReaderToItsRecord() {
        writeThreeFiles();
        for (StorageArchive.Segment segment : archive().segments()) {
            try (StorageArchive.SegmentReader reader = archive().read(segment).orElseThrow()) {
                while (reader.next()) {
                    try (StorageArchive.SegmentReader other =
                            archive().read(segment).orElseThrow()) {
                        other.seek(reader.position());
                        do {
                            assertTrue(other.next(), "the position is after the record");
                        } while (other.zxid() < reader.zxid());
                        assertEquals(reader.record(), other.record());
                    }
                }
            }
        }
    }

    @Test
    @Remedy("Look up the segments and their ends again after truncateAfter(), instead of caching them.")
    void truncatedRecordsAreGone() {
        writeThreeFiles();
        storage().log().truncateAfter(15);
        assertEquals(range(1, 15), archived());
    }

    @Test
    @Remedy("Return an empty Optional from the archive's read() if the segment no longer exists.")
    void aPurgedSegmentIsAbsentWithoutAnError() {
        writeThreeFiles();
        StorageArchive.Segment oldest = archive().segments().get(0);
        storage().log().purgeBefore(25);
        long first = storage().log().firstZxid();
        try (StorageArchive.SegmentReader reader = archive().read(oldest).orElse(null)) {
            assertEquals(first == 1, reader != null);
        }
        assertEquals(range(first, 30), archived());
    }

    @Test
    @Remedy("In the archive's snapshots(), list a snapshot only after its end().")
    void onlyCompleteSnapshotsAreShown() {
        try (SnapshotWriter writer = storage().snapshots().write(5)) {
            WrittenSnapshot.writeRandom(5, 100, writer);
        }
        try (SnapshotWriter unfinished = storage().snapshots().write(6)) {
            WrittenSnapshot.writeNodes(new Random(6), 100, unfinished);
            assertEquals(List.of(5L), archive().snapshots().zxids());
        }
        WrittenSnapshot expected = new WrittenSnapshot();
        WrittenSnapshot.writeRandom(5, 100, expected);
        WrittenSnapshot found = new WrittenSnapshot();
        archive().snapshots().read(5, found);
        assertEquals(expected.calls(), found.calls());
    }

    private Storage view() {
        Optional<Storage> view = storage().readOnlyView();
        assumeTrue(view.isPresent(), "this storage has no read-only view");
        return view.orElseThrow();
    }

    @Test
    @Remedy("In readOnlyView(), read the durable data without locking, repairing or writing anything.")
    void aViewReadsTheDurableDataAndLeavesTheStorageUsable() {
        try (Storage empty = view()) {
            empty.open();
            assertEquals(0, empty.log().lastZxid());
        }
        LogRecords records = new LogRecords();
        records.write(storage().log(), 1, 10, BODY_BYTES);
        storage().values().put("name", new byte[] {1});
        try (Storage view = view()) {
            view.open();
            records.assertIn(view.log());
            assertEquals(List.of(), view.repairs());
            assertEquals(storage().snapshots().zxids(), view.snapshots().zxids());
            assertArrayEquals(new byte[] {1}, view.values().get("name"));
        }
        records.write(storage().log(), 11, 20, BODY_BYTES);
        records.assertIn(fixture().reopen().log());
    }

    @Test
    @Remedy("In readOnlyView(), read from the disk and verify the checksums.")
    void aViewFindsCorruptionWhileTheStorageIsOpen() {
        needs(StorageCapability.DAMAGE);
        LogRecords records = new LogRecords();
        records.write(storage().log(), 1, 10, BODY_BYTES);
        fixture().damage(LogRecords.record(5, BODY_BYTES));
        try (Storage view = view()) {
            assertThrows(CorruptStorageException.class, () -> {
                view.open();
                records.assertIn(view.log());
            });
        }
    }

    @Test
    @Remedy("In the archive's values(), verify only the requested value.")
    void aValueIsReadableBesideACorruptOne() {
        needs(StorageCapability.DAMAGE);
        assumeTrue(archive().values().isPresent(), "this archive has no values");
        storage().values().put("valid", new byte[] {1});
        storage().values().put("corrupt", LogRecords.record(1, BODY_BYTES));
        fixture().damage(LogRecords.record(1, BODY_BYTES));
        ValueStore values = archive().values().orElseThrow();
        assertArrayEquals(new byte[] {1}, values.get("valid"));
        assertThrows(CorruptStorageException.class, () -> values.get("corrupt"));
    }

    @Test
    @Remedy("In precedingZxid(), return at most the last purged zxid, and 0 after truncateAfter(0).")
    void thePrecedingZxidIsNeverTooHigh() {
        long nextEpoch = Zxid.of(1, 1);
        TransactionLog log = storage().log();
        write(1, 10);
        assertEquals(0, log.precedingZxid());
        log.roll();
        write(nextEpoch, nextEpoch);
        log.purgeBefore(nextEpoch);
        assertTrue(log.precedingZxid() <= Math.min(10, log.firstZxid() - 1));
        log.truncateAfter(0);
        write(nextEpoch, nextEpoch);
        assertEquals(0, fixture().reopen().log().precedingZxid());
    }

    @Test
    @Remedy("Verify each record in the segment reader's next(), and throw CorruptStorageException.")
    void aCorruptRecordIsReported() {
        needs(StorageCapability.DAMAGE);
        writeThreeFiles();
        fixture().damage(LogRecords.record(5, BODY_BYTES));
        assertThrows(CorruptStorageException.class, () -> {
            fixture().reopen();
            archived();
        });
    }
}
