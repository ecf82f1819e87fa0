package io.zookit.spi.management;

import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;

/** Provides a {@link ManagementPlugin}. */
public interface ManagementProvider extends PluginProvider<ManagementPlugin> {
    @Override
    default PluginKind kind() {
        return PluginKind.MANAGEMENT;
    }
}
