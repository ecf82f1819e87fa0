package io.zookit.cli.config;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.config.ToolTarget;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.ServerMemory;
import io.zookit.server.ServerHeap;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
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
        footer = {
            "The check covers plugins, key stores, JAAS logins, listen addresses and the files that a restart"
                    + " needs, and applies the zookeeper.* properties and the heap size of SERVER_JVMFLAGS. It does not"
                    + " report ports that another process holds. While a server runs, it"
                    + " loads the data only if the machine or container has memory for two heaps."
                    + " The last line names the checks that were skipped.",
            "Exit codes: 0 the server would start, 1 it would start but not join its ensemble, refuse writes or lack the"
                    + " settings of an unread environment file, 2 it would not start."
        },
        mixinStandardHelpOptions = true)
public final class CheckConfigCommand extends ToolCommand {

    /** The system property with which zkTool.sh reports that it has warned about an environment file. */
    private static final String UNREAD_ENVIRONMENT = "zookit.unreadEnvironment";

    private static final String BEYOND_CONFIGURATION =
            "data directories, listen addresses, the session secret, the JAAS section for clients, and files that"
                    + " plugins load at startup, such as a policy";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The configuration file. The default is the one that zkServer.sh uses.")
    private String file = "";

    @Option(
            names = "--config-only",
            description = "Validate only the file and its plugins. Skip " + BEYOND_CONFIGURATION
                    + ". A member's myid and key stores are still read.")
    private boolean configOnly;

    @Option(
            names = "--skip-data-size",
            description =
                    "Do not load the stored data to compare it with limits.dataBytes, which needs as much memory as the server.")
    private boolean skipDataSize;

    @Option(names = "--effective", description = "Also print each value in effect and its origin. Secrets are masked.")
    private boolean effective;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also print the memory budget, the informational upgrade steps, and the differences from"
                    + " ZooKeeper if its data is absent.")
    private boolean verbose;

    @Option(
            names = "--upgrade-from",
            paramLabel = "OLD",
            converter = BuildNumber.class,
            description = "Also print the upgrade steps that can apply, which do not affect the exit code. OLD is the"
                    + " directory, the version or the build number of the installation that you replace.")
    private @Nullable Integer oldBuild;

    @Override
    public Integer call() {
        PrintWriter out = out();
        ToolContext context = context();
        if (file.isEmpty()) {
            file = context.properties().getOrDefault(ToolTarget.CONFIG_PROPERTY, "zoo.cfg");
        }
        Config config = Config.read(List.of(file), context.serverProperties());
        if (oldBuild == null && !configOnly && Files.exists(config.dataDir())) {
            // The data does not record which build wrote it. Scripts parse the standard output.
            err().println(
                            "If you are upgrading Zookit, add --upgrade-from OLD_INSTALLATION to list the upgrade steps.");
            err().flush();
        }
        DataLocation place = new DataLocation(file, config);
        ServerCheck check = configOnly
                ? ServerCheck.ofConfiguration(config, context)
                : ServerCheck.onThisMachine(place, false, context);
        List<Problem> problems = new ArrayList<>(check.problems());
        boolean valid = Problem.errorsOf(problems).isEmpty();
        if (valid && (!configOnly || Files.isWritable(config.dataDir()))) {
            place = place.resolved();
            config = place.config();
        }
        if (oldBuild == null && valid) {
            problems.addAll(MigrationNotes.unlessMigrated(config, verbose || configOnly));
        }
        if (valid) {
            problems.addAll(DeletionNotes.of(config, Path.of("/")));
        }
        DataLimitCheck.Result size = DataLimitCheck.Result.SKIPPED;
        if (!configOnly && valid) {
            if (verbose || effective) {
                // Scripts parse the standard output.
                MemoryReport.print(config, err());
            }
            ServerMemory.oversizeWarning().map(Problem::warning).ifPresent(problems::add);
            if (!skipDataSize) {
                size = DataLimitCheck.run(place, ServerHeap.of(config), context);
                size.problem().ifPresent(problems::add);
            }
        }
        // Print the settings only if the file could be read, which is when the entry config.file is present.
        if (effective && config.entry("config.file").isPresent()) {
            Predicate<String> isPublic = Plugins.publicKeys(config, context.pluginSource());
            Plugins.effectiveSettings(config, context.pluginSource())
                    .forEach(entry -> out.println(
                            entry.key() + "=" + entry.shownValue(isPublic.test(entry.key())) + "  # " + origin(entry)));
        }
        if (oldBuild != null && config.entry("config.file").isPresent()) {
            UpgradeSteps.load().print(oldBuild, config, verbose, out);
        }
        return report(problems, check.joinProblems(), size, out);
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

    private int report(List<Problem> problems, List<String> joinProblems, DataLimitCheck.Result size, PrintWriter out) {
        problems.forEach(problem -> out.println(problem.severity() + " " + problem.message()));
        joinProblems.forEach(problem -> out.println(Problem.Severity.WARNING + " " + problem));
        int errors = Problem.errorsOf(problems).size();
        int exitCode;
        if (errors > 0) {
            out.println("a server would not start: " + errors + (errors == 1 ? " error" : " errors"));
            exitCode = ExitCodes.INVALID;
        } else {
            List<String> obstacles = new ArrayList<>();
            if (!joinProblems.isEmpty()) {
                obstacles.add("could not join its ensemble");
            }
            if (size.aboveLimit()) {
                obstacles.add("would refuse writes that add data");
            }
            if (context().properties().containsKey(UNREAD_ENVIRONMENT)) {
                obstacles.add("would lack the settings of an environment file that is not read");
            }
            String skipped = configOnly ? BEYOND_CONFIGURATION : "the size of the data";
            out.println("a server would start with it"
                    + (obstacles.isEmpty() ? "" : ", but " + String.join(" and ", obstacles))
                    + (size.compared() ? "" : " (not checked: " + skipped + ")"));
            exitCode = obstacles.isEmpty() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
        }
        out.flush();
        return exitCode;
    }
}
