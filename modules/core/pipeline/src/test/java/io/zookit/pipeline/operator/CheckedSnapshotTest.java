package io.zookit.pipeline.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.operation.AccessControl;
import io.zookit.operation.SnapshotPermissions;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CheckedSnapshotTest {
    private static final PersistedStat STAT = new PersistedStat(1, 1, 0, 0, 0, 0, 0, 0, 1);

    private int received;

    @Test
    void aProtectedZnodeNeverReachesTheSink() {
        StoredSnapshot stored = new StoredSnapshot() {
            @Override
            public long zxid() {
                return 1;
            }

            @Override
            public void read(SnapshotSink sink) {
                sink.node("/", null, Acl.OPEN_UNSAFE, STAT);
                sink.node("/private", null, Acl.NOBODY, STAT);
                sink.end(null);
            }
        };
        StoredSnapshot checked = new CheckedSnapshot(
                stored, new SnapshotPermissions(new AccessControl(Map.of(), Map.of(), false), List.of()));

        assertThrows(ServerBusyException.class, () -> checked.read(SnapshotSink.discarding(() -> received++)));
        assertEquals(1, received);
    }
}
