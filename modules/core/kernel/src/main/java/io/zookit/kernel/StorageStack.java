package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.kernel.files.Directories;
import io.zookit.kernel.loading.PluginName;
import io.zookit.kernel.settings.Selection;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginKind;
import io.zookit.spi.SettingException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the selected storage from the inside out: the storage plugin, its codecs, and then its wrappers. Used once. */
final class StorageStack {
    private final Config config;
    private final List<String> layers;
    private final int codecs;
    private @Nullable Storage top;

    StorageStack(Config config) {
        this.config = config;
        layers = Selection.storageLayers(config);
        codecs = Selection.storageFormat(config).size() - 1;
    }

    /**
     * Returns a plugin's data or log directory. Encoded data is in a subdirectory, where neither the storage without
     * its codecs nor another server implementation finds it.
     */
    Path directory(PluginName plugin, Path configured) {
        return codecs > 0 && plugin.kind() == PluginKind.STORAGE && layers.indexOf(plugin.id()) <= codecs
                ? configured.resolve(Selection.storage(config))
                : configured;
    }

    /** Returns whether all layers inside a plugin exist. If not, their failure has been reported. */
    boolean isReadyFor(PluginName plugin) {
        return top != null || layers.indexOf(plugin.id()) == 0;
    }

    /** Creates the next layer. */
    Storage create(StorageProvider provider, PluginContext context) {
        int layer = layers.indexOf(provider.id());
        if (top == null) {
            return provider.create(context);
        }
        if (layer <= codecs && provider instanceof StorageCodecProvider codec) {
            config.entry("storage.mapdb.snapshotFormat")
                    .filter(entry ->
                            layers.get(0).equals("mapdb") && entry.value().equalsIgnoreCase("blocks"))
                    .ifPresent(entry -> {
                        throw new SettingException(entry.shown() + ": a storage with the codec " + codec.id()
                                + " cannot use this format. Remove the key.");
                    });
            Storage inner =
                    layer == 1 ? new Nested(top, List.of(context.dataDirectory(), context.logDirectory())) : top;
            return StorageAdapters.encoded(
                    inner, codec.id(), Objects.requireNonNull(codec.codec(context), "codec returned null"));
        }
        if (layer > codecs && provider instanceof StorageWrapperProvider wrapper) {
            return wrapper.wrap(top, context);
        }
        throw new SettingException(
                "the plugin " + provider.id() + " is not a storage " + (layer <= codecs ? "codec" : "wrapper")
                        + ". Write plugin.storage=CODEC+STORAGE and plugin.storageWrappers=WRAPPER.");
    }

    /** Sets the storage that the next layer wraps. */
    void push(Storage storage) {
        top = storage;
    }

    /** Creates the subdirectories of an encoded storage before it is opened. */
    private record Nested(Storage wrapped, List<Path> paths) implements ForwardingStorage {
        @Override
        public void open() {
            for (Path directory : paths) {
                try {
                    Directories.create(directory);
                } catch (IOException e) {
                    throw new StorageException("cannot create " + directory + ": " + e, e);
                }
            }
            wrapped.open();
        }
    }
}
