package io.zookit.wire;

import io.zookit.model.Acl;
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
 * <p>A writer can be configured not to copy large buffers. It then <em>shares</em> such a buffer: it keeps a reference
 * to the buffer and records the buffer's position in the output. The output of such a writer must be retrieved with
 * {@link #takeParts}.
 */
public final class JuteWriter {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int STAT_BYTES = 68;
    /** The replacement for an unpaired surrogate. */
    private static final char REPLACEMENT = '\ufffd';

    private final int sharedBytesMin;
    private byte[] bytes;
    private int size;
    private @Nullable ArrayList<Shared> shared;
    private long sharedBytes;

    /** A shared buffer, and the position in the array at which it belongs. */
    private record Shared(int position, byte[] source, int offset, int length) {}

    /** Receives the output as a sequence of parts. */
    @FunctionalInterface
    public interface Parts {
        /**
         * Receives the next part.
         *
         * @param shared true if the array is a shared buffer, which never changes; otherwise the array is valid only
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
     * Creates a writer that shares large buffers.
     *
     * @param initialBytes the initial capacity
     * @param sharedBytesMin the minimum length at which {@link #writeUnchanging} shares a buffer
     */
    public JuteWriter(int initialBytes, int sharedBytesMin) {
        this.bytes = new byte[initialBytes];
        this.sharedBytesMin = sharedBytesMin;
    }

    /**
     * Returns the number of bytes in the array, excluding shared buffers. The result can be used as a position for
     * {@link #truncate} and {@link #insert}.
     */
    public int size() {
        return size;
    }

    /** Returns the number of bytes written, including shared buffers. */
    public long length() {
        return size + sharedBytes;
    }

    /** Returns the capacity of the array, which is the memory that the writer retains. */
    public int capacity() {
        return bytes.length;
    }

    /** Discards everything after the first {@code size} bytes of the array. */
    public void truncate(int size) {
        this.size = size;
        if (shared != null) {
            forgetSharedAfter(shared, size);
        }
    }

    /**
     * Discards the shared buffers after a position. A buffer at exactly that position is kept, because it belongs to
     * the length prefix that precedes the position.
     */
    private void forgetSharedAfter(List<Shared> all, int position) {
        int last = all.size() - 1;
        while (last >= 0 && all.get(last).position() > position) {
            sharedBytes -= all.remove(last--).length();
        }
    }

    /**
     * Turns the bytes after a position into shared buffers, so that the array need not grow. The output stays the same,
     * but later positions become invalid. Has no effect on a writer that copies all buffers.
     */
    public void moveOut(int position) {
        if (sharedBytesMin == Integer.MAX_VALUE) {
            return;
        }
        if (shared == null) {
            shared = new ArrayList<>();
        }
        int first = shared.size();
        while (first > 0 && shared.get(first - 1).position() > position) {
            first--;
        }
        List<Shared> later = List.copyOf(shared.subList(first, shared.size()));
        shared.subList(first, shared.size()).clear();
        int from = position;
        for (Shared each : later) {
            shareCopy(shared, position, from, each.position());
            shared.add(new Shared(position, each.source(), each.offset(), each.length()));
            from = each.position();
        }
        shareCopy(shared, position, from, size);
        size = position;
    }

    private void shareCopy(List<Shared> all, int position, int from, int to) {
        if (to > from) {
            all.add(new Shared(position, Arrays.copyOfRange(bytes, from, to), 0, to - from));
            sharedBytes += to - from;
        }
    }

    /** Discards the content and keeps the capacity. */
    public void clear() {
        size = 0;
        shared = null;
        sharedBytes = 0;
    }

    /** Passes the whole output to a consumer, in order. */
    public void takeParts(Parts consumer) {
        int from = 0;
        if (shared != null) {
            for (Shared each : shared) {
                if (each.position() > from) {
                    consumer.take(bytes, from, each.position() - from, false);
                }
                consumer.take(each.source(), each.offset(), each.length(), true);
                from = each.position();
            }
        }
        if (size > from) {
            consumer.take(bytes, from, size - from, false);
        }
    }

    /** Returns a copy of the output. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Copies the output into an array at an offset. */
    public void copyTo(byte[] target, int offset) {
        System.arraycopy(bytes, 0, target, offset, size);
    }

    /** Returns a view of the output that is valid until the next write. Do not use it if a buffer was shared. */
    public ByteBuffer toByteBuffer() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /**
     * Reserves space for the length prefix of a frame.
     *
     * @return the position to pass to {@link #endFrame}
     */
    public int beginFrame() {
        int start = size;
        writeInt(0);
        return start;
    }

    /**
     * Fills in the length prefix of the frame that starts at {@code start}.
     *
     * @return the length
     * @throws ArithmeticException if the length does not fit in an int
     */
    public int endFrame(int start) {
        int length = size - start - 4;
        if (shared != null) {
            length = Math.toIntExact(length + sharedAfter(shared, start));
        }
        INT.set(bytes, start, length);
        return length;
    }

    private static long sharedAfter(List<Shared> all, int position) {
        long length = 0;
        for (int i = all.size() - 1; i >= 0 && all.get(i).position() > position; i--) {
            length += all.get(i).length();
        }
        return length;
    }

    /** Writes one byte. */
    public void writeByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    /** Writes 1 or 0. */
    public void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    /** Writes 4 bytes. */
    public void writeInt(int value) {
        reserve(4);
        INT.set(bytes, size, value);
        size += 4;
    }

    /** Writes 8 bytes. */
    public void writeLong(long value) {
        reserve(8);
        LONG.set(bytes, size, value);
        size += 8;
    }

    /** Writes bytes without a length prefix. */
    public void writeRaw(byte[] source, int offset, int length) {
        reserve(length);
        System.arraycopy(source, offset, bytes, size, length);
        size += length;
    }

    /**
     * Inserts the content of another writer at a position.
     *
     * @param position from 0 to {@link #size}
     * @param earlier a writer without shared buffers
     */
    public void insert(int position, JuteWriter earlier) {
        int length = earlier.size;
        reserve(length);
        System.arraycopy(bytes, position, bytes, position + length, size - position);
        System.arraycopy(earlier.bytes, 0, bytes, position, length);
        size += length;
        if (shared != null) {
            shared.replaceAll(each -> each.position() <= position
                    ? each
                    : new Shared(each.position() + length, each.source(), each.offset(), each.length()));
        }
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
        writeOrShare(source, offset, length);
    }

    /**
     * Writes a vector whose elements are already encoded. The array must never change, because a large array is shared
     * rather than copied.
     */
    public void writeEncodedVector(int count, byte[] elements) {
        writeInt(count);
        writeOrShare(elements, 0, elements.length);
    }

    private void writeOrShare(byte[] source, int offset, int length) {
        if (length < sharedBytesMin) {
            writeRaw(source, offset, length);
            return;
        }
        if (shared == null) {
            shared = new ArrayList<>(1);
        }
        shared.add(new Shared(size, source, offset, length));
        sharedBytes += length;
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
        int start = size;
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
        size = position;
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

    // Kept short, so that the JIT compiler always inlines it.
    private void reserve(int count) {
        if (count > bytes.length - size) {
            grow(count);
        }
    }

    private void grow(int count) {
        int doubled = (int) Math.min(Integer.MAX_VALUE - 8L, 2L * bytes.length);
        bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, count), doubled));
    }
}
