package io.zookit.backup;

import io.zookit.spi.storage.DirectorySync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates temporary files in a target's directory. They hold znode data, so only their owner can read them. */
final class TemporaryFiles {
    private static final String SUFFIX = ".part";

    private TemporaryFiles() {}

    /** Creates a file that is deleted on exit at the latest. */
    static Path beside(Path target) throws IOException {
        Path directory = directoryOf(target);
        if (!Files.isDirectory(directory)) {
            throw new BackupException(directory + " is not a directory: " + target + " cannot be written");
        }
        Path file = Files.createTempFile(directory, target.getFileName() + ".", SUFFIX);
        file.toFile().deleteOnExit();
        return file;
    }

    /** Syncs a file's directory entry. */
    static void forceDirectory(Path target) throws IOException {
        // Backups often go to network volumes that can sync only files.
        DirectorySync.force(directoryOf(target), unsupported -> {});
    }

    private static Path directoryOf(Path target) {
        Path parent = target.toAbsolutePath().getParent();
        if (parent == null) {
            throw new BackupException(target + " is not a file name");
        }
        return parent;
    }
}
