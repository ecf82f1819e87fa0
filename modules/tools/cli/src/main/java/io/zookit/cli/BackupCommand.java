package io.zookit.cli;

import io.zookit.backup.Backup;
import io.zookit.backup.BackupSummary;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Takes a backup of a running ensemble. */
@Command(
        name = "backup",
        description =
                "Back up the znodes of a running ensemble to a file, consistent at one zxid, without blocking writes.",
        mixinStandardHelpOptions = true)
final class BackupCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable Main main;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private ServerOptions server = new ServerOptions();

    @Parameters(index = "0", paramLabel = "SERVERS", description = BackupText.SERVERS)
    private String servers = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description =
                    "The backup file, or - for standard output. An existing backup is replaced when the new one is complete.")
    private Path file = Path.of("");

    @Option(
            names = "--path",
            paramLabel = "PATH",
            defaultValue = "/",
            description = "Back up only this znode and its descendants.")
    private String path = "/";

    @Override
    public Integer call() throws IOException {
        Main tools = Console.require(main);
        CommandLine line = Console.require(spec).commandLine();
        TerminalProgress progress = new TerminalProgress(line.getErr(), tools.properties(), "znodes read");
        Backup backup = new Backup(server.connection(servers, tools.properties(), line), Clock.systemUTC(), progress);
        try (BackupFile target = BackupFile.toWrite(file, tools.properties())) {
            BackupSummary summary = backup.take(path, target.path());
            progress.end();
            target.publish();
            PrintWriter out = target.isPipe() ? line.getErr() : line.getOut();
            out.println(BackupText.of(summary) + (target.isPipe() ? "" : ", now in " + file));
            out.flush();
        }
        return Main.EXIT_NORMAL;
    }
}
