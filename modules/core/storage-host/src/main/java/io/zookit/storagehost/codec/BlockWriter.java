package io.zookit.storagehost.codec;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.storagehost.format.SnapshotSerializer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Stores each encoded chunk of a snapshot as the data of a znode {@code /N} below a root whose data is {@link #FORMAT}. The
 * context of a chunk is the zxid and N, so a reader detects missing, reordered and foreign chunks. Not thread-safe.
 */
final class BlockWriter extends SnapshotSerializer {
    static final String FORMAT = "zookit-blocks-1";

    private static final PersistedStat NO_STAT = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);

    private final SnapshotWriter stored;
    private final StorageCodec codec;
    private final long zxid;
    private long chunks;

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
    protected void store(byte[] bytes) {
        if (chunks == 0) {
            stored.node(ZnodePath.ROOT, StandardCharsets.UTF_8.encode(FORMAT), Acl.OPEN_UNSAFE, NO_STAT);
        }
        byte[] encoded = codec.encode(bytes, context(zxid, chunks));
        stored.node("/" + chunks++, ByteBuffer.wrap(encoded), Acl.OPEN_UNSAFE, NO_STAT);
    }

    @Override
    protected void complete() {
        stored.end(null);
    }

    @Override
    public void close() {
        stored.close();
    }
}
