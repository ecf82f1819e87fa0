package io.zookit.spi.storage;

import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;

/**
 * Provides a {@link ByteStorage}, which is the simplest way to write a storage plugin. Register the class as a {@link
 * StorageProvider}.
 */
public interface ByteStorageProvider extends StorageProvider {
    /**
     * Creates the storage, without I/O.
     *
     * @throws SettingException if a setting has an invalid value
     */
    ByteStorage byteStorage(PluginContext context);

    /** Fails, because only the server can add the formats. A test uses {@code PluginUnderTest.create} instead. */
    @Override
    default Storage create(PluginContext context) {
        throw new UnsupportedOperationException("the plugin " + id() + " provides a ByteStorage");
    }
}
