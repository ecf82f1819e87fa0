package io.zookit.cli.history;

import io.zookit.backup.BackupExport;
import io.zookit.backup.BackupSummary;
import io.zookit.cli.backup.BackupText;
import io.zookit.cli.backup.TerminalProgress;
import io.zookit.cli.common.Converters;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.history.Moment;
import io.zookit.history.PastSubtree;
import io.zookit.history.PastZnode;
import io.zookit.subtree.Plural;
import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a subtree as it was at a zxid or time to a backup file. */
@Command(
        name = "export",
        description = "Write a subtree as it was at a zxid or time to a backup file for the restore command.",
        footer = "TIME is " + Moment.FORMS + ".",
        mixinStandardHelpOptions = true)
public final class ExportCommand extends HistoryQueryCommand {
    @Parameters(
            index = "0",
            paramLabel = "PATH",
            converter = Converters.Znode.class,
            description = "The root of the subtree.")
    private String path = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The backup to write. It must not exist.")
    private Path file = Path.of("");

    @Option(names = "--at", paramLabel = "TIME", description = "The state to export (default: the end of the log).")
    private @Nullable String at;

    @Override
    int run(HistorySource source, PrintWriter out) {
        if (Files.exists(file)) {
            throw new ToolException(file + " exists. Choose another name, or delete it.", ExitCodes.INVALID);
        }
        Moment moment = pastMoment(source, at);
        PastSubtree subtree = source.query(history -> history.read(path, true, moment));
        subtree.requireZnodes(path);
        List<PastZnode> znodes = subtree.restorable();
        if (znodes.isEmpty()) {
            throw new ToolException(
                    path + " was ephemeral, and a backup holds no such znodes. Use the read command.",
                    ExitCodes.FINDINGS);
        }
        TerminalProgress progress = new TerminalProgress(err(), context().properties(), "znodes written");
        try {
            BackupSummary summary = BackupExport.write(
                    file,
                    subtree.zxid(),
                    System.currentTimeMillis(),
                    znodes.stream().map(PastZnode::saved).toList(),
                    subtree.ancestors().values().stream()
                            .map(PastZnode::saved)
                            .collect(Collectors.toMap(SavedZnode::path, SavedZnode::acl)),
                    progress::step);
            progress.erase();
            out.println("exported: " + BackupText.of(summary));
        } catch (IOException unwritable) {
            throw new ToolException(file + " cannot be written: " + unwritable);
        }
        if (subtree.ephemerals() > 0) {
            out.println("note: "
                    + Plural.of(
                            subtree.ephemerals(), "ephemeral znode was omitted.", "ephemeral znodes were omitted."));
        }
        return ExitCodes.NORMAL;
    }
}
