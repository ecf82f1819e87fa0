package io.zookit.storage.mapdb;

import io.zookit.spi.storage.StorageProvider;
import io.zookit.tck.StorageFilesContract;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests for real files: locking, and integrity after a power failure. */
@Tag("slow")
class StorageFilesTest extends StorageFilesContract {
    @Override
    protected StorageProvider provider() {
        return new MapdbStorageProvider();
    }
}
