package io.zookit.spi.storage;

import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;

/**
 * Provides a storage that adds behavior to another one, such as copying its snapshots elsewhere. {@code
 * plugin.storageWrappers} selects it. A wrapper can be added and removed at any restart, so it must not change the stored
 * format; a {@link StorageCodec} does that. Register the class as a {@link StorageProvider}.
 */
public interface StorageWrapperProvider extends StorageProvider {
    /**
     * Creates the wrapper, without I/O. {@link ForwardingStorage} is the usual base.
     *
     * @param wrapped the unopened storage, which the wrapper must open and close
     * @throws SettingException if a setting has an invalid value
     */
    Storage wrap(Storage wrapped, PluginContext context);

    /** Fails, because a wrapper stores nothing by itself. */
    @Override
    default Storage create(PluginContext context) {
        throw new SettingException("the plugin " + id()
                + " wraps another storage engine. Select it with plugin.storageWrappers=" + id() + ".");
    }
}
