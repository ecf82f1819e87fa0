package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskStorageProvider;
import io.zookit.disk.RealDisk;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.Storage;
import java.util.List;
import java.util.Locale;

/** Provides the {@code files} storage plugin. */
public final class FilesStorageProvider implements DiskStorageProvider {
    private static final Setting COMPRESSION = Setting.standard("snapshotCompression", "snapshot.compression.method");

    /** Called by the plugin loader. */
    public FilesStorageProvider() {}

    @Override
    public String id() {
        return "files";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                LogOptions.GROWTH_KILOBYTES,
                LogOptions.FILE_KILOBYTES,
                LogOptions.FORCE_SYNC,
                LogOptions.SYNC_WARNING_MILLIS,
                COMPRESSION);
    }

    @Override
    public Storage create(PluginContext context) {
        return create(context, new RealDisk(false));
    }

    @Override
    public Storage create(PluginContext context, DiskCalls disk) {
        Settings settings = context.settings();

        return new FilesStorage(
                disk,
                context.dataDirectory(),
                context.logDirectory(),
                LogOptions.of(settings),
                packing(settings),
                context.clock());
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
