package io.zookit.storagehost;

import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.spi.storage.Storage;
import java.nio.file.Path;

/** The plugin of a {@link MemoryByteStorage}. */
record MemoryProvider(String id, MemoryByteStorage bytes) implements ByteStorageProvider {
    MemoryProvider(String id) {
        this(id, new MemoryByteStorage());
    }

    @Override
    public ByteStorage byteStorage(PluginContext context) {
        return bytes;
    }

    /** Returns the unopened storage that a server with these directories would use. */
    Storage storage(Path data, Path log) {
        return StorageAdapters.create(this, new DirectoryContext(data, log));
    }
}
