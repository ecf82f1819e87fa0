package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.tck.SimulatedDisk;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server is killed during a write. At the next startup, an fsync loses some data, and then the power fails. */
class FailedRecoveryTest {
    private static final int RECORD_BYTES = 1_000;
    private static final int CRASHES = 50;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theNextStartupFindsAtMostATornTail(int failingForce) {
        for (int crash = 0; crash < CRASHES; crash++) {
            SimulatedDisk disk = killedBeforeAForce();
            disk.failForce(failingForce, new Random(crash));
            try (Storage storage = Storages.on(disk)) {
                storage.open();
            } catch (StorageException failed) {
                // The startup fails, as expected.
            }
            try (Storage storage = Storages.openOn(disk.afterPowerLoss(new Random(crash)))) {
                assertTrue(storage.log().lastZxid() >= 2);
            }
        }
    }

    /** Returns a disk with two acknowledged transactions, and two that are only in the page cache. */
    private static SimulatedDisk killedBeforeAForce() {
        SimulatedDisk disk = new SimulatedDisk();
        TransactionLog log = Storages.openOn(disk).log();
        log.append(1, record(1));
        log.sync();
        int before = disk.calls();
        log.append(2, record(2));
        log.sync();
        // The last call of a sync is the force.
        disk.failFrom(disk.calls() - before);
        log.append(3, record(3));
        log.append(4, record(4));
        assertThrows(StorageException.class, log::sync);
        return disk.afterKill();
    }

    private static byte[] record(long zxid) {
        return ByteBuffer.allocate(RECORD_BYTES).putLong(12, zxid).array();
    }
}
