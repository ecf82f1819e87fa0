package io.zookit.storage.memory;

import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Provides the {@code memory} storage plugin. If a provider instance is reused, a server with the same directories gets
 * the data that it synced earlier. The directories serve only as keys; no files are created.
 */
public final class MemoryStorageProvider implements StorageProvider {
    /** Keyed by data directory and log directory. */
    private final Map<List<Path>, MemoryContents> contents = new ConcurrentHashMap<>();

    /** Called by the plugin loader and by applications that embed a server. */
    public MemoryStorageProvider() {}

    @Override
    public String id() {
        return "memory";
    }

    @Override
    public Storage create(PluginContext context) {
        List<Path> place = List.of(context.dataDirectory(), context.logDirectory());
        return new MemoryStorage(contents.computeIfAbsent(place, absent -> new MemoryContents()));
    }
}
