package io.zookit.spi.storage;

import org.jspecify.annotations.Nullable;

/** Thrown if stored data differs from what was written. Corrupt data is never served or silently truncated. */
public final class CorruptStorageException extends StorageException {
    private static final long serialVersionUID = 1L;

    /** @param message the file, the offset and the problem; the server adds the remedy */
    public CorruptStorageException(String message) {
        this(message, null);
    }

    /**
     * @param message the file, the offset and the problem; the server adds the remedy
     * @param cause the underlying exception, or {@code null} if there is none
     */
    public CorruptStorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
