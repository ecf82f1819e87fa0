package io.zookit.storage.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeepSnapshotTest {
    private static final int DEPTH = 300;
    private static final String LEVEL = "/" + "d".repeat(600);

    private int read;

    private static long liveBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** The full paths of the chain take 27 MB. */
    @Test
    void aChainTakesMemoryLinearInItsLongestPath() {
        MemorySnapshots snapshots = new MemorySnapshots();
        long before = liveBytes();
        try (SnapshotWriter writer = snapshots.write(1)) {
            for (int depth = 1; depth <= DEPTH; depth++) {
                writer.node(LEVEL.repeat(depth), null, Acl.OPEN_UNSAFE, new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0));
            }
            writer.end(null);
        }
        long retained = liveBytes() - before;
        assertTrue(retained < 4 << 20, "retained bytes: " + retained);
        snapshots.read(1, new SnapshotSink() {
            @Override
            public void session(long id, int timeoutMillis) {}

            @Override
            public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                assertEquals(LEVEL.repeat(++read), path);
            }

            @Override
            public void end(Long digest) {}
        });
        assertEquals(DEPTH, read);
    }
}
