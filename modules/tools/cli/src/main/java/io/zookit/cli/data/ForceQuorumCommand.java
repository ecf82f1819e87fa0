package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.wire.ForcedOrigin;
import io.zookit.wire.MemberRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Turns the stopped survivor of an ensemble into a new ensemble with one voter. */
@Command(
        name = "force-quorum",
        description = {
            "Make this stopped member the only voter, after a majority was lost for good.",
            "Writes that had not reached it are lost, and all sessions expire. The old data and zoo.cfg are kept."
        },
        mixinStandardHelpOptions = true)
public final class ForceQuorumCommand extends RebuildCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of the surviving member.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {

        // The configuration has not been rewritten after an interruption, so the command continues.
        resume(checkArguments(file));
        DataLocation data = DataLocation.parse(file.toString(), context());
        ReadableData stored = read(data);
        Survivor survivor = Survivor.read(data.config(), stored);
        int epoch = epochAfter(stored);
        describe("Server " + survivor.self().id(), stored, epoch);
        describeMembers(survivor, stored);
        SocketNetwork network = new SocketNetwork(null, EnsembleCommand.PROBE_MILLIS);
        survivor.requireAlone(network);
        String line = survivor.self().withVote(true).toString();

        ForcedConfiguration config = new ForcedConfiguration(file, data.config(), survivor.self());
        config.describe(out());
        if (isDryRun()) {
            return ExitCodes.NORMAL;
        }
        if (!isConfirmed("Force the quorum?")) {
            out().println("Nothing was changed. Add --yes to force the quorum.");
            return ExitCodes.FINDINGS;
        }
        survivor.requireAlone(network);
        stored.requireUnchanged(data);
        int exitCode = force(data, stored, epoch, line, config);
        out().println("Server " + survivor.self().id() + " is now the only voter. "
                + (config.needsInstallation() ? "Install the configuration and start it" : "Start it")
                + ", then add members with empty data directories.");
        out().println(
                        data.config().reconfigEnabled()
                                ? "Start them one at a time. Each new member votes only after zkTool.sh member add, even if you restore the old server.N entries."
                                : "Restart this server with their server.N entries before you start them. They could otherwise form an empty ensemble.");
        return exitCode;
    }

    private void describeMembers(Survivor survivor, ReadableData stored) {
        PrintWriter out = out();
        if (stored.values().isIncomplete()) {
            out.println("Warning: this server had not finished copying the data from a leader.");
        }
        out.println(
                survivor.others().isEmpty()
                        ? "Warning: no other voter is known, so none was checked."
                        : "Voters to remove: "
                                + survivor.others().stream()
                                        .map(other -> "server " + other.id() + " (" + other.quorumAddress() + ")")
                                        .distinct()
                                        .collect(Collectors.joining(", "))
                                + ".");
        out.println("Warning: if a majority of the old members returns, it forms its own quorum with the old data."
                + " Make sure that they cannot start.");
        out.flush();
    }

    /** Replaces the data first, so that the old data is never served with the new membership. */
    private int force(DataLocation data, ReadableData stored, int epoch, String line, ForcedConfiguration config)
            throws IOException {
        long nowMillis = System.currentTimeMillis();
        Optional<Path> copy = config.prepare(nowMillis);
        long origin = ForcedOrigin.of(epoch, new SecureRandom().nextLong());
        Map<String, String> values = MemberRecord.forced(
                epoch, origin, config.linesComment(stored.values().membership()) + line);
        int exitCode = rebuild(data, stored, epoch, values, nowMillis);
        config.apply(copy, out());
        return config.needsInstallation() ? ExitCodes.FINDINGS : exitCode;
    }
}
