package io.zookit.kernel;

import io.zookit.model.SyncErrors;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes changes of directories durable. */
final class Directories {
    private Directories() {}

    /** Creates a directory unless it exists. */
    static void create(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            force(Files.createDirectories(directory).resolve(".."));
        }
    }

    /** Syncs the names in a directory. Windows cannot open a directory, but NTFS logs such changes itself. */
    static void force(Path directory) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            } catch (IOException failure) {
                // The storage warns about such a volume when it syncs its own directories.
                if (!SyncErrors.isUnsupported(failure)) {
                    throw failure;
                }
            }
        }
    }
}
