package io.zookit.simulator;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds a znode that no client reads to a server's newest snapshot, so that its checksums are valid but its digest is wrong. */
final class DivergenceInjector {
    static final String PATH = "/diverged";

    private DivergenceInjector() {}

    /** Returns whether a running server has the added znode, which it may also have copied from a leader. */
    static boolean isWrong(ServerProcess process) {
        return process.replica().state().tree().find(PATH) != null;
    }

    /** Rewrites the newest snapshot of a stopped server, and returns false if it has no valid one. */
    static boolean inject(SimulatedServer server) {
        long zxid = server.storage().validSnapshotZxid();
        if (zxid == 0) {
            return false;
        }
        try (Storage storage = server.location(new RandomStream(zxid)).newStorage()) {
            storage.open();
            try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
                storage.snapshots().read(zxid, new WrongCopy(writer));
            }
        }
        return true;
    }

    record WrongCopy(SnapshotWriter writer) implements SnapshotSink {
        @Override
        public void session(long id, int timeoutMillis) {
            writer.session(id, timeoutMillis);
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            if (!path.equals(PATH)) {
                writer.node(path, data, acl, stat);
            }
        }

        @Override
        public void end(@Nullable Long digest) {
            writer.node(PATH, null, Acl.OPEN_UNSAFE, new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0));
            writer.end(null);
        }
    }
}
