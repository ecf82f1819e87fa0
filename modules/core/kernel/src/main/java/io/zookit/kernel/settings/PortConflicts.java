package io.zookit.kernel.settings;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.DeclaredKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.config.keys.ValueText;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.PluginKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Finds two listeners of one server that are configured for the same port. Host names are not resolved, and no port is opened. */
public final class PortConflicts {
    private static final String ANY = Config.ALL_ADDRESSES;
    private static final Set<String> WILDCARDS = Set.of(ANY, "::", "[::]", "0:0:0:0:0:0:0:0");
    private static final PluginName ADMIN = new PluginName(PluginKind.MANAGEMENT, "admin");
    private static final int DEFAULT_METRICS_PORT = 7000;

    /**
     * A configured listener.
     *
     * @param source names the listener and the setting in messages
     * @param required whether the server stops if it cannot open the port
     */
    private record Listener(String source, String host, long port, boolean required) {
        boolean overlaps(Listener other) {
            return port > 0
                    && port == other.port
                    && (WILDCARDS.contains(host)
                            || WILDCARDS.contains(other.host)
                            || normalized(host).equals(normalized(other.host)));
        }

        private static String normalized(String host) {
            return host.equalsIgnoreCase("localhost") ? "127.0.0.1" : host.toLowerCase(Locale.ROOT);
        }
    }

    private final Config config;
    private final List<Listener> listeners = new ArrayList<>();

    private PortConflicts(Config config) {
        this.config = config;
    }

    /**
     * Adds a problem for each conflict.
     *
     * @param plugins the chosen plugins that are installed
     */
    public static void check(Config config, List<PluginName> plugins, List<Problem> problems) {
        if (!Problem.errorsOf(config.problems()).isEmpty()) {
            // Skip the check if the configuration already has errors. Conflicts within the server lines are among those
            // errors, and invalid ports have been replaced by defaults, which could produce false conflicts.
            return;
        }
        PortConflicts conflicts = new PortConflicts(config);
        conflicts.addClientPorts();
        conflicts.addEnsemblePorts();
        if (plugins.contains(ADMIN)) {
            conflicts.addAdminPort();
        }
        if (plugins.contains(new PluginName(PluginKind.METRICS, "prometheus"))) {
            conflicts.addMetricsPorts();
        }
        conflicts.report(problems);
    }

    private void addClientPorts() {
        listeners.add(new Listener(
                source("the client port", config.entry(BasicKey.CLIENT_PORT.key()), "this server's server.N entry"),
                config.clientPortAddress().orElse(ANY),
                config.clientPort().orElse(0),
                true));
        listeners.add(new Listener(
                source(
                        "the secure client port",
                        config.entry(BasicKey.SECURE_CLIENT_PORT.key()),
                        BasicKey.SECURE_CLIENT_PORT.key()),
                config.secureClientPortAddress().orElse(ANY),
                config.secureClientPort().orElse(0),
                true));
    }

    private void addEnsemblePorts() {
        Ensemble.Member own = config.ensemble().members().get(config.serverId().orElse(-1));
        if (config.mode() != Mode.QUORUM || own == null) {
            return;
        }
        boolean allAddresses = EnsembleKey.QUORUM_LISTEN_ON_ALL_IPS.flag(config);
        // Several addresses of one server may have the same ports, so only the first one is compared.
        Ensemble.Address address = own.addresses().get(0);
        String host = allAddresses ? ANY : address.host();
        String line = " (" + own.entry().shown() + ")";
        listeners.add(new Listener("the quorum port" + line, host, address.quorumPort(), true));
        listeners.add(new Listener("the election port" + line, host, address.electionPort(), true));
    }

    private void addAdminPort() {
        DeclaredKey port = MonitoringKey.ADMIN_SERVER_PORT;
        listeners.add(new Listener(
                source("the admin port", config.entry(port.key()), "the default of admin.serverPort"),
                config.adminHost(),
                number(port.text(config).orElse("")),
                false));
    }

    private void addMetricsPorts() {
        String host = MonitoringKey.METRICS_PROVIDER_HTTP_HOST.text(config).orElse("");
        Optional<ConfigEntry> plain = config.entry(MonitoringKey.METRICS_PROVIDER_HTTP_PORT.key());
        Optional<ConfigEntry> secure = config.entry(MonitoringKey.METRICS_PROVIDER_HTTPS_PORT.key());
        long securePort = secure.map(entry -> number(entry.value())).orElse(0L);
        long plainPort = plain.map(entry -> number(entry.value())).orElse(secure.isEmpty() ? DEFAULT_METRICS_PORT : 0L);
        listeners.add(new Listener(
                source("the metrics port", plain, "the default of metricsProvider.httpPort"), host, plainPort, false));
        // One port may serve both HTTP and HTTPS.
        if (securePort != plainPort) {
            listeners.add(new Listener(source("the secure metrics port", secure, ""), host, securePort, false));
        }
    }

    private void report(List<Problem> problems) {
        for (int i = 0; i < listeners.size(); i++) {
            Listener one = listeners.get(i);
            for (Listener other : listeners.subList(i + 1, listeners.size())) {
                if (one.overlaps(other)) {
                    String message = "port " + one.port() + " is used twice: as " + one.source() + " and as "
                            + other.source() + ". Change one of them.";
                    problems.add(
                            one.required() || other.required() ? Problem.error(message) : Problem.warning(message));
                }
            }
        }
    }

    private static long number(String text) {
        return ValueText.number(text).orElse(0);
    }

    private static String source(String listener, Optional<ConfigEntry> entry, String otherwise) {
        return listener + " (" + (entry.isPresent() ? entry.get().shown() : otherwise) + ")";
    }
}
