package io.zookit.cli;

import io.zookit.backup.BackupException;
import io.zookit.backup.DamagedBackupException;
import io.zookit.cli.backup.BackupCommand;
import io.zookit.cli.backup.BackupFile;
import io.zookit.cli.backup.PrepareMemberCommand;
import io.zookit.cli.backup.PurgeCommand;
import io.zookit.cli.backup.RestoreCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.TlsOptions;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.config.CheckConfigCommand;
import io.zookit.cli.config.DigestCommand;
import io.zookit.cli.config.KeysCommand;
import io.zookit.cli.config.PluginCommand;
import io.zookit.cli.config.ShadowCommand;
import io.zookit.cli.data.AllowVoteCommand;
import io.zookit.cli.data.ConvertCommand;
import io.zookit.cli.data.DumpCommand;
import io.zookit.cli.data.ForceQuorumCommand;
import io.zookit.cli.data.MembersCommand;
import io.zookit.cli.data.ResyncCommand;
import io.zookit.cli.data.SalvageCommand;
import io.zookit.cli.data.SetMembersCommand;
import io.zookit.cli.data.SummaryCommand;
import io.zookit.cli.data.VerifyCommand;
import io.zookit.cli.ensemble.DrainCommand;
import io.zookit.cli.ensemble.MemberCommand;
import io.zookit.cli.ensemble.MoveLeaderCommand;
import io.zookit.cli.ensemble.ReloadCommand;
import io.zookit.cli.ensemble.SettingsCommand;
import io.zookit.cli.files.LogFileCommand;
import io.zookit.cli.files.SnapshotCompareCommand;
import io.zookit.cli.files.SnapshotFileCommand;
import io.zookit.cli.files.SubtreeCommand;
import io.zookit.cli.history.ExportCommand;
import io.zookit.cli.history.HistoryCommand;
import io.zookit.cli.history.ReadCommand;
import io.zookit.cli.history.RecoverCommand;
import io.zookit.cli.history.UndeleteCommand;
import io.zookit.cli.monitor.OwnerCommand;
import io.zookit.cli.monitor.SessionCommand;
import io.zookit.cli.monitor.SlowCommand;
import io.zookit.cli.monitor.StatusCommand;
import io.zookit.cli.monitor.TopCommand;
import io.zookit.cli.rollout.RollCommand;
import io.zookit.cli.rollout.TakeoverCommand;
import io.zookit.client.TlsOption;
import io.zookit.client.TokenFile;
import io.zookit.config.Config;
import io.zookit.config.ToolTarget;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.StartException;
import io.zookit.model.Escapes;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.ProductVersion;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of {@code bin/zkTool.sh}. */
@Command(
        name = "zkTool.sh",
        description =
                "Operates ZooKeeper-compatible servers and their data. Commands work while the server is running, unless noted.",
        synopsisSubcommandLabel = "COMMAND",
        // Searching for them would parse the annotations of all inherited methods.
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true)
public final class Main implements ToolContext {
    private static final List<Class<?>> COMMANDS = List.of(
            StatusCommand.class,
            MoveLeaderCommand.class,
            DrainCommand.class,
            RollCommand.class,
            TakeoverCommand.class,
            MemberCommand.class,
            ReloadCommand.class,
            SettingsCommand.class,
            ConvertCommand.class,
            DumpCommand.class,
            VerifyCommand.class,
            SummaryCommand.class,
            PurgeCommand.class,
            LogFileCommand.class,
            SnapshotFileCommand.class,
            SnapshotCompareCommand.class,
            SubtreeCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            HistoryCommand.class,
            ReadCommand.class,
            ExportCommand.class,
            RecoverCommand.class,
            UndeleteCommand.class,
            TopCommand.class,
            SessionCommand.class,
            OwnerCommand.class,
            SlowCommand.class,
            MembersCommand.class,
            SetMembersCommand.class,
            ResyncCommand.class,
            PrepareMemberCommand.class,
            AllowVoteCommand.class,
            ForceQuorumCommand.class,
            SalvageCommand.class,
            CheckConfigCommand.class,
            ShadowCommand.class,
            KeysCommand.class,
            DigestCommand.class,
            PluginCommand.class,
            CommandLine.HelpCommand.class);

    /** The system property in which the scripts pass the plugin directory. */
    private static final String PLUGINS_PROPERTY = "zookit.plugins";

    @Option(
            names = "--plugins",
            paramLabel = "DIR",
            description = "The plugins directory, with one subdirectory per plugin.")
    private @Nullable Path plugins;

    @Option(names = "--server", hidden = true)
    private @Nullable String servers;

    @Mixin
    private TlsOptions tls = new TlsOptions();

    private final Map<String, String> properties;
    private final PluginSource defaultPlugins;

    Main(Map<String, String> properties) {
        this(properties, PluginSource.services(Main.class.getClassLoader()));
    }

    /**
     * Creates the tools with another default plugin source.
     *
     * @param defaultPlugins the source to use if no plugin directory is specified
     */
    Main(Map<String, String> properties, PluginSource defaultPlugins) {
        this.properties = properties;
        this.defaultPlugins = defaultPlugins;
    }

    /** Runs a command and exits with its exit code. */
    public static void main(String[] args) {
        Map<String, String> properties =
                new HashMap<>(TokenFile.apply(Config.processProperties(), System.getenv(TokenFile.VARIABLE)));
        for (String name : List.of(ToolTarget.VARIABLE, ServerOptions.ENVIRONMENT, BackupFile.DIRECTORY_VARIABLE)) {
            String value = System.getenv(name);
            if (value != null) {
                properties.put(name, value);
            }
        }
        for (TlsOption option : TlsOption.values()) {
            properties.put(option.variable(), System.getenv().getOrDefault(option.variable(), ""));
        }
        Main main = new Main(properties);
        System.exit(
                main.commandLine(commandsFor(args.length == 0 ? "" : args[0])).execute(args));
    }

    /** Returns only the named command if there is one, because building the parsers of all commands takes longer than most commands. */
    private static List<Class<?>> commandsFor(String name) {
        for (Class<?> command : COMMANDS) {
            Command declared = command.getAnnotation(Command.class);
            if (declared.name().equals(name) && !declared.helpCommand()) {
                return List.of(command);
            }
        }
        return COMMANDS;
    }

    /** Creates the command line parser, with exceptions mapped to exit codes. */
    CommandLine commandLine() {
        return commandLine(COMMANDS);
    }

    private CommandLine commandLine(List<Class<?>> commands) {
        CommandLine line = new CommandLine(this);
        for (Class<?> command : commands) {
            line.addSubcommand(
                    needsHistory(command) && !hasHistory()
                            ? OmittedCommand.replacing(command.getAnnotation(Command.class), "history")
                            : command);
        }
        setVersion(line, "Zookit, version: " + ProductVersion.get());
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandGroups());
        line.setParameterExceptionHandler((invalid, arguments) -> {
            CommandLine command = invalid.getCommandLine();
            command.getErr().println(Escapes.controls(String.valueOf(invalid.getMessage())));
            UnmatchedArgumentException.printSuggestions(invalid, command.getErr());
            if (invalid instanceof UnmatchedArgumentException unmatched
                    && !unmatched.isUnknownOption()
                    && command.getSubcommands().isEmpty()
                    && command.getCommandSpec().findOption("--server") != null) {
                command.getErr().println("To name servers, use --server.");
            }
            command.getErr().println("See " + command.getCommandSpec().qualifiedName() + " --help.");
            command.getErr().flush();
            return command.getCommandSpec().exitCodeOnInvalidInput();
        });
        line.setExecutionStrategy(parsed -> {
            if (parsed.isUsageHelpRequested()) {
                line.getOut().print(CommandGroups.EVERYDAY);
                line.getOut().flush();
                return ExitCodes.NORMAL;
            }
            try {
                return new CommandLine.RunLast().execute(parsed);
            } catch (OutOfMemoryError exhausted) {
                // Java would exit with 1, which scripts take for a command that has run to its end.
                line.getErr()
                        .println(
                                "Out of memory: " + exhausted.getMessage()
                                        + ". Increase the tool's heap, for example with JVMFLAGS=-Xmx4g, and repeat the command.");
                line.getErr().flush();
                return ExitCodes.NO_DATA_ACCESS;
            }
        });
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            // The message of a FileSystemException may be only the file name; its class gives the reason.
            boolean unexplained = failure.getMessage() == null || failure instanceof FileSystemException;
            command.getErr().println(unexplained ? failure.toString() : failure.getMessage());
            command.getErr().flush();
            return exitCode(failure);
        });
        return line;
    }

    /**
     * Returns whether a command belongs to the module for history. Without the module, such a class and its annotation can be loaded, but picocli
     * cannot inspect its members.
     */
    private static boolean needsHistory(Class<?> command) {
        return command.getPackageName().equals(HistoryCommand.class.getPackageName());
    }

    /** Returns whether the module history is present, on the class path or as a resolved module. */
    private static boolean hasHistory() {
        try {
            Class.forName("io.zookit.history.Moment", false, Main.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException omitted) {
            return false;
        }
    }

    /** Sets the output of {@code --version}, which every command accepts. */
    private static void setVersion(CommandLine command, String version) {
        command.getCommandSpec().version(version);
        for (CommandLine subcommand : command.getSubcommands().values()) {
            setVersion(subcommand, version);
        }
    }

    private static int exitCode(Exception failure) {
        if (failure instanceof StartException) {
            return ExitCodes.INVALID;
        }
        if (failure instanceof ToolException refused) {
            return refused.exitCode();
        }
        return failure instanceof StorageException
                        || failure instanceof BackupException
                        || failure instanceof DamagedBackupException
                ? ExitCodes.NO_DATA_ACCESS
                : ExitCodes.FINDINGS;
    }

    @Override
    public BufferedReader inputReader() {
        return new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
    }

    @Override
    public PrintStream standardOutput() {
        return System.out;
    }

    @Override
    public InputStream standardInput() {
        return System.in;
    }

    @Override
    public Map<String, String> properties() {
        Map<String, String> all =
                new HashMap<>(tls.properties(TlsOption.apply(properties, option -> properties.get(option.variable()))));
        if (servers != null) {
            all.put(ToolTarget.VARIABLE, servers);
        }
        return all;
    }

    @Override
    public Map<String, String> serverProperties() {
        return properties;
    }

    @Override
    public PluginSource pluginSource() {
        String given = properties.get(PLUGINS_PROPERTY);
        if (plugins != null) {
            return PluginSource.directories(plugins);
        }
        return given == null ? defaultPlugins : PluginSource.directories(Path.of(given));
    }
}
