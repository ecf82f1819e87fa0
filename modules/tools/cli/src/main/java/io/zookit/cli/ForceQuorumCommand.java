package io.zookit.cli;

import io.zookit.integrity.StoredValues;
import io.zookit.model.Zxid;
import io.zookit.server.repair.SetAsideDirectories;
import io.zookit.status.SocketNetwork;
import io.zookit.wire.ForcedOrigin;
import io.zookit.wire.PropertiesText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Map;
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
final class ForceQuorumCommand extends RebuildCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of the surviving member.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
        checkMargins();
        if (!Files.isRegularFile(file)) {
            throw invalid(file + " is not a file. Specify the member's zoo.cfg");
        }
        DataLocation data = DataLocation.parse(file.toString(), main());
        ReadableData stored = ReadableData.read(data, main(), out());
        Survivor survivor = Survivor.read(data.config(), stored);
        int epoch = epochAfter(stored);
        describe("Server " + survivor.self().id(), stored, epoch);
        describeMembers(survivor, stored);
        SocketNetwork network = new SocketNetwork(null, EnsembleCommand.PROBE_MILLIS);
        survivor.requireAlone(network);
        String line = survivor.self().withVote(true).toString();
        String config = configWith(line);
        if (!Files.isWritable(file)) {
            throw EnsembleAccess.refusal(file + " is not writable. Nothing was changed. Run this command on a writable"
                    + " copy, and start the server with the rewritten copy.");
        }
        if (isDryRun()) {
            return Main.EXIT_NORMAL;
        }
        if (!isConfirmed("Force the quorum?")) {
            out().println("Nothing was changed. Add --yes to force the quorum.");
            return Main.EXIT_FINDINGS;
        }
        survivor.requireAlone(network);
        stored.requireUnchanged(data, main());
        int exitCode = force(data, stored, epoch, line, config);
        out().println("Server " + survivor.self().id()
                + " is now the only voter. Start it, then add members with empty data directories.");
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

    /** Returns the text of the configuration file with one server line in place of the membership. */
    private String configWith(String line) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        if (text.indexOf('\0') >= 0) {
            throw new ToolException(file + " is encoded in UTF-16. Save it as plain text");
        }
        return PropertiesText.logicalLines(text.replaceFirst("^\u00ef\u00bb\u00bf", "")).stream()
                        .filter(each -> !PropertiesText.isMembershipKey(PropertiesText.key(each))
                                && !PropertiesText.key(each).equals("standaloneEnabled"))
                        .collect(Collectors.joining())
                + "standaloneEnabled=false\n" + line + "\n";
    }

    /** Replaces the data first. The server cannot serve without the other voters until the configuration is replaced too. */
    private int force(DataLocation data, ReadableData stored, int epoch, String line, String config)
            throws IOException {
        long nowMillis = System.currentTimeMillis();
        Path keptConfig = file.resolveSibling(file.getFileName() + SetAsideDirectories.suffix(nowMillis));
        try {
            Files.copy(file, keptConfig, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException failure) {
            throw new ToolException("Cannot keep a copy of " + file + ": " + failure + ". Nothing was changed");
        }
        long origin = ForcedOrigin.of(epoch, new SecureRandom().nextLong());
        Map<String, String> values = Map.of(
                StoredValues.ACCEPTED_EPOCH,
                Integer.toString(epoch),
                StoredValues.CURRENT_EPOCH,
                Integer.toString(epoch),
                StoredValues.COMMITTED,
                Long.toHexString(Zxid.of(epoch, 1)) + " " + Long.toHexString(origin),
                StoredValues.MEMBERSHIP,
                line + "\nversion=" + Long.toHexString(Zxid.of(epoch, 0)));
        int exitCode = rebuild(data, stored, epoch, values, nowMillis);
        out().println("The old configuration is kept in " + keptConfig + ".");
        Files.writeString(
                file,
                config,
                StandardCharsets.ISO_8859_1,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        return exitCode;
    }
}
