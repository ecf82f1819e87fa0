package io.zookit.kernel.loading;

import io.zookit.spi.PluginProvider;
import java.lang.module.ModuleDescriptor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A discovered provider whose id is known.
 *
 * @param name the kind and id of the plugin
 * @param provider the provider
 * @param place the location where it was found
 */
public record DiscoveredPlugin(PluginName name, PluginProvider<?> provider, String place) {
    /** Returns the module name and version, or the provider's class name if it is not in a named module. */
    public String module() {
        Module module = provider.getClass().getModule();
        return module.isNamed()
                ? module.getDescriptor().toNameAndVersion()
                : provider.getClass().getName();
    }

    /** Returns the module version of the provider's jar, or an empty string if it is unknown. */
    public String version() {
        Class<?> type = provider.getClass();
        Optional<ModuleDescriptor> descriptor = type.getClassLoader() instanceof PluginClassPath classPath
                ? classPath.descriptor(type.getPackageName())
                : Optional.ofNullable(type.getModule().getDescriptor());
        return descriptor.flatMap(ModuleDescriptor::rawVersion).orElse("");
    }

    // Each provider is discovered once, so identity suffices. Written by hand for startup time, as in PluginName.
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
