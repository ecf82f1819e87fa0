package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Long entries, and lengths that are damaged. */
class LogCursorTest {
    private static final long FILE_BYTES = 3L << 30;
    private static final int MEBIBYTE = 1 << 20;

    private static final LogFile LOG = LogFile.unread(Path.of("log.1"), 1);

    /** A large file in which every byte after the written start is the end-of-record marker. */
    private static final class LargeFile implements DiskFile {
        private final ByteBuffer written;
        private int largestRead;

        LargeFile(ByteBuffer written) {
            this.written = written;
        }

        @Override
        public int read(ByteBuffer into, long offset) {
            int count = into.remaining();
            largestRead = Math.max(largestRead, count);
            for (int i = 0; i < count; i++) {
                long at = offset + i;
                into.put(at < written.limit() ? written.get((int) at) : LogFormat.ENTRY_END);
            }
            return count;
        }

        @Override
        public void write(ByteBuffer from, long offset) {
            throw new AssertionError("only read");
        }

        @Override
        public void force() {}

        @Override
        public void truncate(long length) {
            throw new AssertionError("only read");
        }

        @Override
        public long length() {
            return FILE_BYTES;
        }

        @Override
        public void close() {}
    }

    private static byte[] record(int length) {
        byte[] record = new byte[length];
        for (int i = LogFormat.RECORD_BYTES_MIN; i < length; i++) {
            record[i] = (byte) (i * 31);
        }
        ByteBuffer.wrap(record).putLong(12, 1);
        return record;
    }

    private static ByteBuffer logOf(byte[] record) {
        ByteBuffer log = ByteBuffer.allocate(LogFormat.HEADER_BYTES + LogFormat.entryBytes(record.length));
        log.put(LogFormat.header(0));
        Storages.putEntry(log, record);
        return log.flip();
    }

    @Test
    void aLongEntryIsReadAsItWasWritten() {
        byte[] record = record(MEBIBYTE);
        LogCursor cursor = new LogCursor(new LargeFile(logOf(record)), LOG);
        assertEquals(LogCursor.Step.ENTRY, cursor.next(FILE_BYTES));
        byte[] found = new byte[cursor.record().remaining()];
        cursor.record().get(found);
        assertArrayEquals(record, found);
        assertEquals(1, cursor.zxid());
    }

    /** Any length leads to an end-of-record marker. */
    @Test
    void corruptLengthAllocatesNoBuffer() {
        ByteBuffer log = logOf(record(100));
        log.putInt(LogFormat.HEADER_BYTES + Long.BYTES, 100 * MEBIBYTE);
        LargeFile file = new LargeFile(log);
        LogCursor cursor = new LogCursor(file, LOG);
        assertEquals(LogCursor.Step.BAD, cursor.next(FILE_BYTES));
        assertEquals("an entry of 104857600 bytes fails its checksum", cursor.problem());
        assertTrue(file.largestRead <= MEBIBYTE, () -> "room for " + file.largestRead + " bytes at once");
    }
}
