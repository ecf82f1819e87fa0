package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the modification times of the files that a restart needs, so that a job which deletes old files spares them. Apache ZooKeeper
 * survives such a job if it has recently taken a snapshot: at startup, in a new epoch, or after at least half of {@code snapCount}. The
 * times are renewed on the same occasions. Not thread-safe.
 *
 * <p>A renewal makes a concurrent {@code tar} report a changed file, makes {@code rsync} read the files again, and outdates their history
 * indexes. After the startup, it therefore only follows other changes of the directory.
 */
public final class NeededFiles {
    private static final Logger LOG = LoggerFactory.getLogger(NeededFiles.class);

    /**
     * A write renews times of this age. Any write keeps ZooKeeper's single log file recent, so it survives a job with a short age in
     * {@code dataLogDir}.
     */
    private static final long AGE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(30);

    /** Half of {@code snapCount} renews times of this age. A busy server reaches that count every few seconds. */
    private static final long AGE_MILLIS_MIN = TimeUnit.MINUTES.toMillis(10);

    /** File systems use a coarse clock, and a file that is written after a renewal must not appear older. */
    private static final long CLOCK_LAG_MILLIS = 20;

    private static final long LIST_INTERVAL_MILLIS = 1_000;

    /** Limits the cost of listing a directory with thousands of files. */
    private static final long LIST_INTERVAL_MILLIS_PER_FILE = 5;

    private final Config config;
    private final String format;

    private Optional<File> previousSnapshot = Optional.empty();
    private long renewedZxid = -1;
    private long renewedMillis;
    private final List<File> folders = new ArrayList<>();
    private List<Long> listedFolderTimes = List.of();
    private long listedZxid = -1;
    private long listedMillis;
    private int listedFiles;
    private boolean hasWarned;

    public NeededFiles(Config config) {
        this.config = config;
        this.format = StorageSelection.format(config).get(0);
    }

    /** Does nothing for a third-party storage, whose files are unknown. A failure is logged once. */
    public void renewIfDue(long lastZxid, long wallMillis) {
        boolean isTooSoon = Math.abs(wallMillis - listedMillis)
                < LIST_INTERVAL_MILLIS + listedFiles * LIST_INTERVAL_MILLIS_PER_FILE;
        if (!StorageOwnership.isStandard(format) || isTooSoon || isUnchangedSinceListing(lastZxid)) {
            return;
        }
        listedMillis = wallMillis;
        listedZxid = lastZxid;
        listedFolderTimes = folderTimes();
        try {
            List<File> files =
                    listNeeded().stream().map(Path::toFile).filter(File::exists).toList();
            Optional<File> snapshot = files.stream()
                    .filter(file -> file.getName().startsWith("snapshot.") && StoredData.zxidOf(file.getName()) >= 0)
                    .findFirst();
            // The other files get the time of each new snapshot, so that a job which keeps a number of files spares
            // them.
            boolean followsSnapshot = !snapshot.equals(previousSnapshot);
            // A snapshot that was being synced during a renewal appears older than its predecessor.
            if (isDue(files, lastZxid, wallMillis)
                    || (followsSnapshot && modifiedMillis(snapshot) < modifiedMillis(previousSnapshot))) {
                renewedZxid = lastZxid;
                renewedMillis = wallMillis;
                renew(files, wallMillis);
            } else if (followsSnapshot) {
                renew(files, modifiedMillis(snapshot));
            }
            previousSnapshot = snapshot;
        } catch (IOException | UncheckedIOException failure) {
            warn(failure.toString());
        }
    }

    private boolean isUnchangedSinceListing(long lastZxid) {
        return lastZxid == listedZxid && folderTimes().equals(listedFolderTimes);
    }

    private static long modifiedMillis(Optional<File> file) {
        return file.map(File::lastModified).orElse(0L);
    }

    private List<Long> folderTimes() {
        return folders.stream().map(File::lastModified).toList();
    }

    private boolean isDue(List<File> files, long lastZxid, long wallMillis) {
        boolean hasNewEpoch = files.stream()
                .filter(file -> file.getName().endsWith("Epoch"))
                .mapToLong(File::lastModified)
                .anyMatch(millis -> millis > renewedMillis - CLOCK_LAG_MILLIS && millis <= wallMillis);
        long ageMax = Math.abs(lastZxid - renewedZxid) >= config.snapCount() / 2 ? AGE_MILLIS_MIN : AGE_MILLIS_MAX;
        boolean isOld = lastZxid != renewedZxid && Math.abs(wallMillis - renewedMillis) >= ageMax;
        // The "files" storage takes snapshots when ZooKeeper does.
        return renewedZxid < 0 || hasNewEpoch || (isOld && !format.equals(StoredData.FILES));
    }

    /** Gives the files ascending modification times, one millisecond apart, that end shortly before the given time. Never decreases a time. */
    private void renew(List<File> files, long wallMillis) {
        long millis = wallMillis - CLOCK_LAG_MILLIS - files.size();
        for (File file : files) {
            millis++;
            // Files.setLastModifiedTime would open and close the lock file, which releases the lock.
            if (file.lastModified() < millis && !file.setLastModified(millis) && file.exists()) {
                warn("cannot set the time of " + file);
            }
        }
        listedFolderTimes = folderTimes();
    }

    private void warn(String problem) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "Cannot protect the data from jobs that delete old files: {}. Purge only with autopurge or zkCleanup.sh",
                    problem);
        }
    }

    /** Returns the files in the order of their new times, which ends with the epochs, the snapshot and its log. */
    private List<Path> listNeeded() throws IOException {
        List<Path> needed = new ArrayList<>(List.of(RollbackMarker.in(config.dataDir())));
        List<Path> entries = new ArrayList<>();
        folders.clear();
        for (Path root : Directories.of(config)) {
            Path folder = new StorageStack(config).folder(root);
            Path parent = folder.resolveSibling("");
            Path guard = StoredData.apacheFolder(root).resolve(RollbackMarker.GUARD);
            needed.addAll(Directories.list(guard));
            needed.addAll(List.of(guard, folder, parent.equals(root) ? folder : parent));
            folders.add(folder.toFile());
            Directories.names(folder).forEach(name -> entries.add(folder.resolve(name)));
        }
        listedFiles = entries.size();
        needed.addAll(selectNeeded(entries));
        return needed;
    }

    private static List<Path> selectNeeded(List<Path> entries) {
        NavigableMap<Long, Path> snapshots = new TreeMap<>();
        NavigableMap<Long, Path> logs = new TreeMap<>();
        List<Path> needed = new ArrayList<>();
        for (Path file : entries) {
            String name = Directories.nameOf(file);
            long zxid = StoredData.zxidOf(name);
            if (zxid >= 0) {
                (name.startsWith("log.") ? logs : snapshots).put(zxid, file);
            } else if (name.endsWith("Epoch")
                    || name.startsWith("value.")
                    || name.startsWith("lock")
                    || name.equals(LostLog.MARKER)) {
                needed.add(file);
            }
        }
        // A job that keeps the newest entries of version-2 must spare acceptedEpoch, without which a member is damaged.
        needed.sort(Comparator.comparing((Path file) -> file.toString().endsWith("Epoch"))
                .thenComparing(file -> file.toString().endsWith("acceptedEpoch")));
        long snapshot = snapshots.isEmpty() ? 0 : snapshots.lastKey();
        Long firstLog = logs.floorKey(snapshot + 1);
        needed.addAll(snapshots.tailMap(snapshot, true).values());
        needed.addAll(logs.tailMap(firstLog == null ? 0 : firstLog, true).values());
        return needed;
    }
}
