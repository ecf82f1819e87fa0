package io.zookit.spi.storage;

import java.util.List;

/**
 * Named sequences of bytes that grow at their end. A name has lowercase letters, digits and dots. A blob can be a file, or
 * one database row for each append, with the name and the offset as its key.
 *
 * <p>Must be thread-safe. One thread at a time changes a blob, while others may read it or change other blobs.
 */
public interface BlobStore {
    /** Returns the names of all blobs, in any order. The list may include other files of the directory. */
    List<String> names() throws Exception;

    /** Returns the length of a blob, or 0 if it does not exist. */
    long length(String name) throws Exception;

    /**
     * Appends bytes, which can be read as soon as this method returns. After a crash, any part of the bytes that were not
     * synced may be missing or wrong.
     *
     * @param offset the current length of the blob; 0 creates it
     * @param bytes between one byte and a few megabytes more than the largest znode; the caller does not change them
     */
    void append(String name, long offset, byte[] bytes) throws Exception;

    /** Makes an existing blob durable, with its name and all its bytes. */
    void sync(String name) throws Exception;

    /**
     * Reads the next part of a blob. The store chooses its size, such as 64 KiB of a file or the bytes of one append.
     *
     * @param offset where an append began, or where the previous part ended
     * @return at least one byte; none if the offset is the end, or the blob does not exist
     */
    byte[] read(String name, long offset) throws Exception;

    /**
     * Durably shortens a blob.
     *
     * @param length a positive offset at which an append began or ended
     */
    void truncate(String name, long length) throws Exception;

    /** Durably and atomically deletes a blob, if it exists. */
    void delete(String name) throws Exception;

    /**
     * Returns the space of deleted blobs to the file system, if {@link #delete} does not. The server calls it in the
     * background after startup and after deletions, concurrently with other calls, and again after a failure. It may take
     * long, but must not block appends for long.
     */
    default void reclaimSpace() throws Exception {}
}
