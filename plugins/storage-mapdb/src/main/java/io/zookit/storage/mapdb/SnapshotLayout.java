package io.zookit.storage.mapdb;

import io.zookit.model.PersistedStat;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * On-disk format of a snapshot: a sequence of checksummed blocks. Formats 1 and 3 keep them in a MapDB sorted table under
 * the keys 0, 1, 2, ..., and format 2 in {@link SnapshotPages}. Instead of ACL and NODE records, format 2 has TREE blocks, and format 3
 * has STREAM blocks. Earlier releases can read the header of each format, so they report its version instead of damage.
 * All integers are big-endian. A text is an int length in bytes followed by UTF-8.
 *
 * <pre>
 *   block      int crc (CRC32C of the snapshot's zxid and everything after this field)
 *              int sequence (0, 1, 2, ...)
 *              byte kind, then by kind:
 *   HEADER     int version, long zxid
 *   RECORDS    whole records
 *   PART       a fragment of a record that is too large for one block; more fragments follow
 *   LAST_PART  the last fragment
 *   TREE       one block of {@link io.zookit.wire.BlockEncoder}, of any length
 *   STREAM     the next bytes of a sequence of: int length, one block of that encoder. They have about the maximum
 *              size, so that they fill the pages of the table. A length is never split
 *   FOOTER     long sessions, long NODE records, int number of preceding blocks, int CRC32C of their crc fields,
 *              byte hasDigest, long digest
 *
 *   record     byte type, then by type:
 *   SESSION    long id, int timeoutMillis
 *   ACL        int count, each: int permissions, text scheme, text id. ACLs are numbered from 0 in order of
 *              appearance, and each precedes the first node that uses it
 *   NODE       text path, int ACL number, long czxid, mzxid, ctime, mtime, int version, cversion, aversion,
 *              long ephemeralOwner, pzxid, int data length (-1 for null), data
 * </pre>
 */
final class SnapshotLayout {
    static final int RECORDS_VERSION = 1;
    static final int BLOCKS_VERSION = 2;
    static final int TABLE_VERSION = 3;

    static final byte HEADER = 1;
    static final byte RECORDS = 2;
    static final byte PART = 3;
    static final byte LAST_PART = 4;
    static final byte FOOTER = 5;
    static final byte TREE = 6;
    static final byte STREAM = 7;

    static final byte SESSION = 1;
    static final byte ACL = 2;
    static final byte NODE = 3;

    /**
     * Blocks per node of the MapDB table (not a znode). Two full table nodes fill a page; MapDB 3.1.0 requires a node
     * to be smaller than a page.
     */
    static final int BLOCKS_IN_NODE = 4;

    /**
     * Apache ZooKeeper skips a snapshot that does not end with these bytes, the serialized path of the root. With them, its purge keeps the
     * right files, and its server fails on the snapshot instead of starting with an empty tree. They lie in unused space of the last page.
     */
    static final String CLOSING_BYTES = "\0\0\0\1/";

    static final int PAGE_BYTES = 256 * 1024;
    static final int BLOCK_BYTES_MAX = 32_600;
    static final int BLOCK_HEADER_BYTES = 9;
    static final int PAYLOAD_BYTES_MAX = BLOCK_BYTES_MAX - BLOCK_HEADER_BYTES;

    /** Size of the fixed-length fields that follow the path in a NODE record. */
    static final int NODE_FIXED_BYTES = Integer.BYTES + PersistedStat.BYTES + Integer.BYTES;

    /**
     * The offsets of two fields in the MapDB 3.1.0 table header: the page count, which excludes the first page, and the
     * page size.
     */
    static final long TABLE_PAGE_COUNT_OFFSET = 24;

    static final long TABLE_PAGE_BYTES_OFFSET = 32;

    private SnapshotLayout() {}

    /**
     * Computes the checksum of a block. It covers the zxid and the sequence number, so a block from another snapshot or
     * position is invalid.
     */
    static int crc(CRC32C crc, long zxid, ByteBuffer block) {
        crc.reset();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, zxid));
        crc.update(block.slice(Integer.BYTES, block.limit() - Integer.BYTES));
        return (int) crc.getValue();
    }
}
