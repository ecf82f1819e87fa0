package io.zookit.storage.files;

import io.zookit.tck.SimulatedDiskFixture;
import io.zookit.tck.StorageArchiveContract;
import io.zookit.tck.StorageFixture;

final class ArchiveTest extends StorageArchiveContract {
    @Override
    protected StorageFixture newStorage() {
        return new SimulatedDiskFixture(Storages::on);
    }
}
