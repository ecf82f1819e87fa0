package io.zookit.kernel.settings;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.NearestName;
import io.zookit.config.Problem;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.kernel.loading.PluginName;
import io.zookit.kernel.loading.ProviderKinds;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates the keys under Zookit's own prefixes against the installed plugins and their declared settings. */
public final class SettingKeys {
    private final Map<PluginName, List<Setting>> chosen;
    private final Set<PluginName> installed;
    private final List<Problem> problems;

    private SettingKeys(Map<PluginName, List<Setting>> chosen, Set<PluginName> installed, List<Problem> problems) {
        this.chosen = chosen;
        this.installed = installed;
        this.problems = problems;
    }

    /**
     * Validates all entries of a configuration.
     *
     * @param chosen the selected plugins that were found, with their declared settings
     * @param installed all plugins that are known to be installed
     */
    public static void check(
            Config config, Map<PluginName, List<Setting>> chosen, Set<PluginName> installed, List<Problem> problems) {
        SettingKeys keys = new SettingKeys(chosen, installed, problems);
        for (ConfigEntry entry : config.entries()) {
            if (KeyCatalogue.isOwn(entry.key())
                    && KeyCatalogue.find(entry.key()).isEmpty()
                    && !entry.key().startsWith("config.")) {
                keys.checkEntry(entry);
            }
        }
    }

    private void checkEntry(ConfigEntry entry) {
        String[] parts = entry.key().split("\\.", 3);
        Optional<PluginKind> kind = ProviderKinds.kindOf(parts[0]);
        if (kind.isEmpty()) {
            List<String> keys = Arrays.stream(PluginKind.values())
                    .map(each -> "plugin." + each.word())
                    .toList();
            problems.add(Problem.error(entry, "unknown key." + NearestName.question(entry.key(), keys)));
        } else if (parts.length < 3) {
            problems.add(Problem.error(
                    entry, "unknown key. A setting of a plugin is written " + parts[0] + ".<plugin>.<name>."));
        } else {
            checkSetting(entry, new PluginName(kind.get(), parts[1]), parts[2]);
        }
    }

    private List<String> namesOf(PluginName plugin) {
        return chosen.getOrDefault(plugin, List.of()).stream()
                .filter(setting -> !setting.isStandard())
                .map(Setting::name)
                .toList();
    }

    private Optional<String> standardKey(PluginName plugin, String name) {
        return chosen.getOrDefault(plugin, List.of()).stream()
                .filter(setting -> setting.isStandard() && setting.name().equals(name))
                .map(setting -> setting.aliases().get(0))
                .findFirst();
    }

    private void checkSetting(ConfigEntry entry, PluginName plugin, String name) {
        String prefix = plugin.kind().word() + ".";
        if (chosen.containsKey(plugin)) {
            List<String> names = namesOf(plugin);
            if (!names.contains(name)) {
                String hint = standardKey(plugin, name)
                        .map(key -> " Use the standard key " + key + ".")
                        .or(() -> NearestName.of(name, names).map(near -> " Did you mean " + plugin.key(near) + "?"))
                        .orElse(names.isEmpty() ? " It has none." : " It has " + String.join(", ", names) + ".");
                problems.add(Problem.error(entry, "the plugin " + plugin + " has no such setting." + hint));
            }
        } else if (installed.contains(plugin)) {
            problems.add(Problem.warning(entry, "has no effect, because the plugin " + plugin + " is not enabled."));
        } else {
            Set<String> ids = installed.stream()
                    .filter(each -> each.kind() == plugin.kind())
                    .map(PluginName::id)
                    .collect(Collectors.toSet());
            String hint = NearestName.of(plugin.id(), ids)
                    .map(near -> prefix + near + "." + name)
                    .or(() -> installed.stream()
                            .filter(each -> each.id().equals(plugin.id()))
                            .map(each -> standardKey(each, name).orElse(each.key(name)))
                            .min(Comparator.naturalOrder()))
                    .map(key -> " Did you mean " + key + "?")
                    .orElse("");
            problems.add(Problem.error(entry, "there is no plugin " + plugin + "." + hint));
        }
    }
}
