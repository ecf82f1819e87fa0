package io.zookit.takeover;

import io.zookit.backup.ConnectionSettings;
import io.zookit.client.TlsOption;
import io.zookit.client.TokenFile;
import io.zookit.config.ToolTarget;
import io.zookit.takeover.Environment.Action;
import io.zookit.takeover.LiveEnvironment.Purpose;
import io.zookit.wire.DurationText;
import io.zookit.wire.Endpoint;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The entry point of {@code bin/zkTool.sh takeover}. */
public final class Main {
    private static final int EXIT_NORMAL = 0;
    private static final int EXIT_NOT_DONE = 1;
    private static final int EXIT_INVALID = 2;
    private static final int TIMEOUT_SECONDS = 300;
    private static final String CHECK_OPTION = "--check-zookit";

    /** The options that supply the stop and start commands. */
    private static final Map<String, Purpose> COMMANDS = Map.of(
            "--stop-apache", new Purpose(Action.STOP, ServerKind.APACHE),
            "--start-zookit", new Purpose(Action.START, ServerKind.ZOOKIT),
            "--stop-zookit", new Purpose(Action.STOP, ServerKind.ZOOKIT),
            "--start-apache", new Purpose(Action.START, ServerKind.APACHE));

    private Main() {}

    /** Runs the command and exits with 0 on success, 1 if the migration is incomplete, or 2 for invalid arguments. */
    public static void main(String[] args) {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        Map<String, String> properties = new HashMap<>();
        System.getProperties().forEach((name, value) -> properties.put(name.toString(), value.toString()));
        for (String name : List.of(ToolTarget.VARIABLE, ConnectionSettings.AUTH_VARIABLE)) {
            Optional.ofNullable(System.getenv(name)).ifPresent(value -> properties.put(name, value));
        }
        properties.putAll(TokenFile.apply(Map.of(), System.getenv(TokenFile.VARIABLE)));
        System.exit(execute(
                args, TlsOption.apply(properties, option -> System.getenv(option.variable())), System.out, input));
    }

    static int execute(String[] args, Map<String, String> properties, PrintStream output, BufferedReader input) {
        CommandLine line = new CommandLine(specification());
        try {
            ParseResult parsed = line.parseArgs(args);
            if (parsed.isUsageHelpRequested()) {
                line.usage(output);
                return EXIT_NORMAL;
            }
            return run(
                    parsed,
                    TlsOption.apply(properties, option -> parsed.matchedOptionValue(option.option(), "")),
                    output,
                    input);
        } catch (ParameterException | IllegalArgumentException invalid) {
            output.println(invalid.getMessage());
            output.println("See zkTool.sh takeover --help.");
            return EXIT_INVALID;
        }
    }

    private static int run(ParseResult parsed, Map<String, String> defaults, PrintStream output, BufferedReader input) {
        String servers = parsed.matchedOptionValue(
                "--server", parsed.matchedPositionalValue(0, defaults.getOrDefault(ToolTarget.VARIABLE, "")));
        Map<String, String> properties = defaults;
        if (servers.isBlank()) {
            ToolTarget local = ToolTarget.ofScripts(defaults, output::println);
            servers = local.allServers();
            properties = local.properties();
        }
        List<Endpoint> addresses = new ArrayList<>();
        for (String member : servers.split(",", -1)) {
            addresses.add(Endpoint.of(member.strip()));
        }
        Map<Purpose, String> commands = new HashMap<>();
        COMMANDS.forEach((option, purpose) -> {
            if (parsed.hasMatchedOption(option)) {
                commands.put(purpose, parsed.matchedOptionValue(option, ""));
            }
        });
        int migrationCommandCount = commands.size();
        Action check = parsed.hasMatchedOption(CHECK_OPTION) ? Action.CHECK : Action.DERIVED_CHECK;
        Optional<String> checkCommand = check == Action.CHECK
                ? Optional.of(parsed.matchedOptionValue(CHECK_OPTION, ""))
                : DerivedCheck.of(parsed.matchedOptionValue("--start-zookit", ""));
        checkCommand.ifPresent(command -> commands.put(new Purpose(check, ServerKind.ZOOKIT), command));
        boolean interactive = !parsed.hasMatchedOption("--yes");
        long timeoutMillis = TimeUnit.SECONDS.toMillis(parsed.matchedOptionValue("--patience", TIMEOUT_SECONDS));
        ConnectionSettings connection = ConnectionSettings.of(
                addresses.get(0).toString(),
                parsed.matchedOptionValue("--auth", List.<String>of()),
                TokenFile.apply(properties, parsed.matchedOptionValue(TokenFile.OPTION, "")));
        connection.certificateWarning(Instant.now()).ifPresent(output::println);
        Environment environment = new LiveEnvironment(
                connection, commands, timeoutMillis, output, interactive ? Optional.of(input) : Optional.empty());
        Takeover takeover = new Takeover(addresses, environment, timeoutMillis);
        ServerKind target = parsed.hasMatchedOption("--back") ? ServerKind.APACHE : ServerKind.ZOOKIT;
        boolean hasAllCommands = migrationCommandCount == COMMANDS.size();
        boolean canStart = takeover.plan(target);
        if (!canStart && hasAllCommands && takeover.startMissing()) {
            canStart = takeover.plan(target);
        }
        if (!canStart) {
            return EXIT_NOT_DONE;
        }
        if (target == ServerKind.ZOOKIT && !checkMembers(takeover, environment, check, checkCommand)) {
            return EXIT_NOT_DONE;
        }
        if (migrationCommandCount == 0) {
            environment.print(
                    "Nothing was changed. To migrate, pass the commands that stop and start your servers; see --help.");
            return EXIT_NORMAL;
        }
        if (!hasAllCommands) {
            throw new IllegalArgumentException("a migration requires all of "
                    + String.join(", ", COMMANDS.keySet().stream().sorted().toList())
                    + ", so that a failed step can be rolled back");
        }
        if (interactive && !environment.choose("Begin?", List.of("no", "yes")).equals("yes")) {
            return EXIT_NOT_DONE;
        }
        return takeover.run(target) ? EXIT_NORMAL : EXIT_NOT_DONE;
    }

    /** Checks the members' configurations, or warns if there is no command for that. Returns whether to continue. */
    private static boolean checkMembers(
            Takeover takeover, Environment environment, Action check, Optional<String> checkCommand) {
        if (checkCommand.isEmpty()) {
            environment.print("Warning: the members' configurations were not checked. Add " + CHECK_OPTION
                    + " with a command that runs zkTool.sh check-config on each member.");
            return true;
        }
        if (check == Action.DERIVED_CHECK) {
            environment.print("Check derived from --start-zookit (" + CHECK_OPTION + " overrides it): "
                    + checkCommand.orElseThrow());
        }
        return takeover.checkConfigurations(check);
    }

    /** Builds the options without annotations, so that the module need not be open to reflection. */
    private static CommandSpec specification() {
        CommandSpec command = CommandSpec.create().name("zkTool.sh takeover");
        command.usageMessage()
                .description(
                        "Migrates a running Apache ZooKeeper ensemble to Zookit, one member at a time, while the ensemble"
                                + " keeps serving clients.",
                        "Without the stop and start commands, only prints the plan.",
                        "For TLS or SASL, pass the same CLIENT_JVMFLAGS as to zkCli.sh.",
                        "Each COMMAND runs locally in sh, with the member's address in ZK_HOST and ZK_PORT:",
                        "  --stop-apache 'ssh \"$ZK_HOST\" sudo systemctl stop zookeeper'")
                .footer(
                        "A member is stopped only while all members serve, and keeps its data in place. --back therefore"
                                + " refuses while a member has another storage engine than files.",
                        "A step fails only after --patience, even if the new servers cannot elect a leader. The tool then"
                                + " restarts the previous server, and prompts you to exit, retry or roll back. If a member"
                                + " has started as a standalone server, the tool returns it to its previous server, and"
                                + " prompts if it cannot identify the member.",
                        "A check that is derived from systemctl covers the unit's configuration but not its data, and"
                                + " refuses a unit that would start a standalone server. It only warns if ZOOCFG or an"
                                + " EnvironmentFile may select the configuration.",
                        "Exit codes: 0 all members migrated, 1 migration incomplete, 2 invalid arguments.");
        command.addPositional(PositionalParamSpec.builder()
                .index("0")
                .arity("0..1")
                .hidden(true)
                .type(String.class)
                .build());
        command.addOption(stringOption(
                "--server",
                "The client address of every member, including observers. Default: " + ToolTarget.VARIABLE
                        + ", or else the local zoo.cfg.",
                "SERVERS"));
        command.addOption(stringOption(
                CHECK_OPTION,
                "Runs zkTool.sh check-config on a member. It must succeed for all members before the first one is stopped."
                        + " By default it is derived from --start-zookit, if that is a single call of zkServer.sh start or"
                        + " systemctl start zookit."));
        command.addOption(stringOption("--stop-apache", "Stops Apache ZooKeeper on a member."));
        command.addOption(stringOption("--start-zookit", "Starts Zookit on a member, with the existing data."));
        command.addOption(stringOption("--stop-zookit", "Stops Zookit on a member, for a rollback."));
        command.addOption(stringOption("--start-apache", "Starts Apache ZooKeeper on a member, for a rollback."));
        command.addOption(OptionSpec.builder("--auth")
                .arity("1")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .paramLabel("SCHEME:SECRET")
                .description("Credentials for reading the membership; repeatable. Default: the environment variable "
                        + ConnectionSettings.AUTH_VARIABLE + ".")
                .build());
        command.addOption(stringOption(TokenFile.OPTION, TokenFile.DESCRIPTION, "FILE"));
        for (TlsOption each : TlsOption.values()) {
            command.addOption(stringOption(each.option(), each.description(), "FILE"));
        }
        command.addOption(OptionSpec.builder("--back")
                .arity("0")
                .type(boolean.class)
                .description("Migrate from Zookit back to Apache ZooKeeper.")
                .build());
        command.addOption(OptionSpec.builder("--yes")
                .arity("0")
                .type(boolean.class)
                .description("Do not prompt. If a step fails, restart the member's previous server and exit.")
                .build());
        command.addOption(OptionSpec.builder("--patience")
                .arity("1")
                .type(int.class)
                .converters(DurationText::seconds)
                .paramLabel("DURATION")
                .description(
                        "The timeout for a member to stop, start or synchronize (default " + TIMEOUT_SECONDS + "s).")
                .build());
        command.addOption(OptionSpec.builder("-h", "--help")
                .arity("0")
                .type(boolean.class)
                .usageHelp(true)
                .description("Show this help.")
                .build());
        return command;
    }

    private static OptionSpec stringOption(String name, String description) {
        return stringOption(name, description, "COMMAND");
    }

    private static OptionSpec stringOption(String name, String description, String label) {
        return OptionSpec.builder(name)
                .arity("1")
                .type(String.class)
                .paramLabel(label)
                .description(description)
                .build();
    }
}
