package io.zookit.cli.backup;

import io.zookit.backup.ConnectionSettings;
import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.LocalServer;
import io.zookit.cli.common.QuerySession;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.Timestamps;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.health.Fields;
import io.zookit.health.QueryException;
import io.zookit.model.Zxid;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.OpenData;
import io.zookit.server.data.RemoteReplacement;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.storagehost.layout.StoredData;
import io.zookit.wire.MemberQuery;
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
 * server is running. Without a data location, it has the members of an ensemble do the work.
 */
@Command(
        name = "purge",
        description = {
            "Delete old snapshots, and the transaction logs that only they need.",
            "Works on the local files in LOCATION, or else on all members, which requires the superuser. Without"
                    + " -n and --reclaim, the members apply their configured retention. Both options delete history."
                    + " --reclaim takes a snapshot and deletes everything before it."
        },
        footer = {
            "Members purge one after another, even if their automatic purging is off. The command exits with"
                    + " 1 if one is missing or fails. While there are fewer than COUNT valid snapshots, the whole log is"
                    + " kept, because recovery from a corrupt snapshot needs it.",
            "With LOCATION, --reclaim requests the snapshot through the file snapshot-request in dataDir, and"
                    + " needs no superuser. If none is taken, it keeps the newest valid snapshot and its log, and exits"
                    + " with 1."
        },
        mixinStandardHelpOptions = true)
public final class PurgeCommand extends ToolCommand {
    private static final int RETAINED_MIN = 3;
    private static final String NO_SNAPSHOT = "No snapshot was taken, so the log after the newest snapshot remains: ";

    private static final String KEEPS_LOG_FILE =
            " keeps its current log file. Repeat the command after the next write.";

    /** The value of {@code log_from} in the result of a server that has no log. */
    private static final String NO_LOG = "nowhere";

    /** Stands for the {@link LocalServer} in a list of members. */
    private static final long LOCAL = MemberQuery.CONNECTED_SERVER;

    /** Runs a job on a member, and returns its output. */
    private interface Jobs {
        byte[] run(long member, MemberQuery query) throws InterruptedException;
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "LOCATION",
            description = "The local files, whose server may be running: " + DataLocation.HELP)
    private @Nullable String place;

    @Option(
            names = "-n",
            paramLabel = "COUNT",
            defaultValue = "3",
            description =
                    "The number of snapshots to keep, at least 3. Default: 3 with LOCATION, and otherwise the snapshots and the history that the servers' own purging keeps.")
    private int count = RETAINED_MIN;

    @Option(names = "--quiet", description = "Print only which files were removed.")
    private boolean quiet;

    @Option(
            names = "--reclaim",
            description = "Free all possible space: have the running server take a snapshot, and delete everything"
                    + " before it, including the history. Cannot be combined with -n.")
    private boolean reclaim;

    @Option(
            names = "--set-aside",
            description = "With LOCATION: only delete the old copies that were set aside in its database.")
    private boolean setAside;

    @Option(names = "--member", paramLabel = "ID", description = "Without LOCATION: purge only this member.")
    private @Nullable Long member;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Without LOCATION: confirm the deletion of the history of all members. Required for --reclaim on"
                            + " several members, and for -n or --reclaim with neither --server nor --member.")
    private boolean yes;

    @Mixin
    private ServerOptions credentials = new ServerOptions();

    private int exitCode = ExitCodes.NORMAL;

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        try {
            if (setAside) {
                deleteSetAside();
            } else if (place == null) {
                purgeEnsemble();
            } else {
                purgeFiles(DataLocation.parse(place, context()));
            }
            return exitCode;
        } finally {
            out().flush();
        }
    }

    private void deleteSetAside() {
        DataDirectory data =
                place == null ? null : DataLocation.parse(place, context()).directory();
        if (data == null || reclaim || data.database().isEmpty()) {
            throw invalid(
                    "--set-aside needs the zoo.cfg of a server on a database, and no --reclaim. Delete local data.until-TIME yourself");
        }
        out().println("Deleted " + new RemoteReplacement(data).deleteSetAside() + " bytes of old copies.");
    }

    private void purgeEnsemble() throws InterruptedException {
        ConnectionSettings connection = credentials.connection(context().properties(), commandLine());
        try (QuerySession session =
                QuerySession.open(new EnsembleAccess(connection, EnsembleCommand.PROBE_MILLIS, Duration.ZERO))) {
            List<Long> members = session.members(member);
            boolean hasCount = commandLine().getParseResult().hasMatchedOption("-n");
            // Without --server, an empty variable in a script may have left LOCATION out.
            boolean isTargetImplicit = credentials.option().isEmpty() && member == null;
            boolean needsConfirmation = isTargetImplicit ? (reclaim || hasCount) : (reclaim && members.size() > 1);
            if (needsConfirmation && !yes) {
                throw new ToolException(
                        "This would delete the history of every server, which undelete and recover need. Add --yes, or choose one with --member.",
                        ExitCodes.INVALID);
            }
            Jobs jobs = (id, query) -> session.jobs().run(id, query, Long.MAX_VALUE);
            for (long id : members.stream().sorted().toList()) {
                purgeMember(jobs, id, hasCount ? count : MemberQuery.CONFIGURED_RETENTION);
                out().flush();
            }
        }
    }

    private void purgeFiles(DataLocation data) throws InterruptedException {
        Optional<LocalServer> running = LocalServer.of(data);
        if (purgeWithoutOpening(data)) {
            return;
        }
        if (running.isPresent()) {
            purgeMember((id, query) -> running.get().run(query), LOCAL, count);
            return;
        }
        try (OpenData opened = data.open()) {
            Console.printRepairs(opened, out());
            purgeOpened(opened.storage());
        }
    }

    /** Has a running server purge its own files. */
    private void purgeMember(Jobs jobs, long id, int retained) throws InterruptedException {
        MemberQuery.Kind kind = reclaim ? MemberQuery.Kind.RECLAIM : MemberQuery.Kind.PURGE;
        MemberQuery query = new MemberQuery(kind, reclaim ? 0 : retained);
        try {
            Fields kept = Fields.parse(jobs.run(id, query));
            if (kept.flag("log_precedes_snapshot")) {
                reportIncomplete((id == LOCAL ? "The server" : "Server " + id) + KEEPS_LOG_FILE);
            }
            printKept(id == LOCAL ? "" : "server " + id + " ", kept.list("snapshots"), kept.text("log_from"));
        } catch (QueryException failed) {
            reportIncomplete("Server " + id + " has not completed the purge: " + Console.reason(failed) + ".");
        }
    }

    private void checkOptions() {
        if (reclaim && commandLine().getParseResult().hasMatchedOption("-n")) {
            throw invalid("--reclaim cannot be combined with -n");
        }
        if (place != null && member != null) {
            throw invalid("--member cannot be combined with LOCATION");
        }
        if (count < RETAINED_MIN) {
            throw new ToolException("-n " + count + ": at least " + RETAINED_MIN + " snapshots must be kept");
        }
    }

    /** Purges without opening the storage, which a running server has locked. Returns false if the storage has to be opened. */
    private boolean purgeWithoutOpening(DataLocation data) {
        Map<Path, Long> before = new LinkedHashMap<>();
        data.directory().files().forEach(file -> before.put(file, file.toFile().lastModified()));
        if (before.isEmpty() && !data.directory().hasFolder()) {
            return false;
        }
        try (Storage storage = data.directory().load()) {
            if (!storage.purgeBeside(retained())) {
                return false;
            }
            // The first purge has made room for the snapshot.
            Optional<String> failure = reclaim ? reclaim(data, storage) : Optional.empty();
            printChanges(before, data.directory().files(), storage);
            failure.ifPresent(this::reportIncomplete);
            return true;
        }
    }

    private void printChanges(Map<Path, Long> before, List<Path> after, Storage storage) {
        DateFormat time = DateFormat.getDateTimeInstance();
        before.keySet().removeAll(Set.copyOf(after));
        before.forEach((file, changed) ->
                out().println("Removing file: " + Timestamps.localized(time, changed) + "\t" + file));
        // Only the storage can interpret other file names.
        Optional<StorageArchive> archive = after.isEmpty() ? storage.archive() : Optional.empty();
        archive.ifPresentOrElse(
                files -> printKept(files.snapshots().zxids(), logFiles(storage)),
                () -> printKept(zxids(after, "snapshot."), zxids(after, "log.")));
    }

    /** Returns a message if the log could not be deleted. */
    private static Optional<String> reclaim(DataLocation data, Storage storage) {
        List<Long> before = logFiles(storage);
        Optional<String> failure = SnapshotRequest.send(data.config().dataDir()).map(NO_SNAPSHOT::concat);
        storage.purgeBeside(1);
        return failure.isPresent() || Collections.disjoint(before, logFiles(storage))
                ? failure
                : Optional.of("The server" + KEEPS_LOG_FILE);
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

    private void reportIncomplete(String message) {
        out().println(message);
        exitCode = ExitCodes.FINDINGS;
    }

    /** Returns the zxids in the file names, newest first. */
    private static List<Long> zxids(List<Path> files, String prefix) {
        return files.stream()
                .filter(file -> file.getFileName().toString().startsWith(prefix))
                .filter(file -> StoredData.describePlaceholder(file).isEmpty())
                .map(StoredData::zxidOf)
                .distinct()
                .sorted((one, other) -> Long.compare(other, one))
                .toList();
    }

    private void purgeOpened(Storage storage) {
        int before = storage.snapshots().zxids().size();
        long oldest = storage.snapshots().retain(retained());
        // Delete log files only if a snapshot was deleted, which shows that enough valid snapshots remain. Without
        // enough valid snapshots, startup may need the whole log.
        if (storage.snapshots().zxids().size() < before) {
            storage.log().purgeBefore(oldest + 1);
        }
        storage.inventory().ifPresent(StorageInventory::reclaimSpace);
        long firstZxid = storage.log().firstZxid();
        printKept(storage.snapshots().zxids(), firstZxid == 0 ? List.of() : List.of(firstZxid));
        if (reclaim) {
            reportIncomplete(NO_SNAPSHOT + "the server is not running. Start it and repeat the command");
        }
    }

    private void printKept(List<Long> snapshots, List<Long> log) {
        String logFrom = log.isEmpty() ? NO_LOG : Zxid.text(Collections.min(log));
        printKept("", snapshots.stream().map(Zxid::text).toList(), logFrom);
    }

    private void printKept(String server, List<?> snapshots, String logFrom) {
        if (!quiet) {
            String log = logFrom.equals(NO_LOG) ? "no log" : "log from " + logFrom;
            out().println(server + "left: snapshots " + snapshots + ", " + log);
        }
    }
}
