package io.zookit.cli.assembly;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.PluginFiles;
import io.zookit.cli.common.ToolCommand;
import io.zookit.config.ConfigEntry;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.model.Escapes;
import io.zookit.server.distribution.PluginConfig;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The entry point of {@code bin/zkAssemble.sh}, which has the help text. */
@Command(name = "zkAssemble.sh")
public final class Main extends ToolCommand {
    /** The distribution to start from. */
    @Option(names = "--home", required = true)
    private Path home = Path.of("");

    /** Its configuration directory. */
    @Option(names = "--home-config", required = true)
    private Path homeConfig = Path.of("");

    @Option(names = "--config", paramLabel = "DIR")
    private @Nullable Path config;

    @Option(names = "--runtime")
    private boolean withRuntime;

    /** For the Maven plugin: only prints {@code artifact LINE NAME COORDINATES} for each plugin that it must resolve. */
    @Option(names = "--print-artifacts", paramLabel = "ZOOKIT_VERSION")
    private @Nullable String zookitVersion;

    /** For the source build, which must not need Bash or tar: takes the plugins from its projects, and runs no other program. */
    @Option(names = "--plugin-projects")
    private @Nullable Path projects;

    @Parameters(index = "0", paramLabel = "LIST")
    private Path listFile = Path.of("");

    @Parameters(index = "1", paramLabel = "TARGET")
    private Path target = Path.of("");

    @Parameters(index = "2..*", paramLabel = "PLUGIN")
    private List<Path> extraPlugins = new ArrayList<>();

    private final Programs programs = new Programs(System.getenv());

    private Main() {}

    /** Assembles a distribution, and exits. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new Main())
                .setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setParameterExceptionHandler((invalid, arguments) -> {
                    System.err.println(invalid.getMessage()
                            + "\nUsage: zkAssemble.sh [--config DIR] [--runtime] LIST TARGET [PLUGIN...]");
                    return ExitCodes.INVALID;
                })
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    boolean invalid = failure instanceof InvalidAssemblyException;
                    System.err.println(invalid ? failure.getMessage() : "Cannot assemble the distribution: " + failure);
                    return invalid ? ExitCodes.INVALID : ExitCodes.FINDINGS;
                })
                .execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        OptionalParts parts = new OptionalParts(home);
        PluginList list = PluginList.read(listFile, parts.names());
        if (zookitVersion != null) {
            for (PluginList.Entry entry : list.plugins()) {
                entry.artifact(zookitVersion)
                        .ifPresent(artifact ->
                                out().println("artifact " + entry.line() + " " + entry.name() + " " + artifact));
            }
            return ExitCodes.NORMAL;
        }
        if (!Files.isDirectory(configDirectory())) {
            throw new InvalidAssemblyException("--config " + configDirectory() + ": expected a directory");
        }
        parts.requireKept(list, this::warn);
        try (Staging staging = new Staging(target, out())) {
            Runtime.getRuntime().addShutdownHook(new Thread(staging::close, "cleanup"));
            assemble(list, parts, staging);
            staging.publish();
        }
        out().println(target
                + (projects == null ? " and " + target + ".tar.gz: " : ": ")
                + String.join(" ", list.names()));
        return ExitCodes.NORMAL;
    }

    private Path configDirectory() {
        return config == null ? homeConfig : config;
    }

    private void assemble(PluginList list, OptionalParts parts, Staging staging)
            throws IOException, InterruptedException {
        Path plugins = collectPlugins(list, staging.temporary());
        Distribution result = new Distribution(staging.create());
        if (result.directory().toRealPath().startsWith(configDirectory().toRealPath())) {
            throw new InvalidAssemblyException(
                    target + " is inside the configuration directory: specify another target");
        }
        result.copy(home, plugins);
        if (config == null) {
            result.copyShippedConfig(homeConfig);
            reportOmittedFiles();
        } else {
            PluginFiles.copy(config, result.directory().resolve("conf"));
        }
        ImpliedConfiguration implied = new ImpliedConfiguration(plugins);
        for (String name : list.names()) {
            implied.requireLoaded(plugins.resolve(name), staging.temporary());
        }
        configure(result, implied);
        // The check needs the tools.
        parts.delete(
                list.omitted().stream().filter(part -> !part.equals("-tools")).toList(), result.directory());
        if (withRuntime) {
            JavaRuntime.find(programs).build(result.jars(), result.directory().resolve("runtime"), staging.temporary());
        }
        if (projects == null && !result.wouldStart(out())) {
            throw new InvalidAssemblyException(listFile + " and "
                    + (config == null
                            ? "the sample configuration"
                            : config.resolve(result.configuration().getFileName()))
                    + " do not produce a working server: correct the list, or specify a zoo.cfg with --config DIR");
        }
        parts.delete(list.omitted(), result.directory())
                .forEach(jar -> out().println("kept lib/" + jar + ", which a plugin or another part requires"));
        // The release's NOTICE also covers the optional plugins, which are unpacked into its directory.
        Notice.update(result.directory(), result.jars(), projects != null && listFile.endsWith("standard.list"));
        if (projects == null) {
            result.archive(programs);
        }
    }

    private void reportOmittedFiles() throws IOException {
        List<String> omitted = Directories.list(homeConfig).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> !Distribution.SHIPPED_CONFIG.contains(name))
                .toList();
        if (!omitted.isEmpty()) {
            out().println("not copied from " + homeConfig + ": " + Escapes.controls(String.join(", ", omitted))
                    + ". Pass --config DIR to include files");
        }
    }

    private Path collectPlugins(PluginList list, Path temporary) throws IOException {
        List<Path> roots = projects == null
                ? List.of(home.resolve("plugins"), home.resolve("optional-plugins"))
                : List.of(projects);
        Path plugins = temporary.resolve("plugins");
        for (Map.Entry<String, Path> plugin :
                new PluginLocator(extraPlugins, roots).locate(list, temporary).entrySet()) {
            PluginFiles.copy(plugin.getValue(), plugins.resolve(plugin.getKey()));
        }
        return plugins;
    }

    /** Completes the default configuration, and copies its plugin lines to the other samples. */
    private void configure(Distribution result, ImpliedConfiguration implied) throws IOException {
        Path source = result.configuration();
        List<Path> samples = Stream.of(result.sample(), result.production())
                .filter(this::isEditable)
                .toList();
        for (Path sample : samples) {
            // These lines are for the distribution that this one is assembled from.
            ImpliedConfiguration.removeFrom(sample);
            new PluginConfig(source, Map.of()).writeTo(sample);
            if (projects == null) {
                requireNoSecret(sample);
            }
        }
        if (samples.contains(result.production())) {
            implied.adjustMetrics(result.production());
        }
        if (config == null && Files.exists(homeConfig.resolve("zoo.cfg"))) {
            copySelection(homeConfig.resolve("zoo.cfg"), source);
        }
        if (isEditable(source)) {
            implied.addTo(source).forEach(line -> out().println("added to conf/" + source.getFileName() + ": " + line));
        }
        PluginConfig plugins = PluginConfig.of(result.directory(), Map.of());
        for (Path sample : samples) {
            plugins.missingIn(PluginConfig.ownConfig(sample, Map.of())).writeTo(sample);
        }
        for (InstalledPlugin plugin : implied.unused(source)) {
            warn(PluginFiles.name(plugin)
                    + " is included, but not in use: select it in zoo.cfg, and add the settings that it needs");
        }
    }

    /** A server without a {@code zoo.cfg} runs on the sample, so an operator may have added a password there. */
    private static void requireNoSecret(Path sample) throws IOException {
        for (ConfigEntry entry : PluginConfig.ownConfig(sample, Map.of()).entries()) {
            if (entry.isSecret()) {
                throw new InvalidAssemblyException(
                        "This installation's " + sample.getFileName() + " sets " + entry.key()
                                + ", which may be a secret: move that line to zoo.cfg, or include the file with --config DIR");
            }
        }
    }

    /** Copies only the {@code plugin.KIND} lines, because any setting of a plugin may be a secret. */
    private void copySelection(Path from, Path to) throws IOException {
        Map<String, String> selection =
                new LinkedHashMap<>(PluginConfig.from(from, Map.of()).entries());
        selection.keySet().removeIf(key -> !key.startsWith("plugin."));
        if (!selection.isEmpty()) {
            String lines = PluginConfig.text(selection);
            Files.writeString(to, "\n" + lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            lines.lines().forEach(line -> out().println("copied from " + from + ": " + line));
        }
    }

    /** Returns whether the assembler may edit a configuration file. The files of {@code --config} stay unchanged. */
    private boolean isEditable(Path file) {
        return Files.exists(file) && (config == null || Files.notExists(config.resolve(file.getFileName())));
    }

    private void warn(String text) {
        err().println("warning: " + text);
    }
}
