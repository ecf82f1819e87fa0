package io.zookit.wire;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Stat;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes jute values to a growable array that is meant to be reused. Not thread-safe.
 *
 * <p>A writer can be configured to keep a long output in <em>pieces</em>, so that it needs neither one large array nor a
 * copy of a large buffer. Such a writer does not support {@link #toByteBuffer}.
 */
public final class JuteWriter {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int STAT_BYTES = 68;
    /** The replacement for an unpaired surrogate. */
    private static final char REPLACEMENT = '\ufffd';

    /** A full array of at least this size becomes a piece instead of growing. */
    private static final int PIECE_BYTES = 64 << 10;

    private static final int TRAILER_BYTES = 1 << 10;

    private final int sharedBytesMin;

    /** The output that precedes the content of {@link #bytes}. */
    private List<Piece> pieces = List.of();

    private int piecesSize;
    private byte[] bytes;
    /** The number of bytes in use in {@link #bytes}. */
    private int bufferedBytes;

    private record Piece(byte[] source, int offset, int length) {}

    /** Receives the output as a sequence of parts. */
    @FunctionalInterface
    public interface Parts {
        /**
         * Receives the next part.
         *
         * @param shared true if the array never changes; otherwise the array is valid only
         *     during this call
         */
        void take(byte[] source, int offset, int length, boolean shared);
    }

    /**
     * Creates a writer that copies all buffers.
     *
     * @param initialBytes the initial capacity
     */
    public JuteWriter(int initialBytes) {
        this(initialBytes, Integer.MAX_VALUE);
    }

    /**
     * Creates a writer that keeps a long output in pieces.
     *
     * @param initialBytes the initial capacity
     * @param sharedBytesMin the minimum length at which {@link #writeUnchanging} shares a buffer
     */
    public JuteWriter(int initialBytes, int sharedBytesMin) {
        this.bytes = new byte[initialBytes];
        this.sharedBytesMin = sharedBytesMin;
    }

    /** Returns the number of bytes written, which is also a position for {@link #truncate} and {@link #insert}. */
    public int size() {
        return piecesSize + bufferedBytes;
    }

    /** Returns the capacity of the array, which is the memory that the writer retains. */
    public int capacity() {
        return bytes.length;
    }

    /** Discards everything after a position. */
    public void truncate(int position) {
        Piece last = null;
        while (piecesSize > position) {
            last = pieces.removeLast();
            piecesSize -= last.length();
        }
        if (last == null) {
            bufferedBytes = position - piecesSize;
        } else {
            bufferedBytes = 0;
            writeRaw(last.source(), last.offset(), position - piecesSize);
        }
    }

    /** Discards the content and keeps the capacity. */
    public void clear() {
        bufferedBytes = 0;
        pieces = List.of();
        piecesSize = 0;
    }

    /** Passes the whole output to a consumer, in order. */
    public void takeParts(Parts consumer) {
        takeParts(0, consumer);
    }

    private void takeParts(int position, Parts consumer) {
        int skip = position;
        for (Piece piece : pieces) {
            if (skip < piece.length()) {
                consumer.take(piece.source(), piece.offset() + skip, piece.length() - skip, true);
            }
            skip = Math.max(0, skip - piece.length());
        }
        if (skip < bufferedBytes) {
            consumer.take(bytes, skip, bufferedBytes - skip, false);
        }
    }

    /** Returns a copy of the output. */
    public byte[] toByteArray() {
        byte[] copy = new byte[size()];
        copyTo(copy, 0);
        return copy;
    }

    /** Copies the output into an array at an offset. */
    public void copyTo(byte[] target, int offset) {
        int position = offset;
        for (int i = 0; i < pieces.size(); i++) {
            Piece piece = pieces.get(i);
            System.arraycopy(piece.source(), piece.offset(), target, position, piece.length());
            position += piece.length();
        }
        System.arraycopy(bytes, 0, target, position, bufferedBytes);
    }

    /** Returns a view of the output that is valid until the next write. The output must not be in pieces. */
    public ByteBuffer toByteBuffer() {
        return ByteBuffer.wrap(bytes, 0, bufferedBytes);
    }

    /**
     * Reserves space for the length prefix of a frame.
     *
     * @return the position to pass to {@link #endFrame}
     */
    public int beginFrame() {
        int start = size();
        writeInt(0);
        return start;
    }

    /**
     * Fills in the length prefix of the frame that starts at {@code start}.
     *
     * @return the length
     */
    public int endFrame(int start) {
        int length = size() - start - 4;
        byte[] target = bytes;
        int offset = start - piecesSize;
        // A negative offset means that the prefix has moved to a piece. Such a piece is a private copy that starts at
        // offset 0.
        for (int i = pieces.size() - 1; offset < 0; i--) {
            target = pieces.get(i).source();
            offset += pieces.get(i).length();
        }
        INT.set(target, offset, length);
        return length;
    }

    /** Writes one byte. */
    public void writeByte(int value) {
        reserve(1);
        bytes[bufferedBytes++] = (byte) value;
    }

    /** Writes 1 or 0. */
    public void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    /** Writes 4 bytes. */
    public void writeInt(int value) {
        reserve(4);
        INT.set(bytes, bufferedBytes, value);
        bufferedBytes += 4;
    }

    /** Writes 8 bytes. */
    public void writeLong(long value) {
        reserve(8);
        LONG.set(bytes, bufferedBytes, value);
        bufferedBytes += 8;
    }

    /** Writes bytes without a length prefix. */
    public void writeRaw(byte[] source, int offset, int length) {
        reserve(length);
        System.arraycopy(source, offset, bytes, bufferedBytes, length);
        bufferedBytes += length;
    }

    /** Inserts the content of another writer at a position. All frames must have been ended. */
    public void insert(int position, JuteWriter earlier) {
        JuteWriter later = new JuteWriter(0, sharedBytesMin);
        takeParts(position, later::writePart);
        truncate(position);
        earlier.takeParts(this::writePart);
        later.takeParts(this::writePart);
    }

    /** Writes a length-prefixed buffer, or length -1 for {@code null}. */
    public void writeBuffer(byte @Nullable [] value) {
        if (value == null) {
            writeInt(-1);
        } else {
            writeBuffer(value, 0, value.length);
        }
    }

    /** Writes a range of an array as a buffer. */
    public void writeBuffer(byte[] source, int offset, int length) {
        writeInt(length);
        writeRaw(source, offset, length);
    }

    /**
     * Writes a range of an array as a buffer. The array must never change, because a large range is shared rather than
     * copied.
     */
    public void writeUnchanging(byte[] source, int offset, int length) {
        writeInt(length);
        writePart(source, offset, length, true);
    }

    /**
     * Writes a vector whose elements are already encoded, in consecutive arrays. The arrays must never change, because
     * large ones are shared rather than copied.
     */
    public void writeEncodedVector(int count, byte[][] elements) {
        writeInt(count);
        for (byte[] part : elements) {
            writePart(part, 0, part.length, true);
        }
    }

    /** Like {@link #writeUnchanging}, for a whole array and without a length prefix. */
    void writeRawUnchanging(byte[] source) {
        writePart(source, 0, source.length, true);
    }

    private void writePart(byte[] source, int offset, int length, boolean unchanging) {
        if (unchanging && length >= sharedBytesMin) {
            endPiece();
            add(new Piece(source, offset, length));
        } else {
            writeRaw(source, offset, length);
        }
    }

    /** Moves the content of the array to a piece. */
    private void endPiece() {
        if (bufferedBytes > 0) {
            add(new Piece(Arrays.copyOf(bytes, bufferedBytes), 0, bufferedBytes));
            bufferedBytes = 0;
        }
    }

    private void add(Piece piece) {
        if (pieces.isEmpty()) {
            pieces = new ArrayList<>();
        }
        pieces.add(piece);
        piecesSize = Math.addExact(piecesSize, piece.length());
    }

    /**
     * Writes a length-prefixed UTF-8 string, or length -1 for {@code null}. A supplementary character is encoded in
     * four bytes, so strings round-trip. An unpaired surrogate, which a reader never produces, becomes U+FFFD.
     */
    public void writeString(@Nullable String value) {
        if (value == null) {
            writeInt(-1);
            return;
        }
        int length = value.length();
        reserve(4 + 3 * length);
        int start = bufferedBytes;
        int position = start + 4;
        byte[] target = bytes;
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            if (c < 0x80) {
                target[position++] = (byte) c;
            } else if (c < 0x800) {
                target[position++] = (byte) (0xc0 | (c >> 6));
                target[position++] = (byte) (0x80 | (c & 0x3f));
            } else if (Character.isHighSurrogate(c)
                    && i + 1 < length
                    && Character.isLowSurrogate(value.charAt(i + 1))) {
                position = putSupplementary(target, position, Character.toCodePoint(c, value.charAt(++i)));
            } else {
                c = Character.isSurrogate(c) ? REPLACEMENT : c;
                target[position++] = (byte) (0xe0 | (c >> 12));
                target[position++] = (byte) (0x80 | ((c >> 6) & 0x3f));
                target[position++] = (byte) (0x80 | (c & 0x3f));
            }
        }
        INT.set(target, start, position - start - 4);
        bufferedBytes = position;
    }

    private static int putSupplementary(byte[] target, int start, int codePoint) {
        int position = start;
        target[position++] = (byte) (0xf0 | (codePoint >> 18));
        target[position++] = (byte) (0x80 | ((codePoint >> 12) & 0x3f));
        target[position++] = (byte) (0x80 | ((codePoint >> 6) & 0x3f));
        target[position++] = (byte) (0x80 | (codePoint & 0x3f));
        return position;
    }

    /** Writes a vector of strings. */
    public void writeStrings(List<String> values) {
        writeInt(values.size());
        for (String value : values) {
            writeString(value);
        }
    }

    /** Writes a vector of ACL entries. */
    public void writeAcls(List<Acl> acls) {
        writeInt(acls.size());
        for (Acl acl : acls) {
            writeInt(acl.permissions());
            writeString(acl.id().scheme());
            writeString(acl.id().id());
        }
    }

    /** Writes the 68 bytes of a stat. */
    public void writeStat(Stat stat) {
        reserve(STAT_BYTES);
        writeLong(stat.czxid());
        writeLong(stat.mzxid());
        writeLong(stat.ctime());
        writeLong(stat.mtime());
        writeInt(stat.version());
        writeInt(stat.cversion());
        writeInt(stat.aversion());
        writeLong(stat.ephemeralOwner());
        writeInt(stat.dataLength());
        writeInt(stat.numChildren());
        writeLong(stat.pzxid());
    }

    void writePersistedStat(PersistedStat stat) {
        reserve(PersistedStat.BYTES);
        stat.write(ByteBuffer.wrap(bytes, bufferedBytes, PersistedStat.BYTES));
        bufferedBytes += PersistedStat.BYTES;
    }

    // Kept short, so that the JIT compiler always inlines it.
    private void reserve(int count) {
        if (count > bytes.length - bufferedBytes) {
            grow(count);
        }
    }

    private void grow(int count) {
        if (sharedBytesMin != Integer.MAX_VALUE && bufferedBytes >= PIECE_BYTES) {
            endPiece();
            // One long value must not make all later pieces as long.
            if (count > bytes.length || bytes.length > 4 * PIECE_BYTES) {
                bytes = new byte[Math.max(count, 2 * PIECE_BYTES)];
            }
            return;
        }
        if (count > PIECE_BYTES && count > bufferedBytes) {
            // Leave space for the fields after a long value, which would otherwise double the array.
            bytes = Arrays.copyOf(bytes, Math.addExact(bufferedBytes + TRAILER_BYTES, count));
            return;
        }
        int doubled = (int) Math.min(Integer.MAX_VALUE - 8L, 2L * bytes.length);
        bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(bufferedBytes, count), doubled));
    }
}
