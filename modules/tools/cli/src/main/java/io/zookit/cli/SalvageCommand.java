package io.zookit.cli;

import io.zookit.config.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lets a standalone server whose data is damaged continue with the part before the damage. */
@Command(
        name = "salvage",
        description = {
            "Keep what is readable of a stopped standalone server's damaged data, so that it can start.",
            "Writes after the damage are lost, and all sessions expire. The old files are kept."
        },
        mixinStandardHelpOptions = true)
final class SalvageCommand extends RebuildCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of the server.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
        checkMargins();
        if (!Files.isRegularFile(file)) {
            throw invalid(file + " is not a file. Specify the server's zoo.cfg");
        }
        DataLocation place = DataLocation.parse(file.toString(), main());
        if (place.config().mode() == Mode.QUORUM) {
            throw EnsembleAccess.refusal(
                    "This server is a member of an ensemble, and copies the data of the others when it starts."
                            + " If they have lost it too, use force-quorum. Nothing was changed.");
        }
        ReadableData data = ReadableData.read(place, main(), out());
        if (data.lostState().isEmpty()) {
            throw EnsembleAccess.refusal("The data is complete, so there is nothing to salvage. Nothing was changed.");
        }
        int epoch = epochAfter(data);
        describe("The server", data, epoch);
        if (isDryRun()) {
            return Main.EXIT_NORMAL;
        }
        if (!isConfirmed("Continue with this data?")) {
            out().println("Nothing was changed. Add --yes to continue with this data.");
            return Main.EXIT_FINDINGS;
        }
        data.requireUnchanged(place, main());
        int exitCode = rebuild(place, data, epoch, Map.of(), System.currentTimeMillis());
        out().println("Start the server.");
        return exitCode;
    }
}
