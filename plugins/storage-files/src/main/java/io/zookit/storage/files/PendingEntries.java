package io.zookit.storage.files;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The serialized log entries that have not been written yet. A large record is referenced instead of copied. Not thread-safe. */
final class PendingEntries {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int SHARED_BYTES_MIN = BUFFER_BYTES / 4;

    /** The bytes that precede {@link #start}. */
    private final List<ByteBuffer> parts = new ArrayList<>();

    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int start;

    /** Adds the entry for a record, which must not change afterwards. */
    void add(byte[] record) {
        boolean shared = record.length >= SHARED_BYTES_MIN;
        if (buffer.remaining() < LogFormat.entryBytes(shared ? 0 : record.length)) {
            endPart();
            buffer = ByteBuffer.allocate(BUFFER_BYTES);
            start = 0;
        }
        if (shared) {
            LogFormat.putEntryHeader(buffer, record);
            endPart();
            parts.add(ByteBuffer.wrap(record));
            buffer.put(LogFormat.ENTRY_END);
        } else {
            LogFormat.putEntry(buffer, record);
        }
    }

    boolean isEmpty() {
        return buffer.position() == 0;
    }

    /** Returns the entries as consecutive buffers, which are valid until {@link #clear}. */
    List<ByteBuffer> parts() {
        endPart();
        return parts;
    }

    void clear() {
        parts.clear();
        buffer.clear();
        start = 0;
    }

    private void endPart() {
        if (buffer.position() > start) {
            parts.add(buffer.slice(start, buffer.position() - start));
            start = buffer.position();
        }
    }
}
