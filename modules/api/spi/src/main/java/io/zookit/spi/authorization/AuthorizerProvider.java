package io.zookit.spi.authorization;

import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;

/** Provides an {@link Authorizer}. */
public interface AuthorizerProvider extends PluginProvider<Authorizer> {
    @Override
    default PluginKind kind() {
        return PluginKind.AUTHORIZATION;
    }
}
