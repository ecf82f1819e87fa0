package io.zookit.authorization.file;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.authorization.AuthorizerProvider;
import java.nio.file.Path;
import java.util.List;

/** Provides the {@code file} authorization plugin. */
public final class FileAuthorizerProvider implements AuthorizerProvider {
    private static final Setting FILE =
            new Setting("location", null, "The policy file. It is read at startup and by each reload.");

    /** Called by the service loader. */
    public FileAuthorizerProvider() {}

    @Override
    public String id() {
        return "file";
    }

    @Override
    public List<Setting> settings() {
        return List.of(FILE);
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public Authorizer create(PluginContext context) {
        String file = context.settings().text(FILE.name()).orElse("");
        if (file.isBlank()) {
            throw context.settings().invalid(FILE.name(), "expected the path of a policy file");
        }
        FileAuthorizer authorizer = new FileAuthorizer(Path.of(file));
        context.gauge("rules", "The number of rules in the policy that is in effect.", authorizer::ruleCount);
        return authorizer;
    }
}
