package io.zookit.tck;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import java.util.List;

/** A small storage in one file. Settings select its write method and its bugs. */
public final class PlainStorageProvider implements StorageProvider {
    /** Called by the service loader. */
    public PlainStorageProvider() {}

    @Override
    public String id() {
        return "plain";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                new Setting("way", "channel", "How the file is written and forced."),
                new Setting("lock", "true", "Whether the file is locked."));
    }

    @Override
    public Storage create(PluginContext context) {
        return new PlainStorage(
                context.dataDirectory().resolve("calls"),
                context.settings().text("way").orElseThrow(),
                context.settings().flag("lock"));
    }
}
