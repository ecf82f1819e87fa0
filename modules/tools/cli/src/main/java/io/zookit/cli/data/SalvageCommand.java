package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.ExitCodes;
import io.zookit.config.Mode;
import io.zookit.model.Zxid;
import io.zookit.server.data.CreatedFiles;
import io.zookit.server.data.IntegritySettings;
import io.zookit.storagehost.layout.LostLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a standalone server, or a member with a restored copy, continue with the part of its data before any damage. */
@Command(
        name = "salvage",
        description = {
            "Keep what is readable of a stopped standalone server's corrupt data, so that it can start.",
            "Writes after the corruption are lost, and all sessions expire. The old files are kept."
        },
        mixinStandardHelpOptions = true)
public final class SalvageCommand extends RebuildCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of the server.")
    private Path file = Path.of("");

    @Option(
            names = "--restored",
            description =
                    "Accept a restored copy of a running server as it is, with its zxids and sessions. Also for an ensemble member.")
    private boolean restored;

    @Override
    public Integer call() throws IOException {
        DataLocation location = checkArguments(file);
        if (resume(location)) {
            return ExitCodes.NORMAL;
        }
        boolean isMember = location.config().mode() == Mode.QUORUM;
        if (isMember && !restored) {
            throw EnsembleAccess.refusal(
                    "This server is a member of an ensemble, and copies the data of the others when it starts."
                            + " If they have lost it too, use force-quorum. If you have restored its files from a copy"
                            + " of a running server, add --restored. Nothing was changed.");
        }
        if (restored && location.directory().database().isPresent()) {
            throw EnsembleAccess.refusal("--restored applies only to local files. Omit it. Nothing was changed.");
        }
        ReadableData data = read(location);
        if (data.lostState().isEmpty()) {
            throw EnsembleAccess.refusal("The data is complete, so there is nothing to salvage. Nothing was changed.");
        }
        int epoch = epochAfter(data);
        if (restored) {
            describeCopy(data, isMember);
        } else {
            describe("The server", data, epoch);
        }
        if (isDryRun()) {
            return ExitCodes.NORMAL;
        }
        if (!isConfirmed("Continue with this data?")) {
            out().println("Nothing was changed. Add --yes to continue with this data.");
            return ExitCodes.FINDINGS;
        }
        int exitCode = ExitCodes.NORMAL;
        if (restored) {
            acceptCopy(location, data);
        } else {
            exitCode = rebuild(location, data, epoch, Map.of(), System.currentTimeMillis());
        }
        out().println("Start the server.");
        return exitCode;
    }

    private void describeCopy(ReadableData data, boolean isMember) {
        if (data.values().hasDiverged()
                || data.values().isIncomplete()
                || data.state().zxid() == 0) {
            throw EnsembleAccess.refusal(
                    "This copy " + (data.values().hasDiverged() ? "has diverged" : "holds no complete state")
                            + ". Restore another one, or use force-quorum. Nothing was changed.");
        }
        out().println("The copy has " + data.state().tree().nodeCount() + " znodes, up to zxid "
                + Zxid.text(data.state().zxid()) + ".");
        data.warnings().forEach(warning -> out().println("Warning: " + warning + "."));
        if (!data.isConsistent()) {
            out().println("The files will be replaced with one snapshot, and kept in data.until-TIME.");
        }
        out().println(
                        "Its sessions stay valid, so restart the clients that have seen later writes, such as a new lock.");
        if (isMember) {
            out().println(
                            "The member will vote as if it had never received later writes. If the ensemble should still have"
                                    + " those, do not continue, because it could then lose them.");
        }
        out().flush();
    }

    /**
     * Makes the readable data of a copy the server's accepted state. A log that was copied during a write may have a hole. Only then are the files
     * replaced.
     */
    private void acceptCopy(DataLocation location, ReadableData data) throws IOException {
        long zxid = data.state().zxid();
        Map<String, String> values = data.values()
                .accepting(zxid, IntegritySettings.of(location.config()).isMember());
        if (data.isConsistent()) {
            data.requireUnchanged(location);
            CreatedFiles created = CreatedFiles.since(location.directory().roots());
            new LostLog(location.config()).createDirectory();
            created.giveToOwners();
            ReadableData.putValues(location, values);
        } else {
            replace(location, data, zxid, values, null, System.currentTimeMillis());
        }
    }
}
