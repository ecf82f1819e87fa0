package io.zookit.replication;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.wire.BlockContent;
import io.zookit.wire.BlockDecoder;
import io.zookit.wire.Leaves;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the membership and any client write in a snapshot, while forwarding the snapshot to another sink. It validates
 * each block, and converts it to records only if that sink does not accept blocks. Not thread-safe.
 */
final class SnapshotInspector implements SnapshotSink, BlockContent {
    private final @Nullable SnapshotSink next;
    private final Runnable onFirstWrite;
    private @Nullable BlockDecoder decoder;

    /** The sink that receives records, or {@code null} if none does. */
    private @Nullable SnapshotSink recordSink;

    private byte @Nullable [] config;
    private boolean hasWrites;

    /**
     * Creates the sink.
     *
     * @param next receives the snapshot's content, or {@code null} for no receiver
     * @param onFirstWrite runs when {@link #hasWrites} becomes true
     */
    SnapshotInspector(@Nullable SnapshotSink next, Runnable onFirstWrite) {
        this.next = next;
        this.recordSink = next;
        this.onFirstWrite = onFirstWrite;
    }

    /**
     * Inspects a stored snapshot.
     *
     * @throws CorruptStorageException if the snapshot is corrupt
     */
    static SnapshotInspector read(SnapshotStore snapshots, long zxid, Runnable onFirstWrite) {
        SnapshotInspector inspector = new SnapshotInspector(null, onFirstWrite);
        try {
            snapshots.read(zxid, inspector);
        } catch (WireFormatException e) {
            throw new CorruptStorageException("snapshot of " + Zxid.text(zxid) + ": " + e.getMessage(), e);
        }
        return inspector;
    }

    /**
     * Returns whether any znode so far shows a client write. Every write changes the stat of its znode, and a deletion
     * changes the stat of the parent.
     */
    boolean hasWrites() {
        return hasWrites;
    }

    boolean hasBlocks() {
        return decoder != null;
    }

    /** Returns the data of {@code /zookeeper/config}, or {@code null} if there was none. */
    byte @Nullable [] config() {
        return config;
    }

    @Override
    public void session(long id, int timeoutMillis) {
        if (next != null) {
            next.session(id, timeoutMillis);
        }
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        if (path.equals(ZnodePath.CONFIG)) {
            if (data != null) {
                config = new byte[data.remaining()];
                data.duplicate().get(config);
            }
        } else if (!hasWrites
                && (stat.czxid() != 0 || stat.mzxid() != 0 || stat.pzxid() != 0 || stat.aversion() != 0)) {
            hasWrites = true;
            onFirstWrite.run();
        }
        if (recordSink != null) {
            recordSink.node(path, data, acl, stat);
        }
    }

    @Override
    public void leaves(Leaves leaves) {
        if (recordSink != null || !hasWrites) {
            BlockContent.super.leaves(leaves);
        }
    }

    @Override
    public boolean acceptsBlocks() {
        return true;
    }

    /** Throws {@link WireFormatException} if the block is malformed. */
    @Override
    public void block(ByteBuffer block) {
        if (decoder == null) {
            decoder = new BlockDecoder(this);
            recordSink = next == null || next.acceptsBlocks() ? null : next;
        }
        decoder.decode(block);
        if (next != null && recordSink == null) {
            next.block(block);
        }
    }

    @Override
    public void mayHoldLater(long zxid) {
        if (next != null) {
            next.mayHoldLater(zxid);
        }
    }

    @Override
    public void end(@Nullable Long digest) {
        if (next != null) {
            next.end(digest);
        }
    }
}
