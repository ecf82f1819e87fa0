package io.zookit.disk.internal;

import io.zookit.spi.storage.StorageException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The failure state of a transaction log. After a failed write, fsync, truncation or retirement, the contents of the
 * disk are unknown, so the log rejects all further writes. Not thread-safe.
 */
public final class LogFailure {
    private final Path directory;
    private @Nullable StorageException failure;

    public LogFailure(Path directory) {
        this.directory = directory;
    }

    public boolean hasOccurred() {
        return failure != null;
    }

    /** Throws a {@link StorageException} if a failure has been recorded. */
    public void requireNone() {
        StorageException earlier = failure;
        if (earlier != null) {
            throw new StorageException(
                    "the log in " + directory + " rejects writes after an earlier failure: " + earlier.getMessage(),
                    earlier);
        }
    }

    /** Records a failure, and returns the exception to throw. */
    public StorageException record(RuntimeException cause) {
        StorageException reported = cause instanceof StorageException known
                ? known
                : new StorageException("the log in " + directory + " failed: " + cause, cause);
        failure = reported;
        return reported;
    }
}
