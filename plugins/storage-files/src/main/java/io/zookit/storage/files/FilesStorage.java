package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.StorageDirectories;
import io.zookit.disk.ValueFiles;
import io.zookit.disk.internal.FileStorage;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Storage that keeps the log, snapshots and epochs in Apache ZooKeeper's file formats. */
final class FilesStorage extends FileStorage {
    /** Subdirectory of the configured directories, as in Apache ZooKeeper. */
    static final String DIRECTORY = "version-2";

    /** Values that are stored as plain text without a header, as in Apache ZooKeeper. */
    static final Set<String> EPOCHS = Set.of("acceptedEpoch", "currentEpoch");

    private final String packing;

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
        super(
                new FilesArchive(disk, dataDirectory.resolve(DIRECTORY), logDirectory.resolve(DIRECTORY)),
                options,
                clock);
        this.packing = packing;
    }

    @Override
    public Optional<Storage> readOnlyView() {
        return Optional.of(new FilesStorage(
                new ReadOnlyDisk(disk),
                archive.data().resolveSibling(""),
                archive.log().directory().resolveSibling(""),
                options,
                packing,
                clock));
    }

    @Override
    protected Parts openFiles(StorageDirectories directories, List<String> repairs) {
        SnapshotFiles snapshots = new SnapshotFiles(disk, directories.data(), packing);
        prepare(directories, snapshots, /* toleratesStrays= */ false);
        LogRecovery.Found found = new LogRecovery(disk, directories.log(), snapshots, repairs).recover();
        ValueFiles values = new ValueFiles(disk, directories.data(), EPOCHS);
        FileLog log = new FileLog(disk, directories, options, clock, found, new LogLinks(values, repairs), snapshots);
        return new Parts(directories.closing(log), snapshots, values);
    }
}
