package io.zookit.tree;

import io.zookit.model.PersistedStat;
import io.zookit.wire.LeafRecord;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * A temporary view of a leaf that is stored in a cell of the {@link LeafStore}. Once any cell has been freed, only the
 * view's ACL remains valid.
 *
 * <p>A cell holds the id of the leaf's {@link ChildTable} (27 bits), its walk mark (5 bits), the id of its ACL (16 bits),
 * and a {@link LeafRecord}, which snapshots copy unchanged.
 *
 * <p>A leaf is packed if it is persistent, has an ASCII name of up to 255 bytes, and has never had 512 bytes of data,
 * children or an ACL change. Beyond 32 GiB of cells or 65,535 distinct ACLs, further leaves are objects.
 */
final class PackedLeaf extends Znode {
    /** The bytes of a cell that precede the record. */
    static final int PREFIX_BYTES = Integer.BYTES + Character.BYTES;

    static final int TABLE_ID_MAX = -1 >>> WALK_MARK_BITS;
    static final int ACL_ID_MAX = Character.MAX_VALUE;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final VarHandle CHAR = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.nativeOrder());

    final long address;

    private final LeafStore store;
    private final long generation;
    private final byte[] page;

    /** The offset of the record in the page. */
    private final int at;

    private PackedLeaf(LeafStore store, long address, byte[] page, AclTable.SharedAcl sharedAcl) {
        super(sharedAcl);
        this.store = store;
        this.address = address;
        this.page = page;
        generation = store.generation();
        at = LeafStore.offset(address) + PREFIX_BYTES;
    }

    /** Returns a view of the leaf at an address. */
    static PackedLeaf at(LeafStore store, long address) {
        byte[] page = store.page(address);
        char aclId = (char) CHAR.get(page, LeafStore.offset(address) + Integer.BYTES);
        return new PackedLeaf(store, address, page, store.acls.get(aclId));
    }

    /**
     * Returns whether a znode without children can be packed. The server's own znodes never are, so that {@link Quotas}
     * can refer to them.
     */
    static boolean fits(String path, int dataLength, PersistedStat stat) {
        return LeafRecord.fits(path, path.lastIndexOf('/') + 1, dataLength, stat) && NodeDigest.counts(path);
    }

    /** Stores a znode that {@link #fits}. The caller adds it to the table. */
    static PackedLeaf create(
            ChildTable table, String path, byte @Nullable [] data, AclTable.SharedAcl acl, PersistedStat stat) {
        int nameStart = path.lastIndexOf('/') + 1;
        long address = allocate(table, acl, path.length() - nameStart + (data == null ? 0 : data.length));
        PackedLeaf leaf = new PackedLeaf(table.leaves, address, table.leaves.page(address), acl);
        LeafRecord.write(leaf.page, leaf.at, path, nameStart, data, stat);
        return leaf;
    }

    /** Stores a copy of a record, and returns its address. The caller adds it to the table. */
    static long copy(ChildTable table, byte[] records, int offset, int length, AclTable.SharedAcl acl) {
        long address = allocate(table, acl, length - LeafRecord.HEADER_BYTES);
        System.arraycopy(records, offset, table.leaves.page(address), LeafStore.offset(address) + PREFIX_BYTES, length);
        return address;
    }

    private static long allocate(ChildTable table, AclTable.SharedAcl acl, int contentBytes) {
        long address = table.leaves.allocate(contentBytes);
        byte[] page = table.leaves.page(address);
        INT.set(page, LeafStore.offset(address), table.id() << WALK_MARK_BITS);
        CHAR.set(page, LeafStore.offset(address) + Integer.BYTES, (char) acl.id);
        return address;
    }

    /** Replaces the data if the leaf then needs a cell of the same size. Returns whether it does. */
    boolean overwrite(byte @Nullable [] data, long zxid, long timeMillis, int version) {
        int length = data == null ? 0 : data.length;
        boolean fits = LeafRecord.fits(length, timeMillis) && LeafStore.cellBytes(nameLength() + length) == cellBytes();
        if (fits) {
            LeafRecord.setData(page, at, data, zxid, timeMillis, version);
        }
        return fits;
    }

    /** Copies the record to an offset of an array, and returns the offset after it. */
    int copyRecord(byte[] target, int offset) {
        int length = LeafRecord.length(page, at);
        System.arraycopy(page, at, target, offset, length);
        return offset + length;
    }

    int cellBytes() {
        return LeafStore.cellBytes(nameLength() + dataBytes());
    }

    int nameHash(NameHash names) {
        return names.ofAscii(page, nameOffset(), nameOffset() + nameLength());
    }

    /** Returns the table that contains this leaf. */
    ChildTable table() {
        return store.tables.get(tableAndMark() >>> WALK_MARK_BITS);
    }

    private int tableAndMark() {
        return (int) INT.get(page, at - PREFIX_BYTES);
    }

    @Override
    int walkMark() {
        return tableAndMark() & WALK_MARK_MASK;
    }

    @Override
    void walkMark(int mark) {
        INT.set(page, at - PREFIX_BYTES, (tableAndMark() & ~WALK_MARK_MASK) | mark);
    }

    @Override
    boolean mayHaveMoved() {
        return generation != store.generation();
    }

    @Override
    void count(HeapUsage usage, int count) {
        usage.addCell(nameLength() + dataBytes(), count);
    }

    @Override
    boolean isDigested() {
        return store.digestEnabled;
    }

    @Override
    int digest() {
        return LeafRecord.digest(page, at);
    }

    @Override
    void digest(int digest) {
        LeafRecord.setDigest(page, at, digest);
    }

    @Override
    byte[] nameArray() {
        return page;
    }

    @Override
    int nameOffset() {
        return at + LeafRecord.HEADER_BYTES;
    }

    @Override
    int nameLength() {
        return LeafRecord.nameLength(page, at);
    }

    @Override
    public byte[] content() {
        return page;
    }

    @Override
    public int dataOffset() {
        return LeafRecord.dataOffset(page, at);
    }

    @Override
    public int dataLength() {
        return LeafRecord.dataLength(page, at);
    }

    @Override
    public long czxid() {
        return LeafRecord.czxid(page, at);
    }

    @Override
    public long mzxid() {
        return LeafRecord.mzxid(page, at);
    }

    @Override
    public long ctime() {
        return LeafRecord.ctime(page, at);
    }

    @Override
    public long mtime() {
        return LeafRecord.mtime(page, at);
    }

    @Override
    public int version() {
        return LeafRecord.version(page, at);
    }
}
