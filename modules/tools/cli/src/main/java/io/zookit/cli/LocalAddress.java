package io.zookit.cli;

import io.zookit.backup.Connection;
import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import java.util.Map;
import java.util.Optional;

/** Finds the address at which a tool reaches the server of a configuration file on the same machine. */
final class LocalAddress {
    private LocalAddress() {}

    /** Returns the plaintext client port, if there is one. */
    static Optional<String> plaintext(Config config) {
        Ensemble.ClientAddress address = config.clientAddress(config.serverId().orElse(0));
        return address.port() == 0
                ? Optional.empty()
                : Optional.of(format(isWildcard(address.host()) ? "localhost" : address.host(), address.port()));
    }

    /** Returns the TLS client port, if there is one and the client properties enable TLS. */
    static Optional<String> secure(Config config, Map<String, String> properties) {
        if (!Connection.isSecure(properties) || config.secureClientPort().isEmpty()) {
            return Optional.empty();
        }
        // A member's certificate names the host of its server line, and rarely localhost.
        String host = config.secureClientPortAddress()
                .or(() -> Optional.ofNullable(config.ensemble()
                                .members()
                                .get(config.serverId().orElse(0)))
                        .map(member -> member.addresses().get(0).host()))
                .filter(name -> !isWildcard(name))
                .orElse("localhost");
        return Optional.of(format(host, config.secureClientPort().getAsInt()));
    }

    private static boolean isWildcard(String host) {
        return host.matches("[0.:\\[\\]]+");
    }

    private static String format(String host, int port) {
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    }
}
