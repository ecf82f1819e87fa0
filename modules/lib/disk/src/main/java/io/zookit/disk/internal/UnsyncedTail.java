package io.zookit.disk.internal;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * The last records of a log file, which an earlier process has written and may have failed to sync. Linux marks pages as clean
 * after a failed fsync, so they stay readable, and a later fsync skips them. They become durable only if they are written again.
 *
 * @param start the offset up to which the file is known to be synced
 * @param end the offset after the last record
 */
public record UnsyncedTail(Path path, long start, long end) {
    private static final int CHUNK_BYTES = 64 * DiskBlocks.BYTES;

    /**
     * Writes the records again in place, and syncs them.
     *
     * @param isIntact reads the records afterwards, because the page cache may have dropped them since the recovery
     * @throws StorageException if they are not durable
     */
    public void rewrite(DiskCalls disk, BooleanSupplier isIntact) {
        try (DiskFile file = disk.open(path, DiskCalls.Access.WRITE)) {
            // To write a part of a block, the file system may read the rest from the disk, which lacks it.
            long first = start - DiskBlocks.within(start);
            long limit = DiskBlocks.roundUp(end);
            ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, limit - first));
            for (long offset = first; offset < limit; offset += CHUNK_BYTES) {
                file.read(chunk.clear().limit((int) Math.min(CHUNK_BYTES, limit - offset)), offset);
                file.write(chunk.flip(), offset);
            }
            file.force();
        } catch (IOException e) {
            throw DiskFailure.of("write", path, e);
        }
        if (!isIntact.getAsBoolean()) {
            throw new StorageException(
                    path + " has lost an unacknowledged write during the startup. Start the server again", null);
        }
    }
}
