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
 * A short text with the name of the snapshot at zxid 0, which the flat layout has from its first log file until its first snapshot. ZooKeeper has
 * {@code snapshot.0} at that time, so backup jobs expect that {@code snapshot.*} matches a file. ZooKeeper and earlier releases exit
 * on it, instead of serving an empty tree if the log is missing.
 *
 * <p>It is no snapshot, and {@link SnapshotFiles} does not list it, so nothing can take it for the start of a history. The data does not
 * depend on it, so failures are only logged.
 */
record SnapshotPlaceholder(DiskCalls disk, Path directory) {
    private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotPlaceholder.class);
    private static final String NAME = FileNames.of(ZxidFiles.SNAPSHOT, 0);
    private static final String CONTENT =
            "Zookit has not taken a snapshot yet. All data is in the files log.*\n" + SnapshotLayout.CLOSING_BYTES;

    /** Returns the files of the directory without the placeholder. A real snapshot with its name has at least one page. */
    ZxidFiles otherFiles() {
        return new ZxidFiles(
                disk,
                directory,
                (prefix, name) ->
                        name.equals(NAME) && length() <= CONTENT.length() ? -1 : FileNames.zxid(prefix, name));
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
