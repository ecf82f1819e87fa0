package io.zookit.kernel.loading;

import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * The loaded jars of one plugin directory.
 *
 * @param layer their module layer, or {@code null} if they are loaded as a class path
 */
public record PluginCode(ClassLoader loader, @Nullable ModuleLayer layer) {
    <T> ServiceLoader<T> services(Class<T> service) {
        return layer == null ? ServiceLoader.load(service, loader) : ServiceLoader.load(layer, service);
    }
}
