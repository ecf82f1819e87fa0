package io.zookit.spi.storage;

import org.jspecify.annotations.Nullable;

/** Thrown if a storage operation fails. The message gives the file, the operation and, if known, a remedy. */
public class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * @param message the file, the operation and the remedy
     * @param cause the underlying exception, or {@code null} if there is none
     */
    public StorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns whether the stored data is damaged: corrupt, or unreadable for the device. Any other failure, such as a wrong
     * key or missing permissions, shows nothing about the data.
     */
    public final boolean isDamage() {
        return this instanceof CorruptStorageException || this instanceof UnreadableStorageException;
    }
}
