package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.storage.Storage;
import io.zookit.tck.SimulatedDisk;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** This log records the exact zxid from which it has no gap. */
class LogGapsTest {
    private static final long EPOCH = 1L << 32;

    private final SimulatedDisk disk = new SimulatedDisk();

    private static void append(Storage storage, long... zxids) {
        for (long zxid : zxids) {
            storage.log().append(zxid, ByteBuffer.allocate(40).putLong(12, zxid).array());
        }
        storage.log().sync();
    }

    private void assertUnbrokenFrom(long zxid, Storage storage) {
        assertEquals(zxid, storage.log().unbrokenFrom());
        storage.close();
        try (Storage again = Storages.openOn(disk)) {
            assertEquals(zxid, again.log().unbrokenFrom());
        }
    }

    @Test
    void gapsAreDetectedWithinAndBetweenEpochs() {
        Storage storage = Storages.openOn(disk);
        append(storage, 5, 6, EPOCH + 1, EPOCH + 2);
        assertUnbrokenFrom(5, storage);
        storage = Storages.openOn(disk);
        append(storage, EPOCH + 5, EPOCH + 6);
        assertUnbrokenFrom(EPOCH + 5, storage);
        storage = Storages.openOn(disk);
        append(storage, 2 * EPOCH + 2, 3 * EPOCH + 1);
        assertUnbrokenFrom(2 * EPOCH + 2, storage);
    }

    @Test
    void truncationRemovesGapsInTheTruncatedRange() {
        Storage storage = Storages.openOn(disk);
        append(storage, 1, 2, 3, 7, 8);
        storage.log().truncateAfter(7);
        assertEquals(7, storage.log().unbrokenFrom());
        storage.log().truncateAfter(3);
        assertUnbrokenFrom(1, storage);
    }
}
