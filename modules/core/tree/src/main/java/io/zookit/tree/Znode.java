package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import io.zookit.model.Stat;
import io.zookit.tree.HeapUsage.Part;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A znode of the committed tree. Outside this package it is a read-only view that is valid until the next transaction
 * is applied.
 *
 * <p>The layout is optimized for millions of znodes: 72 bytes per object (with compressed references), plus one array
 * for both name and data. Only large data has a separate array, namely the array in which the data arrived, so large
 * data is never copied. A znode stores neither its parent nor its full path; the caller that looked up the znode has
 * both.
 */
public final class Znode implements PendingZnode {
    private static final byte[] NO_BYTES = new byte[0];
    private static final int HAS_DATA = 1;
    private static final int EPHEMERAL = 2;
    private static final int DIGESTED = 4;
    private static final int WALK_MARK_SHIFT = 3;
    private static final int WALK_MARK_MASK = 0x1f;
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

    /** The znode's contribution to the tree digest (see {@link NodeDigest}); 0 if it is excluded from the digest. */
    int digest;

    /**
     * Packed fields, from high to low bits: the number of unused bytes at the end of {@link #content}; the 5-bit mark
     * of the last {@link SnapshotWalk} that visited the znode; 3 flags.
     */
    private int marks;

    /**
     * Holds the length of the name, then the name, then the data (unless the data has its own array). The length is a
     * varint: seven bits per byte, low bits first, and the high bit set on all bytes but the last. New data is written
     * in place if it fits, because in a large tree a new array per change would survive the next garbage collection and
     * be copied by the collector while clients wait.
     */
    private byte[] content;

    /** The data, if it is large. The array is never modified. */
    private byte @Nullable [] longData;

    private @Nullable ZnodeDetails details;
    AclTable.SharedAcl sharedAcl;

    /**
     * Creates a znode.
     *
     * @param stat the persisted stat
     * @param path the full path
     * @param nameStart the index in the path at which the name starts
     * @param data the data, or {@code null}; the caller must not modify it afterward
     * @param ephemeral whether a session owns the znode
     * @param digested whether the znode is included in the tree digest
     */
    Znode(
            PersistedStat stat,
            String path,
            int nameStart,
            byte @Nullable [] data,
            boolean ephemeral,
            boolean digested,
            AclTable.SharedAcl sharedAcl) {
        this(stat, path, nameStart, data == null ? -1 : data.length, longOrNull(data), ephemeral, digested, sharedAcl);
        if (data != null && longData == null) {
            System.arraycopy(data, 0, content, content.length - data.length, data.length);
        }
    }

    /** Creates a znode with a copy of the data from position to limit. The other parameters are as above. */
    static Znode copying(
            PersistedStat stat,
            String path,
            int nameStart,
            @Nullable ByteBuffer data,
            boolean ephemeral,
            boolean digested,
            AclTable.SharedAcl sharedAcl) {
        int length = data == null ? -1 : data.remaining();
        byte[] ownArray = length >= OWN_ARRAY_BYTES_MIN ? new byte[length] : null;
        Znode node = new Znode(stat, path, nameStart, length, ownArray, ephemeral, digested, sharedAcl);
        if (data != null) {
            byte[] target = node.content();
            data.get(data.position(), target, target.length - length, length);
        }
        return node;
    }

    /**
     * Creates a znode whose data the caller fills in.
     *
     * @param dataLength -1 for null data
     * @param ownArray the array for large data, or {@code null} to reserve space after the name
     */
    private Znode(
            PersistedStat stat,
            String path,
            int nameStart,
            int dataLength,
            byte @Nullable [] ownArray,
            boolean ephemeral,
            boolean digested,
            AclTable.SharedAcl sharedAcl) {
        content = contentOf(path, nameStart, ownArray == null ? Math.max(0, dataLength) : 0);
        longData = ownArray;
        this.sharedAcl = sharedAcl;
        marks = (dataLength < 0 ? 0 : HAS_DATA) | (ephemeral ? EPHEMERAL : 0) | (digested ? DIGESTED : 0);
        czxid = stat.czxid();
        mzxid = stat.mzxid();
        ctime = stat.ctime();
        mtime = stat.mtime();
        version = stat.version();
        if (stat.pzxid() != czxid
                || stat.cversion() != 0
                || stat.aversion() != 0
                || stat.ephemeralOwner() != EphemeralOwner.PERSISTENT) {
            ZnodeDetails own = new ZnodeDetails(stat.pzxid());
            details = own;
            own.cversion = stat.cversion();
            own.aversion = stat.aversion();
            own.ephemeralOwner = stat.ephemeralOwner();
        }
    }

    private static byte @Nullable [] longOrNull(byte @Nullable [] data) {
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

    /** Returns the array that holds the name at {@link #nameOffset}. That part of the array is never modified. */
    byte[] nameArray() {
        return content;
    }

    int nameOffset() {
        int offset = 0;
        while (content[offset] < 0) {
            offset++;
        }
        return offset + 1;
    }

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

    boolean isNamed(String path, int from, int to) {
        return NameBytes.equal(content, nameOffset(), nameLength(), path, from, to);
    }

    /** Returns the mark (1 to 31) of the last {@link SnapshotWalk} that visited this znode, or 0 if there is none. */
    int walkMark() {
        return (marks >>> WALK_MARK_SHIFT) & WALK_MARK_MASK;
    }

    void walkMark(int mark) {
        marks = (marks & ~(WALK_MARK_MASK << WALK_MARK_SHIFT)) | (mark << WALK_MARK_SHIFT);
    }

    private boolean is(int flag) {
        return (marks & flag) != 0;
    }

    /** Returns the last element of the znode's path, which is empty for the root. */
    public String name() {
        return NameBytes.text(content, nameOffset(), nameLength());
    }

    @Override
    public byte[] content() {
        byte[] ownArray = longData;
        return ownArray == null ? content : ownArray;
    }

    /**
     * Returns whether {@link #content} is immutable and can therefore be retained without a copy. This is the case for
     * large data.
     */
    public boolean isContentUnchanging() {
        return longData != null;
    }

    @Override
    public int dataOffset() {
        return longData == null ? nameEnd() : 0;
    }

    @Override
    public int dataLength() {
        return is(HAS_DATA) ? dataBytes() : -1;
    }

    /** Returns the length of the data, or 0 for null data. */
    int dataBytes() {
        byte[] ownArray = longData;
        return ownArray == null ? content.length - nameEnd() - (marks >>> UNUSED_SHIFT) : ownArray.length;
    }

    /** Returns the stat as clients see it. */
    public Stat stat() {
        int children = childCount();
        return new Stat(
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                2 * cversion() - children,
                aversion(),
                isEphemeral() ? ephemeralOwner() : 0,
                dataBytes(),
                children,
                pzxid());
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
    public long pzxid() {
        return details == null ? czxid : details.pzxid;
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
    public int cversion() {
        return details == null ? 0 : details.cversion;
    }

    @Override
    public int aversion() {
        return details == null ? 0 : details.aversion;
    }

    @Override
    public long ephemeralOwner() {
        return details == null ? EphemeralOwner.PERSISTENT : details.ephemeralOwner;
    }

    @Override
    public boolean isEphemeral() {
        return is(EPHEMERAL);
    }

    boolean isDigested() {
        return is(DIGESTED);
    }

    @Override
    public List<Acl> acl() {
        return sharedAcl.list;
    }

    @Override
    public int childCount() {
        ChildTable table = children();
        return table == null ? 0 : table.size();
    }

    /** Returns the total length of the children's names in UTF-8. */
    public long childNameBytes() {
        ChildTable table = children();
        return table == null ? 0 : table.nameBytes();
    }

    /** Passes the name of each child to a consumer, in no particular order. */
    public void children(Consumer<String> consumer) {
        ChildTable table = children();
        if (table != null) {
            table.forEach(child -> consumer.accept(child.name()));
        }
    }

    /** Returns a new list of the children's names, in no particular order. */
    public List<String> childNames() {
        ChildTable table = children();
        return table == null ? new ArrayList<>() : new ChildNames(table);
    }

    /** Returns the child table, or {@code null} if there are no children. */
    @Nullable
    ChildTable children() {
        return details == null ? null : details.children;
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path. */
    @Nullable
    Znode child(String path, int from, int to, NameHash names) {
        ChildTable table = children();
        return table == null ? null : table.find(path, from, to, names.of(path, from, to));
    }

    /** Returns the number of znodes in the subtree, including this one. */
    int subtreeCount() {
        ChildTable table = children();
        return 1 + (table == null ? 0 : table.descendantCount());
    }

    /** Returns the total length of the data in the subtree, including this znode's. */
    long subtreeDataBytes() {
        ChildTable table = children();
        return dataBytes() + (table == null ? 0 : table.descendantDataBytes());
    }

    /**
     * Creates the child table for the first child.
     *
     * @param containing the table that contains this znode, or {@code null} if this is the root
     * @param usage receives the change in this znode's heap
     */
    ChildTable createChildTable(@Nullable ChildTable containing, HeapUsage usage) {
        ChildTable table = new ChildTable(containing);
        ownDetails(usage).children = table;
        countTable(table, usage, 1);
        return table;
    }

    /**
     * Removes a child. Removing the last child drops the child table.
     *
     * @param hash the hash of the child's name
     * @param usage receives the change in this znode's heap
     */
    void removeChild(Znode child, int hash, boolean mayShrink, HeapUsage usage) {
        ZnodeDetails own = ownDetails(usage);
        ChildTable table = own.children;
        if (table != null) {
            table.addToTotals(-child.subtreeCount(), -child.subtreeDataBytes());
            usage.add(Part.CHILD_SLOT, -table.remove(child, hash, mayShrink));
            if (table.size() == 0) {
                countTable(table, usage, -1);
                own.children = null;
            }
        }
    }

    /**
     * Replaces the data.
     *
     * @param data the new data, or {@code null}; the caller must not modify it afterward
     */
    void setData(byte @Nullable [] data, long zxid, long timeMillis, int newVersion) {
        byte[] ownArray = longOrNull(data);
        byte[] inContent = ownArray == null && data != null ? data : NO_BYTES;
        int nameEnd = nameEnd();
        int unusedBytes = content.length - nameEnd - inContent.length;
        if (unusedBytes < 0 || unusedBytes > UNUSED_BYTES_MAX) {
            content = Arrays.copyOf(content, nameEnd + inContent.length);
            unusedBytes = 0;
        }
        marks = (marks & ~(UNUSED_BYTES_MAX << UNUSED_SHIFT)) | (unusedBytes << UNUSED_SHIFT);
        System.arraycopy(inContent, 0, content, nameEnd, inContent.length);
        longData = ownArray;
        marks = data == null ? marks & ~HAS_DATA : marks | HAS_DATA;
        mzxid = zxid;
        mtime = timeMillis;
        version = newVersion;
    }

    void setAversion(int aversion, HeapUsage usage) {
        if (aversion != aversion()) {
            ownDetails(usage).aversion = aversion;
        }
    }

    void setCversion(int cversion, HeapUsage usage) {
        if (cversion != cversion()) {
            ownDetails(usage).cversion = cversion;
        }
    }

    void setPzxid(long pzxid, HeapUsage usage) {
        if (pzxid != pzxid()) {
            ownDetails(usage).pzxid = pzxid;
        }
    }

    /** Adds the heap of this znode, without its children and its ACL, to a sum. */
    void count(HeapUsage usage, int count) {
        usage.add(Part.ZNODE, count);
        countArrays(usage, count);
        if (details != null) {
            usage.add(Part.DETAILS, count);
            ChildTable table = details.children;
            if (table != null) {
                countTable(table, usage, count);
            }
        }
    }

    /** Adds the heap of the name and the data to a sum. */
    void countArrays(HeapUsage usage, int count) {
        usage.addArray(content.length, count);
        if (longData != null) {
            usage.addArray(longData.length, count);
        }
    }

    private static void countTable(ChildTable table, HeapUsage usage, int count) {
        usage.add(Part.CHILD_TABLE, count);
        usage.add(Part.CHILD_SLOT, (long) table.slotCount() * count);
    }

    private ZnodeDetails ownDetails(HeapUsage usage) {
        if (details == null) {
            usage.add(Part.DETAILS, 1);
            details = new ZnodeDetails(czxid);
        }
        return details;
    }
}
