package io.zookit.cli.backup;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.config.Mode;
import io.zookit.wire.MemberRecord;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a stopped member the marker of lost data, so that it cannot form an empty ensemble before the restored member starts. */
@Command(
        name = "prepare-member",
        description = {
            "Make this stopped member wait for the data of the member that restore --data has restored.",
            "Run it on every other member, also on an empty one, before you start any."
        },
        mixinStandardHelpOptions = true)
public final class PrepareMemberCommand extends ToolCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of the member.")
    private Path file = Path.of("");

    @Option(names = "--set-aside", description = "Move any existing data to data.until-TIME.")
    private boolean setAside;

    @Override
    public Integer call() throws IOException {
        DataLocation place = DataLocation.parse(file.toString(), context());
        if (place.config().mode() != Mode.QUORUM) {
            throw invalid(file + " names no ensemble. Specify a member's zoo.cfg");
        }
        boolean isVoter = ConfiguredLines.isVoter(place.config());
        try (OldData old = new OldData(place, commandLine().getCommandName(), setAside, out())) {
            // A voter keeps its epoch, so that the ensemble continues above it. It would only keep an observer out.
            old.replace(MemberRecord.withoutHistory(isVoter ? old.epoch() : 0, ""), empty -> {});
            if (old.epoch() > 0) {
                out().println("This member has reached epoch " + old.epoch()
                        + ". If the restore reports no higher epoch, repeat it with a larger --epoch-margin.");
            }
        }
        out().println("The member will wait for the restored data until all voters run.");
        return ExitCodes.NORMAL;
    }
}
