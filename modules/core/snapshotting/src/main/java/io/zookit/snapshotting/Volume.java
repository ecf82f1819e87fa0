package io.zookit.snapshotting;

import io.zookit.spi.storage.FreeSpace;
import java.util.List;

/**
 * A volume of the storage, as a purge sees it.
 *
 * @param freeBytes the free space
 * @param floorBytes the free space below which writes are rejected, or 0 if they never are
 * @param snapshotBytes the space that the next snapshot needs on this volume
 */
record Volume(boolean holdsSnapshots, boolean holdsLog, long freeBytes, long floorBytes, long snapshotBytes) {
    Volume {
        // Unlimited space must not overflow the sums.
        freeBytes = Math.min(freeBytes, Long.MAX_VALUE / 8);
        floorBytes = Math.min(floorBytes, Long.MAX_VALUE / 8);
    }

    /** Returns the one or two volumes of a storage. The last one holds the log. */
    static List<Volume> of(FreeSpace free, long floorBytes, long snapshotBytes) {
        Volume data = new Volume(true, free.isShared(), free.snapshotBytes(), floorBytes, snapshotBytes);
        return free.isShared() ? List.of(data) : List.of(data, new Volume(false, true, free.logBytes(), floorBytes, 0));
    }

    /** Returns the free space that writes and the next snapshot need. */
    long neededBytes() {
        return floorBytes + snapshotBytes;
    }

    /** Returns the free space that a purge restores. It exceeds the floor, so that the purge precedes rejected writes. */
    long targetBytes() {
        return holdsSnapshots ? neededBytes() : 2 * floorBytes;
    }

    /** Returns how much of the given snapshots and log is on this volume. */
    long portion(long ofSnapshots, long ofLog) {
        return (holdsSnapshots ? ofSnapshots : 0) + (holdsLog ? ofLog : 0);
    }

    /** Describes the free space for a log message. */
    String describe() {
        String purpose = !holdsLog ? " for snapshots" : holdsSnapshots ? "" : " for the log";
        return freeBytes + " bytes free" + purpose + ", " + targetBytes() + " needed";
    }
}
