package io.zookit.cli.config;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.config.ToolTarget;
import io.zookit.config.keys.BasicKey;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.ServerMemory;
import io.zookit.server.ServerHeap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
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
                    + " The last line names the checks that were skipped."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:The server would start.",
            "1:The server would start, but has a problem: it cannot join its ensemble, would refuse writes, or has an"
                    + " environment file that was not read.",
            "2:The server would not start."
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
            description = "Also print the memory budget, and the differences from ZooKeeper if its data is absent.")
    private boolean verbose;

    /** For zkAssemble.sh, which checks a new distribution and not a migration from ZooKeeper. */
    @Option(names = "--no-migration-notes", hidden = true)
    private boolean noMigrationNotes;

    @Override
    public Integer call() {
        DataLocation location = readConfiguration();
        ServerCheck check = configOnly
                ? ServerCheck.ofConfiguration(location.config(), context())
                : ServerCheck.onThisMachine(location, context());
        List<Problem> problems = new ArrayList<>(check.problems());
        DataLimitCheck.Result size = DataLimitCheck.Result.SKIPPED;
        if (Problem.errorsOf(problems).isEmpty()) {
            if (!configOnly || Files.isWritable(location.config().dataDir())) {
                location = location.resolved();
            }
            addNotes(location.config(), problems);
            size = configOnly ? size : checkMemory(location, problems);
        }
        // The entry config.file is present only if the file could be read.
        if (effective && BasicKey.CONFIG_FILE.isSet(location.config())) {
            printEffectiveSettings(location.config());
        }
        return report(problems, check.joinProblems(), size);
    }

    private DataLocation readConfiguration() {
        String name =
                file.isEmpty() ? context().properties().getOrDefault(ToolTarget.CONFIG_PROPERTY, "zoo.cfg") : file;
        return new DataLocation(name, Config.read(List.of(name), context().serverProperties()), context());
    }

    private void addNotes(Config config, List<Problem> problems) {
        if (!noMigrationNotes) {
            problems.addAll(MigrationNotes.unlessMigrated(config, verbose || configOnly));
        }
        problems.addAll(DeletionNotes.of(config, Path.of("/")));
    }

    /** Compares the heap with the machine's memory, and the stored data with its limit. Returns the result of the latter. */
    private DataLimitCheck.Result checkMemory(DataLocation location, List<Problem> problems) {
        if (verbose || effective) {
            MemoryReport.print(location.config(), err());
        }
        ServerMemory.oversizeWarning().map(Problem::warning).ifPresent(problems::add);
        DataLimitCheck.Result size = skipDataSize
                ? DataLimitCheck.Result.SKIPPED
                : DataLimitCheck.run(location, ServerHeap.of(location.config()));
        size.problem().ifPresent(problems::add);
        return size;
    }

    private void printEffectiveSettings(Config config) {
        Predicate<String> isPublic = Plugins.publicKeys(config, context().pluginSource());
        for (ConfigEntry entry : Plugins.effectiveSettings(config, context().pluginSource())) {
            String value = entry.shownValue(isPublic.test(entry.key()));
            out().println(entry.key() + "=" + value + "  # " + origin(entry));
        }
    }

    private static String origin(ConfigEntry entry) {
        return switch (entry.origin()) {
            case Origin.FileLine(String file, int line) -> file + ":" + line;
            case Origin.SystemProperty(String name) -> "-D" + name;
            case Origin.Default _ -> "default";
            case Origin.Argument _, Origin.Application _ -> "command line";
        };
    }

    /** Prints the findings and the verdict, and returns the exit code. */
    private int report(List<Problem> problems, List<String> joinProblems, DataLimitCheck.Result size) {
        problems.forEach(problem -> out().println(problem.severity() + " " + problem.message()));
        joinProblems.forEach(problem -> out().println(Problem.Severity.WARNING + " " + problem));
        int errors = Problem.errorsOf(problems).size();
        if (errors > 0) {
            out().println("a server would not start: " + errors + (errors == 1 ? " error" : " errors"));
            out().flush();
            return ExitCodes.INVALID;
        }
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
        String caveats = obstacles.isEmpty() ? "" : ", but " + String.join(" and ", obstacles);
        String skipped = configOnly ? BEYOND_CONFIGURATION : "the size of the data";
        out().println("a server would start with it" + caveats
                + (size.compared() ? "" : " (not checked: " + skipped + ")"));
        out().flush();
        return obstacles.isEmpty() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }
}
