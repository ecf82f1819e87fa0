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
    private static final Setting SEGMENT_KILOBYTES = Setting.standard("preAllocSize", "preAllocSize");
    private static final Setting FORCE_SYNC = Setting.standard("forceSync", "forceSync");
    private static final Setting DIRECT_WRITES = new Setting(
            "directWrites",
            "yes",
            "Writes the log with direct I/O, bypassing the page cache, if the file system supports it.",
            List.of());
    private static final Setting SYNC_WARNING_MILLIS =
            Setting.standard("fsyncWarningThresholdMillis", "fsync.warningthresholdms");

    private static final int SEGMENT_KILOBYTES_MIN = 4;
    private static final int SEGMENT_KILOBYTES_MAX = 1024 * 1024;

    /** Called by the plugin loader. */
    public MapdbStorageProvider() {}

    @Override
    public String id() {
        return "mapdb";
    }

    @Override
    public List<Setting> settings() {
        return List.of(SEGMENT_KILOBYTES, FORCE_SYNC, DIRECT_WRITES, SYNC_WARNING_MILLIS);
    }

    @Override
    public Storage create(PluginContext context) {
        Settings settings = context.settings();
        // Without fsync no write waits for the disk, so going through the page cache is faster.
        boolean pastTheCache = settings.flag(FORCE_SYNC.name()) && settings.flag(DIRECT_WRITES.name());
        return create(context, new RealDisk(pastTheCache));
    }

    @Override
    public Storage create(PluginContext context, DiskCalls disk) {
        Settings settings = context.settings();
        long segmentBytes =
                1024 * settings.number(SEGMENT_KILOBYTES.name(), SEGMENT_KILOBYTES_MIN, SEGMENT_KILOBYTES_MAX);
        LogOptions options = new LogOptions(
                segmentBytes,
                settings.flag(FORCE_SYNC.name()),
                settings.number(SYNC_WARNING_MILLIS.name(), 0, Integer.MAX_VALUE));
        return new MapdbStorage(
                disk,
                context.dataDirectory(),
                context.logDirectory(),
                options,
                context.clock(),
                context.random().nextLong(),
                directory -> new BackgroundSpareSegments(
                        disk, context.clock(), directory, segmentBytes, context.threads("log-prefill")));
    }
}
