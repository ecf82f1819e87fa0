package io.zookit.spi;

import java.util.List;

/**
 * The factory through which the server discovers and creates a plugin. The plugin's module declares {@code provides
 * <sub-interface of its kind> with <its provider>}, and its jar lists the same provider under
 * {@code META-INF/services}. The provider must have a public no-argument constructor.
 *
 * <p>The server calls all methods on the startup thread. Neither the constructor nor {@link #create} may perform I/O. A
 * plugin acquires its resources when it is started, through the interface of its kind or through {@link Lifecycle}.
 *
 * @param <T> the type that the provider creates
 */
public interface PluginProvider<T> {
    /**
     * Returns the name that selects this plugin in the configuration. The name must be unique among the plugins of the
     * same {@link PluginKind} and consist of lowercase letters, digits and dashes.
     */
    String id();

    /** Returns the kind of plugin. The sub-interface of each kind implements this method. */
    PluginKind kind();

    /** Returns the settings that the plugin supports. Any other setting under its prefix fails startup. */
    default List<Setting> settings() {
        return List.of();
    }

    /**
     * Returns whether the value of a setting may appear in messages, in the log, and on the admin port, which needs no
     * credentials. By default the server masks it, unless it has a standard key as an alias.
     *
     * @param name the name of one of the {@link #settings}
     */
    default boolean isPublicSetting(String name) {
        return false;
    }

    /**
     * Creates the plugin.
     *
     * @param context the plugin's environment, valid for the plugin's lifetime
     * @throws SettingException if a setting has an invalid value
     */
    T create(PluginContext context);
}
