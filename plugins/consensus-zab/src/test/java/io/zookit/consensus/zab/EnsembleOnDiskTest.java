package io.zookit.consensus.zab;

import io.zookit.spi.storage.StorageProvider;
import io.zookit.storage.mapdb.MapdbStorageProvider;
import org.junit.jupiter.api.Tag;

/** Repeats the ensemble tests on disk, with real truncations and snapshot installations. */
@Tag("slow")
class EnsembleOnDiskTest extends EnsembleInMemoryTest {
    @Override
    StorageProvider storages() {
        return new MapdbStorageProvider();
    }
}
