package io.zookit.console;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.management.ManagementProvider;
import java.util.List;

/** Provides the plugin {@code console}. */
public final class ConsoleProvider implements ManagementProvider {
    private static final List<Setting> SETTINGS = List.of(
            new Setting("enabled", "true", "Enables the console at /console on the admin port."),
            Setting.standard("hostNames", "admin.hostNames"),
            new Setting(
                    "users",
                    "",
                    "The users who may log in, as digest ids (user:hash) separated by commas. If there are"
                            + " none, only local browsers are served, with the permissions of an anonymous client."),
            Setting.standard("algorithm", "DigestAuthenticationProvider.digestAlg"),
            new Setting("writes", "false", "Lets logged-in users change znodes, subject to the ACLs."));

    /** Called by the service loader. */
    public ConsoleProvider() {}

    @Override
    public String id() {
        return "console";
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public boolean isPublicSetting(String name) {
        return !name.equals("users");
    }

    @Override
    public ManagementPlugin create(PluginContext context) {
        Settings settings = context.settings();
        return new Console(
                settings.flag("enabled"),
                OwnPage.of(settings),
                Users.of(settings),
                settings.flag("writes"),
                context.clock(),
                context.threads("console"));
    }
}
