package io.zookit.cli.backup;

import io.zookit.backup.Connection;
import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.LocalServer;
import io.zookit.cli.common.QuerySession;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.storage.StoredData;
import io.zookit.wire.MemberQuery;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.text.DateFormat;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Deletes old snapshots and the log before the oldest retained one. Only snapshots that were read and found valid count
 * toward the number to retain. Like Apache ZooKeeper's PurgeTxnLog, whose output it matches, it can run while the
 * server is running. Without a data location, it has the members of an ensemble do the work ({@link EnsemblePurge}).
 */
@Command(
        name = "purge",
        description = {
            "Delete old snapshots, and the transaction logs that only they need.",
            "Works on the local files in PLACE, or else on all members, which requires the superuser. Without"
                    + " -n and --reclaim, the members apply their configured retention. Both options delete history."
                    + " --reclaim takes a snapshot and deletes everything before it."
        },
        footer = {
            "Members purge one after another, even if their automatic purging is off. The command exits with"
                    + " 1 if one is missing or fails. While there are fewer than COUNT valid snapshots, the whole log is"
                    + " kept, because recovery from a corrupt snapshot needs it.",
            "With PLACE, --reclaim requests the snapshot through the file snapshot-request in dataDir, and"
                    + " needs no superuser. If none is taken, it keeps the newest valid snapshot and its log, and exits"
                    + " with 1."
        },
        mixinStandardHelpOptions = true)
public final class PurgeCommand extends ToolCommand {
    private static final int RETAINED_MIN = 3;
    private static final String NO_SNAPSHOT = "No snapshot was taken, so the log after the newest snapshot remains: ";

    @Parameters(
            arity = "0..1",
            paramLabel = "PLACE",
            description = "The local files, whose server may be running: " + DataLocation.HELP)
    private @Nullable String place;

    @Option(
            names = "-n",
            paramLabel = "COUNT",
            defaultValue = "3",
            description =
                    "The number of snapshots to keep, at least 3. Default: 3 with PLACE, and otherwise the snapshots and the history that the servers' own purging keeps.")
    private int count = RETAINED_MIN;

    @Option(names = "--quiet", description = "Print only which files were removed.")
    private boolean quiet;

    @Option(
            names = "--reclaim",
            description = "Free all possible space: have the running server take a snapshot, and delete everything"
                    + " before it, including the history. Cannot be combined with -n.")
    private boolean reclaim;

    @Option(names = "--member", paramLabel = "ID", description = "Without PLACE: purge only this member.")
    private @Nullable Long member;

    @Option(
            names = {"-y", "--yes"},
            description = "Without PLACE: confirm the deletion of the history of all members. Required for --reclaim on"
                    + " several members, and for -n or --reclaim with neither --server nor --member.")
    private boolean yes;

    @Mixin
    private ServerOptions credentials = new ServerOptions();

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        try {
            return place == null ? purgeEnsemble() : purgeFiles(DataLocation.parse(place, context()));
        } finally {
            out().flush();
        }
    }

    private int purgeEnsemble() throws InterruptedException {

        Connection connection = credentials.connection(null, context().properties(), commandLine());
        try (QuerySession session =
                QuerySession.open(new EnsembleAccess(connection, EnsembleCommand.PROBE_MILLIS, Duration.ZERO))) {
            EnsemblePurge purge =
                    new EnsemblePurge((id, query) -> session.jobs().run(id, query, Long.MAX_VALUE), out(), quiet);
            List<Long> members = session.members(member);
            boolean counted = commandLine().getParseResult().hasMatchedOption("-n");
            // Without --server, an empty variable in a script may have left PLACE out.
            boolean implicit = credentials.option().isEmpty() && member == null;
            if (!yes && (implicit ? reclaim || counted : reclaim && members.size() > 1)) {
                throw new ToolException(
                        "This would delete the history of every server, which undelete and recover need. Add --yes, or choose one with --member.",
                        ExitCodes.INVALID);
            }
            return reclaim
                    ? purge.reclaim(members)
                    : purge.retain(members, counted ? count : MemberQuery.CONFIGURED_RETENTION);
        }
    }

    private int purgeFiles(DataLocation data) throws InterruptedException {
        Optional<LocalServer> running = LocalServer.of(data);
        Integer done = purgeWithoutOpening(data, context(), out());
        if (done != null) {
            return done;
        }
        if (running.isPresent()) {
            EnsemblePurge purge = new EnsemblePurge((id, query) -> running.get().run(query), out(), quiet);
            List<Long> local = List.of(EnsemblePurge.LOCAL);
            return reclaim ? purge.reclaim(local) : purge.retain(local, count);
        }
        try (DataLocation.Opened opened = data.open(context())) {
            Console.printRepairs(opened, out());
            return purgeOpened(opened.storage(), out());
        }
    }

    private void checkOptions() {
        if (reclaim && commandLine().getParseResult().hasMatchedOption("-n")) {
            throw invalid("--reclaim cannot be combined with -n");
        }
        if (place != null && member != null) {
            throw invalid("--member cannot be combined with PLACE");
        }
        if (count < RETAINED_MIN) {
            throw new ToolException("-n " + count + ": at least " + RETAINED_MIN + " snapshots must be kept");
        }
    }

    /** Purges without opening the storage, which a running server has locked. Returns {@code null} if the storage has to be opened. */
    private @Nullable Integer purgeWithoutOpening(DataLocation data, ToolContext context, PrintWriter out) {
        Map<Path, Long> before = new LinkedHashMap<>();
        data.files().forEach(file -> before.put(file, file.toFile().lastModified()));
        if (before.isEmpty() && !data.hasFolder()) {
            return null;
        }
        Optional<String> incomplete = Optional.empty();
        try (Storage storage = data.load(context)) {
            if (!storage.purgeBeside(retained())) {
                return null;
            }
            if (reclaim) {
                // The first purge has made room for the snapshot.
                incomplete = reclaim(data, storage);
            }
            Optional<StorageArchive> archive = before.isEmpty() ? storage.archive() : Optional.empty();
            if (archive.isPresent()) {
                // The file names of this storage do not show what is left.
                printLeft(
                        archive.get().snapshots().zxids(),
                        logFiles(storage).stream().limit(1).toList(),
                        out);
                return exitCode(incomplete, out);
            }
        }
        List<Path> after = data.files();
        DateFormat time = DateFormat.getDateTimeInstance();
        before.keySet().removeAll(Set.copyOf(after));
        before.forEach((file, changed) -> out.println("Removing file: " + time.format(changed) + "\t" + file));
        printLeft(zxids(after, "snapshot."), zxids(after, "log."), out);
        return exitCode(incomplete, out);
    }

    /** Returns a message if the log could not be deleted. */
    private static Optional<String> reclaim(DataLocation data, Storage storage) {
        List<Long> before = logFiles(storage);
        Optional<String> failure = SnapshotRequest.send(data.config().dataDir()).map(NO_SNAPSHOT::concat);
        storage.purgeBeside(1);
        return failure.isPresent() || Collections.disjoint(before, logFiles(storage))
                ? failure
                : Optional.of("The server" + EnsemblePurge.KEEPS_LOG_FILE);
    }

    /** Returns the first zxid of each log file, oldest first. */
    private static List<Long> logFiles(Storage storage) {
        return storage.archive().stream()
                .flatMap(archive -> archive.segments().stream())
                .map(StorageArchive.Segment::firstZxid)
                .toList();
    }

    private int retained() {
        return reclaim ? 1 : count;
    }

    private static int exitCode(Optional<String> incomplete, PrintWriter out) {
        incomplete.ifPresent(out::println);
        return incomplete.isPresent() ? ExitCodes.FINDINGS : ExitCodes.NORMAL;
    }

    /** Returns the zxids in the file names, newest first. */
    private static List<Long> zxids(List<Path> files, String prefix) {
        return files.stream()
                .filter(file -> file.getFileName().toString().startsWith(prefix))
                .map(StoredData::zxidOf)
                .distinct()
                .sorted((one, other) -> Long.compare(other, one))
                .toList();
    }

    private int purgeOpened(Storage storage, PrintWriter out) {
        int before = storage.snapshots().zxids().size();
        long oldest = storage.snapshots().retain(retained());
        // Delete log files only if a snapshot was deleted, which shows that enough valid snapshots remain. Without
        // enough valid snapshots, startup may need the whole log.
        if (storage.snapshots().zxids().size() < before) {
            storage.log().purgeBefore(oldest + 1);
        }
        storage.inventory().ifPresent(StorageInventory::reclaimSpace);
        printLeft(storage.snapshots().zxids(), List.of(storage.log().firstZxid()), out);
        return exitCode(
                reclaim
                        ? Optional.of(NO_SNAPSHOT + "the server is not running. Start it and repeat the command")
                        : Optional.empty(),
                out);
    }

    private void printLeft(List<Long> snapshots, List<Long> log, PrintWriter out) {
        if (!quiet) {
            out.println("left: snapshots " + snapshots.stream().map(Zxid::text).toList() + ", log from "
                    + (log.isEmpty() ? "nowhere" : Zxid.text(log.get(log.size() - 1))));
        }
    }
}
