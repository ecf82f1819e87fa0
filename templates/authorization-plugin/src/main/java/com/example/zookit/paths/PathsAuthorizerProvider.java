package com.example.zookit.paths;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.authorization.AuthorizerProvider;
import java.util.List;

/** Registers the id {@code paths}, and the setting {@code authorization.paths.scheme}. */
public final class PathsAuthorizerProvider implements AuthorizerProvider {
    private static final Setting SCHEME = new Setting("scheme", "sasl", "The scheme that identifies the owners.");

    @Override
    public String id() {
        return "paths";
    }

    @Override
    public List<Setting> settings() {
        return List.of(SCHEME);
    }

    /** The server masks the value of any other setting in its output. */
    @Override
    public boolean isPublicSetting(String name) {
        return name.equals("scheme");
    }

    @Override
    public Authorizer create(PluginContext context) {
        return new PathsAuthorizer(context.settings().text(SCHEME.name()).orElseThrow());
    }
}
