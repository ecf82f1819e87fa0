package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskStorageProvider;
import io.zookit.disk.RealDisk;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.Storage;
import java.util.List;

/** Provides the {@code mapdb} storage plugin. */
public final class MapdbStorageProvider implements DiskStorageProvider {
    private static final Setting GROWTH_KILOBYTES = Setting.standard("preAllocSize", "preAllocSize");
    private static final Setting FILE_KILOBYTES = Setting.standard("txnLogSizeLimitInKb", "txnLogSizeLimitInKb");
    private static final Setting FORCE_SYNC = Setting.standard("forceSync", "forceSync");
    private static final Setting DIRECT_WRITES = new Setting(
            "directWrites",
            "yes",
            "Writes the log with direct I/O, bypassing the page cache, if the file system supports it.",
            List.of());
    private static final Setting SYNC_WARNING_MILLIS =
            Setting.standard("fsyncWarningThresholdMillis", "fsync.warningthresholdms");

    private static final int GROWTH_KILOBYTES_MIN = 4;
    private static final int GROWTH_KILOBYTES_MAX = 1024 * 1024;

    /** Called by the plugin loader. */
    public MapdbStorageProvider() {}

    @Override
    public String id() {
        return "mapdb";
    }

    @Override
    public List<Setting> settings() {
        return List.of(GROWTH_KILOBYTES, FILE_KILOBYTES, FORCE_SYNC, DIRECT_WRITES, SYNC_WARNING_MILLIS);
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public Storage create(PluginContext context) {
        Settings settings = context.settings();
        // Without fsync no write waits for the disk, so going through the page cache is faster.
        boolean directIo = settings.flag(FORCE_SYNC.name()) && settings.flag(DIRECT_WRITES.name());
        return create(context, new RealDisk(directIo));
    }

    @Override
    public Storage create(PluginContext context, DiskCalls disk) {
        Settings settings = context.settings();
        long growthBytes = 1024 * settings.number(GROWTH_KILOBYTES.name(), GROWTH_KILOBYTES_MIN, GROWTH_KILOBYTES_MAX);
        long fileBytes = 1024 * settings.number(FILE_KILOBYTES.name(), 0, Long.MAX_VALUE / 1024);
        LogOptions options = new LogOptions(
                growthBytes,
                fileBytes > 0 ? fileBytes : Long.MAX_VALUE,
                settings.flag(FORCE_SYNC.name()),
                settings.number(SYNC_WARNING_MILLIS.name(), 0, Integer.MAX_VALUE));

        String folder = context.hasFlatLayout() ? "" : MapdbStorage.DIRECTORY;
        return new MapdbStorage(
                disk,
                context.dataDirectory().resolve(folder),
                context.logDirectory().resolve(folder),
                context.hasFlatLayout(),
                options,
                context.clock(),
                context.random().nextLong(),
                context.threads("snapshot-sync"));
    }
}
