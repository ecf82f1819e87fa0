package io.zookit.storage.mapdb;

import io.zookit.spi.storage.StorageException;

/**
 * Supplies the files for new log segments, zero-filled in advance where possible. A single thread calls this interface,
 * and it never has to wait for zero-filling.
 */
interface SpareSegments extends AutoCloseable {
    /** Requests that a file be zero-filled in advance, of about the given size. Never blocks or throws. */
    void request(long wantedBytes);

    /** Returns whether a zero-filled file is available to {@link #take}. */
    boolean isReady();

    /**
     * Returns a zero-filled file if one is available and large enough, otherwise an empty file.
     *
     * @param bytes the minimum capacity
     * @throws StorageException if the file cannot be created
     */
    SpareFile take(long bytes);

    /** Stops preallocation. An unused file is either deleted or kept for the next startup. */
    @Override
    void close();
}
