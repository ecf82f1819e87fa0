package io.zookit.damage;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskStorageProvider;
import io.zookit.disk.RealDisk;
import io.zookit.kernel.PluginSource;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.Setting;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.ServiceLoader;

/** The plugins on the class path and the {@link FileEngine}, with the standard storages on a given disk. */
final class StoragePlugins {
    private static final ClassLoader WITHOUT_STORAGES = new ClassLoader(StoragePlugins.class.getClassLoader()) {
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return name.endsWith(StorageProvider.class.getName())
                    ? Collections.emptyEnumeration()
                    : super.getResources(name);
        }
    };

    private StoragePlugins() {}

    /** @param omitted the ids of storages that are not installed */
    static PluginSource on(DiskCalls disk, String... omitted) {
        List<PluginProvider<?>> storages = new ArrayList<>(List.of(new Engine(disk), new Wrapper()));
        for (StorageProvider provider :
                ServiceLoader.load(StorageProvider.class, StoragePlugins.class.getClassLoader())) {
            storages.add(provider instanceof DiskStorageProvider onDisk ? new OnDisk(onDisk, disk) : provider);
        }
        storages.removeIf(storage -> List.of(omitted).contains(storage.id()));
        return PluginSource.several(PluginSource.services(WITHOUT_STORAGES), new PluginSource.Instances(storages));
    }

    private record OnDisk(DiskStorageProvider provider, DiskCalls disk) implements StorageProvider {
        @Override
        public String id() {
            return provider.id();
        }

        @Override
        public List<Setting> settings() {
            return provider.settings();
        }

        @Override
        public Storage create(PluginContext context) {
            return provider.create(context, disk);
        }
    }

    private record Engine(DiskCalls disk) implements ByteStorageProvider {
        @Override
        public String id() {
            return FileEngine.ID;
        }

        @Override
        public ByteStorage byteStorage(PluginContext context) {
            return new FileEngine(disk instanceof CountingDisk ? disk : new RealDisk(false));
        }
    }

    private static final class Wrapper implements StorageWrapperProvider {
        @Override
        public String id() {
            return "forwarding";
        }

        @Override
        public Storage wrap(Storage wrapped, PluginContext context) {
            return (ForwardingStorage) () -> wrapped;
        }
    }
}
