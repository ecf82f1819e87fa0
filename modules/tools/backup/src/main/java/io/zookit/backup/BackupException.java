package io.zookit.backup;

/** Thrown if a backup or restore fails. The message states the cause and the remedy. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BackupException(String message) {
        super(message);
    }

    BackupException(String message, Throwable cause) {
        super(message, cause);
    }
}
