package io.zookit.disk;

import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Locks the log directory and the data directory of a storage, which may be the same directory. The locks are held from
 * {@link #lock} until this object is closed. Before releasing the locks, this object closes the resources that were
 * registered with it, in reverse order of registration. Not thread-safe; used by the thread that opens and closes the
 * storage.
 */
public final class StorageDirectories implements AutoCloseable {
    private final DiskCalls disk;
    private final Path configuredData;
    private final Path configuredLog;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private @Nullable DirectoryLock data;
    private @Nullable DirectoryLock log;
    private @Nullable LogPlace logPlace;
    private boolean sharesVolume;

    /**
     * Creates the object without accessing the disk.
     *
     * @param data the directory for snapshots and values
     * @param log the directory for the log
     */
    public StorageDirectories(DiskCalls disk, Path data, Path log) {
        this.disk = disk;
        this.configuredData = data;
        this.configuredLog = log;
    }

    /**
     * Creates any missing directories and locks them, unless they are locked already.
     *
     * @throws StorageException if a directory is not writable or is in use
     */
    public void lock() {
        if (logPlace != null && !resources.isEmpty()) {
            return;
        }
        DirectoryLock dataLock = acquire(configuredData);
        data = dataLock;
        new LogPlace(disk, data(), configuredLog).requireDirectory();
        log = covers(dataLock, configuredLog) ? dataLock : acquire(configuredLog);
        sharesVolume = isOneVolume();
        logPlace = new LogPlace(disk, data(), log());
    }

    /**
     * Returns the marker that records the log's location. Using the marker is optional. A storage that uses it must
     * implement {@link StorageOnDisk#findFiles}, and must update the marker when it opens the log, creates the first
     * log file and deletes the last log file.
     */
    public LogPlace logPlace() {
        return requireOpen(logPlace);
    }

    private boolean covers(DirectoryLock lock, Path directory) {
        try {
            return lock.path().equals(disk.createDirectories(directory));
        } catch (IOException e) {
            // The attempt to lock the directory will report the error.
            return false;
        }
    }

    private DirectoryLock acquire(Path directory) {
        return closing(DirectoryLock.acquire(disk, directory));
    }

    DiskCalls disk() {
        return disk;
    }

    /** Returns the configured directory for snapshots and values. Available even while the storage is closed. */
    Path configuredData() {
        return configuredData;
    }

    /** Returns the configured log directory. Available even while the storage is closed. */
    Path configuredLog() {
        return configuredLog;
    }

    /** Returns the real path of the directory for snapshots and values. */
    public Path data() {
        return requireOpen(data).path();
    }

    /** Returns the real path of the log directory. */
    public Path log() {
        return requireOpen(log).path();
    }

    /** Returns whether the log directory and the data directory are the same. */
    public boolean areOne() {
        return requireOpen(data) == requireOpen(log);
    }

    static <T> T requireOpen(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the storage is not open");
        }
        return part;
    }

    /**
     * Deletes the temporary files that an earlier process has left.
     *
     * @throws StorageException if they cannot be deleted
     */
    public void removeUnfinished() {
        requireOpen(data).removeUnfinished(disk);
        if (!areOne()) {
            requireOpen(log).removeUnfinished(disk);
        }
    }

    /**
     * Registers a resource and returns it. The resource is closed before those registered earlier, and before the
     * directories are unlocked.
     */
    public <T extends AutoCloseable> T closing(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Returns a human-readable description of the configured directories. */
    public String location() {
        return configuredData.equals(configuredLog)
                ? configuredData.toString()
                : "snapshots in " + configuredData + ", log in " + configuredLog;
    }

    /**
     * Returns the free space in bytes of the log directory or the data directory, whichever is smaller, or
     * {@link Long#MAX_VALUE} if it is unknown.
     */
    public long usableBytes() {
        return Math.min(usableBytes(data()), usableBytes(log()));
    }

    /** Returns the free space of the volumes of the two directories. */
    public FreeSpace freeSpace() {
        return sharesVolume
                ? FreeSpace.shared(usableBytes())
                : FreeSpace.separate(usableBytes(data()), usableBytes(log()));
    }

    private boolean isOneVolume() {
        try {
            return areOne() || disk.isSameVolume(data(), log());
        } catch (IOException unknown) {
            // This assumption never overestimates the free space.
            return true;
        }
    }

    private long usableBytes(Path directory) {
        try {
            return disk.usableBytes(directory);
        } catch (IOException unknown) {
            // Unknown free space is no reason to stop the server. If the disk has failed, the next write will report
            // it.
            return Long.MAX_VALUE;
        }
    }

    /**
     * Closes all resources and locks, even if some fail to close. Does nothing if none is open.
     *
     * @throws RuntimeException the first failure, with any others as suppressed exceptions
     */
    @Override
    public void close() {
        RuntimeException first = null;
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception e) {
                RuntimeException unchecked = e instanceof RuntimeException known ? known : new IllegalStateException(e);
                if (first == null) {
                    first = unchecked;
                } else {
                    first.addSuppressed(unchecked);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
