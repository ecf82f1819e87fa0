package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskInventory;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.RetiredLog;
import io.zookit.disk.StorageDirectories;
import io.zookit.disk.StorageOnDisk;
import io.zookit.disk.ValueFiles;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Storage that consists of a segmented transaction log, snapshot files, and small named values. */
final class MapdbStorage extends StorageOnDisk {
    /** The subdirectory for the files, unless the layout is flat. */
    static final String DIRECTORY = "mapdb-1";

    /** The value that shows the flat layout in both directories, also while they have no log and no snapshot. */
    static final String LAYOUT = "layout";

    private static final Logger LOGGER = LoggerFactory.getLogger(MapdbStorage.class);

    private final DiskCalls disk;
    private final boolean marksLayout;
    private final MapdbArchive archive;
    private final LogOptions options;

    private final ServerClock clock;
    private final ThreadFactory threads;
    private final SplittableRandom random;

    /** The store of the open storage, which shares its listing with the inventory. */
    private volatile SnapshotFiles snapshots;

    /**
     * Creates the storage without opening it.
     *
     * @param dataDirectory the directory for snapshots and values
     * @param logDirectory the log directory
     * @param marksLayout whether {@link #open} writes the value {@link #LAYOUT}
     * @param seed the seed for segment salts
     * @param threads creates the threads that sync a leader's snapshot
     */
    MapdbStorage(
            DiskCalls disk,
            Path dataDirectory,
            Path logDirectory,
            boolean marksLayout,
            LogOptions options,
            ServerClock clock,
            long seed,
            ThreadFactory threads) {
        super(new StorageDirectories(disk, dataDirectory, logDirectory));
        this.disk = disk;
        this.marksLayout = marksLayout;
        this.archive = new MapdbArchive(disk, dataDirectory, logDirectory);
        this.options = options;

        this.clock = clock;
        this.threads = threads;
        this.random = new SplittableRandom(seed);
        this.snapshots = new SnapshotFiles(disk, archive.data());
    }

    @Override
    public boolean syncsLog() {
        return options.forceSync();
    }

    @Override
    public Optional<StorageArchive> archive() {
        return Optional.of(archive);
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return Optional.of(new MapdbStorage(
                new ReadOnlyDisk(disk),
                archive.data(),
                archive.log(),
                /* marksLayout= */ false,
                options,
                clock,
                0,
                threads));
    }

    @Override
    public Optional<StorageInventory> inventory() {

        return Optional.of(new DiskInventory(
                disk,
                () -> findFiles(archive.data(), archive.log()).log(),
                archive.retired(),
                zxid -> List.of(snapshots.path(zxid)),
                zxid -> snapshots.deleteFiles(zxid)));
    }

    @Override
    protected PurgedFiles findFiles(Path data, Path log) {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        FileNames.forEach(disk, log, FileNames.LOG, (name, zxid) -> segments.put(zxid, log.resolve(name)));
        return new PurgedFiles(new SnapshotFiles(disk, data), segments);
    }

    @Override
    protected Parts openFiles(StorageDirectories directories, List<String> repairs) {
        if (!directories.areOne()) {
            refuseMisplaced(FileNames.LOG, directories.data(), "dataLogDir", directories.log());
            refuseMisplaced(FileNames.SNAPSHOT, directories.log(), "dataDir", directories.data());
        }
        directories.removeUnfinished();
        ValueFiles values = new ValueFiles(disk, directories.data(), Set.of());
        snapshots = new SnapshotFiles(disk, directories.data(), () -> log().lastZxid(), threads);
        LogRecovery recovery = new LogRecovery(disk, directories.log(), snapshots, repairs);
        LogRecovery.Found found = recovery.recover();
        SegmentTail tail = found.tail();
        if (tail != null) {
            directories.closing(tail::close);
        }

        deleteSpare(directories.log().resolve("spare"));
        if (marksLayout) {
            markLayout(directories.log());
            markLayout(directories.data());
        }

        SnapshotGap gap = new SnapshotGap(snapshots, values, found.lastZxid(), repairs);
        SegmentedLog log = directories.closing(new SegmentedLog(
                disk,
                directories.log(),
                options,
                clock,
                random::nextLong,
                recovery,
                found,
                gap,
                directories.logPlace(),
                new RetiredLog(disk, directories.log(), snapshots)));
        return new Parts(log, snapshots, values);
    }

    private void markLayout(Path directory) {
        try {
            ValueFiles values = new ValueFiles(disk, directory, Set.of());
            if (values.get(LAYOUT) == null) {
                values.put(LAYOUT, "flat".getBytes(StandardCharsets.US_ASCII));
            }
        } catch (StorageException failure) {
            // A server must also start on a full disk. The headers of its files then show the layout.
            LOGGER.warn("Cannot record the layout of {} until the next startup: {}", directory, failure.getMessage());
        }
    }

    /** Deletes the zero-filled file that releases up to 1.2.0 keep for their next segment. */
    private void deleteSpare(Path file) {
        try {
            disk.delete(file);
        } catch (NoSuchFileException absent) {
            // It exists only after an upgrade.
        } catch (IOException e) {
            throw DiskFailure.of("delete", file, e);
        }
    }

    /**
     * Fails if the log files or the snapshot files exist only in the wrong directory. This happens when a second
     * directory is configured after data was written, and the storage would then open without part of its data. If the
     * correct directory also has such files, the check passes, because the storage is already using them.
     */
    private void refuseMisplaced(String prefix, Path directory, String key, Path belongsTo) {
        List<Long> misplaced = FileNames.zxids(disk, directory, prefix);
        if (!misplaced.isEmpty() && FileNames.zxids(disk, belongsTo, prefix).isEmpty()) {
            throw new StorageException(
                    directory + " holds " + FileNames.of(prefix, misplaced.get(0)) + ", but with " + key
                            + " such files belong to " + belongsTo + ", where there are none; move all files " + prefix
                            + "* there, or correct " + key,
                    null);
        }
    }
}
