package io.zookit.storagehost.layout;

import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Tests the locks of storages without write access. Only for a process that holds none of them, because it would lose them. */
public final class StorageLocks {
    private StorageLocks() {}

    /** Returns whether another process has locked a storage in one of these directories, or directly below. */
    public static boolean isHeld(Collection<Path> directories) throws IOException {
        for (Path directory : directories) {
            List<Path> folders = new ArrayList<>(Files.isReadable(directory) ? Directories.list(directory) : List.of());
            folders.removeIf(entry -> StoredData.zxidOf(entry) >= 0);
            folders.add(directory);
            for (Path folder : folders) {
                if (isLocked(folder.resolve("lock")) || isLocked(folder.resolve(StorageAdapters.LOCK_FILE))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isLocked(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException embeddedServer) {
            return true;
        }
    }
}
