package io.zookit.kernel.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageCodec;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a snapshot into blocks of whole entries, and stores each encoded block as the data of a znode {@code /N}
 * below a root whose data is {@link #FORMAT}. The context of a block is the zxid and N, and the last entry is {@link
 * #END}, so a reader detects missing, reordered and foreign blocks. Not thread-safe.
 */
final class BlockWriter implements SnapshotWriter {
    static final String FORMAT = "zookit-blocks-1";
    static final byte END = 0;
    static final byte SESSION = 1;
    static final byte NODE = 2;

    /** An entry with the ACL of the following znodes. */
    static final byte ACL = 3;

    static final byte FUZZY = 4;

    private static final int BLOCK_BYTES = 64 << 10;
    private static final int KEPT_BYTES_MAX = 2 << 20;

    /** An upper bound for the fixed-size fields of any entry. */
    private static final int FIXED_BYTES = 64;

    private static final PersistedStat NO_STAT = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);

    private final SnapshotWriter stored;
    private final StorageCodec codec;
    private final long zxid;
    private ByteBuffer block = ByteBuffer.allocate(2 * BLOCK_BYTES);
    private long blocks;
    private @Nullable List<Acl> currentAcl;

    BlockWriter(SnapshotWriter stored, StorageCodec codec, long zxid) {
        this.stored = stored;
        this.codec = codec;
        this.zxid = zxid;
    }

    static byte[] context(long zxid, long number) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .put(Coding.BLOCK)
                .putLong(zxid)
                .putLong(number)
                .array();
    }

    @Override
    public void session(long id, int timeoutMillis) {
        entry(SESSION).putLong(id).putInt(timeoutMillis);
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        if (!acl.equals(currentAcl)) {
            currentAcl = List.copyOf(acl);
            entry(ACL).putInt(acl.size());
            for (Acl each : acl) {
                reserve(Integer.BYTES).putInt(each.permissions());
                put(each.id().scheme());
                put(each.id().id());
            }
        }
        stat.write(entry(NODE));
        put(path);
        if (data == null) {
            reserve(Integer.BYTES).putInt(-1);
        } else {
            put(data.duplicate());
        }
    }

    @Override
    public void mayHoldLater(long later) {
        entry(FUZZY).putLong(later);
    }

    @Override
    public void end(@Nullable Long digest) {
        entry(END);
        if (digest != null) {
            block.putLong(digest);
        }
        flush();
        stored.end(null);
    }

    @Override
    public void close() {
        stored.close();
    }

    private ByteBuffer entry(byte type) {
        if (block.position() >= BLOCK_BYTES) {
            flush();
        }
        return reserve(FIXED_BYTES).put(type);
    }

    private void put(String text) {
        put(ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    private void put(ByteBuffer bytes) {
        reserve(Integer.BYTES + bytes.remaining()).putInt(bytes.remaining()).put(bytes);
    }

    private ByteBuffer reserve(int bytes) {
        if (block.remaining() < bytes) {
            block = ByteBuffer.allocate(block.position() + bytes + BLOCK_BYTES).put(block.flip());
        }
        return block;
    }

    private void flush() {
        if (blocks == 0) {
            stored.node(ZnodePath.ROOT, UTF_8.encode(FORMAT), Acl.OPEN_UNSAFE, NO_STAT);
        }
        byte[] encoded = codec.encode(takeBlock(), context(zxid, blocks));
        stored.node("/" + blocks++, ByteBuffer.wrap(encoded), Acl.OPEN_UNSAFE, NO_STAT);
    }

    /** Also releases a buffer that a large value has enlarged, so that at most two copies of that value exist at once. */
    private byte[] takeBlock() {
        byte[] bytes = Coding.bytes(block.flip());
        block = block.capacity() > KEPT_BYTES_MAX ? ByteBuffer.allocate(2 * BLOCK_BYTES) : block.clear();
        return bytes;
    }
}
