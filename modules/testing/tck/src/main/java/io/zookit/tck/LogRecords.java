package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** A model of a log's expected content. Writes to both the model and the log, and compares them. */
final class LogRecords {
    /** Session id, cxid, zxid, time and type. */
    static final int TRANSACTION_HEADER_BYTES = 32;

    private final NavigableMap<Long, byte[]> synced = new TreeMap<>();
    private final NavigableMap<Long, byte[]> appended = new TreeMap<>();

    /** Derives bytes from the zxid and size, so that a misplaced record is detected. */
    static byte[] record(long zxid, int size) {
        byte[] record = new byte[size];
        new Random(zxid * 31 + size).nextBytes(record);
        return record;
    }

    /** Creates a log record: a transaction header, whose zxid a storage may inspect, followed by arbitrary bytes. */
    static byte[] transaction(long zxid, int bodySize) {
        byte[] body = record(zxid, bodySize);
        return ByteBuffer.allocate(TRANSACTION_HEADER_BYTES + bodySize)
                .putLong(zxid * 7)
                .putInt(bodySize)
                .putLong(zxid)
                .putLong(zxid * 1_000)
                .putInt(1)
                .put(body)
                .array();
    }

    void append(TransactionLog log, long zxid, int size) {
        byte[] record = transaction(zxid, size);
        log.append(zxid, record);
        appended.put(zxid, record);
    }

    /** Appends a record from the middle of an array, then immediately overwrites the array. */
    void appendPart(TransactionLog log, long zxid, int size, byte[] array, int offset) {
        byte[] record = transaction(zxid, size);
        System.arraycopy(record, 0, array, offset, record.length);
        log.append(zxid, array, offset, record.length);
        Arrays.fill(array, (byte) -1);
        appended.put(zxid, record);
    }

    void sync(TransactionLog log) {
        log.sync();
        synced.putAll(appended);
        appended.clear();
    }

    /** Appends and syncs each zxid separately. */
    void write(TransactionLog log, long first, long last, int size) {
        for (long zxid = first; zxid <= last; zxid++) {
            append(log, zxid, size);
            sync(log);
        }
    }

    /** Updates the model to match the log after a crash, which keeps a prefix of the unsynced records. */
    void settle(TransactionLog log) {
        long last = log.lastZxid();
        if (!appended.isEmpty() && last >= appended.firstKey()) {
            synced.putAll(appended.headMap(last, true));
        }
        appended.clear();
    }

    void truncateAfter(TransactionLog log, long zxid) {
        log.truncateAfter(zxid);
        truncatedAfter(zxid);
    }

    /** Removes the records after a zxid from the model. */
    void truncatedAfter(long zxid) {
        synced.tailMap(zxid, false).clear();
    }

    /** Removes the records before a zxid from the model. The log may retain more. */
    void purgedBefore(long zxid) {
        synced.headMap(zxid, false).clear();
    }

    long lastZxid() {
        return synced.isEmpty() ? 0 : synced.lastKey();
    }

    /**
     * Returns the zxid of one of the records, or 0 if there are none.
     *
     * @param part the relative position, from 0 (inclusive) to 1 (exclusive)
     */
    long zxidAt(double part) {
        int index = (int) (part * synced.size());
        return synced.keySet().stream().skip(index).findFirst().orElse(0L);
    }

    /** Asserts that the log contains exactly the model's records. */
    void assertIn(TransactionLog log) {
        assertEquals(synced.isEmpty() ? 0 : synced.firstKey(), log.firstZxid(), "firstZxid");
        assertReadableIn(log, 0);
    }

    /** Asserts that the log ends with exactly the model's records. */
    void assertEndOf(TransactionLog log) {
        assertReadableIn(log, synced.isEmpty() ? 0 : synced.firstKey() - 1);
    }

    /** Asserts that reading after a zxid returns exactly the expected records, in order and byte for byte. */
    void assertReadableIn(TransactionLog log, long afterZxid) {
        assertEquals(lastZxid(), log.lastZxid(), "lastZxid");
        try (LogReader reader = log.read(afterZxid)) {
            for (Map.Entry<Long, byte[]> expected :
                    synced.tailMap(afterZxid, false).entrySet()) {
                assertTrue(reader.next(), () -> "the log ends before zxid " + expected.getKey());
                assertEquals(expected.getKey(), reader.zxid(), "zxid of the next record");
                assertArrayEquals(
                        expected.getValue(), bytes(reader.record()), () -> "record of zxid " + expected.getKey());
            }
            assertFalse(reader.next(), "the log has records after its end");
        }
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
