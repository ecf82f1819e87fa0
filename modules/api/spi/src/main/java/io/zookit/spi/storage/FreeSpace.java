package io.zookit.spi.storage;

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
}
