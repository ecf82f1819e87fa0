package io.zookit.auth.sasl;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import java.util.List;

/** Provides the {@code sasl} scheme. */
public final class SaslSchemeProvider implements AuthSchemeProvider {
    @Override
    public String id() {
        return "sasl";
    }

    @Override
    public List<Setting> settings() {
        return SaslSettings.ALL;
    }

    @Override
    public AuthScheme create(PluginContext context) {
        return new SaslScheme(SaslSettings.read(context.settings()), context.settings(), context.clock());
    }
}
