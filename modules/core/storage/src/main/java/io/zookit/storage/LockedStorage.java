package io.zookit.storage;

import io.zookit.spi.storage.ExclusiveFileLock;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

/** Creates and locks the two directories of a storage while it is open, and reports their free space. */
final class LockedStorage implements ForwardingStorage {
    private static final String LOCK = "zookit.lock";

    private final Storage wrapped;
    private final Path data;
    private final Path log;
    private final Deque<ExclusiveFileLock> locks = new ArrayDeque<>();
    private volatile boolean sharesVolume = true;

    LockedStorage(Storage wrapped, Path data, Path log) {
        this.wrapped = wrapped;
        this.data = data;
        this.log = log;
    }

    @Override
    public Storage wrapped() {
        return wrapped;
    }

    @Override
    public synchronized void open() {
        if (Files.exists(data.resolve(LOCK)) && !Files.isDirectory(log)) {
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
        wrapped.open();
    }

    /** See {@link StorageAdapters#isInUse}. A lock that this user may not take counts as free. */
    static boolean isLocked(Path directory) throws IOException {
        try (Stream<Path> files = Files.find(directory, 2, (file, attributes) -> file.endsWith(LOCK))) {
            for (Path file : files.filter(Files::isWritable).toList()) {
                try (ExclusiveFileLock lock = ExclusiveFileLock.tryLock(file)) {
                    if (lock == null) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private void lock(Path directory) throws IOException {
        boolean isNew = !Files.isDirectory(directory);
        Directories.create(directory);
        if (isNew && directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // The values include the session secret, and the engine may put it into either directory.
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
        ExclusiveFileLock lock = ExclusiveFileLock.tryLock(directory.resolve(LOCK));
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
        try {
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
