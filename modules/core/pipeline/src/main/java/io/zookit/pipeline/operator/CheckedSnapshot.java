package io.zookit.pipeline.operator;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.operation.SnapshotPermissions;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that passes on only the znodes that a caller may download, and fails at any other. A check of the live tree cannot replace this one,
 * because a protected znode may exist only while the snapshot is taken.
 */
record CheckedSnapshot(StoredSnapshot stored, SnapshotPermissions permissions) implements StoredSnapshot {
    @Override
    public long zxid() {
        return stored.zxid();
    }

    @Override
    public void read(SnapshotSink sink) {
        stored.read(new SnapshotSink() {
            @Override
            public void session(long id, int timeoutMillis) {
                sink.session(id, timeoutMillis);
            }

            @Override
            public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                if (!permissions.mayDownload(acl)) {
                    throw new ServerBusyException(
                            "a client has protected a znode while the snapshot was taken; repeat the command as the superuser");
                }
                sink.node(path, data, acl, stat);
            }

            @Override
            public void mayHoldLater(long zxid) {
                sink.mayHoldLater(zxid);
            }

            @Override
            public void end(@Nullable Long digest) {
                sink.end(digest);
            }
        });
    }
}
