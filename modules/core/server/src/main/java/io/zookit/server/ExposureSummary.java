package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the one-line security exposure summary that is logged at every startup. It lists what anyone with network
 * access to the server can do.
 */
final class ExposureSummary {
    private static final String OPEN = "Unprotected access to this server: ";
    private static final String PAGE = " (see docs/operate/security.md to restrict access)";
    private static final String CLOSED = "There is no unprotected access from other hosts";

    private ExposureSummary() {}

    /**
     * Returns the summary.
     *
     * @param clients the address on which the server accepts clients
     */
    static String text(Config config, InetSocketAddress clients) {
        List<String> open = new ArrayList<>();
        boolean reachable = !clients.getAddress().isLoopbackAddress();
        boolean byTlsAlone = config.secureClientPort().isPresent()
                && config.clientPort().isEmpty()
                && config.clientPortAddress().isEmpty();
        if (reachable && !byTlsAlone) {
            open.add("clients connect without TLS");
        }
        if (reachable
                && config.requiredAuthSchemes().isEmpty()
                && !(byTlsAlone && showsCertificates(config, "ssl.clientAuth"))) {
            open.add("clients need not authenticate");
        }
        if (reachable && config.skipAcl()) {
            open.add("no ACL is checked");
        }
        boolean member = config.mode() == Mode.QUORUM && !isOn(config, "quorum.auth.serverRequireSasl");
        boolean byTls = isOn(config, "sslQuorum") && !isOn(config, "portUnification");
        if (member && !(byTls && showsCertificates(config, "ssl.quorum.clientAuth"))) {
            open.add("servers that are not members can join the ensemble");
        }
        return open.isEmpty() ? CLOSED : OPEN + String.join(", ", open) + PAGE;
    }

    static boolean showsCertificates(Config config, String key) {
        return config.text(key).map("need"::equalsIgnoreCase).orElse(true);
    }

    private static boolean isOn(Config config, String key) {
        return config.entry(key)
                .filter(entry -> config.meaning(entry).equals("true"))
                .isPresent();
    }
}
