package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.kernel.NamedThreads;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.pipeline.Additions;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/** The result of the first phase of the startup: a valid configuration, and its plugins. */
record ValidatedServer(
        Config config, Plugins plugins, Surroundings surroundings, Additions additions, ServerIdentity identity) {
    /** Returns the validations that need only the configuration. Each throws the exception that fails the startup. */
    static List<Runnable> configurationChecks(Config config, Plugins plugins, Additions additions) {
        return List.of(
                () -> RequiredSchemes.check(config, plugins.authSchemes()),
                () -> TrustedGateways.check(config, plugins.authSchemes(), additions));
    }

    /** Returns the validations that depend on this machine. */
    static List<Runnable> machineChecks(Config config) {
        return List.of(() -> ServerIdentity.of(config), () -> SessionSecret.check(config));
    }

    /** Runs all validations, up to the first failure. */
    static ValidatedServer of(Config config, Plugins plugins, Surroundings surroundings) {
        Additions additions = Additions.find();
        configurationChecks(config, plugins, additions).forEach(Runnable::run);
        machineChecks(config).forEach(Runnable::run);
        if (config.secureClientPort().isPresent()) {
            plugins.transport().prepareSecure();
        }
        return new ValidatedServer(config, plugins, surroundings, additions, ServerIdentity.of(config));
    }

    ThreadFactory threads(String role) {
        return new NamedThreads(surroundings.serverName(), role);
    }
}
