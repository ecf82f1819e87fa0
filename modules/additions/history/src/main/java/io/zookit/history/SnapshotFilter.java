package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotSink;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the znodes of a snapshot that are in a scope to a sink. */
final class SnapshotFilter implements SnapshotSink {
    private final Scope scope;
    private final StateSink sink;
    private final Runnable checkpoint;
    private long newestZxid;
    private boolean isEndRecorded;

    SnapshotFilter(Scope scope, StateSink sink, Runnable checkpoint) {
        this.scope = scope;
        this.sink = sink;
        this.checkpoint = checkpoint;
    }

    /** Loads the znodes of a new tree. */
    void loadEmptyTree() {
        PersistedStat zero = new PersistedStat(0, 0, 0, 0, 0, 0, 0, EphemeralOwner.PERSISTENT, 0);
        for (String path : List.of(ZnodePath.ROOT, ZnodePath.ZOOKEEPER, ZnodePath.QUOTA)) {
            node(path, ByteBuffer.allocate(0), Acl.OPEN_UNSAFE, zero);
        }
        node(ZnodePath.CONFIG, ByteBuffer.allocate(0), Acl.READ_UNSAFE, zero);
        isEndRecorded = true;
    }

    /** Returns the zxid of the newest transaction whose effects the snapshot may contain. */
    long newestZxid() {
        return newestZxid;
    }

    /** Returns whether the snapshot has recorded its newest transaction. ZooKeeper does that only together with a digest. */
    boolean isEndRecorded() {
        return isEndRecorded;
    }

    @Override
    public void session(long id, int timeoutMillis) {}

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        checkpoint.run();
        // Derive the newest zxid from the stats, because snapshots of old ZooKeeper versions do not record which later
        // transactions they contain. Skip the config znode, which can be updated without a logged transaction.
        if (!path.equals(ZnodePath.CONFIG)) {
            newestZxid = Math.max(newestZxid, Math.max(stat.mzxid(), stat.pzxid()));
        }
        if (scope.contains(path)) {
            byte[] bytes = null;
            if (data != null) {
                bytes = new byte[data.remaining()];
                data.duplicate().get(bytes);
            }
            sink.znode(new PastZnode(path, bytes, acl, stat));
        }
    }

    @Override
    public void mayHoldLater(long zxid) {
        newestZxid = Math.max(newestZxid, zxid);
        isEndRecorded = true;
    }

    @Override
    public void end(@Nullable Long digest) {
        isEndRecorded |= digest != null;
    }
}
