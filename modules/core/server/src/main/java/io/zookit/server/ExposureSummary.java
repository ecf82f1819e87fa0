package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.keys.PeerSecurityKey;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the one-line security exposure summary that is logged at every startup. It lists what anyone with network
 * access to the server can do.
 */
final class ExposureSummary {
    private static final String OPEN = "Unprotected access to this server: ";
    private static final String DOCUMENTATION_HINT = " (see docs/operate/security.md to restrict access)";
    private static final String CLOSED = "There is no unprotected access from other hosts";

    private ExposureSummary() {}

    /**
     * Returns the summary.
     *
     * @param clients the address on which the server accepts clients; unresolved if it has none
     */
    static String text(Config config, InetSocketAddress clients) {
        List<String> open = new ArrayList<>();
        boolean reachable = !clients.isUnresolved() && !clients.getAddress().isLoopbackAddress();
        boolean isTlsOnly = config.secureClientPort().isPresent()
                && config.clientPort().isEmpty()
                && config.clientPortAddress().isEmpty();
        if (reachable && !isTlsOnly) {
            open.add("clients connect without TLS");
        }
        if (reachable && !RequiredSchemes.accepted(config).isEnforced()) {
            open.add("clients need not authenticate");
        }
        if (reachable && config.skipAcl()) {
            open.add("no ACL is checked");
        }
        if (admitsAnonymousPeers(config)) {
            open.add("other servers need no certificate or login");
        }
        return open.isEmpty() ? CLOSED : OPEN + String.join(", ", open) + DOCUMENTATION_HINT;
    }

    /** Returns whether the server is a member that requires neither TLS certificates nor SASL of the others. */
    static boolean admitsAnonymousPeers(Config config) {
        boolean needsTls = PeerSecurityKey.SSL_QUORUM.flag(config) && !PeerSecurityKey.PORT_UNIFICATION.flag(config);
        return config.mode() == Mode.QUORUM
                && !PeerSecurityKey.QUORUM_AUTH_SERVER_REQUIRE_SASL.flag(config)
                && !(needsTls && PeerSecurityKey.SSL_QUORUM_CLIENT_AUTH.is(config, "need"));
    }
}
