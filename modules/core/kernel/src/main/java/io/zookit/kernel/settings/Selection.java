package io.zookit.kernel.settings;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.PluginDefaults;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.PluginKind;
import io.zookit.storagehost.StorageSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Determines the plugins that a configuration selects, in configuration order. {@link PluginDefaults} supplies the
 * plugins that are not named by a {@code plugin.<kind>} key.
 */
public final class Selection {

    private final Map<PluginName, ConfigEntry> chosen = new LinkedHashMap<>();
    private final Map<PluginName, String> consequences = new HashMap<>();
    private final Config config;
    private final List<Problem> problems;
    private final List<PluginDefaults.Implied> implied;

    private Selection(Config config, List<Problem> problems) {
        this.config = config;
        this.problems = problems;
        this.implied = PluginDefaults.implied(config);
    }

    /** Determines the selection and adds any problems to the list. */
    public static Selection of(Config config, List<Problem> problems) {
        Selection selection = new Selection(config, problems);
        selection.chooseOne(PluginKind.TRANSPORT);
        selection.chooseOne(PluginKind.CONSENSUS);
        selection.chooseStorage();
        selection.chooseOne(PluginKind.SESSION);
        selection.chooseSeveral(PluginKind.AUTH, true);
        selection.chooseSeveral(PluginKind.AUTHORIZATION, false);
        selection.chooseSeveral(PluginKind.METRICS, false);
        selection.chooseSeveral(PluginKind.MANAGEMENT, false);
        selection.chooseSeveral(PluginKind.PROTOCOL, false);
        List<String> replaced = new ArrayList<>();
        for (PluginDefaults.Implied plugin : selection.implied) {
            replaced.add(plugin.cause().key());
        }
        ClassNameKeys.check(config, replaced, problems);
        return selection;
    }

    private void chooseStorage() {
        ConfigEntry storage = PluginDefaults.selection(config, PluginKind.STORAGE.word());
        List<String> layers = StorageSelection.layers(config);
        for (int i = 0; i < layers.size(); i++) {
            String id = layers.get(i);
            // The first layers are the storage format, and the others are wrappers.
            ConfigEntry entry = i < StorageSelection.format(config).size()
                    ? storage
                    : config.entry(BasicKey.PLUGIN_STORAGE_WRAPPERS.key()).orElseThrow();
            if (id.isEmpty() || id.contains(",")) {
                problems.add(Problem.error(entry, "expected the id of one plugin."));
            } else if (chosen.putIfAbsent(new PluginName(PluginKind.STORAGE, id), entry) != null) {
                problems.add(Problem.error(entry, id + " is listed twice. Remove one."));
            }
        }
    }

    /** Returns the selected plugins, each with the configuration entry that selected it. */
    public Map<PluginName, ConfigEntry> chosen() {
        return chosen;
    }

    /**
     * Describes the feature that is lost if an implied plugin is not installed. Returns empty for a plugin that the
     * configuration names by id, which is required.
     */
    public Optional<String> consequenceIfMissing(PluginName name) {
        return Optional.ofNullable(consequences.get(name));
    }

    private void chooseOne(PluginKind kind) {
        ConfigEntry entry = PluginDefaults.selection(config, kind.word());
        if (entry.value().isEmpty() || entry.value().contains(",")) {
            problems.add(Problem.error(entry, "expected the id of one plugin."));
        } else {
            chosen.put(new PluginName(kind, entry.value()), entry);
        }
    }

    /** Selects the listed plugins of a kind, and then the implied ones. */
    private void chooseSeveral(PluginKind kind, boolean required) {
        ConfigEntry entry = PluginDefaults.selection(config, kind.word());
        if (required || !entry.value().isBlank()) {
            for (String id : entry.value().split(",", -1)) {
                if (id.isBlank()) {
                    problems.add(Problem.error(entry, "expected ids of plugins, separated by commas."));
                } else if (chosen.putIfAbsent(new PluginName(kind, id.trim()), entry) != null) {
                    problems.add(Problem.error(entry, id.trim() + " is listed twice. Remove one."));
                }
            }
        }
        for (PluginDefaults.Implied plugin : implied) {
            PluginName name = new PluginName(kind, plugin.id());
            if (plugin.kind().equals(kind.word()) && chosen.putIfAbsent(name, plugin.cause()) == null) {
                consequences.put(name, plugin.consequence());
            }
        }
    }
}
