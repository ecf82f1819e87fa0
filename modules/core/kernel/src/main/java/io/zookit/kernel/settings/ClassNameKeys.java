package io.zookit.kernel.settings;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Problem;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.config.keys.NetworkKey;
import io.zookit.config.keys.SecurityKey;
import java.util.List;
import java.util.Set;

/** Validates the standard keys that name a Java class. Zookit loads no such class, but some have an equivalent plugin. */
final class ClassNameKeys {
    private static final String APACHE = "org.apache.zookeeper.server.";
    private static final Set<String> CONNECTION_FACTORIES =
            Set.of(APACHE + "NIOServerCnxnFactory", APACHE + "NettyServerCnxnFactory");
    private static final String KEY_PROVIDER = APACHE + "auth.KeyAuthenticationProvider";
    private static final String AUTH_GUIDE = "docs/extend/writing-an-auth-plugin.md";
    /**
     * The package of Apache ZooKeeper's metrics providers that export nothing. They need no plugin, because
     * {@code mntr} always reports the metrics.
     */
    private static final String METRICS_WITHOUT_EXPORT = "org.apache.zookeeper.metrics.impl.";

    private ClassNameKeys() {}

    /**
     * Adds a problem for each class that has no equivalent.
     *
     * @param replaced the keys whose value selects a plugin
     */
    static void check(Config config, List<String> replaced, List<Problem> problems) {
        for (ConfigEntry entry : config.entries()) {
            if (SecurityKey.AUTH_PROVIDER.matches(entry.key()) && !replaced.contains(entry.key())) {
                problems.add(unknownAuthClass(entry));
            }
        }
        ConfigEntry metrics =
                config.entry(MonitoringKey.METRICS_PROVIDER_CLASS_NAME.key()).orElse(null);
        if (metrics != null
                && !replaced.contains(metrics.key())
                && !metrics.value().startsWith(METRICS_WITHOUT_EXPORT)) {
            problems.add(
                    Problem.warning(
                            metrics,
                            "metrics are not exported by a class of this name. Install a plugin and add its id to plugin.metrics."));
        }
        ConfigEntry factory = config.entry(NetworkKey.SERVER_CNXN_FACTORY.key()).orElse(null);
        if (factory != null && !CONNECTION_FACTORIES.contains(factory.value())) {
            problems.add(
                    Problem.error(
                            factory,
                            "the network layer is not loaded by class name. Install a plugin and write plugin.transport=<id>."));
        }
    }

    /**
     * Reports an unknown authentication class. A custom class can be stricter than the built-in scheme that it
     * replaces, so ignoring it could admit clients that it would reject. Omitting one of Apache ZooKeeper's own schemes
     * grants no access, so the server may start without it.
     */
    private static Problem unknownAuthClass(ConfigEntry provider) {
        if (provider.value().isEmpty()) {
            return Problem.warning(provider, "names no class and has no effect. Remove the line.");
        }
        if (provider.value().equals(KEY_PROVIDER)) {
            return Problem.warning(
                    provider,
                    "there is no plugin for the scheme key, so no client can authenticate with it. See " + AUTH_GUIDE
                            + ".");
        }
        return Problem.error(
                provider,
                "authentication classes are not loaded, and ignoring this one could admit clients that it rejects."
                        + " Port it to a plugin (" + AUTH_GUIDE + "), add the plugin's id to plugin.auth, and remove"
                        + " this authProvider setting.");
    }
}
