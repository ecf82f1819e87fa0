package io.zookit.storagehost.guard;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A snapshot writer of a {@link GuardedStorage}. */
final class GuardedSnapshotWriter implements SnapshotWriter {
    private final SnapshotWriter given;
    private final CallGuard guard;

    GuardedSnapshotWriter(SnapshotWriter given, CallGuard guard) {
        this.given = given;
        this.guard = guard;
    }

    @Override
    public void session(long id, int timeoutMillis) {
        guard.run(() -> given.session(id, timeoutMillis));
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        ClassLoader before = guard.enter();
        try {
            given.node(path, data, acl, stat);
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public boolean acceptsBlocks() {
        return guard.call(given::acceptsBlocks);
    }

    @Override
    public void block(ByteBuffer block) {
        guard.run(() -> given.block(block));
    }

    @Override
    public void mayHoldLater(long zxid) {
        guard.run(() -> given.mayHoldLater(zxid));
    }

    @Override
    public void end(@Nullable Long digest) {
        guard.run(() -> given.end(digest));
    }

    @Override
    public void close() {
        guard.release(this);
    }
}
