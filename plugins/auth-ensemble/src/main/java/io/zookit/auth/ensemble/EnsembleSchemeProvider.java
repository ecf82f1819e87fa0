package io.zookit.auth.ensemble;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Provides the {@code ensemble} scheme, which checks the ensemble name that a client expects. */
public final class EnsembleSchemeProvider implements AuthSchemeProvider {
    private static final Setting NAMES = Setting.standard("names", "ensembleAuthName");

    @Override
    public String id() {
        return "ensemble";
    }

    @Override
    public List<Setting> settings() {
        return List.of(NAMES);
    }

    @Override
    public AuthScheme create(PluginContext context) {
        String names = context.settings().text(NAMES.name()).orElse("");
        Set<String> ours = Arrays.stream(names.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        EnsembleScheme scheme = new EnsembleScheme(ours);
        context.measure("ensemble_auth_success", scheme::right);
        context.measure("ensemble_auth_fail", scheme::wrong);
        context.measure("ensemble_auth_skip", scheme::unchecked);
        return scheme;
    }
}
