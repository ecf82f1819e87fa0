package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.SecurityKey;
import io.zookit.kernel.StartException;
import io.zookit.spi.auth.AuthScheme;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Determines the authentication schemes that are required of clients, and checks that they are available. */
final class RequiredSchemes {
    /** The scheme of the identity that a superuser is granted. Clients cannot authenticate with it. */
    private static final String SUPERUSER = "super";

    private RequiredSchemes() {}

    /** Returns the schemes of which a client needs one identity, or an empty set if authentication is optional. */
    static Set<String> accepted(Config config) {
        Set<String> schemes = new TreeSet<>(config.requiredAuthSchemes());
        if (!schemes.isEmpty() && SecurityKey.ENFORCE_AUTH_EXEMPT_SUPERUSER.flag(config)) {
            schemes.add(SUPERUSER);
        }
        return schemes;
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
