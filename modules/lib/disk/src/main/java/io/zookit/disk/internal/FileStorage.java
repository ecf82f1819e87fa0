package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskInventory;
import io.zookit.disk.LogPlace;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.StorageDirectories;
import io.zookit.disk.StorageOnDisk;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the storages with ZooKeeper's file names have in common: the archive, the inventory, and the check of the two directories. */
public abstract class FileStorage extends StorageOnDisk {
    protected final DiskCalls disk;
    protected final FileArchive archive;
    protected final LogOptions options;
    protected final ServerClock clock;

    /** The store of the open storage, which shares its listing with the inventory. */
    private volatile ListedSnapshots snapshots;

    protected FileStorage(FileArchive archive, LogOptions options, ServerClock clock) {
        super(new StorageDirectories(
                archive.log().disk(), archive.data(), archive.log().directory()));
        this.disk = archive.log().disk();
        this.archive = archive;
        this.options = options;
        this.clock = clock;
        this.snapshots = archive.snapshots();
    }

    @Override
    public final boolean syncsLog() {
        return options.forceSync();
    }

    @Override
    public final Optional<StorageArchive> archive() {
        return Optional.of(archive);
    }

    @Override
    public final Optional<StorageInventory> inventory() {
        return Optional.of(new DiskInventory(
                disk,
                archive.log()::logs,
                archive.retired(),
                zxid -> snapshots.paths(zxid),
                zxid -> snapshots.deleteFiles(zxid)));
    }

    @Override
    protected final PurgedFiles findFiles(Path data, Path log) {
        return new PurgedFiles(archive.snapshots(), archive.log().in(log).logs());
    }

    /**
     * Checks and cleans the locked directories. Call this first in {@link #openFiles}, with the store that will be used.
     *
     * @param toleratesStrays whether files in the wrong directory are ignored, provided that the correct one has such files too
     */
    protected final void prepare(StorageDirectories directories, ListedSnapshots store, boolean toleratesStrays) {
        if (!directories.areOne()) {
            refuseStrays(ZxidFiles.LOG, directories.data(), LogPlace.NAME, directories.log(), toleratesStrays);
            refuseStrays(ZxidFiles.SNAPSHOT, directories.log(), "dataDir", directories.data(), toleratesStrays);
        }
        directories.removeUnfinished();
        snapshots = store;
    }

    /**
     * Fails if files are in the wrong directory. This happens when a second directory is configured after data was
     * written, and the storage would then open without part of its data.
     */
    private void refuseStrays(String prefix, Path directory, String key, Path belongsTo, boolean tolerated) {
        List<ZxidFiles.Name> strays = archive.log().in(directory).list(prefix);
        if (!strays.isEmpty()
                && (!tolerated || archive.log().in(belongsTo).list(prefix).isEmpty())) {
            throw new StorageException(
                    directory + " holds " + strays.get(0).text() + ", but with " + key + " such files belong to "
                            + belongsTo + "; move all files " + prefix + "* there, or correct " + key,
                    null);
        }
    }
}
