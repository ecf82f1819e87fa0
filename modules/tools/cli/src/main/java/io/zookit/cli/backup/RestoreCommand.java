package io.zookit.cli.backup;

import io.zookit.backup.ConnectionSettings;
import io.zookit.backup.Restore;
import io.zookit.backup.RestoreOptions;
import io.zookit.backup.RestoreSummary;
import io.zookit.cli.common.Converters;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.subtree.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup to a running ensemble, or with {@link OfflineRestore} to a stopped server. */
@Command(
        name = "restore",
        description =
                "Write a backup to a running ensemble, or with --data to a stopped server. Existing data is changed only on request.",
        footer = {
            "Missing ancestors get their saved ACLs, and existing ones keep theirs. If the backup's user could not read the ACL of a missing"
                    + " ancestor of a protected subtree, create that ancestor first. To restore the data and ACL of / into an ensemble that"
                    + " has other znodes or a restricted root, pass --overwrite.",
            "With --data, restore an ensemble on one member only, and run prepare-member on the others. Repeat an interrupted command.",
            "The exit code is 1 if the result is incomplete, and 3 for a corrupt file, a path for --only that the file lacks, or existing data."
        },
        mixinStandardHelpOptions = true)
public final class RestoreCommand extends ToolCommand {
    @Mixin
    private ServerOptions server = new ServerOptions();

    @Parameters(index = "0", paramLabel = "FILE", description = "The backup, or - for standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--data",
            paramLabel = "CONFIG",
            description = "Make the backup the data of the stopped server with this zoo.cfg. Needs no credentials.")
    private @Nullable Path data;

    @Option(names = "--set-aside", description = "With --data: move any existing data to data.until-TIME.")
    private boolean setAside;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            converter = Converters.Znode.class,
            description = "Restore the top of the backup to this path instead of its original one.")
    private @Nullable String path;

    @Option(
            names = "--only",
            paramLabel = "PATH",
            converter = Converters.Znode.class,
            description = "Restore only this subtree of the backup.")
    private @Nullable String only;

    @Option(names = "--no-acl", description = "Omit ACLs: new znodes are open to everyone.")
    private boolean withoutAcls;

    @Option(
            names = "--overwrite",
            description = "Replace the data and ACLs of existing znodes. Znodes that are not in the backup are kept.")
    private boolean overwriting;

    @Option(
            names = "--numbers",
            paramLabel = "COUNT",
            defaultValue = "1000000",
            description =
                    "On servers that cannot set sequence counters, create and delete at most this many children to"
                            + " raise them (default: ${DEFAULT-VALUE}).")
    private long numbers;

    @Option(
            names = "--epoch-margin",
            paramLabel = "COUNT",
            description = "Continue this many epochs above the backup, so that fencing tokens keep increasing; 0 leaves"
                    + " the epoch unchanged (default: " + RestoreOptions.EPOCH_MARGIN
                    + ", unless the ensemble holds data and is ahead of the backup).")
    private @Nullable Integer epochMargin;

    @Option(
            names = "--version-margin",
            paramLabel = "COUNT",
            description =
                    "Add this to the data version of each znode that was ever modified (default: ${DEFAULT-VALUE}).")
    private int versionMargin = RestoreOptions.VERSION_MARGIN;

    @Option(
            names = "--counter-margin",
            paramLabel = "COUNT",
            description = "Add this to each sequence counter above 0, on Zookit servers (default: ${DEFAULT-VALUE}).")
    private int counterMargin = RestoreOptions.COUNTER_MARGIN;

    @Override
    public Integer call() {
        ToolContext context = context();
        CommandLine line = commandLine();
        PrintWriter out = line.getOut();
        TerminalProgress progress = new TerminalProgress(line.getErr(), context.properties(), "znodes written");
        RestoreOptions options;
        try {
            options = new RestoreOptions(
                    path, only, !withoutAcls, overwriting, numbers, epochMargin, versionMargin, counterMargin);
        } catch (IllegalArgumentException invalid) {
            throw new CommandLine.ParameterException(line, invalid.getMessage(), invalid);
        }
        if (data != null) {
            return restoreOffline(data, options);
        }
        if (setAside) {
            throw invalid("--set-aside requires --data. A running ensemble needs --overwrite");
        }
        ConnectionSettings connection = server.connection(context.properties(), line);
        if (server.option().isEmpty()) {
            line.getErr().println("Restoring to " + connection.servers() + ".");
            line.getErr().flush();
        }
        Restore restore = new Restore(connection, progress);
        RestoreSummary summary;
        try (BackupFile source = BackupFile.toRead(file, context)) {
            summary = restore.run(source.path(), options);
        } catch (IOException unreadable) {
            throw new ToolException(file + " cannot be read: " + unreadable);
        }
        progress.erase();
        out.println("backup: " + BackupText.of(summary.backup()));
        out.println("restored: " + Plural.znodes(summary.created()) + " created, " + summary.overwritten()
                + " overwritten");
        summary.notes().forEach(note -> out.println("note: " + note));
        out.flush();
        summary.warnings().forEach(warning -> line.getErr().println("warning: " + warning));
        if (!summary.marginsApplied()) {
            line.getErr()
                    .println(
                            "If an application relies on these values, correct the cause and repeat with --overwrite."
                                    + " Otherwise they need no action, and scripts can pass --epoch-margin 0 --version-margin 0 --counter-margin 0.");
        }
        line.getErr().flush();
        return (summary.notes().isEmpty() && summary.marginsApplied()) ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }

    private int restoreOffline(Path config, RestoreOptions options) {
        if (overwriting || server.option().isPresent() || (epochMargin != null && epochMargin == 0)) {
            throw invalid(
                    "--data excludes --server, --epoch-margin 0 and --overwrite. To replace data, use --set-aside");
        }
        if (!Files.isRegularFile(config)) {
            throw invalid(config + " is not a file. Specify the server's zoo.cfg");
        }
        DataLocation place = DataLocation.parse(config.toString(), context());
        try (BackupFile source = BackupFile.toRead(file, context())) {
            return new OfflineRestore(place, options, setAside, out()).run(source.path());
        } catch (IOException failure) {
            throw new ToolException("Cannot restore " + file + ": " + failure);
        }
    }
}
