package io.zookit.storage.memory;

import io.zookit.tck.StorageArchiveContract;
import io.zookit.tck.StorageFixture;

final class MemoryArchiveTest extends StorageArchiveContract {
    @Override
    protected StorageFixture newStorage() {
        return new MemoryFixture();
    }
}
