package io.zookit.kernel;

import io.zookit.spi.PluginProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A source in which the kernel discovers plugins. */
public sealed interface PluginSource
        permits PluginSource.Directories,
                PluginSource.Services,
                PluginSource.LayerServices,
                PluginSource.Instances,
                PluginSource.Several,
                ReadDirectories,
                LoadedPlugins {
    /**
     * A directory with one subdirectory per plugin, which contains the plugin's jar and its dependencies. Each selected
     * plugin is loaded in its own module layer. Requires a server that runs from the module path.
     *
     * @param root the directory, such as {@code plugins} in a distribution
     */
    record Directories(Path root) implements PluginSource {}

    /**
     * The services visible to a class loader on its class path or module path. Intended for applications that embed a
     * server and have the plugins among their own dependencies.
     *
     * @param loader the class loader, usually the application's own
     */
    record Services(ClassLoader loader) implements PluginSource {}

    /**
     * The services of a module layer and its parents.
     *
     * @param layer the layer
     */
    record LayerServices(ModuleLayer layer) implements PluginSource {}

    /**
     * Provider instances that the application has created.
     *
     * @param providers the providers
     */
    record Instances(List<PluginProvider<?>> providers) implements PluginSource {}

    /**
     * A combination of sources. None takes precedence, so a plugin found in two of them is reported as a duplicate.
     *
     * @param sources the sources
     */
    record Several(List<PluginSource> sources) implements PluginSource {}

    /** Returns a source for the plugin directories below {@code root}. */
    static PluginSource directories(Path root) {
        return new Directories(root);
    }

    /**
     * Returns an equivalent source whose module descriptors are read now instead of when the plugins are loaded. This
     * lets startup read the descriptors in parallel with other work.
     */
    static PluginSource read(PluginSource source) {
        return source instanceof Directories found && Files.isDirectory(found.root())
                ? ReadDirectories.below(found.root())
                : source;
    }

    /** Returns a source for the plugins that are services visible to {@code loader}. */
    static PluginSource services(ClassLoader loader) {
        return new Services(loader);
    }

    /** Returns a source for the plugins that are services in {@code layer} or its parents. */
    static PluginSource services(ModuleLayer layer) {
        return new LayerServices(layer);
    }

    /** Returns a source for exactly the given providers. */
    static PluginSource instances(PluginProvider<?>... providers) {
        return new Instances(List.of(providers));
    }

    /** Returns a source that combines the given sources. */
    static PluginSource several(PluginSource... sources) {
        return new Several(List.of(sources));
    }
}
