package io.zookit.cli.assembly;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zookit.cli.common.PluginFiles;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.PluginDefaults;
import io.zookit.config.Problem;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.kernel.PackagingCheck;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.TextFiles;
import io.zookit.spi.PluginKind;
import io.zookit.storagehost.layout.StorageOwnership;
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

    /** Refuses a directory without a usable plugin, which a server ignores unless the plugin is selected. */
    void requireLoaded(Path directory, Path temporary) throws IOException {
        if (plugins.stream().noneMatch(plugin -> Path.of(plugin.place()).endsWith(directory.getFileName()))) {
            throw new InvalidAssemblyException(directory.getFileName() + " does not load:\n"
                    + String.join(
                            "\n", PackagingCheck.check(directory, Files.createTempDirectory(temporary, "check"))));
        }
    }

    /** Removes the lines that were added for another distribution. */
    static void removeFrom(Path file) throws IOException {
        String text = TextFiles.read(Files.newInputStream(file), ISO_8859_1);
        Files.writeString(file, text.replaceFirst(Pattern.quote(HEADING) + "(plugin\\..*\n)*", ""), ISO_8859_1);
    }

    /** Comments out the metrics endpoint of a sample if the distribution lacks its plugin, and otherwise restores it. */
    void adjustMetrics(Path sample) throws IOException {
        boolean isIncluded = plugins.stream()
                .anyMatch(plugin ->
                        plugin.kind() == PluginKind.METRICS && plugin.id().equals("prometheus"));
        String text = TextFiles.read(Files.newInputStream(sample), ISO_8859_1);
        Files.writeString(
                sample, text.replaceAll("(?m)^#?(metricsProvider\\.)", isIncluded ? "$1" : "#$1"), ISO_8859_1);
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
            Files.writeString(file, HEADING + String.join("\n", lines) + "\n\n", StandardOpenOption.APPEND);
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
                            && causesNoNewError(config, kind, id))
                    .forEach(selected::add);
        } else if (selected.isEmpty()) {
            return replacement(config, kind, listed);
        }
        return selected;
    }

    /** Returns the one plugin that replaces an unlisted default, or none if the choice is ambiguous or unsafe. */
    private List<String> replacement(Config config, PluginKind kind, List<String> listed) {
        List<String> candidates = new ArrayList<>(listed);
        if (kind == PluginKind.CONSENSUS) {
            // The server lines choose between these. With single, each member of an ensemble would run on its own.
            candidates.removeAll(List.of("single", "zab"));
        } else if (kind == PluginKind.STORAGE && listed.size() > 1) {
            candidates.removeAll(List.of("memory", "encrypted"));
            if (candidates.size() > 1) {
                // A third-party storage is preferred. Without its settings, or as a codec or wrapper, it does not work.
                candidates.removeIf(id -> id.equals("files") || !causesNoNewError(config, kind, id));
            }
        }
        return candidates.size() == 1 ? candidates : List.of();
    }

    /** Returns whether selecting a plugin causes no new error, such as a missing setting. */
    private boolean causesNoNewError(Config config, PluginKind kind, String id) {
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
