package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;

/** Creates the files of log segments, and checks the free space for them. */
record SegmentSpace(DiskCalls disk, Path directory, LogOptions options) {
    /**
     * Creates an empty file with a temporary name.
     *
     * @throws StorageException if the disk has no room for the given size, or the file cannot be created
     */
    DiskVolume create(long bytes) {
        long required = DiskBlocks.roundUp(bytes);
        long usable = usableBytes();
        if (usable < required) {
            throw new StorageException(
                    "not enough disk space for the next log segment in " + directory + ": " + required
                            + " bytes are required, " + usable + " are free; free space on its volume",
                    null);
        }
        return DiskVolume.open(
                disk, UnfinishedFiles.of(directory.resolve("log.empty")), DiskCalls.Access.CREATE_BLOCKS);
    }

    boolean hasFree(long bytes) {
        return usableBytes() >= bytes;
    }

    private long usableBytes() {
        try {
            return disk.usableBytes(directory);
        } catch (IOException e) {
            throw DiskFailure.of("get the free space of", directory, e);
        }
    }
}
