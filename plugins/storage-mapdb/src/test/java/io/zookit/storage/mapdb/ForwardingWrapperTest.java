package io.zookit.storage.mapdb;

import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageWrapperProvider;
import io.zookit.tck.StorageWrapperContract;
import io.zookit.tck.WrappedStorageFixture;
import java.util.Map;

/** A wrapper that only forwards must satisfy the wrapper contract. */
final class ForwardingWrapperTest extends StorageWrapperContract implements StorageWrapperProvider {
    @Override
    public String id() {
        return "forwarding";
    }

    @Override
    public Storage wrap(Storage wrapped, PluginContext context) {
        return (ForwardingStorage) () -> wrapped;
    }

    @Override
    protected WrappedStorageFixture newStorage() {
        return new WrappedStorageFixture(this, Map.of(), "mapdb");
    }
}
