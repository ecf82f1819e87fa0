package io.zookit.storagehost.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.storagehost.format.SnapshotDeserializer;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives a snapshot that {@link BlockWriter} has stored, and passes its content to a sink. Not thread-safe. */
final class BlockReader implements SnapshotSink {
    private final SnapshotDeserializer content;
    private final Coding coding;
    private final long zxid;
    private long blocks;
    private boolean started;

    BlockReader(SnapshotSink sink, Coding coding, long zxid) {
        this.content = new SnapshotDeserializer(sink, (reason, cause) -> coding.corrupt(unit(), reason, cause));
        this.coding = coding;
        this.zxid = zxid;
    }

    /** Returns whether the snapshot has begun with the root that marks this format. */
    boolean isEncoded() {
        return started;
    }

    @Override
    public void session(long id, int timeoutMillis) {
        throw corrupt("it has a session that is not encoded");
    }

    @Override
    public void mayHoldLater(long later) {
        throw corrupt("it was written by another server implementation");
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        if (data == null || (!started && !data.equals(UTF_8.encode(BlockWriter.FORMAT)))) {
            throw corrupt("it is not in the format " + BlockWriter.FORMAT);
        }
        if (started) {
            content.read(ByteBuffer.wrap(
                    coding.decode(Coding.bytes(data), BlockWriter.context(zxid, blocks++), this::unit)));
        }
        started = true;
    }

    @Override
    public void end(@Nullable Long ofBlocks) {
        content.end();
    }

    private String unit() {
        return "the snapshot " + Zxid.text(zxid);
    }

    private CorruptStorageException corrupt(String reason) {
        return coding.corrupt(unit(), reason, null);
    }
}
