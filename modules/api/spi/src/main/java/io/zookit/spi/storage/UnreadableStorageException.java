package io.zookit.spi.storage;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the device fails to read stored data, for example because of a bad sector. An ensemble member repairs such data
 * like corrupt data. Do not throw it for a failed write, which shows nothing about the stored data and may affect all members.
 */
public final class UnreadableStorageException extends StorageException {
    private static final long serialVersionUID = 1L;

    /**
     * @param message the file and the operation; the server adds the remedy
     * @param cause the underlying exception, or {@code null} if there is none
     */
    public UnreadableStorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns whether the failure of a read comes from the device, as opposed to missing permissions, for example. */
    public static boolean isDeviceError(Exception failure) {
        // Java exposes an errno only as text: these are the texts of EIO in glibc and in musl.
        String text = String.valueOf(failure.getMessage());
        return text.contains("Input/output error") || text.contains("I/O error");
    }
}
