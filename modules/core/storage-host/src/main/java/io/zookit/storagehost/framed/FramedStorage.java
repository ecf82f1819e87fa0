package io.zookit.storagehost.framed;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storagehost.guard.CallGuard;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A complete storage on top of a {@link ByteStorage}. It accesses no file itself. Thread-safe. */
public final class FramedStorage implements Storage {
    private static final Logger LOG = LoggerFactory.getLogger(FramedStorage.class);

    private final ByteStorage plugin;
    private final CallGuard guard;
    private final Path data;
    private final Path logDirectory;
    private final ServerClock clock;
    private final List<String> repairs = new CopyOnWriteArrayList<>();
    private final Consumer<CorruptStorageException> onDamagedWrite;
    private final Runnable verifyFiles;

    /** Describes data that is not in the directories. */
    private @Nullable String remoteLocation;

    private boolean needsClosing;
    private boolean writable;
    private volatile @Nullable FramedArchive archive;
    private volatile @Nullable Parts parts;

    private record Parts(
            FramedLog log, FramedSnapshots snapshots, ChecksummedValues values, Blobs logBlobs, Blobs dataBlobs) {}

    /** Creates the unopened storage. The plugin receives the two directories. */
    public FramedStorage(ByteStorage plugin, Path data, Path logDirectory, ServerClock clock) {
        this(plugin, data, logDirectory, clock, damage -> {}, () -> {});
    }

    /** Creates the unopened storage on blobs that are not in a directory. */
    public FramedStorage(BlobStore blobs, String location, ServerClock clock) {
        this(new ValueLayout.DefaultValues(blobs, blobs), Path.of(""), Path.of(""), clock);
        remoteLocation = location;
    }

    /**
     * Creates the unopened storage, with callbacks.
     *
     * @param onDamagedWrite receives the damage that the engine reports during a write
     * @param verifyFiles runs after each write and periodically, and throws if the engine has lost its files
     */
    public FramedStorage(
            ByteStorage plugin,
            Path data,
            Path logDirectory,
            ServerClock clock,
            Consumer<CorruptStorageException> onDamagedWrite,
            Runnable verifyFiles) {
        this.verifyFiles = verifyFiles;
        this.onDamagedWrite = onDamagedWrite;
        this.plugin = plugin;
        this.guard = new CallGuard(plugin.getClass().getClassLoader());
        this.data = data;
        this.logDirectory = logDirectory;
        this.clock = clock;
    }

    @Override
    public synchronized void open() {
        if (parts == null) {
            openForReading();
        }
        try {
            parts().snapshots().deleteUnfinished();
        } catch (StorageException failure) {
            LOG.warn("Cannot delete an unfinished snapshot: {}. The next snapshot retries", failure.getMessage());
        }
        parts().log().repair();
        writable = true;
    }

    /** Opens the engine, and leaves an incomplete write in place. {@link #open} may follow. */
    public synchronized void openForReading() {
        PluginCalls inData = new PluginCalls(plugin, guard, locationOr(data), onDamagedWrite, verifyFiles);
        needsClosing = true;
        inData.run("open the storage", () -> plugin.open(data, logDirectory));
        ChecksummedValues values = new ChecksummedValues(plugin, inData);
        Blobs segments = new Blobs(
                inData.read("get the log", plugin::log),
                new PluginCalls(plugin, guard, locationOr(logDirectory), onDamagedWrite, verifyFiles));
        // A failed snapshot does not stop the server, so it must not keep the server from starting either.
        PluginCalls snapshotCalls = new PluginCalls(plugin, guard, locationOr(data), damage -> {}, verifyFiles);
        Blobs dataBlobs = new Blobs(inData.read("get the snapshots", plugin::snapshots), snapshotCalls);
        FramedSnapshots snapshots = new FramedSnapshots(dataBlobs, values, clock, repairs);
        // Even if the log turns out to be corrupt, a member needs its epochs, and a salvage needs the intact records.
        LogIndex index = new LogIndex();
        archive = new FramedArchive(segments, index, snapshots, values);
        parts = new Parts(new FramedLog(segments, index, repairs), snapshots, values, segments, dataBlobs);
    }

    /** Returns {@link ByteStorage#permanentFiles} of the open engine. */
    public List<Path> permanentFiles() {
        return parts().dataBlobs().calls().read("list the permanent files", () -> List.copyOf(plugin.permanentFiles()));
    }

    /** Returns whether the engine lists any blob for one of its two directories. */
    public boolean hasBlobs(Path directory) {
        return !(directory.equals(data) ? parts().dataBlobs() : parts().logBlobs())
                .ownNames()
                .isEmpty();
    }

    /** Copies the data to an open, empty storage, which must be closed next. No thread may be writing. */
    public void copyTo(FramedStorage target) {
        parts().logBlobs().copyTo(target.parts().logBlobs());
        parts().dataBlobs().copyTo(target.parts().dataBlobs());
        parts().values().copyTo(target.values());
    }

    private Parts parts() {
        Parts open = parts;
        if (open == null) {
            throw new IllegalStateException("the storage is not open");
        }
        return open;
    }

    @Override
    public List<String> repairs() {
        return List.copyOf(repairs);
    }

    @Override
    public String location() {
        return locationOr(data + " and " + logDirectory);
    }

    private String locationOr(Object directories) {
        return remoteLocation == null ? directories.toString() : remoteLocation;
    }

    @Override
    public List<Path> paths() {
        return List.of(data, logDirectory);
    }

    @Override
    public TransactionLog log() {
        return parts().log();
    }

    @Override
    public boolean syncsLog() {
        return plugin.syncsLog();
    }

    @Override
    public SnapshotStore snapshots() {
        return parts().snapshots();
    }

    @Override
    public ValueStore values() {
        return parts().values();
    }

    /** Returns no archive until the storage is opened, because an engine may not tolerate a second process. */
    @Override
    public Optional<StorageArchive> archive() {
        return Optional.ofNullable(archive);
    }

    @Override
    public Optional<StorageInventory> inventory() {
        return Optional.ofNullable(archive);
    }

    @Override
    public synchronized void close() {
        if (!needsClosing) {
            return;
        }
        needsClosing = false;
        Parts open = parts;
        try {
            if (open != null && writable) {
                open.log().seal();
            }
        } catch (StorageException failure) {
            LOG.warn("Cannot mark the clean shutdown in the log: {}. No data is lost", failure.getMessage());
        } finally {
            guard.close(() -> {}, this::closePlugin);
        }
    }

    private void closePlugin() {
        try {
            plugin.close();
        } catch (Exception failure) {
            throw new StorageException("cannot close the storage in " + location() + ": " + failure, failure);
        }
    }
}
