package io.zookit.storage.files;

import io.zookit.tck.DirectoryFixture;
import io.zookit.tck.LogStoreContract;
import io.zookit.tck.StorageCapability;
import io.zookit.tck.StorageFixture;

final class LogOnRealDiskTest extends LogStoreContract {
    @Override
    protected StorageFixture newStorage() throws Exception {
        return new DirectoryFixture(directory -> Storages.inDirectory(directory, ""), StorageCapability.DAMAGE);
    }
}
