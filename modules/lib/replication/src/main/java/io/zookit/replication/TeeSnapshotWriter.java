package io.zookit.replication;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a snapshot to two writers. The second receives only what the first has accepted. */
record TeeSnapshotWriter(SnapshotWriter first, SnapshotWriter second) implements SnapshotWriter {

    @Override
    public boolean acceptsBlocks() {
        return first.acceptsBlocks() && second.acceptsBlocks();
    }

    @Override
    public void session(long id, int timeoutMillis) {
        first.session(id, timeoutMillis);
        second.session(id, timeoutMillis);
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        first.node(path, data == null ? null : data.duplicate(), acl, stat);
        second.node(path, data, acl, stat);
    }

    @Override
    public void block(ByteBuffer block) {
        first.block(block.duplicate());
        second.block(block);
    }

    @Override
    public void mayHoldLater(long zxid) {
        first.mayHoldLater(zxid);
        second.mayHoldLater(zxid);
    }

    @Override
    public void end(@Nullable Long digest) {
        first.end(digest);
        second.end(digest);
    }

    @Override
    public void close() {
        try (second) {
            first.close();
        }
    }
}
