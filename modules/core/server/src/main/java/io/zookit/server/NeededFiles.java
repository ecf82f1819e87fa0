package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.storage.Directories;
import io.zookit.storage.LostLog;
import io.zookit.storage.RollbackMarker;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StorageStack;
import io.zookit.storage.StoredData;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the modification times of the files that a restart needs, so that a job which deletes old files spares them. Apache ZooKeeper
 * survives such a job if it has recently taken a snapshot: at startup, in a new epoch, or after at least half of {@code snapCount}. The
 * times are renewed on the same occasions, and periodically. Not thread-safe.
 *
 * <p>Renewals must be rare: each makes a concurrent {@code tar} report a changed file, makes {@code rsync} read the files again, and
 * outdates their history indexes.
 */
final class NeededFiles {
    private static final Logger LOG = LoggerFactory.getLogger(NeededFiles.class);

    /** Below the age for {@code find -mtime +0}, and out of step with hourly and daily backups. */
    private static final long IDLE_AGE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(23 * 60 + 17);

    /** Any write keeps ZooKeeper's single log file recent, so it survives a job with a short age in {@code dataLogDir}. */
    private static final long AGE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(30);

    /** A busy server reaches {@code snapCount} every few seconds. Only {@code files} replaces its snapshot about as often. */
    private static final long MAPDB_AGE_MILLIS_MIN = TimeUnit.MINUTES.toMillis(10);

    /** File systems use a coarse clock, and a file that is written after a renewal must not appear older. */
    private static final long CLOCK_LAG_MILLIS = 20;

    private static final long PAUSE_MILLIS = 1_000;

    /** Limits the cost of listing a directory with thousands of files. */
    private static final long PAUSE_MILLIS_PER_FILE = 5;

    private final Config config;
    private final String format;

    /** The files that the last renewal could not change, because another user owns them. */
    private final Set<File> unchangeable = new HashSet<>();

    private List<File> previous = List.of();
    private long renewedZxid = -1;
    private long listedMillis;
    private int listedFiles;
    private boolean hasWarned;

    NeededFiles(Config config) {
        String storage = StorageSelection.name(config);
        this.config = config;
        this.format = storage.substring(storage.lastIndexOf('+') + 1);
    }

    /** Does nothing for a third-party storage, whose files are unknown. A failure is logged once. */
    void renewIfDue(long lastZxid, long wallMillis) {
        if (!StorageOwnership.isStandard(format)
                || Math.abs(wallMillis - listedMillis) < PAUSE_MILLIS + listedFiles * PAUSE_MILLIS_PER_FILE) {
            return;
        }
        listedMillis = wallMillis;
        try {
            List<File> files =
                    list().stream().map(Path::toFile).filter(File::exists).toList();
            boolean hasAdvanced = Math.abs(lastZxid - renewedZxid) >= config.snapCount() / 2;
            long usualAge = lastZxid == renewedZxid ? IDLE_AGE_MILLIS_MAX : AGE_MILLIS_MAX;
            long ageMax = hasAdvanced ? MAPDB_AGE_MILLIS_MIN : usualAge;
            // A snapshot that was being synced during a renewal appears older than its predecessor.
            boolean isOutOfOrder = timeOfLast(previous) > timeOfLast(files);
            previous = files;
            if (renewedZxid < 0
                    || isOutOfOrder
                    || (hasAdvanced && format.equals(StoredData.FILES))
                    || files.stream()
                            .anyMatch(file ->
                                    file.lastModified() <= wallMillis - ageMax && !unchangeable.contains(file))) {
                renewedZxid = lastZxid;
                renew(files, wallMillis);
            }
        } catch (IOException | UncheckedIOException failure) {
            warn(failure.toString());
        }
    }

    private static long timeOfLast(List<File> files) {
        return files.isEmpty() ? 0 : files.get(files.size() - 1).lastModified();
    }

    private void renew(List<File> files, long wallMillis) {
        unchangeable.clear();
        long millis = wallMillis - CLOCK_LAG_MILLIS - files.size();
        for (File file : files) {
            millis++;
            // Files.setLastModifiedTime would open and close the lock file, which releases the lock.
            if (file.lastModified() < millis && !file.setLastModified(millis) && file.exists()) {
                unchangeable.add(file);
                warn("cannot set the time of " + file);
            }
        }
    }

    private void warn(String problem) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "Cannot protect the data from jobs that delete old files: {}. Purge only with autopurge or zkCleanup.sh",
                    problem);
        }
    }

    /** Returns the most important files last, so that they are also the newest for a job that keeps a number of files. */
    private List<Path> list() throws IOException {
        List<Path> needed = new ArrayList<>(List.of(RollbackMarker.in(config.dataDir())));
        List<Path> entries = new ArrayList<>();
        for (Path root : Directories.of(config)) {
            Path parent = new StorageStack(config).directory(format, root);
            Path folder = StoredData.folder(parent, format);
            Path guard = root.resolve(StoredData.APACHE_FOLDER).resolve(RollbackMarker.GUARD);
            needed.addAll(Directories.list(guard));
            needed.addAll(List.of(guard, folder, parent.equals(root) ? folder : parent));
            entries.addAll(Directories.list(folder));
        }
        listedFiles = entries.size();
        needed.addAll(neededOf(entries));
        return needed;
    }

    private static List<Path> neededOf(List<Path> entries) {
        List<Path> needed = new ArrayList<>();
        NavigableMap<Long, Path> logs = new TreeMap<>();
        NavigableMap<Long, Path> snapshots = new TreeMap<>();
        for (Path file : entries) {
            String name = String.valueOf(file.getFileName());
            long zxid = StoredData.zxidOf(file);
            if (zxid >= 0) {
                (name.startsWith("log.") ? logs : snapshots).put(zxid, file);
            } else if (name.endsWith("Epoch") || name.startsWith("needed.")) {
                needed.add(file);
            } else if (name.startsWith("value.") || name.startsWith("lock") || name.equals(LostLog.MARKER)) {
                needed.add(0, file);
            }
        }
        long snapshot = snapshots.isEmpty() ? 0 : snapshots.lastKey();
        needed.addAll(logs.tailMap(Objects.requireNonNullElse(logs.floorKey(snapshot + 1), 0L))
                .values());
        needed.addAll(snapshots.tailMap(snapshot).values());
        return needed;
    }
}
