package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.SimulatedDiskFixture;
import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageFixture;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class SnapshotOnSimulatedDiskTest extends SnapshotStoreContract {
    private static final int MEGABYTES = 20;

    @Override
    protected StorageFixture newStorage() {
        return new SimulatedDiskFixture(Storages::on);
    }

    @Test
    void theLogNeverWaitsForAWholeSnapshot() {
        SimulatedDisk disk = new SimulatedDisk();
        try (Storage storage = Storages.openOn(disk)) {
            int before = disk.forces();
            PersistedStat stat = new PersistedStat(1, 1, 1, 1, 0, 0, 0, 0, 1);
            try (SnapshotWriter writer = storage.snapshots().write(1)) {
                for (int i = 0; i < MEGABYTES; i++) {
                    writer.node("/" + i, ByteBuffer.allocate(1 << 20), Acl.OPEN_UNSAFE, stat);
                }
                writer.end(null);
            }
            int forces = disk.forces() - before;
            assertTrue(forces >= MEGABYTES / 5, forces + " forces");
        }
    }
}
