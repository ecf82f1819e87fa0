package io.zookit.storage.mapdb;

import io.zookit.disk.PurgedFiles;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.StorageDirectories;
import io.zookit.disk.ValueFiles;
import io.zookit.disk.internal.FileStorage;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Storage that consists of a segmented transaction log, snapshot files, and small named values. */
final class MapdbStorage extends FileStorage {
    /** The subdirectory for the files, unless the layout is flat. */
    static final String DIRECTORY = "mapdb-1";

    /** The value that shows the flat layout in both directories, also while they have no log and no snapshot. */
    static final String LAYOUT = "layout";

    private static final Logger LOGGER = LoggerFactory.getLogger(MapdbStorage.class);

    private final boolean marksLayout;

    private final ThreadFactory threads;
    private final SplittableRandom random;

    /**
     * Creates the storage without opening it.
     *
     * @param archive has the directories
     * @param marksLayout whether the storage writes the value {@link #LAYOUT} and the {@link SnapshotPlaceholder}
     * @param seed the seed for segment salts
     * @param threads creates the threads that sync a leader's snapshot
     */
    MapdbStorage(
            MapdbArchive archive,
            boolean marksLayout,
            LogOptions options,
            ServerClock clock,
            long seed,
            ThreadFactory threads) {
        super(archive, options, clock);
        this.marksLayout = marksLayout;
        this.threads = threads;
        this.random = new SplittableRandom(seed);
    }

    @Override
    public Optional<Storage> readOnlyView() {
        MapdbArchive unchanged = new MapdbArchive(
                new ReadOnlyDisk(disk), archive.data(), archive.log().directory());
        return Optional.of(new MapdbStorage(unchanged, /* marksLayout= */ false, options, clock, 0, threads));
    }

    @Override
    protected Parts openFiles(StorageDirectories directories, List<String> repairs) {
        SnapshotFiles snapshots = new SnapshotFiles(disk, directories.data(), () -> log().lastZxid(), threads);
        prepare(directories, snapshots, /* toleratesStrays= */ true);
        ValueFiles values = new ValueFiles(disk, directories.data(), Set.of());
        LogRecovery recovery = new LogRecovery(disk, directories.log(), snapshots, repairs);
        LogRecovery.Found found = recovery.recover();
        SegmentTail tail = found.tail();
        if (tail != null) {
            directories.closing(tail::close);
        }

        // Releases up to 1.2.0 keep this zero-filled file for their next segment.
        PurgedFiles.delete(disk, directories.log().resolve("spare"));
        if (marksLayout) {
            markLayout(directories.log());
            markLayout(directories.data());
        }

        SnapshotGap gap = new SnapshotGap(snapshots, values, found.lastZxid(), repairs);
        SegmentedLog log = directories.closing(new SegmentedLog(
                directories,
                options,
                clock,
                random::nextLong,
                recovery,
                found,
                gap,
                marksLayout ? snapshots::writePlaceholder : () -> {}));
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
}
