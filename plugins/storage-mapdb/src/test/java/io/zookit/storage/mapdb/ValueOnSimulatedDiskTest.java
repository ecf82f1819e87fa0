package io.zookit.storage.mapdb;

import io.zookit.tck.SimulatedDiskFixture;
import io.zookit.tck.StorageFixture;
import io.zookit.tck.ValueStoreContract;

final class ValueOnSimulatedDiskTest extends ValueStoreContract {
    @Override
    protected StorageFixture newStorage() {
        return new SimulatedDiskFixture(Storages::on);
    }
}
