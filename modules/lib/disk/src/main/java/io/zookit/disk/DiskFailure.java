package io.zookit.disk;

import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;

/** Converts an I/O error into an exception whose message gives the operation, the file and the cause. */
public final class DiskFailure {
    private DiskFailure() {}

    /**
     * Returns the exception to throw for a failed operation.
     *
     * @param attempt the operation, as a verb that completes the message "cannot (verb) (file)"
     */
    public static StorageException of(String attempt, Path file, IOException cause) {
        return new StorageException(message(attempt, file, cause), cause);
    }

    /** Like {@link #of}, for an operation that only reads. An error of the device is an {@link UnreadableStorageException}. */
    public static StorageException ofRead(String attempt, Path file, IOException cause) {
        return UnreadableStorageException.isDeviceError(cause)
                ? new UnreadableStorageException(message(attempt, file, cause), cause)
                : of(attempt, file, cause);
    }

    private static String message(String attempt, Path file, IOException cause) {
        return "cannot " + attempt + " " + file + ": " + reason(cause);
    }

    private static String reason(IOException cause) {
        if (cause instanceof ClosedByInterruptException) {
            return "the file was closed by a thread interrupt; storage threads must not be interrupted";
        }
        String message = String.valueOf(cause.getMessage());
        String kind = cause.getClass().getSimpleName();
        return kind.equals("IOException") ? message : kind + " " + message;
    }
}
