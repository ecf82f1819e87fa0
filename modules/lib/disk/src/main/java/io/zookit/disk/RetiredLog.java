package io.zookit.disk;

import io.zookit.disk.internal.OldFiles;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageArchive.Segment;
import io.zookit.spi.storage.StorageArchive.SegmentReader;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps log files that a leader's snapshot has replaced, for history queries only (see
 * {@link io.zookit.spi.storage.TransactionLog#retire}). Thread-safe.
 *
 * <p>A file is retired by one atomic rename to {@code history.FIRST-LAST-SNAPSHOT}, and its content is unchanged. No
 * server or tool takes a file of that name for a part of the log. {@code FIRST} is the zxid of its first record.
 * Records after {@code LAST} may be uncommitted and are never shown. {@code SNAPSHOT} is the zxid of the leader's
 * snapshot. That snapshot is the only evidence of the gap after the file, so the file is ignored once it is gone.
 */
public final class RetiredLog {
    private static final String PREFIX = "history.";
    private static final String ZXID = "([0-7][0-9a-f]{15}|[0-9a-f]{1,15})";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + ZXID + "-" + ZXID + "-" + ZXID);
    private static final int HEX = 16;

    private final DiskCalls disk;
    private final Path directory;
    private final SnapshotStore snapshots;

    /** The files that the last listing for a purge has found, oldest first. */
    private final Deque<Retired> unpurged = new ArrayDeque<>();

    /** A purge advances file by file, so the listing of a large directory serves as many calls as it has names. */
    private int purgesUntilListing;

    private record Retired(Path path, long firstZxid, long lastZxid, long snapshotZxid) {
        Segment segment() {
            return new Segment(firstZxid, String.valueOf(path.getFileName()));
        }
    }

    /**
     * Creates the object without accessing the disk.
     *
     * @param directory the log directory
     */
    public RetiredLog(DiskCalls disk, Path directory, SnapshotStore snapshots) {
        this.disk = disk;
        this.directory = directory;
        this.snapshots = snapshots;
    }

    /**
     * Retires the files that contain committed records, and deletes the others. Starts with the newest file and makes
     * each step durable, so that a crash leaves a log without a gap, for which the call can be repeated. The middle of a
     * long log is synced at once, because the snapshot covers any gap there.
     *
     * @param log all log files, closed, by their first zxid
     * @throws StorageException if a file cannot be renamed or deleted
     */
    public synchronized void retire(NavigableMap<Long, Path> log, long committedZxid, long snapshotZxid) {
        // If an interrupted call has retired later files, everything before them is committed.
        long lastCommitted = list().stream()
                .filter(file -> file.snapshotZxid == snapshotZxid && !log.isEmpty() && file.firstZxid > log.lastKey())
                .findFirst()
                .map(file -> file.firstZxid - 1)
                .orElse(committedZxid);
        purgesUntilListing = 0;
        int renamed = 0;
        for (Map.Entry<Long, Path> file : log.descendingMap().entrySet()) {
            long first = file.getKey();
            if (first > lastCommitted) {
                PurgedFiles.delete(disk, file.getValue());
            } else {
                rename(
                        file.getValue(),
                        PREFIX + Long.toHexString(first) + "-" + Long.toHexString(lastCommitted) + "-"
                                + Long.toHexString(snapshotZxid),
                        // Sync after each of the newest few files, and after the oldest one.
                        renamed++ < OldFiles.FEW || first == log.firstKey());
                lastCommitted = first - 1;
            }
        }
    }

    /**
     * Returns whether a truncation that cannot read its last record may retire the whole log instead. That loses nothing
     * if the record's file is damaged or missing, and a valid snapshot has exactly its zxid.
     */
    public boolean canReplaceLog(long zxid, StorageException failure) {
        return (failure.isDamage() || failure.getCause() instanceof NoSuchFileException)
                && snapshots.zxids().contains(zxid)
                && SnapshotStore.verify(snapshots, zxid, () -> {}).isEmpty();
    }

    private void rename(Path file, String name, boolean syncDirectory) {
        try {
            try {
                disk.rename(file, directory.resolve(name));
            } catch (NoSuchFileException purged) {
                // Another process has purged the file. Forcing the directory makes that deletion durable too.
            }
            if (syncDirectory) {
                disk.forceDirectory(directory);
            }
        } catch (IOException e) {
            throw DiskFailure.of("rename", file, e);
        }
    }

    /**
     * Deletes the files that hold only records before a zxid, and those whose snapshot is gone.
     *
     * @throws StorageException if a file cannot be deleted
     */
    public synchronized void purgeBefore(long zxid) {
        if (purgesUntilListing-- <= 0) {
            List<String> names = PurgedFiles.names(disk, directory);
            List<Retired> all = parse(names);
            Set<Long> existing = existingSnapshots(all);
            unpurged.clear();
            int remaining = all.size();
            for (Retired file : all) {
                if (existing.contains(file.snapshotZxid)) {
                    unpurged.add(file);
                } else {
                    PurgedFiles.deleteOld(disk, file.path, --remaining);
                }
            }
            purgesUntilListing = names.size() > OldFiles.FEW ? names.size() : 0;
        }
        while (!unpurged.isEmpty() && unpurged.element().lastZxid < zxid) {
            PurgedFiles.deleteOld(disk, unpurged.element().path, unpurged.size());
            unpurged.remove();
        }
    }

    /** Returns the zxids of the snapshots. Skips their listing if there is no retired file to check. */
    private Set<Long> existingSnapshots(List<Retired> files) {
        return files.isEmpty() ? Set.of() : new HashSet<>(snapshots.zxids());
    }

    /**
     * Adds the retired files to the segments of an archive.
     *
     * @param live the files of the log, listed before this call so that a concurrent {@link #retire} hides none
     * @return all segments, oldest first
     */
    public List<Segment> segments(List<Segment> live) {
        List<Segment> retired = visible().stream().map(Retired::segment).toList();
        List<Segment> all = new ArrayList<>(live);
        Set<Long> renamed = retired.stream().map(Segment::firstZxid).collect(Collectors.toSet());
        all.removeIf(segment -> renamed.contains(segment.firstZxid()));
        all.addAll(retired);
        all.sort(Comparator.comparingLong(Segment::firstZxid));
        return all;
    }

    /**
     * Opens one of the {@link #segments}. The reader of a retired file ends with its last committed record.
     *
     * @param live the path of the segment if it is not retired
     * @param open opens a log file, or returns empty if it does not exist
     */
    public Optional<SegmentReader> read(Segment segment, Path live, Function<Path, Optional<SegmentReader>> open) {
        return parse(segment.fingerprint())
                .map(file -> open.apply(file.path).<SegmentReader>map(all -> new BoundedReader(all, file.lastZxid)))
                .orElseGet(() -> open.apply(live));
    }

    /** Adds the paths of the retired files to a map of log files by first zxid. */
    void addTo(Map<Long, Path> files) {
        visible().forEach(file -> files.put(file.firstZxid, file.path));
    }

    /** Returns the retired files whose snapshot still exists, oldest first. */
    private List<Retired> visible() {
        List<Retired> all = list();
        Set<Long> existing = existingSnapshots(all);
        return all.stream().filter(file -> existing.contains(file.snapshotZxid)).toList();
    }

    private List<Retired> list() {
        return parse(PurgedFiles.names(disk, directory));
    }

    private List<Retired> parse(List<String> names) {
        return names.stream()
                .filter(name -> name.startsWith(PREFIX))
                .flatMap(name -> parse(name).stream())
                .sorted(Comparator.comparingLong(Retired::firstZxid))
                .toList();
    }

    private Optional<Retired> parse(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches()
                ? Optional.of(new Retired(
                        directory.resolve(name),
                        Long.parseLong(matcher.group(1), HEX),
                        Long.parseLong(matcher.group(2), HEX),
                        Long.parseLong(matcher.group(3), HEX)))
                : Optional.empty();
    }
}
