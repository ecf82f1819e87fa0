package io.zookit.storagehost;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.ExclusiveFileLock;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.framed.FramedStorage;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link FramedStorage} in its two directories. Creates and locks them, reports their free space, and keeps the damage that
 * the engine has reported visible across a restart. Fails the writes of an engine that has lost its files.
 *
 * <p>Damage that a snapshot or a purge meets is not recorded, because a restart does not need those blobs.
 */
final class LockedStorage implements ForwardingStorage {
    private static final Logger LOG = LoggerFactory.getLogger(LockedStorage.class);
    private static final String LOCK_FILE = StorageAdapters.LOCK_FILE;

    /** Exists once a write has found damage. An engine may open and read such files, but fail again at the next write. */
    private static final String DAMAGE_FILE = "zookit.damaged";

    private final Supplier<ByteStorage> engines;
    private final Path data;
    private final Path log;
    private final ServerClock clock;
    private final FramedStorage wrapped;
    private final Deque<ExclusiveFileLock> locks = new ArrayDeque<>();
    private volatile List<EngineFiles> engineFiles = List.of();

    /** Describes which files have disappeared while the storage was open; {@code null} if none have. */
    private volatile @Nullable String lossDescription;

    private volatile boolean sharesVolume = true;
    private volatile @Nullable IntactStore intactStore;

    /** @param engines creates the further instances for an {@link IntactStore} */
    LockedStorage(ByteStorage engine, Supplier<ByteStorage> engines, Path data, Path log, ServerClock clock) {
        this.engines = engines;
        this.data = data;
        this.log = log;
        this.clock = clock;
        this.wrapped = new FramedStorage(engine, data, log, clock, this::recordDamage, this::verifyFiles);
    }

    @Override
    public Storage wrapped() {
        return wrapped;
    }

    @Override
    public synchronized Optional<Storage> lockedView() {
        lock();
        return Optional.of(new ForwardingStorage() {
            @Override
            public Storage wrapped() {
                return LockedStorage.this;
            }

            @Override
            public void open() {
                openForReading();
            }

            @Override
            public void close() {}
        });
    }

    @Override
    public synchronized void open() {
        if (locks.isEmpty()) {
            lock();
            openForReading();
        }
        try {
            // Some engines do not make the names of their new files durable.
            Directories.force(log);
            Directories.force(data);
            engineFiles = List.of(
                    new EngineFiles(data, wrapped.permanentFiles(), () -> wrapped.hasBlobs(data)),
                    new EngineFiles(log, List.of(), () -> wrapped.hasBlobs(log)));
        } catch (IOException e) {
            throw new StorageException("cannot sync and list " + location() + ": " + e, e);
        }
        wrapped.open();
    }

    private void verifyFiles() {
        if (hasLostFiles()) {
            throw new CorruptStorageException(lossDescription + " while the storage was open, so no write is durable");
        }
    }

    private boolean hasLostFiles() {
        for (EngineFiles files : engineFiles) {
            if (lossDescription == null) {
                files.loss().ifPresent(this::recordLoss);
            }
        }
        return lossDescription != null;
    }

    private boolean isOnSameVolumes() {
        return engineFiles.stream().allMatch(EngineFiles::isOnSameVolume);
    }

    /**
     * Records that the data has disappeared. Without the record, the engine would start empty. If the data was only unmounted, the next mount hides
     * the record.
     */
    private void recordLoss(String description) {
        lossDescription = description;
        if (isOnSameVolumes() || Files.notExists(data)) {
            recordDamage(new CorruptStorageException(
                    description + ". A directory rescued-NUMBER in dataDir may have a current copy"));
        }
    }

    /** Copies the data of the open engine to a new directory. Closing the engine would destroy what may be the only copy of the data. */
    private void rescue() {
        // A recursive deletion may have removed the first record too.
        recordLoss(Objects.requireNonNull(lossDescription));
        Path parent = data.toAbsolutePath().resolveSibling("");
        try {
            Path copy = Files.isDirectory(parent)
                    ? Files.createTempDirectory(parent, "rescued-")
                    : Files.createTempDirectory("zookit-rescued-");
            try (LockedStorage target = new LockedStorage(
                    engines.get(), engines, copy.resolve(data.getFileName()), copy.resolve(log.getFileName()), clock)) {
                target.open();
                target.recordDamage(new CorruptStorageException("this copy is incomplete"));
                wrapped.copyTo(target.wrapped);
                Files.delete(target.data.resolve(DAMAGE_FILE));
                Directories.force(target.data);
            } catch (RuntimeException | IOException failure) {
                Directories.delete(copy);
                throw failure;
            }
            Directories.force(copy.resolveSibling(""));
            LOG.error(
                    "Lost storage files: {}. Copied the data to {}. On a standalone server, replace {} with the directories in it",
                    lossDescription,
                    copy,
                    location());
        } catch (RuntimeException | IOException failure) {
            LOG.error(
                    "Lost storage files: {}. Cannot copy the data: {}. On a standalone server, restore a backup",
                    lossDescription,
                    failure.toString());
        }
    }

    private synchronized void openForReading() {
        try {
            wrapped.openForReading();
        } catch (StorageException failure) {
            if (failure.isDamage() && wrapped.archive().isEmpty()) {
                wrapped.close();
                intactStore = IntactStore.open(engines, data, log, clock);
            }
            throw failure;
        }
        if (Files.exists(data.resolve(DAMAGE_FILE))) {
            throw new CorruptStorageException("the engine has found its files in " + location()
                    + " corrupt during a write, or has lost them; see " + data.resolve(DAMAGE_FILE));
        }
    }

    private void recordDamage(CorruptStorageException damage) {
        try {
            for (Path directory : List.of(log, data)) {
                if (lossDescription != null && Files.notExists(directory)) {
                    Directories.create(directory);
                }
            }
            Directories.replaceFile(data, DAMAGE_FILE, damage.getMessage() + "\n");
        } catch (IOException failure) {
            LOG.error("Cannot record the corruption in {}: {}. A restart may not notice it", data, failure.toString());
        }
    }

    @Override
    public Optional<StorageArchive> archive() {
        IntactStore intact = intactStore;
        return intact == null ? wrapped.archive() : intact.storage().archive();
    }

    private void lock() {
        if (Files.exists(data.resolve(LOCK_FILE)) && !Files.isDirectory(log)) {
            throw new StorageException(
                    "the log directory " + log + " is missing, although " + data
                            + " has been used. Correct dataLogDir, or mount its volume."
                            + " If the log is lost for good, create that directory",
                    null);
        }
        try {
            // The log comes first, so that a used data directory proves that there has been a log directory.
            lock(log);
            lock(data);
            sharesVolume = FreeSpace.isSameVolume(data, log);
        } catch (IOException e) {
            throw new StorageException(
                    "cannot create and lock " + location() + ": " + e + "; make the server's user the owner", e);
        }
    }

    private void lock(Path directory) throws IOException {
        boolean isNew = !Files.isDirectory(directory);
        Directories.create(directory);
        if (isNew && directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // The values include the session secret, and the engine may put it into either directory.
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
        ExclusiveFileLock lock = ExclusiveFileLock.tryLock(directory.resolve(LOCK_FILE));
        if (lock == null) {
            throw new StorageException(
                    directory + " is in use by another server; stop that server or configure another directory", null);
        }
        locks.push(lock);
    }

    @Override
    public long usableBytes() {
        return Math.min(usableBytes(data), usableBytes(log));
    }

    @Override
    public FreeSpace freeSpace() {
        return sharesVolume
                ? FreeSpace.shared(usableBytes(data))
                : FreeSpace.separate(usableBytes(data), usableBytes(log));
    }

    private static long usableBytes(Path directory) {
        try {
            FileStore volume = Files.getFileStore(directory);
            // Some network and shared folders report no size.
            return volume.getTotalSpace() == 0 ? Long.MAX_VALUE : volume.getUsableSpace();
        } catch (IOException unknown) {
            // If the disk has failed, the next write reports it.
            return Long.MAX_VALUE;
        }
    }

    @Override
    public synchronized void close() {
        IntactStore intact = intactStore;
        intactStore = null;
        try (intact) {
            if (!engineFiles.isEmpty() && hasLostFiles()) {
                rescue();
            }
            engineFiles = List.of();
            wrapped.close();
        } finally {
            while (!locks.isEmpty()) {
                unlock(locks.pop());
            }
        }
    }

    private void unlock(ExclusiveFileLock lock) {
        try {
            lock.close();
        } catch (IOException e) {
            throw new StorageException("cannot unlock " + location() + ": " + e, e);
        }
    }
}
