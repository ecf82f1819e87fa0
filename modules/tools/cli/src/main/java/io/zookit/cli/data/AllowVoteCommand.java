package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.server.data.CreatedFiles;
import java.io.IOException;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Creates the file {@code initialize}, as the plans of {@code status} require. */
@Command(
        name = "allow-vote",
        description = {
            "Let a stopped member without data vote when it starts, without waiting for all voters.",
            "Its vote can elect a leader that lacks acknowledged writes, so use this only in a plan of status."
        },
        mixinStandardHelpOptions = true)
public final class AllowVoteCommand extends ToolCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of the stopped member.")
    private String file = "";

    @Override
    public Integer call() throws IOException {
        DataLocation data = DataLocation.parse(file, context());
        data.requireDirectories();
        data.requireStopped();
        CreatedFiles created = CreatedFiles.since(data.directory().roots());
        out().println("Created " + Files.writeString(data.config().dataDir().resolve("initialize"), "") + ".");
        created.giveToOwners();
        return ExitCodes.NORMAL;
    }
}
