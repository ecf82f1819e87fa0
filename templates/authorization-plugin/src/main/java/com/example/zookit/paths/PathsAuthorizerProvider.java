package com.example.zookit.paths;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.authorization.AuthorizerProvider;
import java.nio.file.Path;
import java.util.List;

/** Registers the id {@code paths} for {@code plugin.authorization}, and the setting {@code authorization.paths.file}. */
public final class PathsAuthorizerProvider implements AuthorizerProvider {
    private static final Setting FILE =
            new Setting("file", null, "The policy file. It is read at startup and by each reload.");

    @Override
    public String id() {
        return "paths";
    }

    @Override
    public List<Setting> settings() {
        return List.of(FILE);
    }

    @Override
    public Authorizer create(PluginContext context) {
        String file = context.settings().text(FILE.name()).orElse("");
        if (file.isBlank()) {
            throw context.settings().invalid(FILE.name(), "expected the path of a policy file");
        }
        PathsAuthorizer authorizer = new PathsAuthorizer(Path.of(file));
        context.gauge("rules", "The number of rules in the policy that is in effect.", authorizer::ruleCount);
        return authorizer;
    }
}
