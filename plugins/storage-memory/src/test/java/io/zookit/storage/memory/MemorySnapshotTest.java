package io.zookit.storage.memory;

import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageFixture;

final class MemorySnapshotTest extends SnapshotStoreContract {
    @Override
    protected StorageFixture newStorage() {
        return new MemoryFixture();
    }
}
