package io.zookit.storage.files;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The serialized log entries that have not been written yet. A large record is referenced instead of copied. Not thread-safe. */
final class PendingEntries {
    private static final int BUFFER_BYTES = 256 << 10;
    static final int SHARED_BYTES_MIN = BUFFER_BYTES / 4;

    /** The bytes that precede {@link #start}. */
    private final List<ByteBuffer> parts = new ArrayList<>();

    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int start;

    /** Adds the entry for a record. One of {@link #SHARED_BYTES_MIN} or more must not change afterwards. */
    void add(byte[] bytes, int offset, int length) {
        boolean shared = length >= SHARED_BYTES_MIN;
        if (buffer.remaining() < LogFormat.entryBytes(shared ? 0 : length)) {
            endPart();
            buffer = ByteBuffer.allocate(BUFFER_BYTES);
            start = 0;
        }
        if (shared) {
            LogFormat.putEntryHeader(buffer, bytes, offset, length);
            endPart();
            parts.add(ByteBuffer.wrap(bytes, offset, length));
            buffer.put(LogFormat.ENTRY_END);
        } else {
            LogFormat.putEntry(buffer, bytes, offset, length);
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
