package io.zookit.spi.storage;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A storage that only keeps bytes: the segments of the log, the snapshots, and a few small values. The server supplies
 * the formats, checksums, crash recovery, history and damage reports, and it locks the directories.
 *
 * <p>Must be thread-safe. A method may throw any exception, which the server reports with the operation and the location.
 * If the engine can find its own files damaged, implement {@link #isCorruption}, so that an ensemble member repairs itself.
 *
 * <p>The log must be independent of the values, for example in a second database. A value records where the log ended, which
 * reveals an engine that has silently dropped the end of a damaged log.
 */
public interface ByteStorage {
    /**
     * Opens or creates the data, and makes what a killed process has left durable. Called once, before any other method.
     * All data must be in these two directories, which exist and belong to this plugin. The server keeps lock files there,
     * and may add a subdirectory with old data. It syncs both directories after this call.
     *
     * @param dataDirectory for the snapshots and the values; a subdirectory of {@code dataDir}
     * @param logDirectory for the log; a subdirectory of {@code dataLogDir}, which may be on a faster volume
     */
    void open(Path dataDirectory, Path logDirectory) throws Exception;

    /** Returns the store for the segments of the log. Every write of a client waits for one append and one sync there. */
    BlobStore log();

    /** Like {@link Storage#syncsLog}. May be called at any time. The snapshots and the values must be synced regardless. */
    default boolean syncsLog() {
        return true;
    }

    /**
     * Returns the files that the engine neither deletes nor replaces while it is open, such as its databases. Called once, after
     * {@link #open}; a file that does not exist then is ignored. If one disappears, the server acknowledges no further write.
     * Without this list, it notices only that a directory has lost all its files.
     */
    default List<Path> permanentFiles() {
        return List.of();
    }

    /** Returns the store for the snapshots. */
    BlobStore snapshots();

    /**
     * Returns a value, or {@code null} if it was never written. The name consists of letters.
     *
     * <p>By default, values are small blobs in {@link #snapshots}. Override both this method and {@link #put}, or neither.
     * Either choice is part of the storage's format: the server refuses data whose values the plugin would not find.
     */
    default byte @Nullable [] get(String name) throws Exception {
        return new BlobValue(snapshots(), name).read();
    }

    /** Replaces a value of up to 65 KiB, atomically and durably. Called by one thread at a time. */
    default void put(String name, byte[] value) throws Exception {
        new BlobValue(snapshots(), name).write(value);
    }

    /**
     * Returns whether an exception of any method means that the engine has found its own files damaged. The server then
     * treats it like a {@link CorruptStorageException}. Never return true for a full disk, a lock or a missing permission.
     *
     * @param failure the exception that was thrown; the server also calls this method for each of its causes
     */
    default boolean isCorruption(Throwable failure) {
        return false;
    }

    /**
     * Releases all resources. Called once if {@link #open} was called, even if that has failed. Every other call has
     * returned, and none follows.
     */
    void close() throws Exception;
}
