package io.zookit.disk;

import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A base class for a file-based storage of any format. It uses a data directory and a log directory, which may be the
 * same, and locks them while it is open. The server's main thread opens and closes it.
 */
public abstract class StorageOnDisk implements Storage {
    private final StorageDirectories directories;
    private final List<String> repairs = new ArrayList<>();
    private @Nullable Parts parts;

    /** The components of an open storage. */
    public record Parts(TransactionLog log, SnapshotStore snapshots, ValueStore values) {}

    /** Creates the storage without accessing the disk. */
    protected StorageOnDisk(StorageDirectories directories) {
        this.directories = directories;
    }

    /**
     * Opens the files in the directories. Register each resource with {@link StorageDirectories#closing}, so that it is
     * closed even if a later step fails.
     *
     * @param locked the directories, which have just been locked
     * @param repairs receives one line for each repair
     * @throws io.zookit.spi.storage.StorageException as specified by {@link Storage#open}
     */
    protected abstract Parts openFiles(StorageDirectories locked, List<String> repairs);

    /**
     * Lists the files for a purge without locking the directories. Returns {@code null} if the file format does not
     * support this.
     *
     * @param data the directory for snapshots and values
     * @param log the log directory
     * @throws io.zookit.spi.storage.StorageException if a directory cannot be read
     */
    protected @Nullable PurgedFiles findFiles(Path data, Path log) {
        return null;
    }

    @Override
    public final boolean purgeBeside(int count) {
        PurgedFiles files = findFiles(directories.configuredData(), directories.configuredLog());
        if (files == null) {
            return false;
        }
        files.purge(directories.disk(), count);
        List<Long> kept = files.snapshots().zxids();
        new RetiredLog(directories.disk(), directories.configuredLog(), files.snapshots())
                .purgeBefore(kept.size() < count ? 0 : kept.getLast() + 1);
        return true;
    }

    /** Returns the {@link #readOnlyView}, if there is one. */
    @Override
    public Optional<Storage> lockedView() {
        Optional<Storage> view = readOnlyView();
        if (view.isPresent()) {
            directories.lock();
            if (view.get() instanceof StorageOnDisk files && files.directories.disk() instanceof ReadOnlyDisk disk) {
                disk.markLocked();
            }
        }
        return view;
    }

    @Override
    public final void open() {
        directories.lock();
        LogPlace place = directories.logPlace();
        if (place.isNoted() && !hasLog(directories.log())) {
            throw hasLog(directories.data()) ? place.misconfigured() : place.missing();
        }
        place.reportCorruption(repairs);
        parts = openFiles(directories, repairs);
    }

    /** Returns whether log files exist. Also returns false if the storage does not list its files. */
    private boolean hasLog(Path directory) {
        PurgedFiles files = findFiles(directories.data(), directory);
        return files != null && !files.log().isEmpty();
    }

    @Override
    public final List<String> repairs() {
        return List.copyOf(repairs);
    }

    @Override
    public final String location() {
        return directories.location();
    }

    @Override
    public final TransactionLog log() {
        return parts().log();
    }

    @Override
    public final SnapshotStore snapshots() {
        return parts().snapshots();
    }

    @Override
    public final ValueStore values() {
        return parts().values();
    }

    private Parts parts() {
        return StorageDirectories.requireOpen(parts);
    }

    @Override
    public final long usableBytes() {
        return directories.usableBytes();
    }

    @Override
    public FreeSpace freeSpace() {
        return directories.freeSpace();
    }

    @Override
    public final void close() {
        directories.close();
    }
}
