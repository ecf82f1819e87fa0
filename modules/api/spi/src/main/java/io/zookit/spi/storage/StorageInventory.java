package io.zookit.spi.storage;

import java.util.List;

/**
 * Lists and measures the files of an open storage, so that the server can keep history within a disk budget. Another
 * process may purge files at any time. Thread-safe. Each method throws {@link StorageException} if the disk fails.
 *
 * <p>The server also calls {@link TransactionLog#unbrokenFrom} and {@link Storage#freeSpace} of such a storage from
 * the thread that purges.
 */
public interface StorageInventory {
    /** Returns the first zxid of each log file, oldest first, including {@linkplain TransactionLog#retire retired} files. */
    List<Long> logFiles();

    /**
     * Returns the sizes in bytes of log files, in the order of the argument. A file that no longer exists has size 0.
     *
     * @param firstZxids a result of {@link #logFiles}
     */
    List<Long> logBytes(List<Long> firstZxids);

    /** Returns the size of a snapshot in bytes, or 0 if it does not exist. */
    long snapshotBytes(long zxid);

    /** Deletes a snapshot, if it exists. In a large backlog of old snapshots, that need not be durable. */
    void deleteSnapshot(long zxid);

    /**
     * Returns the space of deleted data to the file system, if deleting does not. Called every few seconds in the
     * background, so it must return at once if nothing has been deleted. No election or write waits for it.
     */
    default void reclaimSpace() {}
}
