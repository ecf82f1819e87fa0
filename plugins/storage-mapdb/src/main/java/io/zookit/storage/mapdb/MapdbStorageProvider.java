package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskStorageProvider;
import io.zookit.disk.RealDisk;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.Storage;
import java.util.List;

/** Provides the {@code mapdb} storage plugin. */
public final class MapdbStorageProvider implements DiskStorageProvider {
    private static final Setting DIRECT_WRITES = new Setting(
            "directWrites",
            "yes",
            "Writes the log with direct I/O, bypassing the page cache, if the file system supports it.",
            List.of());

    /** Called by the plugin loader. */
    public MapdbStorageProvider() {}

    @Override
    public String id() {
        return "mapdb";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                LogOptions.GROWTH_KILOBYTES,
                LogOptions.FILE_KILOBYTES,
                LogOptions.FORCE_SYNC,
                DIRECT_WRITES,
                LogOptions.SYNC_WARNING_MILLIS);
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public Storage create(PluginContext context) {
        Settings settings = context.settings();
        // Without fsync no write waits for the disk, so going through the page cache is faster.
        boolean directIo = settings.flag(LogOptions.FORCE_SYNC.name()) && settings.flag(DIRECT_WRITES.name());
        return create(context, new RealDisk(directIo));
    }

    @Override
    public Storage create(PluginContext context, DiskCalls disk) {

        String folder = context.hasFlatLayout() ? "" : MapdbStorage.DIRECTORY;
        return new MapdbStorage(
                new MapdbArchive(
                        disk,
                        context.dataDirectory().resolve(folder),
                        context.logDirectory().resolve(folder)),
                context.hasFlatLayout(),
                LogOptions.of(context.settings()),
                context.clock(),
                context.random().nextLong(),
                context.threads("snapshot-sync"));
    }
}
