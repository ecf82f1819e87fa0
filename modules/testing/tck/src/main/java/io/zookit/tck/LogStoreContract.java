package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Contract test for a {@link TransactionLog}: synced records survive any failure, in order and unchanged. */
public abstract class LogStoreContract extends StorageContract {
    private static final long NEXT_EPOCH = 0x2_0000_0000L;

    private final LogRecords records = new LogRecords();

    /** Constructor for subclasses. */
    protected LogStoreContract() {}

    private TransactionLog log() {
        return storage().log();
    }

    @Test
    @Remedy("For an empty log, return 0 from firstZxid() and lastZxid(), and accept read() and sync().")
    void aNewLogIsEmpty() {
        assertEquals(0, log().firstZxid());
        assertEquals(0, log().lastZxid());
        try (LogReader reader = log().read(0)) {
            assertFalse(reader.next());
        }
        log().sync();
        records.assertIn(log());
    }

    @Test
    @Remedy("Return the free bytes of the volumes from freeSpace() and usableBytes(), without side effects.")
    void freeSpaceCanBeQueriedAtAnyTime() {
        FreeSpace space = storage().freeSpace();
        assertTrue(space.snapshotBytes() > 0 && space.logBytes() > 0, space::toString);
        assertTrue(!space.isShared() || space.snapshotBytes() == space.logBytes(), space::toString);
        long room = storage().usableBytes();
        assertTrue(room > 0, "an open storage with " + room + " bytes of free space");
        records.append(log(), 1, 10);
        storage().usableBytes();
        records.sync(log());
        records.assertIn(log());
    }

    @Test
    @Remedy("Return the synced records from read(), in order and whatever their size, and update lastZxid().")
    void syncedRecordsAreReadInOrderAndUnchanged() {
        int[] sizes = {0, 1, 7, 100, 1_000, 70_000, 3, 300_000, 8};
        for (int i = 0; i < sizes.length; i++) {
            records.append(log(), i + 1, sizes[i]);
        }
        records.sync(log());
        records.write(log(), 10, 40, 50);
        records.assertIn(log());
    }

    @Test
    @Remedy("In append(), copy the given range of the array before you return.")
    void theCallerCanReuseTheArrayAfterAnAppend() {
        byte[] array = new byte[80_000];
        records.appendPart(log(), 1, 0, array, 0);
        records.append(log(), 2, 100);
        records.appendPart(log(), 3, 100, array, 7);
        records.appendPart(log(), 4, 70_000, array, 5_000);
        records.sync(log());
        records.appendPart(log(), 5, 300, array, 79_000);
        records.sync(log());
        records.assertIn(log());
    }

    @Test
    @Remedy("Advance lastZxid() and the end for readers in sync(), and not in append().")
    void aRecordIsNotVisibleBeforeItIsSynced() {
        records.write(log(), 1, 2, 10);
        log().append(3, LogRecords.transaction(3, 10));
        records.assertIn(log());
    }

    @Test
    @Remedy("In read(), start at the first record with a greater zxid, even if the given one is absent.")
    void readingStartsAfterAnyZxid() {
        records.write(log(), 5, 9, 100);
        log().roll();
        records.write(log(), NEXT_EPOCH + 1, NEXT_EPOCH + 5, 100);
        for (long after :
                new long[] {0, 1, 4, 5, 8, 9, 10, NEXT_EPOCH, NEXT_EPOCH + 3, NEXT_EPOCH + 5, Long.MAX_VALUE}) {
            records.assertReadableIn(log(), after);
        }
    }

    @Test
    @Remedy("In read(), start at the first record with a greater zxid, also within a batch or a later file.")
    void readingStartsAnywhereInALongLog() {
        for (int batch = 0; batch < 200; batch++) {
            for (int i = 1; i <= 10; i++) {
                records.append(log(), batch * 10 + i, 200);
            }
            records.sync(log());
        }
        for (long after = 0; after <= 2_000; after += 37) {
            records.assertReadableIn(log(), after);
        }
    }

    @Test
    @Remedy("In unbrokenFrom(), return a zxid of the log that no gap follows, or 0 if the log is empty.")
    void theHistoryExtendsBackToTheLastGap() {
        assertEquals(0, log().unbrokenFrom());
        records.write(log(), 5, 9, 50);
        assertUnbrokenFrom(5);
        fixture().reopen();
        records.write(log(), NEXT_EPOCH + 1, NEXT_EPOCH + 3, 50);
        assertUnbrokenFrom(5);
        fixture().reopen();
        assertUnbrokenFrom(5);
    }

    @Test
    @Remedy("In unbrokenFrom(), return a zxid after the last gap, also after open() and truncateAfter().")
    void recordsBeforeAGapAreNotPartOfTheHistory() {
        records.write(log(), 1, 3, 50);
        records.append(log(), 4, 50);
        long from = 1;
        for (long next : new long[] {7, NEXT_EPOCH + 2, 2 * NEXT_EPOCH + 1, 2 * NEXT_EPOCH + 9}) {
            // The first transaction of a new epoch does not create a gap. Every other zxid in this list does.
            from = next == 2 * NEXT_EPOCH + 1 ? from : next;
            records.append(log(), next, 50);
            records.append(log(), next + 1, 50);
            records.sync(log());
            assertUnbrokenFrom(from);
            fixture().reopen();
            assertUnbrokenFrom(from);
        }
        records.truncateAfter(log(), 7);
        assertUnbrokenFrom(7);
        records.truncateAfter(log(), 4);
        assertUnbrokenFrom(1);
        records.assertIn(log());
    }

    /**
     * Asserts that the log reports no gap-free history before the given zxid. It may report a shorter gap-free history
     * than it really has.
     */
    private void assertUnbrokenFrom(long oldest) {
        long reported = log().unbrokenFrom();
        assertTrue(
                oldest <= reported && reported <= log().lastZxid(),
                () -> "unbrokenFrom() is " + reported + ", but the log is contiguous only from " + oldest + "");
    }

    @Test
    @Remedy("Look up the end of the log in each read(), instead of caching it.")
    void aNewReaderSeesRecordsSyncedAfterAnEmptyRead() {
        try (LogReader reader = log().read(0)) {
            assertFalse(reader.next());
        }
        records.write(log(), 1, 1, 10);
        try (LogReader reader = log().read(0)) {
            assertTrue(reader.next());
            assertEquals(1, reader.zxid());
        }
    }

    @Test
    @Remedy("In append(), throw before you write anything if the zxid is not above the last one.")
    void aZxidThatIsNotGreaterIsRefused() {
        records.write(log(), 5, 5, 10);
        assertThrows(RuntimeException.class, () -> log().append(5, LogRecords.transaction(5, 1)));
        assertThrows(RuntimeException.class, () -> log().append(4, LogRecords.transaction(4, 1)));
        records.assertIn(log());
    }

    @Test
    @Remedy("In close(), leave the log so that open() finds all synced records and reports no repairs().")
    void anOrderlyStopKeepsEverythingSynced() {
        records.write(log(), 1, 20, 100);
        fixture().reopen();
        records.assertIn(log());
        assertTrue(
                storage().repairs().isEmpty(),
                () -> "after a clean stop: " + storage().repairs());
        records.write(log(), 21, 30, 100);
        fixture().reopen();
        records.assertIn(log());
    }

    @Test
    @Remedy("In sync(), force the records and the name of their file before you return.")
    void everySyncSurvivesACrash() {
        needs(StorageCapability.CRASH);
        for (int round = 0; round < 30; round++) {
            long first = records.lastZxid() + 1;
            for (long zxid = first; zxid < first + 1 + round % 4; zxid++) {
                records.append(log(), zxid, 10 + 300 * round);
            }
            records.sync(log());
            fixture().crash();
            records.assertIn(log());
        }
    }

    @Test
    @Remedy("In open(), discard an incomplete record at the end of the log.")
    void unsyncedRecordsMayBeLostWithoutCorruptingTheLog() {
        needs(StorageCapability.CRASH);
        for (int round = 0; round < 30; round++) {
            long first = records.lastZxid() + 1;
            records.write(log(), first, first + 2, 100);
            records.append(log(), first + 3, 2_000);
            fixture().crash();
            records.settle(log());
            records.assertIn(log());
        }
    }

    @Test
    @Remedy("In truncateAfter(), erase the later records, so that open() cannot find them behind new ones.")
    void truncationPermanentlyRemovesLaterRecords() {
        records.write(log(), 1, 50, 100);
        records.truncateAfter(log(), 30);
        records.assertIn(log());
        fixture().reopen();
        records.assertIn(log());
        // Write both shorter and longer records than before: nothing of the old tail may reappear.
        records.write(log(), NEXT_EPOCH + 1, NEXT_EPOCH + 3, 60);
        records.assertIn(log());
        fixture().reopen();
        records.assertIn(log());
        records.write(log(), NEXT_EPOCH + 4, NEXT_EPOCH + 40, 100);
        fixture().reopen();
        records.assertIn(log());
    }

    @Test
    @Remedy("In truncateAfter(), also split a batch and delete the later files.")
    void truncationWorksWithinOneSyncAndAcrossFiles() {
        for (long zxid = 1; zxid <= 10; zxid++) {
            records.append(log(), zxid, 100);
        }
        records.sync(log());
        log().roll();
        records.write(log(), 11, 20, 1_000);
        log().roll();
        records.write(log(), 21, 30, 1_000);
        records.truncateAfter(log(), 25);
        records.assertIn(log());
        records.truncateAfter(log(), 20);
        records.assertIn(log());
        records.truncateAfter(log(), 4);
        records.assertIn(log());
        records.write(log(), 5, 40, 500);
        fixture().reopen();
        records.assertIn(log());
    }

    @Test
    @Remedy("In truncateAfter(), force the file and its directory before you return.")
    void truncationIsDurable() {
        needs(StorageCapability.CRASH);
        records.write(log(), 1, 50, 200);
        records.truncateAfter(log(), 17);
        fixture().crash();
        records.assertIn(log());
        records.write(log(), 18, 20, 300);
        fixture().crash();
        records.assertIn(log());
    }

    @Test
    @Remedy("In truncateAfter(0), delete all records, and then accept any zxid.")
    void truncationAfterZeroEmptiesTheLog() {
        records.write(log(), 1, 50, 200);
        records.truncateAfter(log(), 0);
        records.assertIn(log());
        fixture().reopen();
        records.assertIn(log());
        records.write(log(), 3, 7, 20);
        fixture().reopen();
        records.assertIn(log());
    }

    @Test
    @Remedy("In truncateAfter(), keep the record with the given zxid.")
    void truncationAfterTheLastRecordChangesNothing() {
        records.write(log(), 1, 5, 200);
        records.truncateAfter(log(), 5);
        records.assertIn(log());
        records.write(log(), 6, 8, 200);
        fixture().reopen();
        records.assertIn(log());
    }

    @Test
    @Remedy("In truncateAfter(), throw StorageException before any change if the log lacks the zxid.")
    void truncationAfterAMissingZxidIsRefused() {
        records.write(log(), 10, 12, 20);
        records.write(log(), NEXT_EPOCH + 1, NEXT_EPOCH + 2, 20);
        assertThrows(StorageException.class, () -> log().truncateAfter(NEXT_EPOCH + 3));
        assertThrows(StorageException.class, () -> log().truncateAfter(13));
        assertThrows(StorageException.class, () -> log().truncateAfter(7));
        records.assertIn(log());
        records.write(log(), NEXT_EPOCH + 3, NEXT_EPOCH + 5, 20);
        records.assertIn(log());
    }

    @Test
    @Remedy("In purgeBefore(), keep the record with the given zxid and all later ones.")
    void rollingAndPurgingKeepWhatIsNeeded() {
        for (int part = 0; part < 6; part++) {
            records.write(log(), part * 20 + 1, part * 20 + 20, 500);
            log().roll();
        }
        log().purgeBefore(0);
        records.assertIn(log());
        for (long zxid : new long[] {1, 30, 61, 80, 81}) {
            log().purgeBefore(zxid);
            records.purgedBefore(zxid);
            assertTrue(log().firstZxid() <= zxid, "the purge deleted too much");
            records.assertEndOf(log());
        }
        fixture().reopen();
        records.assertEndOf(log());
        records.write(log(), 200, 220, 500);
        records.assertEndOf(log());
    }

    @Test
    @Remedy("Make read() thread-safe: its reader must not be affected by append(), sync() or roll().")
    void aReaderCanRunWhileTheLogIsWritten() throws Exception {
        int count = 3_000;
        AtomicBoolean done = new AtomicBoolean();
        TransactionLog log = log();
        CompletableFuture<Void> reading = CompletableFuture.runAsync(() -> {
            boolean last;
            do {
                last = done.get();
                readWithoutGap(log);
            } while (!last);
        });
        try {
            for (int zxid = 1; zxid <= count; zxid++) {
                log.append(zxid, LogRecords.transaction(zxid, 40));
                if (zxid % 7 == 0) {
                    log.sync();
                }
                if (zxid % 500 == 0) {
                    log.roll();
                }
            }
            log.sync();
        } finally {
            done.set(true);
        }
        reading.get();
        assertEquals(count, log.lastZxid());
    }

    private static void readWithoutGap(TransactionLog log) {
        long durable = log.lastZxid();
        long expected = 0;
        try (LogReader reader = log.read(0)) {
            while (reader.next()) {
                expected++;
                assertEquals(expected, reader.zxid());
                assertEquals(java.nio.ByteBuffer.wrap(LogRecords.transaction(expected, 40)), reader.record());
            }
        }
        assertTrue(expected >= durable, "the reader did not return all records that were durable when it was opened");
    }

    @Test
    @Remedy("Throw StorageException from a failed append() or sync(), and from all later ones.")
    void aFailedWriteIsReportedAndFinal() {
        needs(StorageCapability.FAIL_WRITES);
        records.write(log(), 1, 5, 100);
        fixture().failWrites();
        TransactionLog log = log();
        assertThrows(StorageException.class, () -> {
            log.append(6, LogRecords.transaction(6, 100));
            log.sync();
        });
        assertEquals(5, log.lastZxid(), "unsynced records must not be treated as durable");
        assertThrows(StorageException.class, () -> {
            log.append(7, LogRecords.transaction(7, 100));
            log.sync();
        });
    }

    @Test
    @Remedy("If append() or sync() fails, throw StorageException and leave the synced records unchanged.")
    void aFailedWriteLosesNothingSynced() {
        needs(StorageCapability.FAIL_WRITES);
        needs(StorageCapability.CRASH);
        records.write(log(), 1, 5, 100);
        fixture().failWrites();
        assertThrows(StorageException.class, () -> {
            records.append(log(), 6, 100);
            log().sync();
        });
        fixture().crash();
        records.settle(log());
        records.assertIn(log());
    }

    @Test
    @Remedy("Throw StorageException if a write in truncateAfter() fails.")
    void aFailedTruncationIsReported() {
        needs(StorageCapability.FAIL_WRITES);
        records.write(log(), 1, 50, 100);
        fixture().failWrites();
        assertThrows(StorageException.class, () -> log().truncateAfter(20));
    }

    /** A deletion that is reported as failed may have taken effect. A later record would then follow a gap. */
    @Test
    @Remedy("After a failed truncateAfter(), throw StorageException from append() and sync().")
    void aFailedTruncationIsFinalUnlessTheLogIsIntact() {
        needs(StorageCapability.FAIL_WRITES);
        records.write(log(), 1, 20, 100);
        log().roll();
        records.write(log(), 21, 30, 100);
        // After a restart no file remains to be finished, so the first operation to fail is a deletion.
        fixture().reopen();
        fixture().failWrites();
        assertThrows(StorageException.class, () -> log().truncateAfter(20));
        fixture().resumeWrites();

        records.truncatedAfter(Math.max(20, log().lastZxid()));
        boolean rejected = false;
        try {
            records.append(log(), records.lastZxid() + 1, 100);
            records.sync(log());
        } catch (StorageException failed) {
            rejected = true;
        }
        fixture().reopen();
        if (rejected) {
            records.truncateAfter(log(), 20);
        }
        records.assertIn(log());
    }

    @Test
    @Remedy("Verify a checksum for each record in open() or read(), and throw CorruptStorageException.")
    void aCorruptRecordIsNeverReturnedOrTruncated() {
        needs(StorageCapability.DAMAGE);
        // Corrupt a record far from the end, because a store that rewrites its last block would overwrite corruption in
        // that block.
        records.write(log(), 1, 20, 1000);
        fixture().damage(LogRecords.record(10, 1000));
        assertThrows(CorruptStorageException.class, () -> {
            fixture().reopen();
            records.assertIn(log());
        });
    }

    @Test
    @Remedy("Record the end of the log in close(), so that open() can distinguish corruption from a torn write.")
    void corruptionOfTheLastRecordIsDetectedAfterAnOrderlyStop() {
        needs(StorageCapability.DAMAGE);
        records.write(log(), 1, 20, 100);
        fixture().reopen();
        fixture().damage(LogRecords.record(20, 100));
        assertThrows(CorruptStorageException.class, () -> {
            fixture().reopen();
            records.assertIn(log());
        });
    }

    @Test
    @Remedy("Fix any other failure of this contract first. Then replay the listed calls, and compare the records.")
    void randomCallSequencesMatchTheModel() {
        boolean crashes = fixture().capabilities().contains(StorageCapability.CRASH);
        for (long seed = 1; seed <= 8; seed++) {
            if (seed > 1) {
                records.truncateAfter(log(), 0);
            }
            RecentCalls calls = new RecentCalls();
            Random random = new Random(seed);
            for (int step = 0; step < 150; step++) {
                try {
                    randomStep(random, crashes, calls);
                } catch (AssertionError | RuntimeException e) {
                    throw calls.failure("seed " + seed + ", step " + step, e);
                }
            }
        }
    }

    private void randomStep(Random random, boolean crashes, RecentCalls calls) {
        int choice = random.nextInt(100);
        if (choice < 70) {
            long zxid = records.lastZxid() + (random.nextInt(10) == 0 ? NEXT_EPOCH : 1);
            int count = 1 + random.nextInt(5);
            calls.add("append of " + zxid + " to " + (zxid + count - 1) + ", sync()");
            for (int i = 0; i < count; i++) {
                records.append(log(), zxid + i, random.nextInt(900));
            }
            records.sync(log());
        } else if (choice < 78) {
            calls.add("roll()");
            log().roll();
        } else if (choice < 83) {
            long zxid = records.zxidAt(random.nextDouble());
            calls.add("truncateAfter(" + zxid + "), read");
            records.truncateAfter(log(), zxid);
            records.assertEndOf(log());
        } else if (choice < 88) {
            long zxid = records.zxidAt(random.nextDouble());
            calls.add("purgeBefore(" + zxid + ")");
            log().purgeBefore(zxid);
            records.purgedBefore(zxid);
        } else if (choice < 94) {
            calls.add("close(), open(), read");
            fixture().reopen();
            records.assertEndOf(log());
        } else if (crashes) {
            calls.add("append of " + (records.lastZxid() + 1) + ", crash, open(), read");
            records.append(log(), records.lastZxid() + 1, random.nextInt(3_000));
            fixture().crash();
            records.settle(log());
            records.assertEndOf(log());
        }
    }
}
