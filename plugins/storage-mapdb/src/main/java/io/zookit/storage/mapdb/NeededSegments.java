package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A real disk on which the segments that recovery needs survive a job that keeps only the newest files {@code log.*}. Such a job is safe
 * with Apache ZooKeeper, which has one log file for each snapshot, but this log has many.
 *
 * <p>Each closed segment therefore has the hard link {@code needed.ZXID} until a snapshot covers it, and the link replaces a deleted
 * segment. It does so only while a later segment exists, so it never extends the log. Thread-safe.
 */
final class NeededSegments implements DiskCalls {
    private static final Logger LOGGER = LoggerFactory.getLogger(NeededSegments.class);
    private static final String LINK = "needed.";

    private final DiskCalls disk;
    private final Path data;
    private final Path log;

    /** The first zxids of the segments whose links have been listed or created. */
    private final NavigableSet<Long> linked = new ConcurrentSkipListSet<>();

    // Each is -1 while it is unknown. They spare the log thread a listing of old files at each roll.
    private volatile long newestSegment = -1;
    private volatile long newestSnapshot = -1;

    private volatile boolean hasWarned;

    /**
     * @param data the directory of the snapshots
     * @param log the directory of the segments
     */
    NeededSegments(DiskCalls disk, Path data, Path log) {
        this.disk = disk;
        this.data = data;
        this.log = log;
    }

    private Path segment(long zxid) {
        return log.resolve(FileNames.of(FileNames.LOG, zxid));
    }

    private Path link(long zxid) {
        return log.resolve(FileNames.of(LINK, zxid));
    }

    private static long zxidOf(String prefix, Path file) {
        return FileNames.zxid(prefix, String.valueOf(file.getFileName()));
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        List<String> names = new ArrayList<>(disk.list(directory));
        List<Long> links = FileNames.zxids(names, LINK);
        if (!links.isEmpty()) {
            linked.addAll(links);
            NavigableSet<Long> segments = new TreeSet<>(FileNames.zxids(names, FileNames.LOG));
            for (long zxid : links) {
                if (!segments.contains(zxid) && segments.higher(zxid) != null) {
                    names.add(FileNames.of(FileNames.LOG, zxid));
                }
            }
        }
        return names;
    }

    @Override
    public DiskFile open(Path file, Access access) throws IOException {
        return disk.open(existingName(file), access);
    }

    @Override
    public long writtenMillis(Path file) throws IOException {
        return disk.writtenMillis(existingName(file));
    }

    private Path existingName(Path file) {
        long zxid = zxidOf(FileNames.LOG, file);
        return linked.contains(zxid) && Files.notExists(file) ? link(zxid) : file;
    }

    @Override
    public void delete(Path file) throws IOException {
        beforeRemoval(zxidOf(FileNames.LOG, file));
        if (zxidOf(FileNames.SNAPSHOT, file) == newestSnapshot) {
            newestSnapshot = -1;
        }
        disk.delete(file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        beforeRemoval(zxidOf(FileNames.LOG, from));
        long segment = zxidOf(FileNames.LOG, to);
        if (segment >= 0) {
            linkBefore(segment);
            newestSegment = segment;
        }
        disk.rename(from, to);
        long snapshot = zxidOf(FileNames.SNAPSHOT, to);
        if (snapshot >= 0) {
            newestSnapshot = snapshot;
        }
        if (snapshot >= 0 && !linked.isEmpty()) {
            disk.forceDirectory(data);
            NavigableSet<Long> segments = new TreeSet<>(FileNames.zxids(list(log), FileNames.LOG));
            for (long covered : linked.headSet(firstNeeded(segments, snapshot))) {
                unlink(covered);
            }
        }
    }

    private static long firstNeeded(NavigableSet<Long> segments, long snapshotZxid) {
        return Objects.requireNonNullElse(segments.floor(snapshotZxid + 1), 0L);
    }

    /** The previous segment may become the newest, for which no link can substitute. */
    private void beforeRemoval(long zxid) throws IOException {
        if (zxid >= 0 && zxid == newestSegment) {
            newestSegment = -1;
        }
        Long previous = linked.lower(zxid);
        if (previous != null) {
            restoreName(previous);
        }
        if (linked.contains(zxid)) {
            restoreName(zxid);
        }
    }

    /** Durably leaves a segment with only its own name. */
    private void restoreName(long zxid) throws IOException {
        if (Files.notExists(segment(zxid)) && Files.exists(link(zxid))) {
            disk.rename(link(zxid), segment(zxid));
        }
        unlink(zxid);
        disk.forceDirectory(log);
    }

    private void unlink(long zxid) throws IOException {
        Files.deleteIfExists(link(zxid));
        linked.remove(zxid);
    }

    /** Links the needed segments before a new one gets its name. The caller then forces the directory. */
    private void linkBefore(long next) throws IOException {
        NavigableSet<Long> segments =
                new TreeSet<>(newestSegment < 0 ? FileNames.zxids(list(log), FileNames.LOG) : List.of(newestSegment));
        // These are left from a log that was longer, and the new segment would make them visible.
        for (long stale : linked.tailSet(segments.isEmpty() ? 0 : segments.last())) {
            unlink(stale);
        }
        segments.add(next);
        try {
            List<Long> snapshots =
                    newestSnapshot < 0 ? FileNames.zxids(disk.list(data), FileNames.SNAPSHOT) : List.of(newestSnapshot);
            long snapshot = snapshots.isEmpty() ? 0 : snapshots.get(snapshots.size() - 1);
            for (long zxid : segments.headSet(next)) {
                if (zxid >= firstNeeded(segments, snapshot) && Files.notExists(link(zxid))) {
                    Files.createLink(link(zxid), segment(zxid));
                    linked.add(zxid);
                }
            }
            Long closed = segments.lower(next);
            if (closed != null && closed > snapshot && !snapshots.isEmpty()) {
                // For a job that counts snapshots and logs together, by their times.
                Files.setLastModifiedTime(
                        data.resolve(FileNames.of(FileNames.SNAPSHOT, snapshot)),
                        Files.getLastModifiedTime(segment(closed)));
            }
        } catch (IOException | UnsupportedOperationException failure) {
            if (!hasWarned) {
                hasWarned = true;
                LOGGER.warn(
                        "Cannot protect the files in {} from cleanup jobs: {}. Purge only with autopurge or zkCleanup.sh",
                        log,
                        failure.toString());
            }
        }
    }

    @Override
    public DiskFile createPrivate(Path file) throws IOException {
        return disk.createPrivate(file);
    }

    @Override
    public void makePrivate(Path file) throws IOException {
        disk.makePrivate(file);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        disk.forceDirectory(directory);
    }

    @Override
    public Path createDirectories(Path directory) throws IOException {
        return disk.createDirectories(directory);
    }

    @Override
    public Path realPath(Path directory) throws IOException {
        return disk.realPath(directory);
    }

    @Override
    public @Nullable AutoCloseable tryLock(Path file) throws IOException {
        return disk.tryLock(file);
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return disk.usableBytes(directory);
    }

    @Override
    public boolean isSameVolume(Path directory, Path other) throws IOException {
        return disk.isSameVolume(directory, other);
    }
}
