package io.zookit.cli.rollout;

import io.zookit.backup.ConnectionSettings;
import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.rollout.Environment.Action;
import io.zookit.cli.rollout.LiveEnvironment.Purpose;
import io.zookit.config.ToolTarget;
import io.zookit.wire.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Migrates a running ensemble from Apache ZooKeeper to Zookit, or back. */
@Command(
        name = "takeover",
        description = {
            "Migrate a running Apache ZooKeeper ensemble to Zookit, one member at a time.",
            "Needs the client address of every member. Each COMMAND runs locally in sh, with the member's address in"
                    + " ZK_HOST and ZK_PORT. Without the stop and start commands, only prints the plan.",
            "First runs check-config on each member, with a command that is derived from zkServer.sh start or systemctl start"
                    + " zookit, also behind ssh, sudo or env. For any other start command, and to compare the data with the heap, pass"
                    + " --check-zookit COMMAND. Without that comparison, --yes also needs --skip-data-size."
        },
        footer = {
            "A member is stopped only while all members serve, and keeps its data in place. --back therefore"
                    + " refuses while a member has another storage engine than files.",
            "A step fails only after --patience, even if the new servers cannot elect a leader. The tool then"
                    + " restarts the previous server, and prompts you to exit, retry or roll back. If a member"
                    + " has started as a standalone server, the tool returns it to its previous server, and"
                    + " prompts if it cannot identify the member.",
            "A check that is derived from systemctl covers the unit's configuration but not its data, and"
                    + " refuses a unit that would start a standalone server. It only warns if ZOOCFG or an"
                    + " EnvironmentFile may select the configuration.",
            "Ctrl-C completes the current member's step. A second one ends the running command.",
            "Exit codes: 0 all members migrated, 1 migration incomplete, 2 invalid arguments."
        },
        mixinStandardHelpOptions = true)
public final class TakeoverCommand extends EnsembleCommand {
    private static final int MIGRATION_COMMANDS = 4;
    private static final String NO_CHECK = "true";

    @Option(
            names = "--check-zookit",
            paramLabel = "COMMAND",
            description =
                    "Runs zkTool.sh check-config on a member. It must succeed for all members before the first one is"
                            + " stopped. The command true skips the check.")
    private @Nullable String checkZookit;

    @Option(names = "--stop-apache", paramLabel = "COMMAND", description = "Stops Apache ZooKeeper on a member.")
    private @Nullable String stopApache;

    @Option(
            names = "--start-zookit",
            paramLabel = "COMMAND",
            description = "Starts Zookit on a member, with the existing data.")
    private @Nullable String startZookit;

    @Option(names = "--stop-zookit", paramLabel = "COMMAND", description = "Stops Zookit on a member, for a rollback.")
    private @Nullable String stopZookit;

    @Option(
            names = "--start-apache",
            paramLabel = "COMMAND",
            description = "Starts Apache ZooKeeper on a member, for a rollback.")
    private @Nullable String startApache;

    @Option(names = "--back", description = "Migrate from Zookit back to Apache ZooKeeper.")
    private boolean back;

    @Option(
            names = "--yes",
            description = "Do not prompt. If a step fails, restart the member's previous server and exit.")
    private boolean yes;

    @Option(names = "--skip-data-size", description = "With --yes, migrate even if the data's size was not checked.")
    private boolean skipDataSize;

    @Option(
            names = "--patience",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "The timeout for a member to stop, start or synchronize. Default: 5m.")
    private int patienceSeconds = 300;

    @Override
    public Integer call() {
        Map<Purpose, String> commands = migrationCommands();
        boolean onlyPlans = commands.isEmpty();
        if (!onlyPlans && commands.size() < MIGRATION_COMMANDS) {
            throw invalid("a migration requires all of --start-apache, --start-zookit, --stop-apache, --stop-zookit,"
                    + " so that a failed step can be rolled back");
        }
        Action check = checkZookit != null ? Action.CHECK : Action.DERIVED_CHECK;
        Optional<String> derived =
                Optional.ofNullable(checkZookit == null ? startZookit : null).flatMap(DerivedCheck::of);
        commands.put(
                new Purpose(check, ServerKind.ZOOKIT), checkZookit != null ? checkZookit : derived.orElse(NO_CHECK));
        long timeoutMillis = TimeUnit.SECONDS.toMillis(patienceSeconds);
        LiveEnvironment environment;
        Takeover takeover;
        try {
            ConnectionSettings connection = connection();
            environment = new LiveEnvironment(
                    connection,
                    commands,
                    timeoutMillis,
                    out(),
                    yes ? Optional.empty() : Optional.of(context().inputReader()));
            takeover = new Takeover(Endpoint.parseAll(connection.servers()), environment, timeoutMillis);
        } catch (IllegalArgumentException wrong) {
            throw invalid(String.valueOf(wrong.getMessage()));
        }
        return environment.deferringSignals(() -> {
            try {
                return migrate(takeover, environment, check, derived, onlyPlans);
            } catch (Interruption interruption) {
                environment.print("Stopped: " + interruption.getMessage()
                        + " To continue, repeat the command. Without --yes, it offers to start a member that is down.");
                return ExitCodes.FINDINGS;
            }
        });
    }

    private int migrate(
            Takeover takeover, Environment environment, Action check, Optional<String> derived, boolean onlyPlans) {
        ServerKind target = back ? ServerKind.APACHE : ServerKind.ZOOKIT;
        if (!takeover.plan(target) && (onlyPlans || !takeover.startMissing() || !takeover.plan(target))) {
            return ExitCodes.FINDINGS;
        }
        if (!back) {
            derived.ifPresent(command -> environment.print("Check derived from --start-zookit: " + command));
            // Without --yes, the operator sees the warning before the prompt.
            boolean isWaived = !yes || onlyPlans || skipDataSize || NO_CHECK.equals(checkZookit);
            if (!takeover.checkConfigurations(check, !isWaived)) {
                return ExitCodes.FINDINGS;
            }
        }
        if (onlyPlans) {
            environment.print(
                    "Nothing was changed. To migrate, pass the commands that stop and start your servers; see --help.");
            return ExitCodes.NORMAL;
        }
        boolean confirmed =
                yes || environment.choose("Begin?", List.of("no", "yes")).equals("yes");
        return confirmed && takeover.run(target) ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }

    private Map<Purpose, String> migrationCommands() {
        Map<Purpose, String> commands = new HashMap<>();
        commands.compute(new Purpose(Action.STOP, ServerKind.APACHE), (purpose, absent) -> stopApache);
        commands.compute(new Purpose(Action.START, ServerKind.ZOOKIT), (purpose, absent) -> startZookit);
        commands.compute(new Purpose(Action.STOP, ServerKind.ZOOKIT), (purpose, absent) -> stopZookit);
        commands.compute(new Purpose(Action.START, ServerKind.APACHE), (purpose, absent) -> startApache);
        return commands;
    }

    /** Returns the connection to the given members, or else to all members of the local configuration. */
    private ConnectionSettings connection() {
        Map<String, String> properties = context().properties();
        if (serverOptions().named(properties).isPresent()) {
            return serverOptions().connection(properties, commandLine());
        }
        ToolTarget local = ToolTarget.ofScripts(clientProperties(), err()::println);
        return serverOptions().connect(local, commandLine()).withServers(local.allServers());
    }
}
