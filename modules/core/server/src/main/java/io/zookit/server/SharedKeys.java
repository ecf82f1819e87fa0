package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.KeyProperty;
import io.zookit.config.keys.SecurityKey;
import io.zookit.config.keys.ValueText;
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

/** Computes the values of the {@linkplain KeyProperty#SHARED shared} keys, which members compare. */
final class SharedKeys {

    /** The limit of a member attribute. */
    private static final int VALUE_CHARS_MAX = 256;

    private SharedKeys() {}

    /** Returns the values that this server uses and accepts. A secret appears only as a fingerprint. */
    static Map<String, List<String>> of(Config config, Plugins plugins, SessionPasswords passwords) {
        if (config.mode() != Mode.QUORUM || EnsembleKey.SHADOW_ENABLED.flag(config)) {
            return Map.of();
        }
        Map<String, List<String>> values = new HashMap<>();
        values.put(BasicKey.JUTE_MAX_BUFFER.key(), List.of(Integer.toString(config.juteMaxBufferBytes())));
        String algorithm = SecurityKey.DIGEST_AUTH_ALGORITHM.text(config).orElse("");
        values.put(
                SecurityKey.DIGEST_AUTH_ALGORITHM.key(),
                List.of(algorithm.toUpperCase(Locale.ROOT).replace("-", "")));
        values.put(SecurityKey.ENFORCE_AUTH_SCHEMES.key(), set(config.requiredAuthSchemes()));
        // ACLs and clients name a scheme, whichever plugin provides it.
        List<String> schemes =
                plugins.authSchemes().stream().map(AuthScheme::scheme).toList();
        values.put(BasicKey.PLUGIN_AUTH.key(), set(enabledSchemes(config, schemes)));
        values.put(
                BasicKey.PLUGIN_AUTHORIZATION.key(), set(plugins.authorizers().keySet()));
        values.put(BasicKey.PLUGIN_PROTOCOL.key(), set(enabledProtocols(config, plugins)));
        values.put(SecurityKey.SESSION_SECRET_FILE.key(), passwords.fingerprints());
        // The remaining shared keys are booleans.
        for (Key shared : KeyCatalogue.with(KeyProperty.SHARED)) {
            values.computeIfAbsent(shared.name(), key -> List.of(Boolean.toString(config.flag(key))));
        }
        return values;
    }

    /**
     * Returns the authentication schemes, without {@code digest} if it is disabled. The digest plugin also provides its scheme while it is disabled,
     * and then denies every login.
     */
    static List<String> enabledSchemes(Config config, List<String> schemes) {
        boolean hasDigest = SecurityKey.DIGEST_AUTH_ENABLED.flag(config);
        return schemes.stream()
                .filter(scheme -> hasDigest || !scheme.equals("digest"))
                .toList();
    }

    /**
     * Returns the ids of the protocol plugins that are enabled. A plugin such as {@code keeper} is always selected, and its setting {@code enabled}
     * turns it off.
     */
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
