package io.zookit.tree;

import io.zookit.model.PersistedStat;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/**
 * Computes a znode's contribution to the tree digest. The digest (version 2) is the sum over all znodes, modulo 2^64,
 * of the CRC-32 of path, data and stat. All members of an ensemble must compute the same value, so the bytes and their
 * order are fixed. The root is hashed with an empty path. Znodes below {@code /zookeeper} are excluded because they may
 * differ between members.
 *
 * <p>Each znode stores its CRC. When only stat fields change, as they do on a parent for each child created or deleted,
 * the new CRC is derived from the old one in constant time. This works because the XOR of the CRCs of two inputs of
 * equal length depends only on the XOR of the inputs.
 *
 * <p>Not thread-safe, because an instance reuses its buffers.
 */
final class NodeDigest {
    private static final int STAT_BYTES = 60;
    private static final int MZXID = 8;
    private static final int PZXID = 16;
    private static final int CTIME = 24;
    private static final int MTIME = 32;
    private static final int VERSION = 40;
    private static final int CVERSION = 44;
    private static final int AVERSION = 48;
    private static final int OWNER = 52;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** Up to this size, copying the data is faster than making separate CRC updates. */
    private static final int COPIED_DATA_BYTES_MAX = 512;

    /** The room in {@link #text} after a path. */
    private static final int BUFFER_BYTES = 4 << 10;

    /** The four bytes that leave a new CRC-32 unchanged. */
    private static final int CRC_RESET = 0x9d0a_d96d;

    private static final String EXCLUDED_PREFIX = "/zookeeper/";

    private final CRC32 crc = new CRC32();

    /** A serialized stat that is all zeros except for the fields that {@link #afterStatChange} sets. */
    private final ByteBuffer difference = ByteBuffer.allocate(STAT_BYTES);

    private final int withoutDifference = crcOfDifference();
    private byte[] text = new byte[BUFFER_BYTES];

    /** Returns whether the znode at a path is included in the digest. */
    static boolean counts(String path) {
        return !path.startsWith(EXCLUDED_PREFIX);
    }

    /**
     * Returns the CRC of a znode.
     *
     * @param path the full path; {@code /} for the root
     */
    int of(String path, PendingZnode node) {
        return of(path, node.content(), node.dataOffset(), Math.max(0, node.dataLength()), node.persistedStat());
    }

    /** Returns the CRC of a znode whose data is a range of an array. */
    int of(String path, byte[] content, int dataOffset, int dataLength, PersistedStat stat) {
        int end = path.length() == 1 ? 0 : pathInto(path);
        crc.reset();
        if (dataLength <= COPIED_DATA_BYTES_MAX) {
            System.arraycopy(content, dataOffset, text, end, dataLength);
            end += dataLength;
        } else {
            crc.update(text, 0, end);
            crc.update(content, dataOffset, dataLength);
            end = 0;
        }
        crc.update(text, 0, statInto(end, stat));
        return (int) crc.getValue();
    }

    /**
     * Returns whether the digests of leaves match their content, ignoring those that have none. One long CRC is several
     * times faster than many short ones, so each leaf's input is followed by its stored digest, combined with
     * {@link #CRC_RESET}. If the digest is right, this returns the CRC to its initial state. Any error persists.
     */
    boolean matches(Leaves leaves) {
        int prefixLength = pathInto(leaves.parent() + "/");
        byte[] records = leaves.records();
        crc.reset();
        int end = 0;
        for (int at = 0; at < records.length; at += LeafRecord.length(records, at)) {
            int stored = LeafRecord.digest(records, at);
            if (stored == 0) {
                continue;
            }
            int length = LeafRecord.length(records, at) - LeafRecord.HEADER_BYTES;
            if (end + prefixLength + length + STAT_BYTES + Integer.BYTES > text.length) {
                crc.update(text, 0, end);
                end = 0;
            }
            System.arraycopy(text, 0, text, end, prefixLength);
            System.arraycopy(records, at + LeafRecord.HEADER_BYTES, text, end + prefixLength, length);
            end = statInto(
                    end + prefixLength + length,
                    LeafRecord.czxid(records, at),
                    LeafRecord.mzxid(records, at),
                    LeafRecord.ctime(records, at),
                    LeafRecord.mtime(records, at),
                    LeafRecord.version(records, at));
            INT.set(text, end, Integer.reverseBytes(stored) ^ CRC_RESET);
            end += Integer.BYTES;
        }
        crc.update(text, 0, end);
        return crc.getValue() == 0;
    }

    /** Writes a stat at an offset of {@link #text}, and returns the offset after it. */
    private int statInto(int end, PersistedStat stat) {
        statInto(end, stat.czxid(), stat.mzxid(), stat.ctime(), stat.mtime(), stat.version());
        LONG.set(text, end + PZXID, stat.pzxid());
        INT.set(text, end + CVERSION, stat.cversion());
        INT.set(text, end + AVERSION, stat.aversion());
        LONG.set(text, end + OWNER, stat.ephemeralOwner());
        return end + STAT_BYTES;
    }

    /** The same for a leaf, whose other fields are those of a new persistent znode. */
    private int statInto(int end, long czxid, long mzxid, long ctime, long mtime, int version) {
        byte[] bytes = text;
        LONG.set(bytes, end, czxid);
        LONG.set(bytes, end + MZXID, mzxid);
        LONG.set(bytes, end + PZXID, czxid);
        LONG.set(bytes, end + CTIME, ctime);
        LONG.set(bytes, end + MTIME, mtime);
        INT.set(bytes, end + VERSION, version);
        INT.set(bytes, end + CVERSION, 0);
        INT.set(bytes, end + AVERSION, 0);
        LONG.set(bytes, end + OWNER, 0L);
        return end + STAT_BYTES;
    }

    /**
     * Writes a path to the start of {@link #text}, ensures capacity for a leaf's name, data and stat, and returns the path's
     * length in bytes.
     */
    private int pathInto(String path) {
        int bytesMax = path.length() * NameBytes.CHARACTER_BYTES_MAX + BUFFER_BYTES;
        if (text.length < bytesMax) {
            text = new byte[bytesMax];
        }
        return NameBytes.write(path, 0, path.length(), text, 0);
    }

    /**
     * Returns the CRC of a znode after a change of its pzxid, cversion or aversion.
     *
     * @param before the CRC before the change
     * @param pzxidBits the XOR of the old and new pzxid; the other two fields are passed in the same way
     */
    int afterStatChange(int before, long pzxidBits, int cversionBits, int aversionBits) {
        difference.putLong(PZXID, pzxidBits).putInt(CVERSION, cversionBits).putInt(AVERSION, aversionBits);
        return before ^ crcOfDifference() ^ withoutDifference;
    }

    private int crcOfDifference() {
        crc.reset();
        crc.update(difference.array(), 0, STAT_BYTES);
        return (int) crc.getValue();
    }
}
