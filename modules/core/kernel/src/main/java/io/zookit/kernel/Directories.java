package io.zookit.kernel;

import io.zookit.spi.storage.DirectorySync;
import java.io.IOException;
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

    /** Syncs the names in a directory. If the volume cannot, the storage warns when it syncs its own. */
    static void force(Path directory) throws IOException {
        DirectorySync.force(directory, unsupported -> {});
    }
}
