package io.zookit.spi.storage;

import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;

/**
 * Provides a {@link StorageCodec}. {@code plugin.storage=encrypted+mapdb} applies the codec {@code encrypted} to the
 * storage {@code mapdb}. The combination is a storage format of its own, in a subdirectory of that name. Register the
 * class as a {@link StorageProvider}.
 */
public interface StorageCodecProvider extends StorageProvider {
    /**
     * Creates the codec, without I/O.
     *
     * @throws SettingException if a setting has an invalid value
     */
    StorageCodec codec(PluginContext context);

    /** Fails, because a codec stores nothing by itself. */
    @Override
    default Storage create(PluginContext context) {
        throw new SettingException("the plugin " + id()
                + " is a storage codec. Select it together with a storage engine, as in plugin.storage=" + id()
                + "+mapdb.");
    }
}
