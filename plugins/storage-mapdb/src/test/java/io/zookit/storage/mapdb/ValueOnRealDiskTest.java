package io.zookit.storage.mapdb;

import io.zookit.tck.DirectoryFixture;
import io.zookit.tck.StorageCapability;
import io.zookit.tck.StorageFixture;
import io.zookit.tck.ValueStoreContract;

final class ValueOnRealDiskTest extends ValueStoreContract {
    @Override
    protected StorageFixture newStorage() throws Exception {
        return new DirectoryFixture(Storages::inDirectory, StorageCapability.DAMAGE);
    }
}
