package io.zookit.cli.assembly;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zookit.cli.common.PluginFiles;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.PluginDefaults;
import io.zookit.config.Problem;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.spi.PluginKind;
import io.zookit.storage.StorageOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Adds the {@code plugin.KIND} lines that select a distribution's plugins. It changes no key that an operator has set. */
final class ImpliedConfiguration {
    private static final String HEADING =
            "\n# The plugins of this distribution, where they differ from the defaults.\n";
    private static final Set<PluginKind> EXACTLY_ONE =
            Set.of(PluginKind.TRANSPORT, PluginKind.CONSENSUS, PluginKind.STORAGE, PluginKind.SESSION);

    private final PluginSource source;
    private final List<InstalledPlugin> plugins;

    ImpliedConfiguration(Path pluginRoot) {
        source = PluginSource.directories(pluginRoot);
        plugins = PluginFiles.installedIn(pluginRoot);
    }

    /** Removes the lines that were added for another distribution. */
    static void removeFrom(Path file) throws IOException {
        Files.writeString(
                file,
                Files.readString(file, ISO_8859_1).replaceFirst(Pattern.quote(HEADING) + "(plugin\\..*\n)*", ""),
                ISO_8859_1);
    }

    /** Appends the lines to a file, and returns them. */
    List<String> addTo(Path file) throws IOException {
        Config config = read(file);
        List<String> lines = new ArrayList<>();
        for (PluginKind kind : PluginKind.values()) {
            ConfigEntry current = PluginDefaults.selection(config, kind.word());
            if (config.entry(current.key()).isEmpty()) {
                String ids = String.join(
                        ",", select(config, kind, List.of(current.value().split(",", -1))));
                if (!ids.isEmpty() && !ids.equals(current.value())) {
                    lines.add(current.key() + "=" + ids);
                }
            }
        }
        if (!lines.isEmpty()) {
            Files.writeString(file, HEADING + String.join("\n", lines) + "\n", StandardOpenOption.APPEND);
        }
        return lines;
    }

    private static Config read(Path file) {
        return Config.read(List.of(file.toString()), Map.of());
    }

    private List<String> select(Config config, PluginKind kind, List<String> defaults) {
        List<String> listed = plugins.stream()
                .filter(plugin -> plugin.kind() == kind)
                .map(InstalledPlugin::id)
                .toList();
        List<String> selected = new ArrayList<>(defaults);
        selected.retainAll(listed);
        if (!EXACTLY_ONE.contains(kind)) {
            listed.stream()
                    .filter(id -> !defaults.contains(id)
                            && !PluginDefaults.canBeImplied(kind.word(), id)
                            && works(config, kind, id))
                    .forEach(selected::add);
        } else if (selected.isEmpty()) {
            // A codec or a wrapper does not work on its own.
            List<String> usable = listed.stream()
                    .filter(id -> listed.size() == 1 || works(config, kind, id))
                    .toList();
            return usable.size() == 1 ? usable : List.of();
        }
        return selected;
    }

    /** Returns whether selecting a plugin causes no new error, such as a missing setting. */
    private boolean works(Config config, PluginKind kind, String id) {
        return errors(config).containsAll(errors(config.withDefaultPlugin(kind.word(), id)));
    }

    private List<String> errors(Config config) {
        return Problem.errorsOf(Plugins.check(config, source, Surroundings.ofMachine("assemble")));
    }

    /** Returns the plugins that a file leaves unused, apart from the standard alternatives and those that a standard key enables. */
    List<InstalledPlugin> unused(Path file) {
        return Plugins.list(read(file), source).stream()
                .filter(plugin -> !plugin.chosen()
                        && plugin.kind() != PluginKind.CONSENSUS
                        && !PluginDefaults.canBeImplied(plugin.kind().word(), plugin.id()))
                .filter(plugin -> plugin.kind() != PluginKind.STORAGE || !StorageOwnership.isStandard(plugin.id()))
                .toList();
    }
}
