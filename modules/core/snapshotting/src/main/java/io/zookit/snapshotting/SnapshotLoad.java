package io.zookit.snapshotting;

import io.zookit.integrity.SnapshotDigestCheck;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.tree.BrokenSnapshotException;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeLoader;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.BlockContent;
import io.zookit.wire.BlockDecoder;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** Loads a snapshot into a tree and a list of sessions, which are complete after {@link #finish}. Not thread-safe. */
final class SnapshotLoad implements SnapshotSink, BlockContent, AutoCloseable {
    final long zxid;
    final DataTree tree;
    final List<SnapshotOutput.OpenSession> sessions = new ArrayList<>();
    private final TreeLoader loader;
    private final BlockDecoder blocks = new BlockDecoder(this);
    private final RecoveryApplier work;
    private final RecoveryProgress progress;
    private final SnapshotDigestCheck digestCheck;
    private @Nullable Long digest;
    private long exactFrom;
    private boolean fromBlocks;

    SnapshotLoad(
            long zxid,
            TreeOptions options,
            RecoveryProgress progress,
            ThreadFactory threads,
            SnapshotDigestCheck digestCheck) {
        this.zxid = zxid;
        this.digestCheck = digestCheck;
        this.tree = new DataTree(options);
        this.work = new RecoveryApplier(threads);
        this.progress = progress;
        this.loader = tree.startLoad();
    }

    @Override
    public void session(long id, int timeoutMillis) {
        sessions.add(new SnapshotOutput.OpenSession(id, timeoutMillis));
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        work.add(loader.prepare(path, data, acl, stat), 1, path.length() + (data == null ? 0 : data.remaining()));
        progress.znodes(1);
    }

    @Override
    public boolean acceptsBlocks() {
        return true;
    }

    @Override
    public void block(ByteBuffer block) {
        fromBlocks = true;
        blocks.decode(block);
    }

    @Override
    public void hashSalt(long salt) {
        work.add(() -> loader.hashSalt(salt), 0, 0);
    }

    @Override
    public void leaves(Leaves leaves) {
        work.add(prepare(leaves), leaves.count(), leaves.parent().length() + leaves.records().length);
        progress.znodes(leaves.count());
    }

    private Runnable prepare(Leaves leaves) {
        try {
            return loader.prepare(leaves);
        } catch (BrokenSnapshotException mismatch) {
            digestCheck.report(zxid, String.valueOf(mismatch.getMessage()));
            // The loader computes each digest that is 0.
            byte[] records = leaves.records().clone();
            for (int at = 0; at < records.length; at += LeafRecord.length(records, at)) {
                LeafRecord.setDigest(records, at, 0);
            }
            return loader.prepare(new Leaves(leaves.parent(), leaves.acl(), records, leaves.count()));
        }
    }

    @Override
    public void mayHoldLater(long later) {
        exactFrom = later;
    }

    @Override
    public void end(@Nullable Long recorded) {
        digest = recorded;
    }

    boolean fromBlocks() {
        return fromBlocks;
    }

    /** Returns the zxid from which a fuzzy snapshot and the log give the exact state, or 0. */
    long exactFrom() {
        return exactFrom;
    }

    /** Returns whether the tree is expected to match the digests in the log. */
    boolean isComparable() {
        return digest != null || exactFrom != 0;
    }

    @Override
    public void close() {
        work.close();
    }

    void finish() {
        work.finish();
        loader.finish(zxid);
        tree.recentChanges().unknownUpTo(exactFrom);
        if (tree.options().digestEnabled()) {
            digestCheck.compare(zxid, digest, tree.digest());
        }
    }
}
