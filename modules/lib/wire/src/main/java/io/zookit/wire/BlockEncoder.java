package io.zookit.wire;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the znodes of one snapshot as blocks. Not thread-safe.
 *
 * <p>A block consists of whole entries in the jute encoding. An entry starts with a byte for its kind. It may refer to
 * earlier blocks, so blocks are decoded in order.
 *
 * <pre>
 *   HEADER  int version, long hash salt. The first entry of the first block
 *   ACL     vector of ACL entries. ACLs are numbered from 0 in order of appearance
 *   PARENT  int number of characters kept from the previous parent, string the other characters. Sets the path of the
 *           parent of the following znodes, which is initially empty, for the root
 *   NODE    string name (empty for the root itself), int ACL number, long czxid, mzxid, ctime, mtime,
 *           int version, cversion, aversion, long ephemeralOwner, pzxid, buffer data
 *   LEAVES  int ACL number, buffer of {@link LeafRecord}s
 * </pre>
 */
public final class BlockEncoder implements BlockContent {
    /** A block ends with the entry that brings it to this length. */
    public static final int BLOCK_BYTES = 64 << 10;

    static final int VERSION = 1;

    static final byte HEADER = 1;
    static final byte ACL = 2;
    static final byte PARENT = 3;
    static final byte NODE = 4;
    static final byte LEAVES = 5;

    private final Consumer<ByteBuffer> blocks;
    private final JuteWriter block = new JuteWriter(BLOCK_BYTES / 16);

    /** The tree interns ACLs. An equal list that is another object merely gets a second number. */
    private final IdentityHashMap<List<Acl>, Integer> aclNumbers = new IdentityHashMap<>();

    private String parent = "";

    /**
     * Starts a snapshot.
     *
     * @param hashSalt the salt of the tree, or 0 if a tree that loads the blocks must keep its own
     * @param blocks receives each block, which is valid only during the call
     */
    public BlockEncoder(long hashSalt, Consumer<ByteBuffer> blocks) {
        this.blocks = blocks;
        block.writeByte(HEADER);
        block.writeInt(VERSION);
        block.writeLong(hashSalt);
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        int slash = path.lastIndexOf('/');
        int aclNumber = number(acl);
        enter(path, Math.max(0, slash));
        begin(NODE);
        block.writeString(path.substring(slash + 1));
        block.writeInt(aclNumber);
        block.writePersistedStat(stat);
        if (data == null) {
            block.writeBuffer(null);
        } else {
            ByteBuffer heap = data.hasArray()
                    ? data
                    : ByteBuffer.allocate(data.remaining())
                            .put(data.duplicate())
                            .flip();
            block.writeBuffer(heap.array(), heap.arrayOffset() + heap.position(), heap.remaining());
        }
    }

    @Override
    public void leaves(Leaves leaves) {
        int aclNumber = number(leaves.acl());
        enter(leaves.parent(), leaves.parent().length());
        begin(LEAVES);
        block.writeInt(aclNumber);
        block.writeBuffer(leaves.records());
    }

    /** Ends the current block. Must be called after the last znode. */
    public void flush() {
        if (block.size() > 0) {
            blocks.accept(block.toByteBuffer());
            block.clear();
        }
    }

    private void begin(byte kind) {
        if (block.size() >= BLOCK_BYTES) {
            flush();
        }
        block.writeByte(kind);
    }

    private int number(List<Acl> acl) {
        Integer number = aclNumbers.get(acl);
        if (number == null) {
            number = aclNumbers.size();
            aclNumbers.put(acl, number);
            begin(ACL);
            block.writeAcls(acl);
        }
        return number;
    }

    /** Makes the first {@code length} characters of a path the current parent. */
    private void enter(String path, int length) {
        String next = path.substring(0, length);
        if (next.equals(parent)) {
            return;
        }
        int common = Math.min(length, parent.length());
        int kept = 0;
        while (kept < common && next.charAt(kept) == parent.charAt(kept)) {
            kept++;
        }
        if (kept > 0 && Character.isHighSurrogate(next.charAt(kept - 1))) {
            kept--;
        }
        begin(PARENT);
        block.writeInt(kept);
        block.writeString(next.substring(kept));
        parent = next;
    }
}
