package io.zookit.config;

import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.DeclaredKey;
import io.zookit.config.keys.Effect;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.KeyProperty;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reports the keys that have no effect, so that none is ignored silently. */
final class UnusedKeys {

    /** An unknown key for a store would leave another store in effect, which may admit other peers. */
    private static final Pattern STORE = Pattern.compile("(?i).*(key|trust)[._-]?store.*");

    /** The keys that enable TLS on a port, also as the settings of a plugin. */
    private static final Pattern TLS =
            Pattern.compile("(?i).*(secureClientPort|portUnification|sslQuorum|forceHttps|httpsPort|client\\.secure)");

    private UnusedKeys() {}

    static List<Problem> find(Collection<ConfigEntry> entries, Set<String> pluginAliases, boolean strict) {
        List<Problem> problems = new ArrayList<>();
        for (ConfigEntry entry : entries) {
            Optional<Key> known = KeyCatalogue.find(entry.key());
            if (isUnknown(entry.key(), pluginAliases)) {
                problems.add(
                        unknown(entry, pluginAliases, strict, entries.stream().anyMatch(UnusedKeys::enablesTls)));
            }
            if (known.isEmpty() || pluginAliases.contains(entry.key())) {
                continue;
            }
            if (isTrue(entry, BasicKey.EMULATE_353_TTL_NODES)
                    && entries.stream().anyMatch(other -> isTrue(other, BasicKey.EXTENDED_TYPES_ENABLED))) {
                problems.add(Problem.error(entry, known.get().reason() + ". Then remove this key."));
            } else if (known.get().effect() == Effect.PLUGIN) {
                problems.add(Problem.note(entry, "has no effect here, because no chosen plugin has this setting."));
            } else if (known.get().effect() == Effect.NONE && !isExpected(entry, known.get())) {
                problems.add(ignored(entry, known.get()));
            }
        }
        return problems;
    }

    static boolean isUnknown(String key, Set<String> pluginAliases) {
        return !pluginAliases.contains(key) && KeyCatalogue.find(key).isEmpty() && !mayBelongToPlugin(key);
    }

    /**
     * Returns whether a key may belong to a plugin. The prefix {@code config.} does not qualify, because all its keys
     * are in the catalog.
     */
    private static boolean mayBelongToPlugin(String key) {
        return KeyCatalogue.isOwn(key) && !key.startsWith("config.");
    }

    /** Returns whether an entry is a system property intended for a client or a start script in the same process. */
    private static boolean isExpected(ConfigEntry entry, Key key) {
        return entry.origin() instanceof Origin.SystemProperty && KeyCatalogue.isForeign(key);
    }

    private static Problem ignored(ConfigEntry entry, Key key) {
        String text = "accepted, has no effect here, because " + key.reason() + ".";
        boolean hasConsequences =
                key.has(KeyProperty.CONSEQUENTIAL) && !entry.value().equalsIgnoreCase(key.defaultValue());
        return hasConsequences ? Problem.warning(entry, text) : Problem.note(entry, text);
    }

    private static Problem unknown(ConfigEntry entry, Set<String> pluginAliases, boolean strict, boolean hasTls) {
        List<String> names = new ArrayList<>(KeyCatalogue.names());
        names.addAll(pluginAliases);
        String suggestion = SyntaxHint.inKey(entry.key())
                .map(cause -> " " + cause)
                .orElseGet(() -> NearestName.question(entry.key(), names));
        String unprefixed = entry.key().startsWith("zookeeper.") ? entry.key().substring("zookeeper.".length()) : "";
        if (names.contains(unprefixed)) {
            suggestion = " Here it is written " + unprefixed + ".";
        }
        Optional<String> nearest = NearestName.of(entry.key(), names);

        // A client in the same process may read such a property.
        boolean isForClient =
                entry.origin() instanceof Origin.SystemProperty && entry.key().equals("ssl.keyStore.keyLocation");
        boolean resemblesStoreKey =
                hasTls && STORE.matcher(entry.key() + " " + nearest.orElse("")).matches();
        if (resemblesStoreKey && !entry.value().isEmpty() && !isForClient) {
            return Problem.error(
                    entry,
                    "unknown key for a key store or trust store."
                            + (suggestion.isEmpty() ? " Correct or remove it." : suggestion));
        }
        return strict
                ? Problem.error(
                        entry,
                        "unknown key."
                                + (suggestion.isEmpty() ? " Remove it, or set config.strict=false." : suggestion))
                : Problem.warning(entry, "unknown key, ignored." + suggestion);
    }

    private static boolean isTrue(ConfigEntry entry, DeclaredKey key) {
        return key.matches(entry.key()) && entry.value().equalsIgnoreCase("true");
    }

    private static boolean enablesTls(ConfigEntry entry) {
        return TLS.matcher(entry.key()).matches()
                && !List.of("", "0", "-1", "false").contains(entry.value().toLowerCase(Locale.ROOT));
    }
}
