package io.zookit.tck;

import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.spi.storage.RemoteStorageProvider;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.storagehost.StorageAdapters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Creates a plugin as a server would, with settings supplied by a test. */
public final class PluginUnderTest {
    private PluginUnderTest() {}

    /**
     * Creates a plugin of a kind that writes no files.
     *
     * @param settings values by setting name, without the prefix; the other settings have their defaults
     * @throws SettingException if the plugin rejects a value
     * @throws IllegalArgumentException if a given setting is not declared, which would prevent server startup
     */
    public static <T> T create(PluginProvider<T> provider, Map<String, String> settings) {
        return provider.create(new ContractContext(provider, settings));
    }

    /**
     * Creates a plugin of a kind that writes no files, with the given clock. A plugin that implements
     * {@link io.zookit.spi.Lifecycle} is not started.
     *
     * @param settings values by setting name, without the prefix; the other settings have their defaults
     * @param clock the clock that {@link io.zookit.spi.PluginContext#clock} returns, such as a {@link TestClock}
     * @throws SettingException if the plugin rejects a value
     * @throws IllegalArgumentException if a given setting is not declared, which would prevent server startup
     */
    public static <T> T create(PluginProvider<T> provider, Map<String, String> settings, ServerClock clock) {
        return provider.create(new ContractContext(provider, settings, clock));
    }

    /**
     * Creates a plugin that writes files, that is, a storage. A local or remote {@link ByteStorage} gets the server's formats on top.
     *
     * @param settings values by setting name, without the prefix; the other settings have their defaults
     * @param data the directory for snapshots and values
     * @param log the directory for the log, which may be the same
     * @throws SettingException if the plugin rejects a value
     * @throws IllegalArgumentException if a given setting is not declared, which would prevent server startup
     */
    public static <T> T create(PluginProvider<T> provider, Map<String, String> settings, Path data, Path log) {
        PluginContext context = new ContractContext(provider, settings, ServerClock.system(), data, log);
        if (provider instanceof ByteStorageProvider || provider instanceof RemoteStorageProvider) {
            @SuppressWarnings("unchecked") // Such a provider creates a Storage.
            T storage = (T) StorageAdapters.create((StorageProvider) provider, context);
            return storage;
        }
        return provider.create(context);
    }

    /**
     * Returns the settings of a plugin, for a test that supplies its own plugin context.
     *
     * @param given values by setting name, without the prefix; the other settings have their defaults
     * @throws IllegalArgumentException if a given setting is not declared, which would prevent server startup
     */
    public static Settings settings(PluginProvider<?> provider, Map<String, String> given) {
        return new ContractContext(provider, given).settings();
    }

    /**
     * Returns settings without a plugin, for testing code that reads them.
     *
     * @param declared all declared settings
     * @param given values by setting name; the other settings have their defaults
     * @throws IllegalArgumentException if a given setting is not declared
     */
    public static Settings settings(List<Setting> declared, Map<String, String> given) {
        return new GivenSettings("", declared, given);
    }
}
