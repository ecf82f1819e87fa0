package io.zookit.cli;

import io.zookit.kernel.StoredData;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.text.DateFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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

    @Override
    void checkOptions() {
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
        try (Storage storage = data.load(tools)) {
            if (!storage.purgeBeside(count)) {
                return null;
            }
        }
        List<Path> after = data.files();
        DateFormat time = DateFormat.getDateTimeInstance();
        before.keySet().removeAll(Set.copyOf(after));
        before.forEach((file, changed) -> out.println("Removing file: " + time.format(changed) + "\t" + file));
        printLeft(zxids(after, "snapshot."), zxids(after, "log."), out);
        return Main.EXIT_NORMAL;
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
        long oldest = storage.snapshots().retain(count);
        // Delete log files only if a snapshot was deleted, which shows that enough valid snapshots remain. Without
        // enough valid snapshots, startup may need the whole log.
        if (storage.snapshots().zxids().size() < before) {
            storage.log().purgeBefore(oldest + 1);
        }
        printLeft(storage.snapshots().zxids(), List.of(storage.log().firstZxid()), out);
        return Main.EXIT_NORMAL;
    }

    private void printLeft(List<Long> snapshots, List<Long> log, PrintWriter out) {
        if (!quiet) {
            out.println("left: snapshots " + snapshots.stream().map(Zxid::text).toList() + ", log from "
                    + (log.isEmpty() ? "nowhere" : Zxid.text(log.get(log.size() - 1))));
        }
    }
}
