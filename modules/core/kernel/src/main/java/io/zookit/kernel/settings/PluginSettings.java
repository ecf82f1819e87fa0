package io.zookit.kernel.settings;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.config.keys.Effect;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.ValueForm;
import io.zookit.config.keys.ValueText;
import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of one plugin, each with its origin. The values are immutable and may be read by any thread. */
public final class PluginSettings implements Settings {
    private final DiscoveredPlugin owner;
    private final PluginName plugin;
    private final Map<String, ConfigEntry> values = new LinkedHashMap<>();
    private final Config config;
    private final List<Problem> problems;
    /** The first key of each setting, by name. */
    private final Map<String, String> declared = new HashMap<>();

    private final ConfPaths paths;
    private final List<Setting> publicSettings = new ArrayList<>();

    /**
     * Resolves each declared setting from the key {@code <kind>.<id>.<name>}, then from its aliases, then from its
     * default. A standard setting has only its standard key.
     *
     * @param problems receives a warning if two keys give a setting different values, or if a value is clamped
     */
    public PluginSettings(DiscoveredPlugin owner, List<Setting> settings, Config config, List<Problem> problems) {
        this(owner, settings, config, problems, new ConfPaths(config));
    }

    private PluginSettings(
            DiscoveredPlugin owner, List<Setting> settings, Config config, List<Problem> problems, ConfPaths paths) {
        this.owner = owner;
        this.plugin = owner.name();
        this.paths = paths;
        this.config = config;
        this.problems = problems;
        for (Setting setting : settings) {
            declared.put(setting.name(), keysOf(setting).get(0));
            if (isPublic(setting)) {
                publicSettings.add(setting);
            }
            ConfigEntry found = configuredEntry(setting);
            if (found != null) {
                values.put(setting.name(), found);
            } else if (setting.defaultValue() != null) {
                values.put(
                        setting.name(),
                        new ConfigEntry(keyOf(setting.name()), setting.defaultValue(), new Origin.Default()));
            }
        }
        values.replaceAll((name, entry) -> withResolvedPath(entry));
    }

    /** Returns the entry for the first key of a setting that is set, and warns about later keys with other values. */
    private @Nullable ConfigEntry configuredEntry(Setting setting) {
        ConfigEntry found = null;
        for (String key : keysOf(setting)) {
            ConfigEntry entry = entry(config, key).orElse(null);
            if (found == null) {
                found = entry;
            } else if (entry != null && !entry.value().equals(found.value())) {
                problems.add(Problem.warning(
                        shown(entry) + ": means the same as " + shown(found) + ", which wins. Remove one."));
            }
        }
        return found;
    }

    /** Returns the plugin that declares these settings. */
    public DiscoveredPlugin owner() {
        return owner;
    }

    /** Returns the settings of the same plugin in a reloaded configuration, whose problems the server has already reported. */
    public PluginSettings reloaded(List<Setting> settings, Config changed) {
        return new PluginSettings(owner, settings, changed, new ArrayList<>(), paths);
    }

    /**
     * Resolves a relative path to the installation's file if the working directory lacks it. A path in a standard key is always relative to the
     * working directory, as in ZooKeeper.
     */
    private ConfigEntry withResolvedPath(ConfigEntry entry) {
        String resolved = paths.resolve(entry.value());
        if (resolved.equals(entry.value()) || KeyCatalogue.find(entry.key()).isPresent()) {
            return entry;
        }
        problems.add(new Problem(
                Problem.Severity.NOTE,
                shown(entry) + ": not in the working directory; using the installation's file."));
        return new ConfigEntry(entry.key(), resolved, entry.origin());
    }

    /** Returns whether the value of a setting may be shown. A setting with a standard key as an alias is as public as that key. */
    private boolean isPublic(Setting setting) {
        for (String alias : setting.aliases()) {
            if (ConfigEntry.isPublicKey(alias)) {
                return true;
            }
        }
        try {
            return owner.provider().isPublicSetting(setting.name());
        } catch (RuntimeException | LinkageError broken) {
            problems.add(
                    Problem.error(owner.place() + ": the plugin " + plugin + " failed in isPublicSetting: " + broken));
            return false;
        }
    }

    /** Returns whether a configuration key sets a setting whose value may be shown. */
    public boolean isPublicKey(String key) {
        return reads(publicSettings, key);
    }

    private String shown(ConfigEntry entry) {
        return entry.shown(isPublicKey(entry.key()));
    }

    /**
     * Returns the entry for a key. If the key is a pattern, {@code name.N} (any number) or {@code name.*} (any suffix),
     * the entry's value holds one {@code key=value} line for each matching key.
     */
    private static Optional<ConfigEntry> entry(Config config, String key) {
        if (!isPattern(key)) {
            return config.entry(key);
        }
        List<ConfigEntry> matches = matchingEntries(config, key);
        if (matches.isEmpty()) {
            return Optional.empty();
        }
        String lines =
                matches.stream().map(entry -> entry.key() + "=" + entry.value()).collect(Collectors.joining("\n"));
        return Optional.of(new ConfigEntry(key, lines, matches.get(0).origin()));
    }

    private static List<ConfigEntry> matchingEntries(Config config, String pattern) {
        return config.entries().stream()
                .filter(entry -> matches(pattern, entry.key()))
                .toList();
    }

    private List<String> keysOf(Setting setting) {
        return setting.isStandard()
                ? setting.aliases()
                : Stream.concat(Stream.of(plugin.key(setting.name())), setting.aliases().stream())
                        .toList();
    }

    /** Returns whether a configuration key sets one of the given settings of this plugin. */
    public boolean reads(List<Setting> settings, String key) {
        return settings.stream().flatMap(setting -> keysOf(setting).stream()).anyMatch(own -> matches(own, key));
    }

    private static boolean isPattern(String key) {
        return key.endsWith(".N") || key.endsWith(".*");
    }

    private static boolean matches(String pattern, String key) {
        if (!isPattern(pattern)) {
            return pattern.equals(key);
        }
        String prefix = pattern.substring(0, pattern.length() - 1);
        return key.startsWith(prefix)
                && key.substring(prefix.length()).matches(pattern.endsWith("N") ? "[0-9]+" : ".+");
    }

    private String keyOf(String name) {
        return declared.getOrDefault(name, plugin.key(name));
    }

    /** Returns each setting that has a value. A default is listed under the setting's standard key, if it has one. */
    public List<ConfigEntry> effective(List<Setting> settings) {
        List<ConfigEntry> effective = new ArrayList<>();
        for (Setting setting : settings) {
            ConfigEntry entry = values.get(setting.name());
            if (entry == null || entry.value().isEmpty()) {
                continue;
            }
            if (isPattern(entry.key())) {
                effective.addAll(matchingEntries(config, entry.key()));
            } else if (entry.origin() instanceof Origin.Default) {
                String key = setting.aliases().stream().findFirst().orElse(entry.key());
                effective.add(new ConfigEntry(key, entry.value(), entry.origin()));
            } else {
                effective.add(new ConfigEntry(entry.key(), config.meaning(entry), entry.origin()));
            }
        }
        return effective;
    }

    @Override
    public Optional<String> text(String name) {
        if (!declared.containsKey(name)) {
            throw new IllegalArgumentException("the plugin " + plugin + " does not declare the setting " + name);
        }
        return Optional.ofNullable(values.get(name)).map(this::textOf);
    }

    /** Returns numbers and booleans as written, and other values of standard keys as ZooKeeper interprets them. */
    private String textOf(ConfigEntry entry) {
        Key key = KeyCatalogue.find(entry.key()).orElse(null);
        return key != null && key.form().kind() == ValueForm.Kind.TEXT ? config.meaning(entry) : entry.value();
    }

    @Override
    public long number(String name, long min, long max) {
        OptionalLong number = ValueText.number(valueOf(name));
        if (number.isEmpty()) {
            throw invalid(name, ValueText.expectedNumber(min, max, ""));
        }
        long clamped = Math.max(min, Math.min(max, number.getAsLong()));
        if (clamped != number.getAsLong()) {
            ConfigEntry entry = values.get(name);
            if (entry == null || !hasStandardKey(entry)) {
                throw invalid(name, ValueText.expectedNumber(min, max, ""));
            }
            problems.add(
                    Problem.warning(entry, "is treated as " + clamped + ": " + ValueText.expectedNumber(min, max, "")));
        }
        return clamped;
    }

    /**
     * Returns whether an entry uses a standard ZooKeeper key. Apache ZooKeeper accepts any number for such a key, so a
     * value outside the plugin's bounds must not fail startup.
     */
    private static boolean hasStandardKey(ConfigEntry entry) {
        return KeyCatalogue.find(entry.key())
                .filter(key -> !key.isOurs() && key.effect() == Effect.PLUGIN)
                .isPresent();
    }

    @Override
    public boolean flag(String name) {
        return ValueText.flag(valueOf(name)).orElseThrow(() -> invalid(name, ValueText.expectedFlag()));
    }

    @Override
    public SettingException invalid(String name, String expected) {
        ConfigEntry entry = values.get(name);
        String shown = entry == null ? keyOf(name) + " is not set" : shown(entry);
        return new SettingException(shown + ": " + expected + (expected.endsWith(".") ? "" : "."));
    }

    private String valueOf(String name) {
        ConfigEntry entry = text(name).isPresent() ? values.get(name) : null;
        if (entry == null) {
            throw new IllegalArgumentException(
                    "the setting " + name + " of the plugin " + plugin + " has neither value nor default");
        }
        return config.meaning(entry);
    }
}
