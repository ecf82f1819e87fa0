package io.zookit.spi.storage;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The free space of a storage in bytes. {@link Long#MAX_VALUE} means unknown or unlimited.
 *
 * @param snapshotBytes the free space on the volume of the snapshots and values
 * @param logBytes the free space on the volume of the transaction log
 * @param isShared whether both are one volume, so that the snapshots and the log compete for the space
 */
public record FreeSpace(long snapshotBytes, long logBytes, boolean isShared) {
    /** Returns the free space of a storage on one volume. */
    public static FreeSpace shared(long bytes) {
        return new FreeSpace(bytes, bytes, true);
    }

    /** Returns the free space of a storage whose log has its own volume. */
    public static FreeSpace separate(long snapshotBytes, long logBytes) {
        return new FreeSpace(snapshotBytes, logBytes, false);
    }

    /** Returns whether two existing directories use the same free space. */
    public static boolean isSameVolume(Path directory, Path other) throws IOException {
        FileStore first = Files.getFileStore(directory);
        FileStore second = Files.getFileStore(other);
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return first.equals(second);
        }
        // Two bind mounts of one device are unequal file stores, and each Btrfs subvolume has its own device number.
        boolean isOneDevice = Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(other, "unix:dev"))
                || (first.type().equals("btrfs") && first.name().equals(second.name()));
        // A directory with a project quota reports that quota as its size.
        return isOneDevice && first.getTotalSpace() == second.getTotalSpace();
    }
}
