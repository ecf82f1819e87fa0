package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/** Fills file ranges with zeros. */
final class Zeros {
    // Large enough to make the system call overhead negligible.
    private static final int CHUNK_BYTES = 256 * 1024;
    // Sync in steps, so that a concurrent fsync of the log does not wait for the whole file.
    private static final long FORCE_BYTES = 1L << 20;

    private Zeros() {}

    /** Fills {@code [start, end)} without syncing. */
    static void write(DiskVolume volume, long start, long end) {
        write(volume, start, end, chunk(end - start));
    }

    private static ByteBuffer chunk(long bytes) {
        return DiskBlocks.allocate((int) Math.max(0, Math.min(CHUNK_BYTES, bytes)));
    }

    private static void write(DiskVolume volume, long start, long end, ByteBuffer zeros) {
        for (long offset = start; offset < end; offset += zeros.limit()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), end - offset));
            volume.putData(offset, zeros);
        }
    }

    /**
     * Fills a new file from offset 0 and syncs it.
     *
     * @param stop polled between steps; true stops the filling early
     */
    static void prefill(DiskVolume volume, long bytes, BooleanSupplier stop) {
        ByteBuffer zeros = chunk(bytes);
        for (long offset = 0; offset < bytes && !stop.getAsBoolean(); offset += FORCE_BYTES) {
            write(volume, offset, Math.min(bytes, offset + FORCE_BYTES), zeros);
            volume.sync();
        }
    }
}
