package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.SecurityKey;
import io.zookit.kernel.StartException;
import io.zookit.pipeline.limits.RequiredCredentials;
import io.zookit.pipeline.limits.RequiredCredentials.Certificate;
import io.zookit.spi.auth.AuthScheme;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Derives the {@link RequiredCredentials} from the configuration, and checks that their schemes are available. */
final class RequiredSchemes {
    /** The scheme of the identity that a superuser is granted. Clients cannot authenticate with it. */
    private static final String SUPERUSER = "super";

    private RequiredSchemes() {}

    /** Returns what the client ports accept as credentials. */
    static RequiredCredentials accepted(Config config) {
        Set<String> schemes = new TreeSet<>(config.requiredAuthSchemes());
        if (!schemes.isEmpty() && SecurityKey.ENFORCE_AUTH_EXEMPT_SUPERUSER.flag(config)) {
            schemes.add(SUPERUSER);
        }
        return new RequiredCredentials(Collections.unmodifiableSet(schemes), certificate(config));
    }

    private static Certificate certificate(Config config) {
        if (config.secureClientPort().isEmpty() || !SecurityKey.SSL_CLIENT_AUTH.is(config, "need")) {
            return Certificate.OPTIONAL;
        }
        if (config.clientPort().isEmpty()) {
            return Certificate.ALL_CLIENTS;
        }
        return config.clientPortAddress().filter(RequiredSchemes::isLoopback).isPresent()
                ? Certificate.REMOTE_CLIENTS
                : Certificate.OPTIONAL;
    }

    /** Resolves no name, so that the result does not depend on DNS. */
    private static boolean isLoopback(String host) {
        try {
            return InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException isName) {
            return host.equalsIgnoreCase("localhost");
        }
    }

    /**
     * Rejects a configuration under which no client could ever authenticate.
     *
     * @throws StartException if no selected plugin provides a required scheme
     */
    static void check(Config config, List<AuthScheme> chosen) {
        List<String> names = chosen.stream().map(AuthScheme::scheme).toList();
        List<String> missing = config.requiredAuthSchemes().stream()
                .filter(scheme -> !names.contains(scheme))
                .map(scheme -> "clients must authenticate with the scheme " + scheme
                        + " (enforce.auth.schemes, sessionRequireClientSASLAuth), but no selected plugin provides it; available: "
                        + String.join(", ", names)
                        + ". Add a plugin for the scheme to plugin.auth, or remove the requirement.")
                .toList();
        if (!missing.isEmpty()) {
            throw new StartException(missing);
        }
    }
}
