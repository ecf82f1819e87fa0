package io.zookit.subtree;

import io.zookit.wire.JuteReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The unread bytes of a response, in arrays of limited size. A long list of children can therefore be read without
 * contiguous heap for all of it. Not thread-safe.
 */
public final class ResponseBytes {
    private static final int PIECE_BYTES = 64 << 10;

    private final Deque<ByteBuffer> pieces = new ArrayDeque<>(1);

    ResponseBytes() {}

    /** Consumes a buffer, and appends a copy. */
    void append(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            byte[] piece = new byte[Math.min(PIECE_BYTES, bytes.remaining())];
            bytes.get(piece);
            pieces.add(ByteBuffer.wrap(piece));
        }
    }

    public int remaining() {
        return pieces.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    public int readInt() {
        return ByteBuffer.wrap(read(Integer.BYTES)).getInt();
    }

    long readLong() {
        return ByteBuffer.wrap(read(Long.BYTES)).getLong();
    }

    /** Reads one name of a list of children. */
    public String readName() {
        return new String(read(readInt()), StandardCharsets.UTF_8);
    }

    /** Joins the unread bytes, and returns a reader that consumes them. */
    JuteReader reader() {
        if (pieces.size() != 1) {
            ByteBuffer joined = ByteBuffer.wrap(read(remaining()));
            pieces.clear();
            pieces.add(joined);
        }
        return new JuteReader(pieces.element());
    }

    private byte[] read(int length) {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            ByteBuffer first = pieces.element();
            int count = Math.min(first.remaining(), length - done);
            first.get(bytes, done, count);
            done += count;
            if (!first.hasRemaining()) {
                pieces.remove();
            }
        }
        return bytes;
    }
}
