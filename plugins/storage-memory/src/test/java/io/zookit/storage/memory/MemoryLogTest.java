package io.zookit.storage.memory;

import io.zookit.tck.LogStoreContract;
import io.zookit.tck.StorageFixture;

final class MemoryLogTest extends LogStoreContract {
    @Override
    protected StorageFixture newStorage() {
        return new MemoryFixture();
    }
}
