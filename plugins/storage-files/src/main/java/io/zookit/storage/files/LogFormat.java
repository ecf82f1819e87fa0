package io.zookit.storage.files;

import io.zookit.model.Check;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/**
 * On-disk format of a log file, as defined by Apache ZooKeeper: a header, entries, then zeros. An entry consists of the
 * Adler-32 checksum of the transaction (eight bytes), its length (four bytes), the transaction and an end marker byte.
 *
 * <p>The last eight bytes of the header are the database ID, which Apache ZooKeeper always sets to 0 and ignores. This
 * storage uses them for the <em>synced offset</em>: the offset up to which the file was durable when the field was
 * written, or 0 if unknown. The field distinguishes a torn write from corruption. It becomes durable with the next
 * fsync and needs no additional one.
 */
final class LogFormat {
    static final int HEADER_BYTES = 16;
    static final int SYNCED_OFFSET_AT = 8;
    static final int ENTRY_HEADER_BYTES = Long.BYTES + Integer.BYTES;
    static final byte ENTRY_END = 0x42;

    /** Size of the transaction header: session ID, cxid, zxid, time and type. */
    static final int RECORD_BYTES_MIN = 32;

    private static final int MAGIC = 0x5A4B4C47;
    private static final int VERSION = 2;
    private static final int ZXID_AT = 12;

    private LogFormat() {}

    static ByteBuffer header(long syncedOffset) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(MAGIC)
                .putInt(VERSION)
                .putLong(syncedOffset)
                .flip();
    }

    static boolean isHeader(ByteBuffer bytes) {
        return bytes.getInt(0) == MAGIC && bytes.getInt(Integer.BYTES) == VERSION;
    }

    static int entryBytes(int recordBytes) {
        return ENTRY_HEADER_BYTES + recordBytes + 1;
    }

    /** Returns the zxid in the header of a record. */
    static long zxidOf(byte[] bytes, int offset, int length) {
        Check.state(length >= RECORD_BYTES_MIN, "a transaction must begin with a 32-byte header");
        return ByteBuffer.wrap(bytes).getLong(offset + ZXID_AT);
    }

    static long zxidOf(ByteBuffer record) {
        return record.getLong(record.position() + ZXID_AT);
    }

    static void putEntry(ByteBuffer into, byte[] bytes, int offset, int length) {
        putEntryHeader(into, bytes, offset, length);
        into.put(bytes, offset, length).put(ENTRY_END);
    }

    static void putEntryHeader(ByteBuffer into, byte[] bytes, int offset, int length) {
        Adler32 adler = new Adler32();
        adler.update(bytes, offset, length);
        into.putLong(adler.getValue()).putInt(length);
    }

    static long checksum(ByteBuffer record) {
        Adler32 adler = new Adler32();
        adler.update(record.duplicate());
        return adler.getValue();
    }
}
