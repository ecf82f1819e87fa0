package io.zookit.spi.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A file lock that excludes both other processes and other callers within this process.
 *
 * <p>A process loses an operating system lock when it closes <em>any</em> channel of the locked file. A second caller
 * in the same process must therefore be rejected before it opens that file. For this purpose each caller first locks an
 * auxiliary file, the <em>claim</em>. The JVM rejects a second lock on the claim file, regardless of the path or the
 * caller's class loader.
 *
 * <p>Only this check inside the JVM matters for the claim file. The claim is therefore a shared lock, and losing its
 * operating system lock is harmless. The main lock excludes other processes.
 *
 * @param lock the main lock; it must stay referenced, because the JVM's table drops garbage-collected locks
 * @param claim the lock on the claim file, which must also stay referenced
 */
public record ExclusiveFileLock(FileLock lock, FileLock claim) implements AutoCloseable {
    private static final String CLAIM_SUFFIX = ".claim";

    /** Returns the lock, or {@code null} if this or another process already holds it. */
    public static @Nullable ExclusiveFileLock tryLock(Path file) throws IOException {
        FileLock claim = tryLock(file.resolveSibling(file.getFileName() + CLAIM_SUFFIX), true);
        if (claim == null) {
            return null;
        }
        FileLock lock = null;
        try {
            lock = tryLock(file, false);
        } finally {
            if (lock == null) {
                claim.acquiredBy().close();
            }
        }
        return lock == null ? null : new ExclusiveFileLock(lock, claim);
    }

    private static @Nullable FileLock tryLock(Path file, boolean shared) throws IOException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = channel.tryLock(0, Long.MAX_VALUE, shared);
        } catch (OverlappingFileLockException heldInThisProcess) {
            lock = null;
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        return lock;
    }

    /**
     * Releases the main lock first and then the claim. In the opposite order, another attempt could open the locked
     * file.
     */
    @Override
    public void close() throws IOException {
        try {
            lock.acquiredBy().close();
        } finally {
            claim.acquiredBy().close();
        }
    }
}
