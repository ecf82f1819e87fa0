package io.zookit.cli.backup;

import io.zookit.backup.Backup;
import io.zookit.backup.BackupSummary;
import io.zookit.cli.common.Converters;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a backup of a running ensemble. */
@Command(
        name = "backup",
        description =
                "Back up the znodes of a running ensemble to a file, consistent at one zxid, without blocking writes.",
        mixinStandardHelpOptions = true)
public final class BackupCommand extends ToolCommand {
    @Mixin
    private ServerOptions server = new ServerOptions();

    @Parameters(
            paramLabel = "FILE",
            description =
                    "The backup file, or - for standard output. An existing backup is replaced when the new one is complete.")
    private Path file = Path.of("");

    @Option(
            names = "--path",
            paramLabel = "PATH",
            converter = Converters.Znode.class,
            defaultValue = "/",
            description = "Back up only this znode and its descendants.")
    private String path = "/";

    @Override
    public Integer call() throws IOException {
        ToolContext context = context();
        CommandLine line = commandLine();
        TerminalProgress progress = new TerminalProgress(line.getErr(), context.properties(), "znodes read");
        Backup backup = new Backup(server.connection(context.properties(), line), Clock.systemUTC(), progress);
        try (BackupFile target = BackupFile.toWrite(file, context)) {
            BackupSummary summary = backup.take(path, target.path());
            progress.erase();
            target.publish(context.standardOutput());
            PrintWriter out = target.isPipe() ? line.getErr() : line.getOut();
            out.println(BackupText.of(summary) + (target.isPipe() ? "" : ", now in " + file));
            out.flush();
        }
        return ExitCodes.NORMAL;
    }
}
