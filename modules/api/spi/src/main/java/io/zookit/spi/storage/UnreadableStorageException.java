package io.zookit.spi.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the device fails to read stored data, for example because of a bad sector. An ensemble member repairs such data
 * like corrupt data. Do not throw it for a failed write, which shows nothing about the stored data and may affect all members.
 */
public final class UnreadableStorageException extends StorageException {
    private static final long serialVersionUID = 1L;
    private static final int CAUSES_MAX = 10;

    /**
     * @param message the file and the operation; the server adds the remedy
     * @param cause the underlying exception, or {@code null} if there is none
     */
    public UnreadableStorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns whether the failure of a read comes from the device or the file system, as opposed to missing permissions, for
     * example. Java exposes an errno only as translated text, so the result depends on the call that has failed.
     */
    public static boolean isDeviceError(Exception failure) {
        Throwable error = failure;
        for (int depth = 0; error != null && depth < CAUSES_MAX; depth++, error = error.getCause()) {
            if (isFailedRead(error) || isFailedLookup(error)) {
                return true;
            }
        }
        // A native storage engine passes an errno on in its own exception, with the English or the translated text of
        // EIO.
        String text = String.valueOf(failure.getMessage());
        return text.contains("Input/output error")
                || text.contains("I/O error")
                || (!(failure instanceof FileSystemException) && hasTranslatedError(text));
    }

    /** Compares a text with that of a harmless call that fails with EIO on Linux: a read at the null address. */
    private static boolean hasTranslatedError(String text) {
        try (InputStream memory = Files.newInputStream(Path.of("/proc/self/mem"))) {
            var _ = memory.read();
            return false;
        } catch (IOException probe) {
            return isFailedRead(probe) && text.contains(String.valueOf(probe.getMessage()));
        }
    }

    /**
     * Returns whether an error comes from a native method of the JDK's file classes. The read of an open file has no cause of failure other than the
     * device and the file system.
     */
    private static boolean isFailedRead(Throwable error) {
        if (error.getClass() != IOException.class) {
            return false;
        }
        StackTraceElement[] calls = error.getStackTrace();
        return calls.length > 0
                && calls[0].isNativeMethod()
                && calls[0].getClassName().matches("(java\\.io|sun\\.nio\\.ch)\\.\\w*File\\w*");
    }

    /**
     * Returns whether the attributes of the file that an error names cannot be read either. Opening a file can also fail for lack of descriptors, or
     * on a read-only volume. Reading its attributes cannot.
     */
    private static boolean isFailedLookup(Throwable error) {
        if (!(error instanceof FileSystemException failed)
                || failed.getClass() != FileSystemException.class
                || failed.getFile() == null) {
            return false;
        }
        try {
            Files.readAttributes(Path.of(failed.getFile()), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return false;
        } catch (IOException again) {
            return again.getClass() == FileSystemException.class;
        }
    }
}
