package io.zookit.spi.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The durable storage of a server: the transaction log, snapshots that allow old log records to be purged, and a few
 * small values.
 *
 * <p>Data that a method documents as durable survives a power failure. Every failure is reported as a
 * {@link StorageException}. After a write failure the server stops without acknowledging anything further, and the only
 * operation that must still work is closing the storage.
 *
 * <p>A plugin that needs no formats of its own can implement the much smaller {@link ByteStorage} instead.
 */
public interface Storage extends AutoCloseable {
    /**
     * Opens the files, locks them against other servers and recovers from a crash. A partially written record at the
     * end of the log is truncated and reported in {@link #repairs}. Called once, before the data is used.
     *
     * @throws CorruptStorageException if durable data is corrupt; the message gives the file, the offset and the
     *     problem
     * @throws StorageException if the files cannot be read, written or locked
     */
    void open();

    /** Returns one line for the server's log for each repair that {@link #open} made. Empty after a clean shutdown. */
    List<String> repairs();

    /** Returns a human-readable location of the data: the directories, or a name such as {@code memory}. */
    String location();

    /**
     * Returns the files and directories, directly in the data and log directories, that hold all data of this storage.
     * They need not exist, and the storage need not be open. The server records them, so that tools can copy the data
     * or set it aside. If the list is empty, as by default, the server assumes the entries that are named after the
     * plugin's id, with or without a suffix that starts with a dash or a dot.
     */
    default List<Path> paths() {
        return List.of();
    }

    /** Returns the transaction log. */
    TransactionLog log();

    /**
     * Returns false if a setting has turned off the syncs of the log. The server then accepts a log that has lost its end in
     * a power failure, which otherwise counts as damage. The storage need not be open, and its views return the same result.
     */
    default boolean syncsLog() {
        return true;
    }

    /** Returns the snapshot store. */
    SnapshotStore snapshots();

    /** Returns the store for small values. */
    ValueStore values();

    /**
     * Returns the free space in bytes, or {@link Long#MAX_VALUE} if it is unknown or unlimited. Must be thread-safe:
     * background threads call it about once per second while the storage is open, so that the server can reject writes
     * before the space runs out.
     */
    default long usableBytes() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the free space of each volume, and is called like {@link #usableBytes}. By default the snapshots and the
     * log share that space. Override this method if they can be on different volumes.
     */
    default FreeSpace freeSpace() {
        return FreeSpace.shared(usableBytes());
    }

    /**
     * Purges old snapshots and log records without opening the storage, with the effect of {@link SnapshotStore#retain}
     * and {@link TransactionLog#purgeBefore}. A server in another process may have the storage open and must not be
     * affected. Called instead of {@link #open}.
     *
     * @param count the number of newest valid snapshots to keep, at least 1
     * @return false if this storage can be purged only while it is open, in which case nothing was done and the
     *     tool asks the server
     * @throws StorageException if the files cannot be read or deleted
     */
    default boolean purgeBeside(int count) {
        return false;
    }

    /**
     * Returns read-only access to the snapshots and log files, which {@code zkTool.sh history} and related commands need. May be called
     * whether or not the storage is open. If it is empty, as by default, the server
     * reads the history through {@link #log} and {@link #snapshots}, and tools ask the server. While it is
     * stopped, they open a copy of the {@link #paths}.
     */
    default Optional<StorageArchive> archive() {
        return Optional.empty();
    }

    /**
     * Returns a new, unopened storage on the same files that takes no lock, and changes and creates no file. May be
     * called whether or not this storage is open, also while a server in this or another process writes to the files.
     * Empty by default.
     *
     * <p>The view's {@link #open} and its reads succeed or fail as they would after a restart, and {@link #repairs} lists
     * what a restart would repair. An unfinished write is the end of the log, and missing directories are an empty
     * storage. The log includes at least the records that were durable before {@code open} was called. Concurrent
     * appends and rolls never cause an exception; a concurrent purge or truncation may, and the caller then retries with
     * a new view.
     *
     * <p>Only the methods that read may be called. The view starts no thread and logs nothing. The caller must close it,
     * which does not affect this storage.
     */
    default Optional<Storage> readOnlyView() {
        return Optional.empty();
    }

    /**
     * Locks the files like {@link #open}, and returns an unopened view whose {@code open} repairs nothing. The server recovers
     * its state from the view, and calls {@code open} on this storage only if the data is complete. A refused startup or a
     * check therefore leaves a damaged file as it is. If the result is empty, as by default, the server opens this storage
     * directly.
     *
     * <p>Called at most once, before {@code open}. Only the view's methods that read may be called. The caller closes the view,
     * and then opens or closes this storage.
     *
     * @throws StorageException if the files cannot be locked
     */
    default Optional<Storage> lockedView() {
        return Optional.empty();
    }

    /**
     * Returns the sizes of the snapshots and log files of an open storage. Without them, the server cannot enforce a
     * disk budget, so a purge keeps only a fixed number of snapshots. Empty by default.
     */
    default Optional<StorageInventory> inventory() {
        return Optional.empty();
    }

    /**
     * Signals that the server is about to shut down. Writes continue until {@link #close}, but the storage should do
     * any slow disk work now. An ensemble member closes its storage while the others elect a new leader, and those
     * members may share its disk.
     */
    default void closesSoon() {}

    /**
     * Closes the storage. Data that was not synced may be lost. Idempotent, and safe after a failed {@link #open}.
     *
     * <p>The server calls this only after every call to the log, the snapshots, the values, the inventory and the free space
     * has returned, and after it has closed each {@link LogReader} and {@link SnapshotWriter}. No such call follows. An
     * {@link #archive} and a {@link #readOnlyView} are independent of this.
     */
    @Override
    void close();
}
