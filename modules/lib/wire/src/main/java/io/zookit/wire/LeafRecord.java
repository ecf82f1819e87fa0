package io.zookit.wire;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a small leaf, which is the same in the tree and in a snapshot block. The methods take an array and the
 * offset at which a record starts. Integers are big-endian.
 *
 * <pre>
 *   64 bits  czxid
 *   64 bits  mzxid
 *   46 bits  ctime
 *    8 bits  length of the name
 *   10 bits  length of the data plus one; 0 for null data
 *   48 bits  mtime
 *   32 bits  version
 *   32 bits  the znode's contribution to the tree digest; 0 if it was not computed
 *            the name in ASCII, then the data
 * </pre>
 *
 * <p>The other fields of the stat have the values of a new persistent znode.
 */
public final class LeafRecord {
    /** The length of a record without its name and data. */
    public static final int HEADER_BYTES = 38;

    public static final int NAME_BYTES_MAX = 255;
    public static final int DATA_BYTES_MAX = 511;

    private static final int MZXID = 8;
    private static final int CTIME_AND_LENGTHS = 16;
    private static final int MTIME = 24;
    private static final int VERSION = 30;
    private static final int DIGEST = 34;

    private static final long EACH_BYTE = 0x0101_0101_0101_0101L;
    private static final int TIME_BITS = 46;
    private static final int DATA_LENGTH_BITS = 10;
    private static final int DATA_LENGTH_MASK = (1 << DATA_LENGTH_BITS) - 1;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private LeafRecord() {}

    /** Returns whether a record can represent a znode whose name starts at the given index of its path. */
    public static boolean fits(String path, int nameStart, int dataLength, PersistedStat stat) {
        if (stat.ephemeralOwner() != EphemeralOwner.PERSISTENT
                || stat.cversion() != 0
                || stat.aversion() != 0
                || stat.pzxid() != stat.czxid()
                || stat.ctime() >>> TIME_BITS != 0
                || !fits(dataLength, stat.mtime())
                || path.length() - nameStart > NAME_BYTES_MAX) {
            return false;
        }
        for (int i = nameStart; i < path.length(); i++) {
            if (path.charAt(i) > Byte.MAX_VALUE) {
                return false;
            }
        }
        return nameStart < path.length();
    }

    /** Returns whether a record can hold data of a length, and a modification time. */
    public static boolean fits(int dataLength, long mtime) {
        return dataLength <= DATA_BYTES_MAX && mtime >>> TIME_BITS == 0;
    }

    /** Returns whether a complete record with a valid name starts at an offset. */
    static boolean isValid(byte[] bytes, int at) {
        int left = bytes.length - at;
        return left >= HEADER_BYTES
                && left >= length(bytes, at)
                && dataLength(bytes, at) <= DATA_BYTES_MAX
                && isName(bytes, at + HEADER_BYTES, dataOffset(bytes, at));
    }

    /** Returns whether a range after a header is nonempty ASCII without a slash. Checks eight bytes at a time. */
    private static boolean isName(byte[] bytes, int from, int to) {
        long invalid = 0;
        for (int end = to; end > from; end -= Long.BYTES) {
            int headerBytes = Math.max(0, Long.BYTES - (end - from));
            long word = (long) LONG.get(bytes, end - Long.BYTES) & (-1L >>> (headerBytes * Byte.SIZE));
            // A slash becomes zero, for which the subtraction sets the high bit.
            invalid |= word | ((word ^ ('/' * EACH_BYTE)) - EACH_BYTE);
        }
        return to > from && (invalid & (EACH_BYTE << (Byte.SIZE - 1))) == 0;
    }

    /** Writes the record of a znode that {@link #fits}, with a digest of 0. */
    public static void write(
            byte[] bytes, int at, String path, int nameStart, byte @Nullable [] data, PersistedStat stat) {
        int nameLength = path.length() - nameStart;
        LONG.set(bytes, at, stat.czxid());
        LONG.set(bytes, at + CTIME_AND_LENGTHS, (stat.ctime() << Byte.SIZE | nameLength) << DATA_LENGTH_BITS);
        for (int i = 0; i < nameLength; i++) {
            bytes[at + HEADER_BYTES + i] = (byte) path.charAt(nameStart + i);
        }
        setData(bytes, at, data, stat.mzxid(), stat.mtime(), stat.version());
        setDigest(bytes, at, 0);
    }

    /** Replaces the data and the fields that change with it. There must be room for the data after the name. */
    public static void setData(byte[] bytes, int at, byte @Nullable [] data, long mzxid, long mtime, int version) {
        long unchanged = ctimeAndLengths(bytes, at) & ~DATA_LENGTH_MASK;
        LONG.set(bytes, at + MZXID, mzxid);
        LONG.set(bytes, at + CTIME_AND_LENGTHS, unchanged | (data == null ? 0 : data.length + 1));
        // The long overlaps the version, which is therefore written after it.
        LONG.set(bytes, at + MTIME, mtime << Short.SIZE);
        INT.set(bytes, at + VERSION, version);
        if (data != null) {
            System.arraycopy(data, 0, bytes, dataOffset(bytes, at), data.length);
        }
    }

    public static void setDigest(byte[] bytes, int at, int digest) {
        INT.set(bytes, at + DIGEST, digest);
    }

    public static int digest(byte[] bytes, int at) {
        return (int) INT.get(bytes, at + DIGEST);
    }

    public static long czxid(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    public static long mzxid(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at + MZXID);
    }

    public static long ctime(byte[] bytes, int at) {
        return ctimeAndLengths(bytes, at) >>> (Long.SIZE - TIME_BITS);
    }

    public static long mtime(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at + MTIME) >>> Short.SIZE;
    }

    public static int version(byte[] bytes, int at) {
        return (int) INT.get(bytes, at + VERSION);
    }

    /** Returns the length of the name, which follows the header. */
    public static int nameLength(byte[] bytes, int at) {
        return (int) (ctimeAndLengths(bytes, at) >>> DATA_LENGTH_BITS) & NAME_BYTES_MAX;
    }

    /** Returns the offset of the data in the array. */
    public static int dataOffset(byte[] bytes, int at) {
        return at + HEADER_BYTES + nameLength(bytes, at);
    }

    /** Returns the length of the data, or -1 for null data. */
    public static int dataLength(byte[] bytes, int at) {
        return ((int) ctimeAndLengths(bytes, at) & DATA_LENGTH_MASK) - 1;
    }

    /** Returns the length of the whole record. */
    public static int length(byte[] bytes, int at) {
        return HEADER_BYTES + nameLength(bytes, at) + Math.max(0, dataLength(bytes, at));
    }

    public static PersistedStat stat(byte[] bytes, int at) {
        long czxid = czxid(bytes, at);
        return new PersistedStat(
                czxid,
                mzxid(bytes, at),
                ctime(bytes, at),
                mtime(bytes, at),
                version(bytes, at),
                0,
                0,
                EphemeralOwner.PERSISTENT,
                czxid);
    }

    private static long ctimeAndLengths(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at + CTIME_AND_LENGTHS);
    }
}
