package io.zookit.wire;

import io.zookit.model.Acl;
import io.zookit.model.Stat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads jute values from a buffer, between its position and its limit, and advances the position.
 *
 * <p>Every length is checked against the remaining bytes before anything is allocated. Not thread-safe.
 */
public final class JuteReader {
    private static final int SMALLEST_STRING_BYTES = 4;
    private static final int SMALLEST_ACL_BYTES = 12;

    /**
     * The encoding of {@link Acl#OPEN_UNSAFE}: its length, and its bytes as four longs, of which the last two overlap.
     */
    private static final int OPEN_ACL_BYTES = 27;

    private static final long OPEN_ACL_FROM_0 = 0x0000_0001_0000_001fL;
    private static final long OPEN_ACL_FROM_8 = 0x0000_0005_776f_726cL;
    private static final long OPEN_ACL_FROM_16 = 0x6400_0000_0661_6e79L;
    private static final long OPEN_ACL_FROM_19 = 0x0006_616e_796f_6e65L;

    /**
     * The minimum size of the string buffer once it has to grow, so that a list of short strings needs no more growth.
     */
    private static final int STRING_BYTES_MIN = 64;

    private final ByteBuffer bytes;
    private final boolean skipsData;
    private byte @Nullable [] stringBytes;

    /**
     * Creates a reader.
     *
     * @param bytes the big-endian input; the reader advances its position
     */
    public JuteReader(ByteBuffer bytes) {
        this(bytes, false);
    }

    private JuteReader(ByteBuffer bytes, boolean skipsData) {
        this.bytes = bytes;
        this.skipsData = skipsData;
    }

    /** Returns a reader whose {@link #readData} validates and skips the data, for callers that need only the other fields. */
    public static JuteReader skippingData(ByteBuffer bytes) {
        return new JuteReader(bytes, true);
    }

    /** Returns a reader of a whole array. */
    public static JuteReader of(byte[] bytes) {
        return new JuteReader(ByteBuffer.wrap(bytes));
    }

    /** Returns the number of unread bytes. */
    public int remaining() {
        return bytes.remaining();
    }

    /**
     * Reads a byte.
     *
     * @throws WireFormatException if no byte remains
     */
    public byte readByte() {
        require(1, "a byte");
        return bytes.get();
    }

    /** Reads a boolean. Any byte other than 0 is true. */
    public boolean readBoolean() {
        return readByte() != 0;
    }

    /**
     * Reads an int.
     *
     * @throws WireFormatException if fewer than 4 bytes remain
     */
    public int readInt() {
        require(4, "an int");
        return bytes.getInt();
    }

    /** Returns the next int without consuming it. */
    int peekInt() {
        return bytes.getInt(bytes.position());
    }

    /**
     * Reads a long.
     *
     * @throws WireFormatException if fewer than 8 bytes remain
     */
    public long readLong() {
        require(8, "a long");
        return bytes.getLong();
    }

    /**
     * Reads a length-prefixed buffer.
     *
     * @return a new array, or {@code null} for length -1
     */
    public byte @Nullable [] readBuffer() {
        int length = readLength("a buffer");
        return length < 0 ? null : take(length);
    }

    /** Like {@link #readBuffer}, for the data of a znode. Returns {@code null} if this reader {@linkplain #skippingData skips data}. */
    public byte @Nullable [] readData() {
        if (!skipsData) {
            return readBuffer();
        }
        readNested();
        return null;
    }

    /** Consumes a length-prefixed buffer, and returns a reader of its content without copying it. A null buffer is empty. */
    JuteReader readNested() {
        int length = Math.max(0, readLength("a buffer"));
        int start = bytes.position();
        bytes.position(start + length);
        return new JuteReader(bytes.slice(start, length), skipsData);
    }

    /**
     * Reads a length-prefixed UTF-8 string. Malformed bytes become U+FFFD.
     *
     * @return the string, or {@code null} for length -1
     */
    public @Nullable String readString() {
        int length = readLength("a string");
        if (length <= 0) {
            return length < 0 ? null : "";
        }
        byte[] read = stringBytes(length);
        bytes.get(read, 0, length);
        return new String(read, 0, length, StandardCharsets.UTF_8);
    }

    /** Returns the scratch array for decoding strings. It can be reused because a string copies its bytes. */
    private byte[] stringBytes(int length) {
        byte[] current = stringBytes;
        if (current == null || current.length < length) {
            current = new byte[current == null ? length : Math.max(length, STRING_BYTES_MIN)];
            stringBytes = current;
        }
        return current;
    }

    /**
     * Reads bytes that have no length prefix.
     *
     * @param length the number of bytes; not negative
     * @return a new array
     * @throws WireFormatException if fewer bytes remain
     */
    public byte[] readRaw(int length) {
        require(length, "raw bytes");
        return take(length);
    }

    /** Reads a string and rejects {@code null}. */
    public String readRequiredString() {
        String string = readString();
        if (string == null) {
            throw new WireFormatException("a string is null where one is required");
        }
        return string;
    }

    /**
     * Reads the element count of a vector. The caller reads the elements.
     *
     * @param smallestElementBytes the minimum size of an element, used to validate the count
     * @return the count, or -1 for a null vector; other negative counts are returned as 0
     */
    public int readVectorCount(int smallestElementBytes) {
        int count = readInt();
        if (count < 0) {
            return count == -1 ? -1 : 0;
        }
        if (count > bytes.remaining() / smallestElementBytes) {
            throw new WireFormatException("a vector claims " + count + " elements in " + bytes.remaining() + " bytes");
        }
        return count;
    }

    /** Reads a vector of strings. A null vector is returned as empty, and null elements are rejected. */
    public List<String> readStrings() {
        int count = readVectorCount(SMALLEST_STRING_BYTES);
        List<String> strings = new ArrayList<>(Math.max(count, 0));
        for (int i = 0; i < count; i++) {
            strings.add(readRequiredString());
        }
        return strings;
    }

    /** Reads a vector of ACL entries. A null vector, scheme or id is returned as empty. */
    public List<Acl> readAcls() {
        if (isOpenAcl()) {
            bytes.position(bytes.position() + OPEN_ACL_BYTES);
            return Acl.OPEN_UNSAFE;
        }
        int count = readVectorCount(SMALLEST_ACL_BYTES);
        if (count <= 0) {
            return List.of();
        }
        List<Acl> acls = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int permissions = readInt();
            String scheme = readString();
            String id = readString();
            acls.add(Acl.of(permissions, scheme == null ? "" : scheme, id == null ? "" : id));
        }
        return acls;
    }

    /** Reads the 68 bytes of a stat. */
    public Stat readStat() {
        return new Stat(
                readLong(),
                readLong(),
                readLong(),
                readLong(),
                readInt(),
                readInt(),
                readInt(),
                readLong(),
                readInt(),
                readInt(),
                readLong());
    }

    /**
     * Detects the open ACL by its bytes. It is by far the most common ACL, so one shared instance is returned for it.
     */
    private boolean isOpenAcl() {
        int start = bytes.position();
        return bytes.remaining() >= OPEN_ACL_BYTES
                && bytes.getLong(start) == OPEN_ACL_FROM_0
                && bytes.getLong(start + 8) == OPEN_ACL_FROM_8
                && bytes.getLong(start + 16) == OPEN_ACL_FROM_16
                && bytes.getLong(start + 19) == OPEN_ACL_FROM_19;
    }

    private int readLength(String what) {
        int length = readInt();
        if (length < -1 || length > bytes.remaining()) {
            throw new WireFormatException(what + " claims " + length + " of " + bytes.remaining() + " bytes");
        }
        return length;
    }

    private byte[] take(int length) {
        byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }

    private void require(int count, String what) {
        if (bytes.remaining() < count) {
            throw new WireFormatException("expected " + what + ", found " + bytes.remaining() + " bytes");
        }
    }
}
