package io.zookit.cli.config;

import io.zookit.cli.common.DataCheck;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.ServerMemory;
import io.zookit.server.ServerHeap;
import io.zookit.server.StartupCheck;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.StorageComparison;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the validations of startup on a configuration, without starting a server. */
@Command(
        name = "check-config",
        description = {
            "Validate a zoo.cfg as startup does, and print each finding with its file and line.",
            "Run it on the server's machine, as the server's user. A server may be running."
        },
        footer =
                "Exit codes: 0 the server would start, 1 it would start but not join its ensemble, 2 it would not start.",
        mixinStandardHelpOptions = true)
public final class CheckConfigCommand extends ToolCommand {
    /** A password inside another value, such as a database URL. */
    private static final Pattern EMBEDDED_CREDENTIALS =
            Pattern.compile("(?i)(password|pwd|secret|token)=|://[^/@:]*:[^/@]*@");

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The configuration file. The default is the one that zkServer.sh uses.")
    private String file = "";

    @Option(
            names = "--config-only",
            description =
                    "Validate only the file and its plugins. Skip data directories, listen addresses, the session secret and the"
                            + " JAAS section for clients.")
    private boolean configOnly;

    @Option(
            names = "--skip-data-size",
            description =
                    "Do not load the stored data to compare it with limits.dataBytes, which needs as much memory as the server.")
    private boolean skipDataSize;

    @Option(names = "--effective", description = "Also print each value in effect and its origin. Secrets are masked.")
    private boolean effective;

    @Option(
            names = "--upgrade-from",
            paramLabel = "OLD",
            converter = BuildNumber.class,
            description =
                    "Also print the upgrade steps that can apply. OLD is the directory or the build number of the installation that you replace.")
    private @Nullable Integer oldBuild;

    @Override
    public Integer call() {
        PrintWriter out = out();
        ToolContext context = context();
        if (file.isEmpty()) {
            file = context.properties().getOrDefault("zookit.config", "zoo.cfg");
        }
        if (oldBuild == null && !configOnly) {
            // The data does not record which build wrote it. Scripts parse the standard output.
            PrintWriter err = err();
            err.println("If you are upgrading Zookit, add --upgrade-from OLD_INSTALLATION to list the upgrade steps.");
            err.flush();
        }
        Config config = Config.read(List.of(file), context.properties());
        StartupCheck check = configOnly
                ? StartupCheck.ofConfiguration(config, context.pluginSource())
                : StartupCheck.onThisMachine(config, context.pluginSource());
        List<Problem> problems = new ArrayList<>(check.problems());
        if (oldBuild == null && Problem.errorsOf(problems).isEmpty()) {
            problems.addAll(MigrationNotes.unlessMigrated(config));
        }
        if (!configOnly && Problem.errorsOf(problems).isEmpty()) {
            // Scripts parse the standard output.
            MemoryReport.print(config, err());
            ServerMemory.oversizeWarning().map(Problem::warning).ifPresent(problems::add);
            problems.addAll(ListenAddressCheck.run(config));
            compareStorages(new DataLocation(file, config), context, problems);
            problems.addAll(DataCheck.problems(new DataLocation(file, config), context));
            if (!skipDataSize) {
                DataLimitCheck.run(new DataLocation(file, config), ServerHeap.of(config), context)
                        .ifPresent(problems::add);
            }
        }
        // Print the settings only if the file could be read, which is when the entry config.file is present.
        if (effective && config.entry("config.file").isPresent()) {
            Plugins.effectiveSettings(config, context.pluginSource())
                    .forEach(entry -> out.println(entry.key() + "=" + masked(entry) + "  # " + origin(entry)));
        }
        if (oldBuild != null && config.entry("config.file").isPresent()) {
            UpgradeSteps.load().print(oldBuild, config, out);
        }
        return report(problems, check.joinProblems(), out);
    }

    /** Returns the problems of the file and its plugins. */
    public static List<Problem> problems(String file, ToolContext context) {
        return StartupCheck.ofConfiguration(Config.read(List.of(file), context.properties()), context.pluginSource())
                .problems();
    }

    static String masked(ConfigEntry entry) {
        return EMBEDDED_CREDENTIALS.matcher(entry.shownValue()).find() ? "***" : entry.shownValue();
    }

    private static String origin(ConfigEntry entry) {
        if (entry.origin() instanceof Origin.FileLine at) {
            return at.file() + ":" + at.line();
        }
        if (entry.origin() instanceof Origin.SystemProperty property) {
            return "-D" + property.name();
        }
        return entry.origin() instanceof Origin.Default ? "default" : "command line";
    }

    /**
     * Reports an error if another storage plugin holds newer data than the configured one, because the server would
     * refuse to start. The stored data is opened only if another storage plugin has data too.
     */
    private static void compareStorages(DataLocation place, ToolContext context, List<Problem> problems) {
        try {
            if (!place.directories().stream().allMatch(Files::isDirectory)
                    || place.interruptedRepair().isPresent()
                    || comparison(place, context).others().isEmpty()) {
                return;
            }
            if (isClientPortInUse(place.config())) {
                problems.add(
                        Problem.warning("several storages have data below dataDir. They were not compared, because the"
                                + " client port is in use and a running server's files must not be opened."));
                return;
            }
            if (!place.holdsData(context)) {
                problems.add(Problem.error("the storage " + place.storage() + " is empty, but "
                        + String.join(
                                " and ", comparison(place, context).others().keySet())
                        + " has data below dataDir. Choose that storage with plugin.storage, or convert the data"
                        + " (bin/zkTool.sh convert)."));
                return;
            }
            try (DataLocation.Opened opened = place.read(context)) {
                newerData(place, opened.storage(), context).forEach(finding -> problems.add(Problem.error(finding)));
            }
        } catch (IOException | StorageException e) {
            problems.add(Problem.warning("the storages below dataDir were not compared: " + e.getMessage()));
        }
    }

    /**
     * Returns whether the client port is in use. Apache ZooKeeper does not lock its files, so the port is the only sign
     * that it is running.
     */
    private static boolean isClientPortInUse(Config config) {
        boolean plain = config.clientPort().isPresent();
        int port = (plain ? config.clientPort() : config.secureClientPort()).orElse(0);
        Optional<String> host = plain ? config.clientPortAddress() : config.secureClientPortAddress();
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(host.map(name -> new InetSocketAddress(name, port)).orElse(new InetSocketAddress(port)));
            return false;
        } catch (IOException inUse) {
            return true;
        }
    }

    /** Returns the errors that startup would report for other storage plugins of this server that hold newer data. */
    public static List<String> newerData(DataLocation place, Storage chosen, ToolContext context) {
        try {
            return comparison(place, context).newerThan(chosen);
        } catch (IOException unreadable) {
            return List.of("data: " + unreadable);
        }
    }

    private static StorageComparison comparison(DataLocation place, ToolContext context) {
        return new StorageComparison(place.config(), other -> new DataLocation(place.text(), other).load(context));
    }

    private static int report(List<Problem> problems, List<String> joinProblems, PrintWriter out) {
        problems.forEach(problem -> out.println(problem.severity() + " " + problem.message()));
        joinProblems.forEach(problem -> out.println(Problem.Severity.WARNING + " " + problem));
        int errors = Problem.errorsOf(problems).size();
        int exitCode;
        if (errors > 0) {
            out.println("a server would not start: " + errors + (errors == 1 ? " error" : " errors"));
            exitCode = ExitCodes.INVALID;
        } else if (!joinProblems.isEmpty()) {
            out.println("a server would start with it, but could not join its ensemble");
            exitCode = ExitCodes.FINDINGS;
        } else {
            out.println("a server would start with it");
            exitCode = ExitCodes.NORMAL;
        }
        out.flush();
        return exitCode;
    }
}
