package io.zookit.wire;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the blocks of one snapshot, in order; see {@link BlockEncoder}. It validates each entry before passing it on,
 * but does not check that the znodes form a tree. Not thread-safe.
 */
public final class BlockDecoder {
    private final BlockContent content;
    private final List<List<Acl>> acls = new ArrayList<>();
    private String parent = "";
    private boolean hasHeader;

    /** Creates a decoder that passes the content of the blocks to a receiver. */
    public BlockDecoder(BlockContent content) {
        this.content = content;
    }

    /**
     * Decodes the next block. Neither changes nor retains the buffer.
     *
     * @throws WireFormatException if the block is malformed
     */
    public void decode(ByteBuffer block) {
        ByteBuffer bytes = block.slice();
        JuteReader in = new JuteReader(bytes);
        while (bytes.hasRemaining()) {
            byte kind = in.readByte();
            // The first entry must be the header, and no other may be.
            require(hasHeader != (kind == BlockEncoder.HEADER), "the header is missing or repeated");
            switch (kind) {
                case BlockEncoder.HEADER -> readHeader(in);
                case BlockEncoder.ACL -> acls.add(List.copyOf(in.readAcls()));
                case BlockEncoder.PARENT -> readParent(in);
                case BlockEncoder.NODE -> readNode(in, bytes);
                case BlockEncoder.LEAVES -> readLeaves(in);
                default -> throw new WireFormatException("an entry is of the unknown kind " + kind);
            }
        }
    }

    private void readHeader(JuteReader in) {
        int version = in.readInt();
        require(version == BlockEncoder.VERSION, "the blocks have the unknown version " + version);
        hasHeader = true;
        content.hashSalt(in.readLong());
    }

    private void readParent(JuteReader in) {
        int prefixLength = in.readInt();
        require(
                prefixLength >= 0 && prefixLength <= parent.length(),
                "a path is longer than the one that it refers to");
        parent = parent.substring(0, prefixLength).concat(in.readRequiredString());
        require(parent.isEmpty() || (parent.startsWith("/") && !parent.endsWith("/")), "a path is invalid");
    }

    private void readNode(JuteReader in, ByteBuffer bytes) {
        String name = in.readRequiredString();
        require(name.indexOf('/') < 0 && (parent.isEmpty() || !name.isEmpty()), "a name is invalid");
        List<Acl> acl = readAclReference(in);
        require(bytes.remaining() >= PersistedStat.BYTES, "the stat of a znode is truncated");
        PersistedStat stat = PersistedStat.read(bytes);
        content.node(parent + "/" + name, readData(in.readInt(), bytes), acl, stat);
    }

    private static @Nullable ByteBuffer readData(int length, ByteBuffer bytes) {
        require(length >= -1 && length <= bytes.remaining(), "the data of a znode is truncated");
        if (length < 0) {
            return null;
        }
        ByteBuffer data = bytes.slice(bytes.position(), length);
        bytes.position(bytes.position() + length);
        return data;
    }

    private void readLeaves(JuteReader in) {
        List<Acl> acl = readAclReference(in);
        int length = in.readInt();
        require(length > 0, "an entry has no leaves");
        require(
                !parent.equals(ZnodePath.ZOOKEEPER) && !parent.startsWith(ZnodePath.ZOOKEEPER + "/"),
                "leaves are below " + ZnodePath.ZOOKEEPER);
        byte[] records = in.readRaw(length);
        int count = 0;
        for (int at = 0; at < length; at += LeafRecord.length(records, at)) {
            require(LeafRecord.isValid(records, at), "a leaf is malformed");
            count++;
        }
        content.leaves(new Leaves(parent, acl, records, count));
    }

    private List<Acl> readAclReference(JuteReader in) {
        int number = in.readInt();
        require(number >= 0 && number < acls.size(), "a znode refers to an ACL that does not exist");
        return acls.get(number);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new WireFormatException(problem);
        }
    }
}
