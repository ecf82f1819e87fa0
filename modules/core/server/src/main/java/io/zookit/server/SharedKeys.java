package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.kernel.Plugins;
import io.zookit.session.SessionPasswords;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** The keys whose values must be equal on all members, because a client's result would otherwise depend on its member. */
final class SharedKeys {
    private static final List<String> SWITCHES = List.of(
            "extendedTypesEnabled",
            "localSessionsEnabled",
            "localSessionsUpgradingEnabled",
            "reconfigEnabled",
            "skipACL");

    private static final String DIGEST_ALGORITHM = "DigestAuthenticationProvider.digestAlg";

    private SharedKeys() {}

    /** Returns the values that this server uses and accepts. A secret appears only as a fingerprint. */
    static Map<String, List<String>> of(Config config, Plugins plugins, SessionPasswords passwords) {
        if (config.mode() != Mode.QUORUM || config.flag("shadow.enabled")) {
            return Map.of();
        }
        Map<String, List<String>> values = new HashMap<>();
        SWITCHES.forEach(key -> values.put(key, List.of(Boolean.toString(config.flag(key)))));
        values.put("jute.maxbuffer", List.of(Integer.toString(config.juteMaxBufferBytes())));
        String algorithm = config.text("auth.digest.algorithm")
                .or(() -> config.text(DIGEST_ALGORITHM))
                .orElse("");
        values.put(DIGEST_ALGORITHM, List.of(algorithm.toUpperCase(Locale.ROOT).replace("-", "")));
        values.put("enforce.auth.schemes", set(config.requiredAuthSchemes()));
        values.put("plugin.authorization", set(plugins.authorizers().keySet()));
        values.put("session.secretFile", passwords.fingerprints());
        return values;
    }

    private static List<String> set(Collection<String> names) {
        return List.of("[" + String.join(",", new TreeSet<>(names)) + "]");
    }
}
