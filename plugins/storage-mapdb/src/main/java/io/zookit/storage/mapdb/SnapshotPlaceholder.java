package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.disk.internal.ZxidFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A short text file that has the name of the snapshot at zxid 0. In the flat layout, it exists from the first log file until the
 * first snapshot. It has two purposes:
 *
 * <ul>
 *   <li>Backup jobs expect {@code snapshot.*} to match a file, because ZooKeeper has {@code snapshot.0} during that period.
 *   <li>ZooKeeper and earlier Zookit releases exit when they read it. Without it, they would serve an empty tree if the log is missing.
 * </ul>
 *
 * <p>The placeholder is not a snapshot, and {@link SnapshotFiles} does not list it, so it cannot be mistaken for the start of a
 * history. The data does not depend on it, so failures are only logged.
 */
record SnapshotPlaceholder(DiskCalls disk, Path directory) {
    private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotPlaceholder.class);
    private static final String NAME = FileNames.of(ZxidFiles.SNAPSHOT, 0);
    private static final String CONTENT =
            "Zookit has not taken a snapshot yet. All data is in the files log.*\n" + SnapshotLayout.CLOSING_BYTES;

    /** The zxid that makes {@link ZxidFiles} skip a file. */
    private static final long NOT_LISTED = -1;

    /** Returns the files of the directory without the placeholder. A real snapshot with its name has at least one page. */
    ZxidFiles otherFiles() {
        return new ZxidFiles(
                disk,
                directory,
                (prefix, name) ->
                        name.equals(NAME) && length() <= CONTENT.length() ? NOT_LISTED : FileNames.zxid(prefix, name));
    }

    /** Returns 0 if the file is missing. An unreadable one counts as a snapshot, whose reader reports the cause. */
    private long length() {
        try (DiskFile file = disk.open(directory.resolve(NAME), DiskCalls.Access.READ)) {
            return file.length();
        } catch (IOException failure) {
            return failure instanceof NoSuchFileException ? 0 : Long.MAX_VALUE;
        }
    }

    void write() {
        Path path = directory.resolve(NAME);
        Path unfinished = UnfinishedFiles.of(path);
        try {
            try (DiskFile file = disk.open(unfinished, DiskCalls.Access.CREATE)) {
                file.write(StandardCharsets.US_ASCII.encode(CONTENT), 0);
                file.force();
            }
            disk.rename(unfinished, path);
            disk.forceDirectory(directory);
        } catch (IOException failure) {
            LOGGER.warn("Cannot write {}: {}. No data is lost", path, failure.toString());
        }
    }

    void delete() {
        try {
            if (length() == CONTENT.length()) {
                disk.delete(directory.resolve(NAME));
            }
        } catch (IOException failure) {
            LOGGER.warn("Cannot delete {}: {}. The next snapshot retries", directory.resolve(NAME), failure.toString());
        }
    }
}
