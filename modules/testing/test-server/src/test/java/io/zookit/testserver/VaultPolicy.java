package io.zookit.testserver;

import io.zookit.spi.PluginContext;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.authorization.AuthorizerProvider;

/** An application's own plugin, which closes {@code /vault}. */
@SuppressWarnings("exports")
public final class VaultPolicy implements AuthorizerProvider {
    /** Called by the service loader. */
    public VaultPolicy() {}

    @Override
    public String id() {
        return "vault";
    }

    @Override
    public Authorizer create(PluginContext context) {
        return (identities, request) -> !request.path().equals("/vault");
    }
}
