package io.zookit.cli;

import io.zookit.backup.RestoreOptions;
import io.zookit.kernel.StoredExtent;
import io.zookit.model.RestorePaths;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Turns the stopped survivor of an ensemble into a new ensemble with one voter. */
@Command(
        name = "force-quorum",
        description = {
            "Make this stopped member the only voter, after a majority was lost for good.",
            "Writes that had not reached it are lost, and all sessions expire. The old data and zoo.cfg are kept."
        },
        mixinStandardHelpOptions = true)
final class ForceQuorumCommand extends ToolCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of the surviving member.")
    private Path file = Path.of("");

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
    private int counterMargin = RestoreOptions.VERSION_MARGIN;

    @Override
    public Integer call() throws IOException {
        if (epochMargin < 1 || versionMargin < 0 || counterMargin < 0) {
            throw invalid("--epoch-margin must be at least 1, and the other margins must not be negative");
        }
        if (!Files.isRegularFile(file)) {
            throw invalid(file + " is not a file. Specify the member's zoo.cfg");
        }
        DataLocation data = DataLocation.parse(file.toString(), main());
        Survivor survivor;
        try (DataLocation.Opened opened = data.open(main())) {
            Console.printRepairs(opened.storage(), out());
            survivor = Survivor.read(data.config(), opened.storage());
        }
        long epoch = survivor.extent().epoch() + epochMargin;
        if (epoch > RestorePaths.EPOCH_MAX) {
            throw invalid("The epoch would exceed " + RestorePaths.EPOCH_MAX + ". Use a lower --epoch-margin");
        }
        describe(survivor, epoch);
        SocketNetwork network = new SocketNetwork(null, EnsembleCommand.PROBE_MILLIS);
        survivor.requireAlone(network);
        String line = survivor.self().withVote(true).toString();
        String config = configWith(line);
        if (!Files.isWritable(file)) {
            throw EnsembleAccess.refusal(file + " is not writable. Nothing was changed. Run this command on a writable"
                    + " copy, and start the server with the rewritten copy.");
        }
        if (dryRun) {
            return Main.EXIT_NORMAL;
        }
        if (!yes) {
            if (!isConfirmed()) {
                out().println("Nothing was changed. Add --yes to force the quorum.");
                return Main.EXIT_FINDINGS;
            }
            survivor.requireAlone(network);
        }
        try (DataLocation.Opened opened = data.open(main())) {
            if (!StoredExtent.of(opened.storage()).equals(survivor.extent())) {
                throw EnsembleAccess.refusal(
                        "The data has changed, so the server has run meanwhile. Nothing was changed.");
            }
        }
        return force(data, survivor, (int) epoch, line, config);
    }

    private void describe(Survivor survivor, long epoch) {
        PrintWriter out = out();
        StoredState state = survivor.state();
        out.println("Server " + survivor.self().id() + " has " + state.tree().nodeCount() + " znodes, up to zxid "
                + survivor.extent() + ".");
        out.println(
                "Later writes may be lost, even if they were acknowledged. Its last writes are kept, even if they were not.");
        out.println(state.sessions().size() + " sessions will expire, and "
                + state.tree().ephemeralCount() + " ephemeral znodes will be deleted. The epoch will be " + epoch
                + ".");
        state.remarks().forEach(remark -> out.println("Warning: " + remark + "."));
        if (survivor.incomplete()) {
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

    private boolean isConfirmed() throws IOException {
        if (!"true".equals(main().properties().get("zookit.screen"))) {
            return false;
        }
        out().print("Force the quorum? [y/N] ");
        out().flush();
        String answer = Main.answers().readLine();
        return answer != null && List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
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
    private int force(DataLocation data, Survivor survivor, int epoch, String line, String config) throws IOException {
        long nowMillis = System.currentTimeMillis();
        Path keptConfig = file.resolveSibling(file.getFileName() + DirectoryRenames.suffix(nowMillis));
        try {
            Files.copy(file, keptConfig, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException failure) {
            throw new ToolException("Cannot keep a copy of " + file + ": " + failure + ". Nothing was changed");
        }
        StatMargins margins = new StatMargins(versionMargin, counterMargin);
        survivor.state().closeSessions(Zxid.of(epoch, 1), nowMillis);
        DirectoryRenames old = DirectoryRenames.intoSubdirectory(data, nowMillis);
        DataLocation.Opened fresh = null;
        try {
            fresh = data.openEmpty(main());
            write(fresh.storage(), survivor, epoch, line, margins);
            fresh.close();
        } catch (RuntimeException | Error failure) {
            if (fresh != null) {
                fresh.undo();
            }
            old.restore();
            throw failure;
        }
        old.folders().forEach(folder -> out().println("The old data is kept in " + folder + "."));
        out().println("The old configuration is kept in " + keptConfig + ".");
        Files.writeString(
                file,
                config,
                StandardCharsets.ISO_8859_1,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        if (margins.tooHigh() > 0) {
            out().println("Warning: " + margins.tooHigh()
                    + " versions or counters are too high to add the margin, and may repeat.");
        }
        out().println("Server " + survivor.self().id()
                + " is now the only voter. Start it, then add members with empty data directories.");
        return margins.tooHigh() > 0 ? Main.EXIT_FINDINGS : Main.EXIT_NORMAL;
    }

    private void write(Storage storage, Survivor survivor, int epoch, String line, StatMargins margins) {
        long zxid = Zxid.of(epoch, 1);
        long origin = ForcedOrigin.of(epoch, new SecureRandom().nextLong());
        survivor.values().forEach(storage.values()::put);
        Map.of(
                        "acceptedEpoch",
                        Integer.toString(epoch),
                        "currentEpoch",
                        Integer.toString(epoch),
                        "committed",
                        Long.toHexString(zxid) + " " + Long.toHexString(origin),
                        MembersCommand.STORED_AS,
                        line + "\nversion=" + Long.toHexString(Zxid.of(epoch, 0)))
                .forEach((name, value) -> storage.values().put(name, value.getBytes(StandardCharsets.UTF_8)));
        Progress progress = new Progress(out(), "znodes written");
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            survivor.state().writeTo(writer, progress, false, margins::raise);
        }
        progress.end();
    }
}
