package io.zookit.tree;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import io.zookit.tree.HeapUsage.Part;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A znode that is not a {@link PackedLeaf}. It takes 72 bytes (with compressed references), plus one array for both name
 * and data. Only large data has a separate array, namely the array in which the data arrived, so large data is never
 * copied. It remains the same object until the znode is deleted.
 */
sealed class ZnodeObject extends Znode permits EarlierZnode {
    private static final byte[] NO_BYTES = new byte[0];
    private static final int HAS_DATA = 1;
    private static final int EPHEMERAL = 2;
    private static final int DIGESTED = 4;
    private static final int WALK_MARK_SHIFT = 3;
    private static final int UNUSED_SHIFT = 8;
    /** The data may shrink by up to this many bytes without reallocating the array. */
    private static final int UNUSED_BYTES_MAX = 0x1f;

    private static final int LENGTH_BITS = 7;
    /** Data of at least this size keeps its own array, which costs about 30 extra bytes. */
    private static final int OWN_ARRAY_BYTES_MIN = 512;

    private long czxid;
    private long mzxid;
    private long ctime;
    private long mtime;
    private int version;
    private int digest;

    /**
     * Packed fields, from high to low bits: the number of unused bytes at the end of {@link #content}; the 5-bit mark
     * of the last {@link SnapshotWalk} that visited the znode; 3 flags.
     */
    private int packedBits;

    /**
     * Holds the length of the name, then the name, then the data (unless the data has its own array). The length is a
     * varint: seven bits per byte, low bits first, and the high bit set on all bytes but the last. New data is written
     * in place if it fits, because in a large tree a new array per change would survive the next garbage collection and
     * be copied by the collector while clients wait.
     */
    private byte[] content;

    /** The data, if it is large. The array is never modified. */
    private byte @Nullable [] largeData;

    private @Nullable ZnodeDetails details;

    /**
     * Creates a znode.
     *
     * @param stat the persisted stat
     * @param path the full path
     * @param data the data, or {@code null}; the caller must not modify it afterward
     * @param ephemeral whether a session owns the znode
     * @param digested whether the znode is included in the tree digest
     */
    ZnodeObject(
            PersistedStat stat,
            String path,
            byte @Nullable [] data,
            boolean ephemeral,
            boolean digested,
            AclTable.SharedAcl sharedAcl) {
        super(sharedAcl);
        largeData = largeOrNull(data);
        byte[] inlineData = largeData == null && data != null ? data : NO_BYTES;
        content = contentOf(path, path.lastIndexOf('/') + 1, inlineData.length);
        System.arraycopy(inlineData, 0, content, content.length - inlineData.length, inlineData.length);
        packedBits = (data == null ? 0 : HAS_DATA) | (ephemeral ? EPHEMERAL : 0) | (digested ? DIGESTED : 0);
        czxid = stat.czxid();
        mzxid = stat.mzxid();
        ctime = stat.ctime();
        mtime = stat.mtime();
        version = stat.version();
        if (stat.pzxid() != czxid
                || stat.cversion() != 0
                || stat.aversion() != 0
                || stat.ephemeralOwner() != EphemeralOwner.PERSISTENT) {
            ZnodeDetails newDetails = new ZnodeDetails(stat.pzxid());
            details = newDetails;
            newDetails.cversion = stat.cversion();
            newDetails.aversion = stat.aversion();
            newDetails.ephemeralOwner = stat.ephemeralOwner();
        }
    }

    private static byte @Nullable [] largeOrNull(byte @Nullable [] data) {
        return data != null && data.length >= OWN_ARRAY_BYTES_MIN ? data : null;
    }

    private static byte[] contentOf(String path, int nameStart, int dataLength) {
        int nameLength = NameBytes.length(path, nameStart, path.length());
        int prefixLength = 1;
        for (int rest = nameLength >>> LENGTH_BITS; rest != 0; rest >>>= LENGTH_BITS) {
            prefixLength++;
        }
        byte[] content = new byte[Math.addExact(prefixLength + nameLength, dataLength)];
        int rest = nameLength;
        for (int i = 0; i < prefixLength - 1; i++) {
            content[i] = (byte) (rest | 0x80);
            rest >>>= LENGTH_BITS;
        }
        content[prefixLength - 1] = (byte) rest;
        NameBytes.write(path, nameStart, path.length(), content, prefixLength);
        return content;
    }

    /** The part of the array that holds the name is never modified. */
    @Override
    byte[] nameArray() {
        return content;
    }

    @Override
    int nameOffset() {
        int offset = 0;
        while (content[offset] < 0) {
            offset++;
        }
        return offset + 1;
    }

    @Override
    int nameLength() {
        int length = 0;
        int shift = 0;
        int offset = 0;
        while (content[offset] < 0) {
            length |= (content[offset++] & 0x7f) << shift;
            shift += LENGTH_BITS;
        }
        return length | (content[offset] << shift);
    }

    private int nameEnd() {
        return nameOffset() + nameLength();
    }

    @Override
    int walkMark() {
        return (packedBits >>> WALK_MARK_SHIFT) & WALK_MARK_MASK;
    }

    @Override
    void walkMark(int mark) {
        packedBits = (packedBits & ~(WALK_MARK_MASK << WALK_MARK_SHIFT)) | (mark << WALK_MARK_SHIFT);
    }

    private boolean hasFlag(int flag) {
        return (packedBits & flag) != 0;
    }

    @Override
    public byte[] content() {
        byte[] ownArray = largeData;
        return ownArray == null ? content : ownArray;
    }

    @Override
    public boolean isContentUnchanging() {
        return largeData != null;
    }

    @Override
    public int dataOffset() {
        return largeData == null ? nameEnd() : 0;
    }

    @Override
    public int dataLength() {
        return hasFlag(HAS_DATA) ? dataBytes() : -1;
    }

    @Override
    int dataBytes() {
        byte[] ownArray = largeData;
        return ownArray == null ? content.length - nameEnd() - (packedBits >>> UNUSED_SHIFT) : ownArray.length;
    }

    @Override
    public long czxid() {
        return czxid;
    }

    @Override
    public long mzxid() {
        return mzxid;
    }

    @Override
    public long ctime() {
        return ctime;
    }

    @Override
    public long mtime() {
        return mtime;
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public boolean isEphemeral() {
        return hasFlag(EPHEMERAL);
    }

    @Override
    boolean isDigested() {
        return hasFlag(DIGESTED);
    }

    @Override
    int digest() {
        return digest;
    }

    @Override
    void digest(int value) {
        digest = value;
    }

    @Override
    @Nullable
    ZnodeDetails details() {
        return details;
    }

    /**
     * Creates the child table for the first child.
     *
     * @param containing the table that contains this znode, or {@code null} if this is the root
     * @param usage receives the change in this znode's heap
     */
    ChildTable createChildTable(@Nullable ChildTable containing, LeafStore leaves, HeapUsage usage) {
        ChildTable table = new ChildTable(containing, leaves);
        detailsOrCreate(usage).children = table;
        table.count(usage, 1);
        return table;
    }

    /**
     * Removes a child. Removing the last child drops the child table.
     *
     * @param hash the hash of the child's name
     * @param usage receives the change in this znode's heap
     */
    void removeChild(Znode child, int hash, boolean mayShrink, HeapUsage usage) {
        ChildTable table = children();
        if (table != null) {
            table.addToTotals(-child.subtreeCount(), -child.subtreeDataBytes());
            table.remove(child, hash, mayShrink, usage);
            if (table.size() == 0) {
                table.count(usage, -1);
                dropChildren();
            }
        }
    }

    /** Drops the child table, and frees the packed leaves that are still in it. */
    void dropChildren() {
        if (details != null && details.children != null) {
            details.children.release();
            details.children = null;
        }
    }

    /**
     * Replaces the data.
     *
     * @param data the new data, or {@code null}; the caller must not modify it afterward
     */
    void setData(byte @Nullable [] data, long zxid, long timeMillis, int newVersion) {
        byte[] ownArray = largeOrNull(data);
        byte[] inlineData = ownArray == null && data != null ? data : NO_BYTES;
        int nameEnd = nameEnd();
        int unusedBytes = content.length - nameEnd - inlineData.length;
        if (unusedBytes < 0 || unusedBytes > UNUSED_BYTES_MAX) {
            content = Arrays.copyOf(content, nameEnd + inlineData.length);
            unusedBytes = 0;
        }
        packedBits = (packedBits & ~(UNUSED_BYTES_MAX << UNUSED_SHIFT)) | (unusedBytes << UNUSED_SHIFT);
        System.arraycopy(inlineData, 0, content, nameEnd, inlineData.length);
        largeData = ownArray;
        packedBits = data == null ? packedBits & ~HAS_DATA : packedBits | HAS_DATA;
        mzxid = zxid;
        mtime = timeMillis;
        version = newVersion;
    }

    void setAversion(int aversion, HeapUsage usage) {
        if (aversion != aversion()) {
            detailsOrCreate(usage).aversion = aversion;
        }
    }

    void setCversion(int cversion, HeapUsage usage) {
        if (cversion != cversion()) {
            detailsOrCreate(usage).cversion = cversion;
        }
    }

    void setPzxid(long pzxid, HeapUsage usage) {
        if (pzxid != pzxid()) {
            detailsOrCreate(usage).pzxid = pzxid;
        }
    }

    @Override
    void count(HeapUsage usage, int count) {
        usage.add(Part.ZNODE, count);
        countArrays(usage, count);
        if (details != null) {
            usage.add(Part.DETAILS, count);
            ChildTable table = details.children;
            if (table != null) {
                table.count(usage, count);
            }
        }
    }

    /** Adds the heap of the name and the data to a sum. */
    void countArrays(HeapUsage usage, int count) {
        usage.addArray(content.length, count);
        if (largeData != null) {
            usage.addArray(largeData.length, count);
        }
    }

    private ZnodeDetails detailsOrCreate(HeapUsage usage) {
        if (details == null) {
            usage.add(Part.DETAILS, 1);
            details = new ZnodeDetails(czxid);
        }
        return details;
    }
}
