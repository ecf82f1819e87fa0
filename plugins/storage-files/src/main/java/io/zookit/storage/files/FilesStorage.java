package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskInventory;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.StorageDirectories;
import io.zookit.disk.StorageOnDisk;
import io.zookit.disk.ValueFiles;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Storage that keeps the log, snapshots and epochs in Apache ZooKeeper's file formats. */
final class FilesStorage extends StorageOnDisk {
    /** Subdirectory of the configured directories, as in Apache ZooKeeper. */
    static final String DIRECTORY = "version-2";

    /** Values that are stored as plain text without a header, as in Apache ZooKeeper. */
    static final Set<String> EPOCHS = Set.of("acceptedEpoch", "currentEpoch");

    private final DiskCalls disk;
    private final FilesArchive archive;
    private final LogOptions options;
    private final String packing;
    private final ServerClock clock;

    /** The store of the open storage, which shares its listing with the inventory. */
    private volatile SnapshotFiles snapshots;

    /**
     * Creates the storage without opening it.
     *
     * @param dataDirectory the parent of the directory for snapshots and values
     * @param logDirectory the parent of the log directory
     * @param packing the compression suffix for new snapshots: empty, {@code .gz} or {@code .snappy}
     */
    FilesStorage(
            DiskCalls disk,
            Path dataDirectory,
            Path logDirectory,
            LogOptions options,
            String packing,
            ServerClock clock) {
        super(new StorageDirectories(disk, dataDirectory.resolve(DIRECTORY), logDirectory.resolve(DIRECTORY)));
        this.disk = disk;
        this.archive = new FilesArchive(disk, dataDirectory.resolve(DIRECTORY), logDirectory.resolve(DIRECTORY));
        this.options = options;
        this.packing = packing;
        this.clock = clock;
        this.snapshots = new SnapshotFiles(disk, archive.data(), packing);
    }

    @Override
    public boolean syncsLog() {
        return options.force();
    }

    @Override
    public Optional<StorageArchive> archive() {
        return Optional.of(archive);
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return Optional.of(new FilesStorage(
                new ReadOnlyDisk(disk),
                archive.data().resolveSibling(""),
                archive.log().resolveSibling(""),
                options,
                packing,
                clock));
    }

    @Override
    public Optional<StorageInventory> inventory() {
        return Optional.of(new DiskInventory(
                disk,
                () -> findFiles(archive.data(), archive.log()).log(),
                archive.retired(),
                zxid -> snapshots.paths(zxid),
                zxid -> snapshots.deleteFiles(zxid)));
    }

    @Override
    protected PurgedFiles findFiles(Path data, Path log) {
        NavigableMap<Long, Path> files = new TreeMap<>();
        FileNames.forEach(disk, log, FileNames.LOG, (name, zxid) -> files.put(zxid, log.resolve(name)));
        return new PurgedFiles(new SnapshotFiles(disk, data, packing), files);
    }

    @Override
    protected Parts openFiles(StorageDirectories directories, List<String> repairs) {
        Path data = directories.data();
        Path logs = directories.log();
        if (!directories.areOne()) {
            refuseStrays(data, FileNames.LOG, "dataLogDir", logs);
            refuseStrays(logs, FileNames.SNAPSHOT, "dataDir", data);
        }
        directories.removeUnfinished();
        snapshots = new SnapshotFiles(disk, data, packing);
        LogRecovery.Found found = new LogRecovery(disk, logs, snapshots, repairs).recover();
        ValueFiles values = new ValueFiles(disk, data, EPOCHS);
        FileLog log = directories.closing(new FileLog(
                disk,
                logs,
                options,
                clock,
                found,
                () -> InitialState.writeInto(snapshots),
                new LogLinks(values, repairs),
                snapshots,
                directories.logPlace()));
        return new Parts(log, snapshots, values);
    }

    /**
     * Fails if files are in the wrong directory. This happens when a second directory is configured after data was
     * written, and the storage would then open without part of its data.
     */
    private void refuseStrays(Path directory, String word, String key, Path belongsTo) {
        List<FileNames.Numbered> strays = FileNames.list(disk, directory, word);
        if (!strays.isEmpty()) {
            throw new StorageException(
                    directory + " holds " + strays.get(0).name() + ", but with " + key + " such files belong to "
                            + belongsTo + "; move all files " + word + ".* there, or correct " + key,
                    null);
        }
    }
}
