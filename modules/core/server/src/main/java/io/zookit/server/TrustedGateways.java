package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.keys.SecurityKey;
import io.zookit.kernel.StartException;
import io.zookit.model.Id;
import io.zookit.pipeline.Additions;
import io.zookit.pipeline.GatewayTrust;
import io.zookit.spi.auth.AuthScheme;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads and validates the keys {@code gateway.trusted.N}. */
final class TrustedGateways {

    /** The schemes that identify a peer before its first frame. */
    private static final Set<String> SCHEMES = Set.of("ip", "x509");

    private TrustedGateways() {}

    static GatewayTrust of(Config config) {
        return new GatewayTrust(
                entries(config).stream().map(TrustedGateways::id).toList(),
                SecurityKey.SSL_CLIENT_AUTH.is(config, "need"));
    }

    /**
     * Validates each entry with its scheme.
     *
     * @throws StartException if an entry could never match
     */
    static void check(Config config, List<AuthScheme> chosen, Additions additions) {
        List<String> errors = new ArrayList<>();
        for (ConfigEntry entry : entries(config)) {
            Id id = id(entry);
            Optional<AuthScheme> scheme = chosen.stream()
                    .filter(each -> each.scheme().equals(id.scheme()))
                    .findFirst();
            if (additions.sessionMoves().isEmpty()) {
                errors.add(
                        entry.shown()
                                + ": this key needs the module session-moves, which this distribution omits. Remove the key, or the line -session-moves from the plugin list.");
            } else if (!SCHEMES.contains(id.scheme())
                    || (scheme.isPresent() && !scheme.get().valid(id.id()))) {
                errors.add(entry.shown()
                        + ": expected one gateway, such as ip:10.0.0.5, ip:10.0.0.0/24 or x509:CN=gateway.");
            } else if (scheme.isEmpty()) {
                errors.add(entry.shown() + ": no selected plugin provides the scheme " + id.scheme()
                        + ". Add it to plugin.auth.");
            }
        }
        if (!errors.isEmpty()) {
            throw new StartException(errors);
        }
    }

    private static List<ConfigEntry> entries(Config config) {
        return config.entries().stream()
                .filter(entry -> SecurityKey.GATEWAY_TRUSTED.matches(entry.key()))
                .toList();
    }

    private static Id id(ConfigEntry entry) {
        String[] parts = entry.value().split(":", 2);
        return new Id(parts[0].strip(), parts.length == 2 ? parts[1].strip() : "");
    }
}
