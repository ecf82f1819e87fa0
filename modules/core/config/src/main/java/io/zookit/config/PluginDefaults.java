package io.zookit.config;

import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.config.keys.NetworkKey;
import io.zookit.config.keys.SecurityKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Determines the plugins that a server uses without an explicit {@code plugin.<kind>} key. These plugins are the
 * default plugin of each kind, plus the plugins that other configuration keys require.
 */
public final class PluginDefaults {

    static final String STANDALONE_CONSENSUS = "single";
    private static final String ENSEMBLE_CONSENSUS = "zab";

    private static final String APACHE_AUTH = "org.apache.zookeeper.server.auth.";
    /** The authentication plugins that replace the classes in {@code authProvider.*}. */
    private static final Map<String, String> AUTH_CLASSES = Map.of(
            APACHE_AUTH + "DigestAuthenticationProvider", "digest",
            APACHE_AUTH + "IPAuthenticationProvider", "ip",
            APACHE_AUTH + "X509AuthenticationProvider", "x509",
            APACHE_AUTH + "SASLAuthenticationProvider", "sasl",
            APACHE_AUTH + "EnsembleAuthenticationProvider", "ensemble");

    private static final String NO_AUTH = "so no client can authenticate with it";

    /**
     * The rules by which configuration keys imply plugins, listed in the order in which the plugins are selected. The
     * rules follow Apache ZooKeeper's behavior. The console is served on the admin server's port.
     */
    private static final List<Rule> RULES = List.of(
            new Rule("auth", "x509", BasicKey.SECURE_CLIENT_PORT.key(), When.SET, NO_AUTH),
            new Rule("auth", "x509", NetworkKey.CLIENT_PORT_UNIFICATION.key(), When.SET, NO_AUTH),
            new Rule("auth", "sasl", SecurityKey.JAAS_LOGIN_CONFIG.key(), When.SET, NO_AUTH),
            new Rule("auth", "sasl", SecurityKey.SESSION_REQUIRE_CLIENT_SASL_AUTH.key(), When.SET, NO_AUTH),
            new Rule(
                    "metrics",
                    "prometheus",
                    MonitoringKey.METRICS_PROVIDER_CLASS_NAME.key(),
                    When.PROMETHEUS_CLASS,
                    "so no metrics are exported"),
            new Rule("metrics", "jmx", "metrics.jmx.enabled", When.ALWAYS, "so there are no JMX beans"),
            new Rule(
                    "management",
                    "admin",
                    MonitoringKey.ADMIN_ENABLE_SERVER.key(),
                    When.TRUE,
                    "so there are no admin commands over HTTP"),
            new Rule(
                    "management",
                    "console",
                    "management.console.enabled",
                    When.ADMIN_SELECTED,
                    "so there is no console"),
            new Rule(
                    "protocol",
                    "keeper",
                    "protocol.keeper.enabled",
                    When.ALWAYS,
                    "so ClickHouse Keeper's operations are not served"));

    private enum When {
        /** The rule applies if the key has a value other than zero or false. */
        SET,
        /** The rule applies if the key is true, explicitly or by default. */
        TRUE,
        PROMETHEUS_CLASS,
        /** The rule always applies, because the plugin evaluates the key itself. */
        ALWAYS,
        ADMIN_SELECTED
    }

    private record Rule(String kind, String id, String key, When when, String consequence) {}

    /**
     * A plugin that a configuration selects without naming its id. A distribution may omit such a plugin.
     *
     * @param kind the plugin's kind, as in {@code plugin.<kind>}
     * @param id the plugin's id
     * @param cause the entry that implies the plugin
     * @param consequence the end of a warning that the plugin is not installed, such as "so there is no console"
     */
    public record Implied(String kind, String id, ConfigEntry cause, String consequence) {}

    private PluginDefaults() {}

    /**
     * Returns the entry {@code plugin.<kind>}. If that key is not set, returns an entry with the key's default value,
     * which may be empty.
     */
    public static ConfigEntry selection(Config config, String kind) {
        String key = "plugin." + kind;
        if (kind.equals("consensus")) {
            return entry(config, key, config.mode() == Mode.QUORUM ? ENSEMBLE_CONSENSUS : STANDALONE_CONSENSUS);
        }
        return entry(config, key, config.text(key).orElse(""));
    }

    /** Returns the plugins that keys other than {@code plugin.<kind>} imply. A plugin may occur more than once. */
    public static List<Implied> implied(Config config) {
        List<Implied> implied = new ArrayList<>();
        for (ConfigEntry entry : config.entries()) {
            String id = SecurityKey.AUTH_PROVIDER.matches(entry.key()) ? AUTH_CLASSES.get(entry.value()) : null;
            if (id != null) {
                implied.add(new Implied("auth", id, entry, NO_AUTH));
            }
        }
        for (Rule rule : RULES) {
            if (applies(rule, config)) {
                implied.add(new Implied(rule.kind(), rule.id(), entry(config, rule.key(), "true"), rule.consequence()));
            }
        }
        return implied;
    }

    /** Returns whether a key other than {@code plugin.<kind>} can imply a plugin. */
    public static boolean canBeImplied(String kind, String id) {
        return (kind.equals("auth") && AUTH_CLASSES.containsValue(id))
                || RULES.stream()
                        .anyMatch(rule -> rule.kind().equals(kind) && rule.id().equals(id));
    }

    private static boolean applies(Rule rule, Config config) {
        ConfigEntry entry = config.entry(rule.key()).orElse(null);
        return switch (rule.when()) {
            case SET -> entry != null && !List.of("0", "false", "").contains(config.meaning(entry));
            case TRUE -> config.flag(rule.key());
            case PROMETHEUS_CLASS ->
                entry != null
                        && entry.value().equals("org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
            case ALWAYS -> true;
            case ADMIN_SELECTED -> MonitoringKey.ADMIN_ENABLE_SERVER.flag(config) || listsAdmin(config);
        };
    }

    private static boolean listsAdmin(Config config) {
        for (String id : selection(config, "management").value().split(",", -1)) {
            if (id.trim().equals("admin")) {
                return true;
            }
        }
        return false;
    }

    private static ConfigEntry entry(Config config, String key, String defaultValue) {
        return config.entry(key).orElse(new ConfigEntry(key, defaultValue, new Origin.Default()));
    }
}
