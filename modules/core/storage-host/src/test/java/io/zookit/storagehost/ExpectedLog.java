package io.zookit.storagehost;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** Writes records to a log, and compares the log with what was written. */
public final class ExpectedLog {
    private final NavigableMap<Long, byte[]> records = new TreeMap<>();

    public ExpectedLog() {}

    /** Derives bytes from the zxid and the size, so that a misplaced record is detected. */
    public static byte[] body(long zxid, int size) {
        byte[] body = new byte[size];
        new Random(zxid * 31 + size).nextBytes(body);
        return body;
    }

    /** Returns a transaction header, whose time in seconds is the zxid, followed by the body. */
    public static byte[] record(long zxid, int bodySize) {
        return ByteBuffer.allocate(32 + bodySize)
                .putLong(12, zxid)
                .putLong(20, zxid * 1_000)
                .put(32, body(zxid, bodySize))
                .array();
    }

    public static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    public void append(TransactionLog log, long zxid, int size) {
        records.put(zxid, record(zxid, size));
        log.append(zxid, record(zxid, size));
    }

    /** Appends and syncs each zxid separately. */
    public void write(TransactionLog log, long first, long last, int size) {
        for (long zxid = first; zxid <= last; zxid++) {
            append(log, zxid, size);
            log.sync();
        }
    }

    public void truncateAfter(TransactionLog log, long zxid) {
        log.truncateAfter(zxid);
        records.tailMap(zxid, false).clear();
    }

    /** Asserts that the log contains exactly the written records. */
    public void assertIn(TransactionLog log) {
        assertEquals(records.isEmpty() ? 0 : records.firstKey(), log.firstZxid(), "firstZxid");
        assertReadableIn(log, 0);
    }

    /** Asserts that reading after a zxid returns exactly the written records. */
    public void assertReadableIn(TransactionLog log, long afterZxid) {
        assertEquals(records.isEmpty() ? 0 : records.lastKey(), log.lastZxid(), "lastZxid");
        try (LogReader reader = log.read(afterZxid)) {
            records.tailMap(afterZxid, false).forEach((zxid, record) -> {
                assertTrue(reader.next(), () -> "the log ends before zxid " + zxid);
                assertEquals(zxid, reader.zxid());
                assertArrayEquals(record, bytes(reader.record()), () -> "record of zxid " + zxid);
            });
            assertFalse(reader.next(), "the log has records after its end");
        }
    }
}
