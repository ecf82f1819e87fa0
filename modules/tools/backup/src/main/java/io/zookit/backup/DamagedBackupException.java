package io.zookit.backup;

import java.nio.file.Path;

/** Thrown if a file is not a backup, or is truncated or corrupt. */
public final class DamagedBackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DamagedBackupException(Path file, String problem) {
        super(file + ": " + problem);
    }
}
