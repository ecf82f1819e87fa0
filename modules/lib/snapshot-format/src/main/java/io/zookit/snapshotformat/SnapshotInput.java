package io.zookit.snapshotformat;

import io.zookit.model.PersistedStat;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/**
 * Reads the primitive values of a snapshot and maintains the running Adler-32 checksum, which is compared with the
 * checksums stored in the snapshot. Not thread-safe.
 */
public final class SnapshotInput {
    private static final int BUFFER_BYTES = 1 << 16;

    /**
     * Limit of the initial allocation for a value. A corrupt length field cannot allocate more, because the array grows
     * only as data arrives.
     */
    private static final int INITIAL_BYTES_MAX = 1 << 20;

    private static final int LONG_VALUE_BYTES = 4 << 20;

    private final @Nullable InputStream in;
    private final long valueBytesMax;
    private final Adler32 sum = new Adler32();
    private final ByteBuffer buffer;
    private int summedUpTo;
    private long offset;
    private BooleanSupplier keepsLongValue = () -> true;

    /**
     * Creates a reader for a stored snapshot, whose values may have any length.
     *
     * @param in the source; it need not be buffered
     */
    public SnapshotInput(InputStream in) {
        this(in, Long.MAX_VALUE);
    }

    /**
     * Creates a reader for an untrusted stream.
     *
     * @param valueBytesMax a path, value or ACL that claims to be larger is rejected before it is read
     */
    public SnapshotInput(InputStream in, long valueBytesMax) {
        this.in = in;
        this.buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
        this.valueBytesMax = valueBytesMax;
    }

    /** Creates a reader without a checksum for the bytes that have arrived so far. It advances the buffer's position. */
    SnapshotInput(ByteBuffer arrived, long valueBytesMax) {
        this.in = null;
        this.buffer = arrived;
        this.valueBytesMax = valueBytesMax;
    }

    /**
     * Sets a check that runs before each value of several megabytes, whose length may be corrupt. If it returns false, the
     * value counts toward the checksum, but only its beginning is returned.
     */
    public void beforeLongValue(BooleanSupplier keeps) {
        keepsLongValue = keeps;
    }

    long valueBytesMax() {
        return valueBytesMax;
    }

    /** Returns the number of uncompressed bytes consumed so far. */
    public long offset() {
        return offset + buffer.position();
    }

    int readInt() throws IOException {
        require(Integer.BYTES);
        return buffer.getInt();
    }

    long readLong() throws IOException {
        require(Long.BYTES);
        return buffer.getLong();
    }

    PersistedStat readStat() throws IOException {
        require(PersistedStat.BYTES);
        return PersistedStat.read(buffer);
    }

    /** Reads a string. A null string, which an ACL entry may contain, is read as empty. */
    String readText() throws IOException {
        byte[] bytes = readData();
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    byte @Nullable [] readData() throws IOException {
        int length = readInt();
        if (length < -1) {
            throw new SnapshotFormatException("a length of " + length);
        }
        if (length > valueBytesMax) {
            throw new SnapshotFormatException("a value of " + length + " bytes at offset " + offset()
                    + " exceeds the limit of " + valueBytesMax + " bytes");
        }
        if (length > LONG_VALUE_BYTES && !keepsLongValue.getAsBoolean()) {
            byte[] beginning = read(BUFFER_BYTES);
            for (int left = length - BUFFER_BYTES; left > 0; ) {
                left -= read(Math.min(left, BUFFER_BYTES)).length;
            }
            return beginning;
        }
        return length == -1 ? null : read(length);
    }

    private byte[] read(int length) throws IOException {
        if (in == null) {
            require(length);
        }
        byte[] bytes = new byte[Math.min(length, INITIAL_BYTES_MAX)];
        int done = 0;
        while (done < length) {
            if (done == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(length, 2L * bytes.length));
            }
            require(1);
            int count = Math.min(buffer.remaining(), bytes.length - done);
            buffer.get(bytes, done, count);
            done += count;
        }
        return bytes;
    }

    /** Returns whether the end of the stream has been reached. */
    boolean isAtEnd() throws IOException {
        return !buffer.hasRemaining() && !fill();
    }

    /** Returns the checksum of all bytes consumed so far. */
    long sum() {
        sum.update(buffer.array(), summedUpTo, buffer.position() - summedUpTo);
        summedUpTo = buffer.position();
        return sum.getValue();
    }

    /** Returns whether the next eight bytes equal the current checksum. */
    boolean sumFollows() throws IOException {
        require(Long.BYTES);
        return buffer.getLong(buffer.position()) == sum();
    }

    private void require(int bytes) throws IOException {
        while (buffer.remaining() < bytes) {
            if (!fill()) {
                throw new EOFException("the snapshot is truncated");
            }
        }
    }

    private boolean fill() throws IOException {
        if (in == null) {
            return false;
        }
        sum();
        offset += buffer.position();
        buffer.compact();
        int count = in.read(buffer.array(), buffer.position(), buffer.remaining());
        buffer.position(buffer.position() + Math.max(count, 0)).flip();
        summedUpTo = 0;
        return count > 0;
    }
}
