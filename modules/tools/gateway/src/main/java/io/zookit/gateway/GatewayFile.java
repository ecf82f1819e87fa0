package io.zookit.gateway;

import io.zookit.client.SecureSockets;
import io.zookit.config.ConfigEntry;
import io.zookit.config.NearestName;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.config.PropertiesFile;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.NetworkKey;
import io.zookit.config.keys.SecurityKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of {@code --config}. It has a server's keys for the listeners, and a client's keys for the connections to
 * members. An unknown key is an error, because it may be a misspelled security setting. Immutable.
 */
final class GatewayFile {
    static final GatewayFile NONE = new GatewayFile(Map.of());

    private static final Logger LOG = LoggerFactory.getLogger(GatewayFile.class);
    private static final String CLIENT_PREFIX = "zookeeper.";
    private static final String CLIENT_TLS_PREFIX = "zookeeper.ssl.";
    private static final String SECURE = "zookeeper.client.secure";
    private static final Pattern LISTENER_KEY = Pattern.compile(
            "secureClientPort|jute.maxbuffer|client\\.(portUnification|certReload)|(ssl|metricsProvider)\\.(?!quorum).+");
    /** The keys that ZooKeeper's client reads, besides those of TLS and those that only clients read. */
    private static final List<String> OTHER_CLIENT_KEYS = List.of(
            "zookeeper.kinit",
            "zookeeper.fips-mode",
            "zookeeper.client.certReload",
            "zookeeper.authProvider.x509",
            SecurityKey.JAAS_LOGIN_CONFIG.key(),
            "sun.security.jgss.native");

    private final Map<String, ConfigEntry> entries;

    private GatewayFile(Map<String, ConfigEntry> entries) {
        this.entries = entries;
    }

    /**
     * Reads and validates a file, and logs its warnings.
     *
     * @throws IllegalArgumentException if it is invalid; the message has all errors, each with its line
     */
    static GatewayFile read(Path path) {
        List<Problem> problems = new ArrayList<>();
        GatewayFile file = new GatewayFile(PropertiesFile.read(path, problems));
        file.checkKeys(problems);
        if (Problem.errorsOf(problems).isEmpty()) {
            file.checkTls(problems);
        }
        List<String> errors = Problem.errorsOf(problems);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
        for (Problem problem : problems) {
            if (problem.severity() == Problem.Severity.WARNING) {
                LOG.warn("{}", problem.message());
            } else {
                LOG.info("{}", problem.message());
            }
        }
        return file;
    }

    private void checkKeys(List<Problem> problems) {
        Set<String> ignored = Stream.concat(
                        KeyCatalogue.clientNames().stream().map(CLIENT_PREFIX::concat), OTHER_CLIENT_KEYS.stream())
                .filter(key -> !key.equals(SECURE))
                .collect(Collectors.toSet());
        List<String> known = new ArrayList<>(ignored);
        known.add(SECURE);
        KeyCatalogue.names().stream().filter(LISTENER_KEY.asMatchPredicate()).forEach(key -> {
            // Each separate store applies to only one side of the gateway.
            if (!key.startsWith("ssl.client.keyStore.")) {
                known.add(key);
            }
            if (key.startsWith("ssl.") && !key.startsWith("ssl.server.trustStore.")) {
                known.add(CLIENT_PREFIX + key);
            }
        });
        for (ConfigEntry entry : entries.values()) {
            String key = entry.key();
            if (ignored.contains(key)) {
                problems.add(Problem.note(entry, "has no effect in a gateway."));
            } else if (!known.contains(key)) {
                problems.add(Problem.error(entry, "this is not a gateway key." + NearestName.question(key, known)));
            }
        }
    }

    private void checkTls(List<Problem> problems) {
        ConfigEntry secure = entries.get(SECURE);
        if (secure != null && !secure.value().matches("(?i)true|false")) {
            problems.add(Problem.error(secure, "expected true or false."));
        } else if (!usesTlsToMembers()) {
            reject(
                    key -> key.startsWith(CLIENT_TLS_PREFIX),
                    "the zookeeper.ssl keys need " + SECURE + "=true.",
                    problems);
        }
        reject(
                (CLIENT_TLS_PREFIX + "context.supplier.class")::equals,
                "a gateway cannot use this class. Set the key store and the trust store instead.",
                problems);
        if (!has(BasicKey.SECURE_CLIENT_PORT.key()) && !has(NetworkKey.CLIENT_PORT_UNIFICATION.key())) {
            reject(
                    key -> key.startsWith("ssl."),
                    "the ssl keys need secureClientPort. The keys for TLS to members start with zookeeper.ssl.",
                    problems);
        }
    }

    /** Adds an error for the first matching entry, if there is one. */
    private void reject(Predicate<String> keys, String reason, List<Problem> problems) {
        entries.values().stream()
                .filter(entry -> keys.test(entry.key()))
                .findFirst()
                .ifPresent(entry -> problems.add(Problem.error(entry, reason)));
    }

    boolean has(String key) {
        return entries.containsKey(key);
    }

    /** Returns the entries for the listeners and the plugins. */
    List<ConfigEntry> listenerEntries() {
        return entries.values().stream()
                .filter(entry -> LISTENER_KEY.matcher(entry.key()).matches())
                .toList();
    }

    private boolean usesTlsToMembers() {
        return isTrue(SECURE);
    }

    boolean isTrue(String key) {
        ConfigEntry entry = entries.get(key);
        return entry != null && Boolean.parseBoolean(entry.value());
    }

    /**
     * Loads the TLS settings for member connections, or returns {@code null} for plaintext.
     *
     * @throws IllegalArgumentException if a setting, or a file that it names, is invalid
     */
    @Nullable
    SecureSockets memberTls() {
        if (!usesTlsToMembers()) {
            return null;
        }
        Map<String, String> properties = new HashMap<>();
        entries.forEach((key, entry) -> properties.put(key, entry.value()));
        try {
            return SecureSockets.of(properties);
        } catch (IllegalArgumentException invalid) {
            // The message starts with the key.
            String message = String.valueOf(invalid.getMessage());
            ConfigEntry entry = entries.get(message.split("[=:]", 2)[0]);
            throw entry != null && entry.origin() instanceof Origin.FileLine at
                    ? new IllegalArgumentException(at.file() + ":" + at.line() + " " + message, invalid)
                    : invalid;
        }
    }
}
