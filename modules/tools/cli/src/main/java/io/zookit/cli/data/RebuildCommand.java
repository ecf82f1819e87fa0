package io.zookit.cli.data;

import io.zookit.backup.RestoreOptions;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.Progress;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.StatMargins;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.model.Zxid;
import io.zookit.server.data.DataReplacement;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.subtree.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that accept the loss of a stopped server's last writes. They replace its data with one snapshot
 * in a later epoch, so that no zxid, version or sequence number of a lost write is issued again.
 */
abstract class RebuildCommand extends ToolCommand {
    @Option(names = "--dry-run", description = "Only show what may be lost.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not prompt for confirmation.")
    private boolean yes;

    @Option(
            names = "--epoch-margin",
            paramLabel = "COUNT",
            description = "Add this to the epoch (default: ${DEFAULT-VALUE}).")
    private int epochMargin = RestoreOptions.EPOCH_MARGIN;

    @Option(
            names = "--version-margin",
            paramLabel = "COUNT",
            description = "Add this to each data version above 0 (default: ${DEFAULT-VALUE}).")
    private int versionMargin = RestoreOptions.VERSION_MARGIN;

    @Option(
            names = "--counter-margin",
            paramLabel = "COUNT",
            description = "Add this to each sequence counter above 0 (default: ${DEFAULT-VALUE}).")
    private int counterMargin = RestoreOptions.COUNTER_MARGIN;

    /** Checks the margins, and returns the data of the server with the given configuration file. */
    final DataLocation checkArguments(Path file) {
        if (epochMargin < 1 || versionMargin < 0 || counterMargin < 0) {
            throw invalid("--epoch-margin must be at least 1, and the other margins must not be negative");
        }
        if (!Files.isRegularFile(file)) {
            throw invalid(file + " is not a file. Specify the server's zoo.cfg");
        }
        return DataLocation.parse(file.toString(), context());
    }

    final boolean isDryRun() {
        return dryRun;
    }

    /** Completes an earlier run that was interrupted after its confirmation, and returns whether there was one. */
    final boolean resume(DataLocation place) {
        return !dryRun && place.resume(commandLine().getCommandName(), out()).isPresent();
    }

    /** Reads the data. A preview changes nothing, so its client port may be in use. */
    final ReadableData read(DataLocation place) {
        if (yes && !dryRun) {
            place.requireStopped();
        }
        return ReadableData.read(place, out());
    }

    /** Returns the epoch of the new data. */
    final int epochAfter(ReadableData data) {
        return StatMargins.raiseEpoch(data.epoch(), epochMargin);
    }

    /** Prints what is kept and what is lost. */
    final void describe(String server, ReadableData data, int epoch) {
        PrintWriter out = out();
        RecoveredState state = data.state();
        out.println(server + " has " + state.tree().nodeCount() + " znodes, up to zxid "
                + (data.lostState().isEmpty() ? data.extent().toString() : Zxid.text(state.zxid())) + ".");
        out.println(
                "Later writes may be lost, even if they were acknowledged. Its last writes are kept, even if they were not.");
        out.println(state.sessions().size() + " sessions will expire, and "
                + Plural.of(state.tree().ephemeralCount(), "ephemeral znode", "ephemeral znodes")
                + " will be deleted. The epoch will be " + epoch
                + ".");
        data.warnings().forEach(warning -> out.println("Warning: " + warning + "."));
        out.flush();
    }

    final boolean isConfirmed(String question) throws IOException {
        return yes || context().confirms(question, out());
    }

    /**
     * Replaces the data with its readable state in a later epoch, without sessions.
     *
     * @param values further values to store
     * @return the exit code
     */
    final int rebuild(DataLocation place, ReadableData data, int epoch, Map<String, String> values, long nowMillis) {
        StatMargins margins = new StatMargins(versionMargin, counterMargin);
        data.state().closeSessions(Zxid.of(epoch, 1), nowMillis);
        replace(place, data, Zxid.of(epoch, 1), values, margins, nowMillis);
        return margins.report(out()) ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }

    /** Writes the readable state as one snapshot, and only then sets the old data aside. An interrupted command can thus be repeated. */
    final void replace(
            DataLocation place,
            ReadableData data,
            long zxid,
            Map<String, String> values,
            @Nullable StatMargins margins,
            long nowMillis) {
        if (!place.directory().hasFolder()) {
            throw new ToolException(place.text() + " cannot be moved to data.until-TIME: the storage engine "
                    + place.storage() + " has no directory of its own there");
        }
        DataReplacement replacement = place.directory().replacement();
        data.whileUnchanged(
                place,
                () -> replacement.prepare(
                        commandLine().getCommandName(), nowMillis, fresh -> write(fresh, data, zxid, values, margins)));
        replacement.complete().forEach(folder -> out().println("The old data is kept in " + folder + "."));
    }

    private void write(
            Storage storage, ReadableData data, long zxid, Map<String, String> values, @Nullable StatMargins margins) {
        data.keptValues().forEach(storage.values()::put);
        values.forEach((name, value) -> storage.values().put(name, value.getBytes(StandardCharsets.UTF_8)));
        Progress progress = new Progress(out(), "znodes written");
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            data.state().writeTo(writer, progress, false, margins == null ? null : margins::raise);
        }
        progress.end();
    }
}
