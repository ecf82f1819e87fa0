package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskStorageProvider;
import io.zookit.disk.RealDisk;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.Storage;
import java.util.List;
import java.util.Locale;

/** Provides the {@code files} storage plugin. */
public final class FilesStorageProvider implements DiskStorageProvider {
    private static final Setting GROWTH_KILOBYTES = Setting.standard("preAllocSize", "preAllocSize");
    private static final Setting FILE_KILOBYTES = Setting.standard("txnLogSizeLimitInKb", "txnLogSizeLimitInKb");
    private static final Setting FORCE_SYNC = Setting.standard("forceSync", "forceSync");
    private static final Setting SYNC_WARNING_MILLIS =
            Setting.standard("fsyncWarningThresholdMillis", "fsync.warningthresholdms");
    private static final Setting COMPRESSION = Setting.standard("snapshotCompression", "snapshot.compression.method");

    private static final int GROWTH_KILOBYTES_MIN = 4;
    private static final int GROWTH_KILOBYTES_MAX = 1024 * 1024;

    /** Called by the plugin loader. */
    public FilesStorageProvider() {}

    @Override
    public String id() {
        return "files";
    }

    @Override
    public List<Setting> settings() {
        return List.of(GROWTH_KILOBYTES, FILE_KILOBYTES, FORCE_SYNC, SYNC_WARNING_MILLIS, COMPRESSION);
    }

    @Override
    public Storage create(PluginContext context) {
        return create(context, new RealDisk(false));
    }

    @Override
    public Storage create(PluginContext context, DiskCalls disk) {
        Settings settings = context.settings();
        long fileKilobytes = settings.number(FILE_KILOBYTES.name(), 0, Long.MAX_VALUE / 1024);
        LogOptions options = new LogOptions(
                1024 * settings.number(GROWTH_KILOBYTES.name(), GROWTH_KILOBYTES_MIN, GROWTH_KILOBYTES_MAX),
                settings.flag(FORCE_SYNC.name()),
                settings.number(SYNC_WARNING_MILLIS.name(), 0, Integer.MAX_VALUE),
                fileKilobytes == 0 ? Long.MAX_VALUE : 1024 * fileKilobytes);
        return new FilesStorage(
                disk, context.dataDirectory(), context.logDirectory(), options, packing(settings), context.clock());
    }

    private static String packing(Settings settings) {
        return switch (settings.text(COMPRESSION.name()).orElse("").toLowerCase(Locale.ROOT)) {
            case "none", "" -> "";
            case "gz" -> SnapshotFiles.GZIP;
            case "snappy" -> SnapshotFiles.SNAPPY;
            default -> throw settings.invalid(COMPRESSION.name(), "expected none, gz or snappy");
        };
    }
}
