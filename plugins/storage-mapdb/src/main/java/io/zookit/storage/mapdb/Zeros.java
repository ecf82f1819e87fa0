package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import java.nio.ByteBuffer;

/** Fills file ranges with zeros. */
final class Zeros {
    /** Large enough to make the system call overhead negligible, and small enough to take about as long as an fsync. */
    static final int CHUNK_BYTES = 256 * 1024;

    private static final ByteBuffer CHUNK = DiskBlocks.allocate(CHUNK_BYTES);

    private Zeros() {}

    /** Fills {@code [start, end)} without syncing. */
    static void write(DiskVolume volume, long start, long end) {
        for (long offset = start; offset < end; offset += CHUNK_BYTES) {
            volume.putData(offset, CHUNK.slice(0, (int) Math.min(CHUNK_BYTES, end - offset)));
        }
    }
}
