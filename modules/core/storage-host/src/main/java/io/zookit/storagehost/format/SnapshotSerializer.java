package io.zookit.storagehost.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a snapshot into chunks of about 64 KB, each of whole entries. The last entry is {@link #END}. A subclass
 * stores the chunks, and {@link SnapshotDeserializer} reads them. Not thread-safe.
 */
public abstract class SnapshotSerializer implements SnapshotWriter {
    static final byte END = 0;
    static final byte SESSION = 1;
    static final byte NODE = 2;

    /** An entry with the ACL of the following znodes. */
    static final byte ACL = 3;

    static final byte FUZZY = 4;

    /** An entry with a {@linkplain #block block} of znodes. */
    static final byte BLOCK = 5;

    private static final int CHUNK_BYTES = 64 << 10;
    private static final int KEPT_BYTES_MAX = 2 << 20;

    /** An upper bound for the fixed-size fields of any entry. */
    private static final int FIXED_BYTES = 64;

    private ByteBuffer chunk = ByteBuffer.allocate(2 * CHUNK_BYTES);
    private @Nullable List<Acl> currentAcl;

    /** Constructor for subclasses. */
    protected SnapshotSerializer() {}

    /** Stores the next chunk, which the subclass may keep. */
    protected abstract void store(byte[] bytes);

    /** Completes the snapshot after its last chunk. */
    protected abstract void complete();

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
    public void block(ByteBuffer block) {
        entry(BLOCK);
        put(block.duplicate());
    }

    @Override
    public void mayHoldLater(long later) {
        entry(FUZZY).putLong(later);
    }

    @Override
    public void end(@Nullable Long digest) {
        entry(END);
        if (digest != null) {
            chunk.putLong(digest);
        }
        store(takeChunk());
        complete();
    }

    private ByteBuffer entry(byte type) {
        if (chunk.position() >= CHUNK_BYTES) {
            store(takeChunk());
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
        if (chunk.remaining() < bytes) {
            chunk = ByteBuffer.allocate(chunk.position() + bytes + CHUNK_BYTES).put(chunk.flip());
        }
        return chunk;
    }

    /** Also releases a buffer that a large value has enlarged, so that at most two copies of that value exist at once. */
    private byte[] takeChunk() {
        byte[] bytes = Arrays.copyOf(chunk.array(), chunk.position());
        chunk = chunk.capacity() > KEPT_BYTES_MAX ? ByteBuffer.allocate(2 * CHUNK_BYTES) : chunk.clear();
        return bytes;
    }
}
