package io.zookit.kernel.isolation;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a snapshot writer of an {@link IsolatedStorage} so that calls run with the plugin's class loader as the context
 * class loader.
 */
record IsolatedSnapshot(SnapshotWriter given, ContextLoader context) implements SnapshotWriter {
    @Override
    public void session(long id, int timeoutMillis) {
        ClassLoader before = context.enter();
        try {
            given.session(id, timeoutMillis);
        } finally {
            ContextLoader.leave(before);
        }
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        ClassLoader before = context.enter();
        try {
            given.node(path, data, acl, stat);
        } finally {
            ContextLoader.leave(before);
        }
    }

    @Override
    public boolean acceptsBlocks() {
        return context.call(given::acceptsBlocks);
    }

    @Override
    public void block(ByteBuffer block) {
        context.run(() -> given.block(block));
    }

    @Override
    public void mayHoldLater(long zxid) {
        context.run(() -> given.mayHoldLater(zxid));
    }

    @Override
    public void end(@Nullable Long digest) {
        context.run(() -> given.end(digest));
    }

    @Override
    public void close() {
        context.run(given::close);
    }
}
