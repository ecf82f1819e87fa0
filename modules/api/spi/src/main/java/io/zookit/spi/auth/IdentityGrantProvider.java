package io.zookit.spi.auth;

import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;

/**
 * Provides an {@link IdentityGrant}. The configuration enables grants and authentication schemes in the same plugin
 * list.
 */
public interface IdentityGrantProvider extends PluginProvider<IdentityGrant> {
    @Override
    default PluginKind kind() {
        return PluginKind.AUTH;
    }

    /**
     * Returns whether {@code zkTool.sh reload} applies changes of this plugin's settings. If so, the server replaces
     * the grant with a new one from {@link #create}, and disconnects the clients that the new grant no longer gives an
     * identity. A reloadable grant must not implement {@link io.zookit.spi.Lifecycle}.
     */
    default boolean reloadable() {
        return false;
    }
}
