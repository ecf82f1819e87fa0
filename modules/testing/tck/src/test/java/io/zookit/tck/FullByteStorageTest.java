package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.framed.FramedStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A byte storage whose disk is full loses nothing, and continues without a restart when the space is back. */
class FullByteStorageTest {
    private static final Path DIRECTORY = Path.of("/data");

    private final SimulatedDisk disk = new SimulatedDisk();
    private boolean isFull;

    private Storage open() {
        DiskByteStorage engine = new DiskByteStorage(disk) {
            @Override
            public BlobStore log() {
                return this;
            }

            /** Like a file system, creates the file before the write fails. */
            @Override
            public void append(String name, long offset, byte[] bytes) throws IOException {
                super.append(name, offset, isFull ? new byte[0] : bytes);
                if (isFull) {
                    throw new IOException("No space left on device");
                }
            }
        };
        Storage storage = new FramedStorage(engine, DIRECTORY, DIRECTORY, ServerClock.system());
        storage.open();
        return storage;
    }

    @Test
    void failedWritesOfAValueKeepItAndLeaveNoBlobs() {
        try (Storage storage = open()) {
            storage.values().put("committed", new byte[] {1});
            List<Path> before = List.copyOf(disk.files());
            isFull = true;

            for (String name : List.of("committed", "committed", "clientDemand", "clientDemand")) {
                assertFalse(assertThrows(
                                StorageException.class, () -> storage.values().put(name, new byte[] {2}))
                        .isDamage());
            }

            assertEquals(before, List.copyOf(disk.files()));
            assertArrayEquals(new byte[] {1}, storage.values().get("committed"));
            assertNull(storage.values().get("clientDemand"));
            isFull = false;
            storage.values().put("committed", new byte[] {3});
            assertArrayEquals(new byte[] {3}, storage.values().get("committed"));
        }
    }

    @Test
    void theLogIsReclaimedWithoutFreeSpace() {
        try (Storage storage = open()) {
            ReclaimWorkload.prepare(storage);
            isFull = true;

            ReclaimWorkload.reclaim(storage);

            isFull = false;
            assertEquals(1, ReclaimWorkload.verifyAndAppend(storage, 0));
        }
    }
}
