package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.ValueText;
import io.zookit.kernel.Plugins;
import io.zookit.session.SessionPasswords;
import io.zookit.spi.PluginKind;
import io.zookit.spi.auth.AuthScheme;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.zip.CRC32;

/** The keys whose values must be equal on all members, because a client's result would otherwise depend on its member. */
final class SharedKeys {
    private static final List<String> SWITCHES = List.of(
            "extendedTypesEnabled",
            "localSessionsEnabled",
            "localSessionsUpgradingEnabled",
            "reconfigEnabled",
            "skipACL");

    private static final String DIGEST_ALGORITHM = "DigestAuthenticationProvider.digestAlg";

    /** The limit of a member attribute. */
    private static final int VALUE_CHARS_MAX = 256;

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
        // ACLs and clients name a scheme, whichever plugin provides it.
        List<String> schemes =
                plugins.authSchemes().stream().map(AuthScheme::scheme).toList();
        values.put("plugin.auth", set(enabledSchemes(config, schemes)));
        values.put("plugin.authorization", set(plugins.authorizers().keySet()));
        values.put("plugin.protocol", set(enabledProtocols(config, plugins)));
        values.put("session.secretFile", passwords.fingerprints());
        return values;
    }

    /** The digest plugin also provides its scheme while it is disabled, and then denies every login. */
    static List<String> enabledSchemes(Config config, List<String> schemes) {
        boolean hasDigest = config.text("auth.digest.enabled")
                .or(() -> config.entry("DigestAuthenticationProvider.enabled").map(config::meaning))
                .flatMap(ValueText::flag)
                .orElse(true);
        return schemes.stream()
                .filter(scheme -> hasDigest || !scheme.equals("digest"))
                .toList();
    }

    /** A plugin such as {@code keeper} is always selected, and its setting {@code enabled} turns it off. */
    private static List<String> enabledProtocols(Config config, Plugins plugins) {
        return plugins.versions(PluginKind.PROTOCOL).keySet().stream()
                .filter(id -> config.text("protocol." + id + ".enabled")
                        .flatMap(ValueText::flag)
                        .orElse(true))
                .toList();
    }

    /** Returns a checksum if the names have a space or are too long, because members could not exchange them. */
    static List<String> set(Collection<String> names) {
        String text = "[" + String.join(",", new TreeSet<>(names)) + "]";
        if (text.length() <= VALUE_CHARS_MAX && !text.contains(" ")) {
            return List.of(text);
        }
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return List.of(Long.toHexString(checksum.getValue()));
    }
}
