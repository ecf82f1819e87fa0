package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;

/** Decides how much disk space log segments take, and creates their files. */
record SegmentSpace(DiskCalls disk, Path directory, LogOptions options) {
    /** The preallocated space in which sessions can still be logged after another program has filled the disk. */
    static final int RESERVE_BYTES = 4 << 20;

    private static final int STEP_BYTES = DiskVolume.ZERO_CHUNK_BYTES;

    /**
     * Returns whether a step of preallocation ends at this length. Steps end one block before a round size, where an interrupted copy
     * rarely stops.
     */
    static boolean endsAStep(long length) {
        return (length + DiskBlocks.BYTES) % STEP_BYTES == 0;
    }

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
                            + " bytes are required, " + usable + " are free; free some space",
                    null);
        }
        return DiskVolume.open(
                disk, UnfinishedFiles.of(directory.resolve("log.empty")), DiskCalls.Access.CREATE_BLOCKS);
    }

    /**
     * Returns the length to which a file is preallocated next. It is not greater if no step is due.
     *
     * @param reserve whether the reserve is wanted. A short file then gets all of it, because a quiet log has too few syncs for single steps
     */
    long preallocatedLength(long length, long framesEnd, boolean reserve) {
        if (length - framesEnd >= Math.min(RESERVE_BYTES, options.growthBytes() / 2)) {
            return length;
        }
        boolean allSteps = reserve && length < 2 * STEP_BYTES;
        long step = (allSteps ? RESERVE_BYTES : STEP_BYTES) - (length + DiskBlocks.BYTES) % STEP_BYTES;
        long limit = Math.min(framesEnd + options.growthBytes(), options.segmentBytesMax());
        return DiskBlocks.roundUp(Math.min(length + step, limit));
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
