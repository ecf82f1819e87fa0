package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.RemoteStorageProvider;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.remote.RemoteStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the selected storage from the inside out: the storage plugin, its codecs, and then its wrappers. Used once. */
public final class StorageStack {
    private final Config config;
    private final List<String> layers;
    private final int codecs;
    private final MapdbLayout layout;
    private @Nullable Storage top;
    private @Nullable RemoteStorage remote;

    public StorageStack(Config config) {
        this.config = config;
        layers = StorageSelection.layers(config);
        codecs = StorageSelection.codecs(config).size();
        layout = StorageSelection.name(config).equals(StoredData.MAPDB) ? MapdbLayout.of(config) : MapdbLayout.BESIDE;
    }

    /**
     * Returns a storage plugin's data or log directory. Encoded data is in a subdirectory, where neither the storage without
     * its codecs nor another server implementation finds it. See also {@link MapdbLayout}.
     */
    public Path directory(String id, Path configured) {
        if (layout != MapdbLayout.BESIDE && id.equals(StoredData.MAPDB)) {
            return StoredData.apacheFolder(configured);
        }
        return codecs > 0 && layers.indexOf(id) <= codecs
                ? configured.resolve(StorageSelection.name(config))
                : configured;
    }

    /** See {@link PluginContext#hasFlatLayout}. */
    public boolean hasFlatLayout(String id) {
        return layout == MapdbLayout.FLAT && id.equals(StoredData.MAPDB);
    }

    /** Returns the folder of the innermost storage in a data directory, if that is a standard storage or a byte storage. */
    public Path folder(Path root) {
        String id = layers.get(0);
        return hasFlatLayout(id) ? layout.folder(root) : directory(id, root).resolve(StoredData.folderName(id));
    }

    /** Returns whether all layers inside a plugin exist. If not, their failure has been reported. */
    public boolean isReadyFor(String id) {
        return top != null || layers.indexOf(id) == 0;
    }

    /**
     * Creates the next layer.
     *
     * @param unreported supplies contexts whose metrics and readiness checks are discarded, for further instances of the plugin
     */
    public Storage create(StorageProvider provider, PluginContext context, Supplier<PluginContext> unreported) {
        int layer = layers.indexOf(provider.id());
        if (provider instanceof RemoteStorageProvider && config.mode() == Mode.QUORUM) {
            throw new SettingException(
                    "plugin.storage: a member of an ensemble cannot use " + provider.id()
                            + ", because members that share a database have no independent copies. Remove the server.N entries, or use a local storage.");
        }
        if (top == null) {
            Storage innermost = StorageAdapters.create(provider, context, unreported);
            if (innermost instanceof RemoteStorage database) {
                database.requireCodecs(layers.subList(1, codecs + 1).reversed());
                remote = database;
            }
            return innermost;
        }
        if (layer <= codecs && provider instanceof StorageCodecProvider codec) {
            Storage inner = layer == 1 && remote == null
                    ? new Nested(top, List.of(context.dataDirectory(), context.logDirectory()))
                    : top;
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

    /** Returns the innermost layer, if that keeps its data in a database. */
    public Optional<RemoteStorage> remote() {
        return Optional.ofNullable(remote);
    }

    /** Sets the storage that the next layer wraps. */
    public void push(Storage storage) {
        top = storage;
    }

    /** Creates the subdirectories of an encoded storage before it is opened. */
    private record Nested(Storage wrapped, List<Path> paths) implements ForwardingStorage {
        @Override
        public Optional<Storage> lockedView() {
            createDirectories();
            return wrapped.lockedView();
        }

        @Override
        public void open() {
            createDirectories();
            wrapped.open();
        }

        private void createDirectories() {
            for (Path directory : paths) {
                try {
                    Directories.create(directory);
                } catch (IOException e) {
                    throw new StorageException("cannot create " + directory + ": " + e, e);
                }
            }
        }
    }
}
