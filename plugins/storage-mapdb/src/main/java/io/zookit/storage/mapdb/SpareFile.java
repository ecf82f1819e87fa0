package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A file that will become a log segment, either zero-filled or empty.
 *
 * <p>Overwriting synced zeros changes neither the length of the file nor its block allocation, so an fsync writes no
 * metadata. A single synced write then takes two thirds of the time that it takes in an empty file. Batched writes do
 * not benefit; for those, zero-filling would only write each block twice.
 *
 * @param volume the file, open for writing
 * @param bytes the length of the file, or the length to which it may grow
 * @param isFilled whether the file is zero-filled
 */
record SpareFile(DiskVolume volume, long bytes, boolean isFilled) {
    /** Name of a spare file that is kept for the next startup. */
    static final String KEPT = "spare";

    /**
     * Creates an empty file.
     *
     * @param bytes the length to which the file may grow
     * @throws StorageException if there is not enough free space or the file cannot be created
     */
    static SpareFile empty(DiskCalls disk, Path directory, String name, long bytes) {
        long room = DiskBlocks.roundUp(bytes);
        requireRoom(disk, directory, room);
        Path path = UnfinishedFiles.of(directory.resolve(name));
        return new SpareFile(DiskVolume.open(disk, path, DiskCalls.Access.CREATE_BLOCKS), room, false);
    }

    /**
     * Creates a file and fills it with zeros, so that a full disk is detected before a transaction depends on the file.
     *
     * @param stop polled between steps; true stops the filling early
     * @throws StorageException if there is not enough free space or a write fails; the file is then deleted
     */
    static SpareFile filled(DiskCalls disk, Path directory, String name, long bytes, BooleanSupplier stop) {
        SpareFile spare = empty(disk, directory, name, bytes);
        try {
            Zeros.prefill(spare.volume, spare.bytes, stop);
            return new SpareFile(spare.volume, spare.bytes, true);
        } catch (StorageException e) {
            try {
                spare.discard(disk);
            } catch (StorageException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    private static void requireRoom(DiskCalls disk, Path directory, long bytes) {
        long usable;
        try {
            usable = disk.usableBytes(directory);
        } catch (IOException e) {
            throw DiskFailure.of("get the free space of", directory, e);
        }
        if (usable < bytes) {
            throw new StorageException(
                    "not enough disk space for the next log segment in " + directory + ": " + bytes
                            + " bytes are required, " + usable
                            + " are free; free some space or set a smaller preAllocSize",
                    null);
        }
    }

    /** Returns the preallocated length, or 0 if the file grows. */
    long filledBytes() {
        return isFilled ? bytes : 0;
    }

    /** Closes and deletes the file. */
    void discard(DiskCalls disk) {
        volume.close();
        try {
            disk.delete(volume.path());
        } catch (NoSuchFileException purged) {
            // A job that deletes old files has removed it.
        } catch (IOException e) {
            throw DiskFailure.of("delete", volume.path(), e);
        }
    }

    /**
     * Closes the file and keeps it for the next startup, or deletes it if it is not completely filled. Deleting a large
     * file is slow on some file systems, and filling a new one keeps the disk busy.
     */
    void keep(DiskCalls disk) {
        if (!isFilled || volume.length() < bytes) {
            discard(disk);
            return;
        }
        volume.close();
        try {
            disk.rename(volume.path(), volume.path().resolveSibling(KEPT));
        } catch (NoSuchFileException purged) {
            // A job that deletes old files has removed it, and the next run fills another.
        } catch (IOException e) {
            throw DiskFailure.of("rename", volume.path(), e);
        }
    }

    /**
     * Opens the spare file of a previous run. The file is first renamed to a temporary name, so that the next startup
     * deletes it if this run crashes. That is necessary because after a crash the file might no longer contain only
     * zeros.
     *
     * @return the file, or {@code null} if there is none with a length in this range
     * @throws StorageException if the file cannot be opened or deleted
     */
    static @Nullable SpareFile kept(DiskCalls disk, Path directory, String name, long bytesMin, long bytesMax) {
        Path path = UnfinishedFiles.of(directory.resolve(name));
        try {
            if (!disk.list(directory).contains(KEPT)) {
                return null;
            }
            disk.rename(directory.resolve(KEPT), path);
        } catch (IOException e) {
            throw DiskFailure.of("rename", directory.resolve(KEPT), e);
        }
        DiskVolume volume = DiskVolume.open(disk, path, DiskCalls.Access.WRITE_BLOCKS);
        SpareFile spare = new SpareFile(volume, DiskBlocks.roundUp(volume.length()), true);
        if (volume.length() == spare.bytes()
                && spare.bytes() >= bytesMin
                && spare.bytes() <= DiskBlocks.roundUp(bytesMax)) {
            return spare;
        }
        spare.discard(disk);
        return null;
    }
}
