package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.tck.SimulatedDisk;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After any change to the log, a reader starts near its zxid and misses no record. */
@Tag("slow")
class LogIndexTest {
    private static final int MEGABYTE = 1 << 20;
    private static final int RECORD_BYTES = 10_000;
    private static final int SYNC_RECORDS = 50;
    /** A file of about ten megabytes. */
    private static final int RECORDS = 1_000;
    /** The maximum distance between two index entries, plus one read buffer. */
    private static final int SEEK_BYTES_MAX = 2 * MEGABYTE;

    private final SimulatedDisk simulated = new SimulatedDisk();
    private final CountingDisk disk = new CountingDisk(simulated);

    private static void write(TransactionLog log, long first, long last) {
        for (long zxid = first; zxid <= last; zxid++) {
            log.append(zxid, record(zxid));
            if (zxid % SYNC_RECORDS == 0) {
                log.sync();
            }
        }
        log.sync();
    }

    private static byte[] record(long zxid) {
        return ByteBuffer.allocate(RECORD_BYTES).putLong(12, zxid).array();
    }

    /** Reads the first record after a zxid, and returns the number of bytes read. */
    private long bytesToFind(TransactionLog log, long afterZxid) {
        return disk.read(() -> {
            try (LogReader reader = log.read(afterZxid)) {
                assertTrue(reader.next());
                assertEquals(afterZxid + 1, reader.zxid());
            }
        });
    }

    private void assertEverySeekIsShort(TransactionLog log) {
        for (long after = log.firstZxid() - 1; after < log.lastZxid(); after += 37) {
            long bytes = bytesToFind(log, after);
            assertTrue(bytes < SEEK_BYTES_MAX, bytes + " bytes read to find what follows " + after);
        }
    }

    private static void assertEndsWith(TransactionLog log, long lastZxid) {
        assertEquals(lastZxid, log.lastZxid());
        for (long after = log.firstZxid() - 1; after <= lastZxid + RECORDS; after += 97) {
            try (LogReader reader = log.read(after)) {
                for (long zxid = after + 1; zxid <= lastZxid; zxid++) {
                    assertTrue(reader.next());
                    assertEquals(zxid, reader.zxid());
                }
                assertTrue(!reader.next(), "nothing follows " + lastZxid);
            }
        }
    }

    @Test
    void readerSeeksNearItsZxidInAppendedRecords() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage.log(), 1, RECORDS);
            assertEverySeekIsShort(storage.log());
            storage.log().roll();
            write(storage.log(), RECORDS + 1, 2 * RECORDS);
            assertEverySeekIsShort(storage.log());
            storage.log().purgeBefore(RECORDS + 1);
            assertEquals(RECORDS + 1, storage.log().firstZxid());
            assertEverySeekIsShort(storage.log());
            assertEndsWith(storage.log(), 2 * RECORDS);
        }
    }

    @Test
    void readerSeeksNearItsZxidInPreviouslyReadRecords() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage.log(), 1, RECORDS);
            storage.log().roll();
            write(storage.log(), RECORDS + 1, 2 * RECORDS);
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            long newest = bytesToFind(storage.log(), 2 * RECORDS - 1);
            assertTrue(newest < SEEK_BYTES_MAX, newest + " bytes read in the file that the recovery has read");
            long first = bytesToFind(storage.log(), RECORDS - 1);
            assertTrue(first > (long) RECORDS * RECORD_BYTES - MEGABYTE, "an older file is read from its beginning");
            assertEverySeekIsShort(storage.log());
            assertEndsWith(storage.log(), 2 * RECORDS);
        }
    }

    @Test
    void gapScanAlsoBuildsTheIndex() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage.log(), 1, RECORDS);
            storage.log().roll();
            write(storage.log(), RECORDS + 1, RECORDS + 1);
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(1, storage.log().unbrokenFrom());
            assertEverySeekIsShort(storage.log());
        }
    }

    @Test
    void aTruncationSeeksNearItsZxidAndDropsLaterEntries() {
        try (FilesStorage storage = Storages.openOn(disk);
                LogReader early = storage.log().read(0)) {
            TransactionLog log = storage.log();
            write(log, 1, RECORDS);
            assertTrue(early.next());
            long truncationZxid = RECORDS - 5L;
            long bytes = disk.read(() -> log.truncateAfter(truncationZxid));
            assertTrue(bytes < 2 * SEEK_BYTES_MAX, bytes + " bytes read for a truncation near the end");
            assertEndsWith(log, truncationZxid);
            log.truncateAfter(RECORDS / 2);
            assertEndsWith(log, RECORDS / 2);
            write(log, RECORDS / 2 + 1, RECORDS);
            assertEndsWith(log, RECORDS);
            assertEverySeekIsShort(log);
        }
    }

    @Test
    void aFailedWriteIsNotIndexed() {
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage.log(), 1, RECORDS);
            for (long zxid = RECORDS + 1; zxid <= RECORDS + 2 * SYNC_RECORDS; zxid++) {
                storage.log().append(zxid, record(zxid));
            }
            simulated.failFrom(1);
            assertThrows(StorageException.class, storage.log()::sync);
            simulated.stopFailing();
            assertEndsWith(storage.log(), RECORDS);
        }
    }

    /** A slow reader may still hold a part of the file that has been truncated. */
    @Test
    void entriesForATruncatedTailAreIgnored() {
        LogIndex index = new LogIndex();
        for (int megabyte = 1; megabyte <= 10; megabyte++) {
            index.note(megabyte, 16L + (long) megabyte * MEGABYTE);
        }
        index.end(16L + 5L * MEGABYTE);
        assertEquals(5, index.placeFor(100).zxid());
        index.note(8, 16L + 8L * MEGABYTE);
        assertEquals(5, index.placeFor(100).zxid());
        assertEquals(new LogIndex.Place(4, 16L + 4L * MEGABYTE), index.placeFor(4));
        assertEquals(LogFormat.HEADER_BYTES, index.placeFor(0).offset());
    }

    @Test
    void theIndexOfTheLargestFileStaysSmall() {
        LogIndex index = new LogIndex();
        int megabytes = 1 << 20;
        for (int megabyte = 1; megabyte <= megabytes; megabyte++) {
            index.note(megabyte, 16L + (long) megabyte * MEGABYTE);
        }
        Set<LogIndex.Place> indexed = new HashSet<>();
        for (int zxid = 1; zxid <= megabytes; zxid++) {
            LogIndex.Place place = index.placeFor(zxid);
            assertTrue(zxid - place.zxid() <= 1 + zxid / 4_000, "what follows " + zxid + " is far from " + place);
            indexed.add(place);
        }
        assertTrue(indexed.size() < 30_000, indexed.size() + " places in a file of a terabyte");
    }
}
