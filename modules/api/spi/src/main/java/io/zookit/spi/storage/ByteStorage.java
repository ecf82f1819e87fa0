package io.zookit.spi.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A storage that only keeps bytes: the segments of the log, the snapshots, and a few small values. The server supplies
 * the formats, checksums, crash recovery, history and damage reports, and it locks the directories.
 *
 * <p>Must be thread-safe. A method may throw any exception, which the server reports with the operation and the location.
 * Throw {@link CorruptStorageException} if the engine finds its own files damaged, so that an ensemble member repairs itself.
 *
 * <p>The log must be independent of the values, for example in a second database. A value records where the log ended, which
 * reveals an engine that has silently dropped the end of a damaged log.
 */
public interface ByteStorage {
    /**
     * Opens or creates the data, and makes what a killed process has left durable. Called once, before any other method.
     * All data must be in these two directories, which exist and belong to this plugin. The server keeps lock files there.
     *
     * @param dataDirectory for the snapshots and the values; a subdirectory of {@code dataDir}
     * @param logDirectory for the log; a subdirectory of {@code dataLogDir}, which may be on a faster volume
     */
    void open(Path dataDirectory, Path logDirectory) throws Exception;

    /** Returns the store for the segments of the log. Every write of a client waits for one append and one sync there. */
    BlobStore log();

    /** Returns the store for the snapshots. */
    BlobStore snapshots();

    /** Returns a value, or {@code null} if it was never written. The name consists of letters. */
    byte @Nullable [] get(String name) throws Exception;

    /** Replaces a value of up to 65 KiB, atomically and durably. Called by one thread at a time. */
    void put(String name, byte[] value) throws Exception;

    /**
     * Releases all resources. Called once if {@link #open} was called, even if that has failed. Every other call has
     * returned, and none follows.
     */
    void close() throws Exception;
}
