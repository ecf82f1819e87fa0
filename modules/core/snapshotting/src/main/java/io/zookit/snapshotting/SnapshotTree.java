package io.zookit.snapshotting;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.tree.BrokenSnapshotException;
import io.zookit.tree.DataTree;
import io.zookit.tree.HeapLayout;
import io.zookit.tree.TreeLoader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Loads an external snapshot into a separate tree, alongside the live one. Not thread-safe. */
public final class SnapshotTree implements SnapshotSink {
    private final DataTree tree;
    private final TreeLoader loader;
    private final HeapLayout layout;
    private final long bytesMax;
    private boolean ended;

    /**
     * Creates a loader.
     *
     * @param tree an empty tree to load into
     * @param bytesMax the maximum memory that the tree may use
     */
    public SnapshotTree(DataTree tree, HeapLayout layout, long bytesMax) {
        this.tree = tree;
        this.loader = tree.startLoad();
        this.layout = layout;
        this.bytesMax = bytesMax;
    }

    @Override
    public void session(long id, int timeoutMillis) {
        // Ignored, because the session's client does not belong to this server.
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        try {
            loader.node(path, data, acl, stat);
        } catch (BrokenSnapshotException broken) {
            throw new CorruptStorageException(String.valueOf(broken.getMessage()), broken);
        }
        if (tree.heapBytes(layout) > bytesMax) {
            throw new ServerBusyException("the snapshot does not fit in the " + bytesMax
                    + " bytes of heap that limits.dataBytes and this server's data leave for it."
                    + " Nothing has changed; increase the Java heap size (-Xmx)");
        }
    }

    @Override
    public void end(@Nullable Long digest) {
        ended = true;
    }

    /**
     * Completes loading and returns the tree.
     *
     * @throws CorruptStorageException if the snapshot is truncated or inconsistent
     */
    public DataTree finish() {
        if (!ended) {
            throw new CorruptStorageException("the snapshot is truncated");
        }
        try {
            loader.finish(0);
        } catch (BrokenSnapshotException broken) {
            throw new CorruptStorageException(String.valueOf(broken.getMessage()), broken);
        }
        return tree;
    }
}
