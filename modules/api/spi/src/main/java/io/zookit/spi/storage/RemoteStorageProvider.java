package io.zookit.spi.storage;

import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;

/** Provides a {@link RemoteByteStorage}. Register the class as a {@link StorageProvider}. */
public interface RemoteStorageProvider extends StorageProvider {
    /**
     * Creates the storage, without I/O. A setting without a default must name the data. The directories of the context
     * must have no effect, because a server may start on another machine.
     *
     * @throws SettingException if a setting is missing or invalid; the message must contain no password
     */
    RemoteByteStorage remoteStorage(PluginContext context);

    /** Fails, because only the server can add the lease and the formats. */
    @Override
    default Storage create(PluginContext context) {
        throw new UnsupportedOperationException("the plugin " + id() + " provides a RemoteByteStorage");
    }
}
