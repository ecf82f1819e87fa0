package io.zookit.tree;

import java.nio.ByteBuffer;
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
    private static final int PZXID = 16;
    private static final int CVERSION = 44;
    private static final int AVERSION = 48;

    /** Up to this size, copying the data is faster than making separate CRC updates. */
    private static final int COPIED_DATA_BYTES_MAX = 512;

    private static final String EXCLUDED_PREFIX = "/zookeeper/";

    private final CRC32 crc = new CRC32();

    /** A serialized stat that is all zeros except for the fields that {@link #afterStatChange} sets. */
    private final ByteBuffer difference = ByteBuffer.allocate(STAT_BYTES);

    private final int withoutDifference = crcOfDifference();
    private ByteBuffer text = ByteBuffer.allocate(2 * COPIED_DATA_BYTES_MAX);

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
        int end = path.length() == 1 ? 0 : pathInto(path);
        int dataLength = Math.max(0, node.dataLength());
        byte[] bytes = text.array();
        crc.reset();
        if (dataLength <= COPIED_DATA_BYTES_MAX) {
            System.arraycopy(node.content(), node.dataOffset(), bytes, end, dataLength);
            end += dataLength;
        } else {
            crc.update(bytes, 0, end);
            crc.update(node.content(), node.dataOffset(), dataLength);
            end = 0;
        }
        text.position(end);
        text.putLong(node.czxid()).putLong(node.mzxid()).putLong(node.pzxid());
        text.putLong(node.ctime()).putLong(node.mtime());
        text.putInt(node.version()).putInt(node.cversion()).putInt(node.aversion());
        text.putLong(node.ephemeralOwner());
        crc.update(bytes, 0, text.position());
        text.clear();
        return (int) crc.getValue();
    }

    /**
     * Writes a path to the start of {@link #text}, ensures capacity for the data and stat, and returns the path's
     * length in bytes.
     */
    private int pathInto(String path) {
        int bytesMax = path.length() * NameBytes.CHARACTER_BYTES_MAX + COPIED_DATA_BYTES_MAX + STAT_BYTES;
        if (text.capacity() < bytesMax) {
            text = ByteBuffer.allocate(bytesMax);
        }
        return NameBytes.write(path, 0, path.length(), text.array(), 0);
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
