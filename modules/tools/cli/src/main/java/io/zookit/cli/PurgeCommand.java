package io.zookit.cli;

import io.zookit.kernel.StoredData;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.text.DateFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Deletes old snapshots and the log before the oldest retained one. Only snapshots that were read and found valid count
 * toward the number to retain. Like Apache ZooKeeper's PurgeTxnLog, whose output it matches, it can run while the
 * server is running.
 */
@Command(
        name = "purge",
        description =
                "Delete all but the newest valid snapshots, and the transaction logs that only the deleted ones need."
                        + " The server may be running.",
        mixinStandardHelpOptions = true)
final class PurgeCommand extends DataCommand {
    private static final int RETAINED_MIN = 3;

    @Option(
            names = "-n",
            paramLabel = "COUNT",
            defaultValue = "3",
            description = "The number of snapshots to keep, at least 3.")
    private int count = RETAINED_MIN;

    @Option(names = "--quiet", description = "Print only which files were removed.")
    private boolean quiet;

    @Option(
            names = "--reclaim",
            description = "Free all possible space: have the running server take a snapshot, and delete everything"
                    + " before it, including the history. Cannot be combined with -n.")
    private boolean reclaim;

    @Spec
    private @Nullable CommandSpec command;

    @Override
    void checkOptions() {
        if (reclaim && Console.require(command).commandLine().getParseResult().hasMatchedOption("-n")) {
            throw new ParameterException(
                    Console.require(command).commandLine(), "--reclaim cannot be combined with -n");
        }
        if (count < RETAINED_MIN) {
            throw new ToolException("-n " + count + ": at least " + RETAINED_MIN + " snapshots must be kept");
        }
    }

    @Override
    @Nullable
    Integer runBeside(DataLocation data, Main tools, PrintWriter out) {
        Map<Path, Long> before = new LinkedHashMap<>();
        data.files().forEach(file -> before.put(file, file.toFile().lastModified()));
        if (before.isEmpty() && !data.hasFolder()) {
            return null;
        }
        Optional<String> noSnapshot = Optional.empty();
        try (Storage storage = data.load(tools)) {
            if (!storage.purgeBeside(retained())) {
                return null;
            }
            if (reclaim) {
                // The first purge has made room for the snapshot.
                noSnapshot = SnapshotRequest.send(data.config().dataDir());
                storage.purgeBeside(retained());
            }
            if (reclaim && noSnapshot.isEmpty() && LogRollover.isNeeded(data)) {
                // The old log file ends after the first snapshot, so only a second one covers all of it.
                noSnapshot = LogRollover.complete(data.config(), tools.properties())
                        .or(() -> SnapshotRequest.send(data.config().dataDir()));
                storage.purgeBeside(retained());
            }
            Optional<StorageArchive> archive = before.isEmpty() ? storage.archive() : Optional.empty();
            if (archive.isPresent()) {
                // The file names of this storage do not show what is left.
                printLeft(
                        archive.get().snapshots().zxids(),
                        archive.get().segments().stream()
                                .limit(1)
                                .map(StorageArchive.Segment::firstZxid)
                                .toList(),
                        out);
                return exitCode(noSnapshot, out);
            }
        }
        List<Path> after = data.files();
        DateFormat time = DateFormat.getDateTimeInstance();
        before.keySet().removeAll(Set.copyOf(after));
        before.forEach((file, changed) -> out.println("Removing file: " + time.format(changed) + "\t" + file));
        printLeft(zxids(after, "snapshot."), zxids(after, "log."), out);
        return exitCode(noSnapshot, out);
    }

    private int retained() {
        return reclaim ? 1 : count;
    }

    private static int exitCode(Optional<String> noSnapshot, PrintWriter out) {
        noSnapshot.ifPresent(reason ->
                out.println("No snapshot was taken, so the log after the newest snapshot remains: " + reason));
        return noSnapshot.isPresent() ? Main.EXIT_FINDINGS : Main.EXIT_NORMAL;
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

    @Override
    int run(Storage storage, PrintWriter out) {
        int before = storage.snapshots().zxids().size();
        long oldest = storage.snapshots().retain(retained());
        // Delete log files only if a snapshot was deleted, which shows that enough valid snapshots remain. Without
        // enough valid snapshots, startup may need the whole log.
        if (storage.snapshots().zxids().size() < before) {
            storage.log().purgeBefore(oldest + 1);
        }
        printLeft(storage.snapshots().zxids(), List.of(storage.log().firstZxid()), out);
        return exitCode(
                reclaim ? Optional.of("this storage plugin cannot be purged while its server runs") : Optional.empty(),
                out);
    }

    private void printLeft(List<Long> snapshots, List<Long> log, PrintWriter out) {
        if (!quiet) {
            out.println("left: snapshots " + snapshots.stream().map(Zxid::text).toList() + ", log from "
                    + (log.isEmpty() ? "nowhere" : Zxid.text(log.get(log.size() - 1))));
        }
    }
}
