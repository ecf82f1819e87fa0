package io.zookit.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file system operations that a storage uses. Tests substitute an implementation that records calls, injects
 * failures, or simulates a power failure that keeps an arbitrary part of the unforced writes. Thread-safe.
 *
 * <p>A change is durable only after the corresponding force: {@link DiskFile#force} for file content and length, and
 * {@link #forceDirectory} for directory entries.
 */
public interface DiskCalls {
    /** The mode in which a file is opened. */
    enum Access {
        /** Opens an existing file for reading. */
        READ,
        /** Opens an existing file for reading and writing. */
        WRITE,
        /**
         * Creates an empty file for reading and writing, replacing any existing file of that name. Only the owner and the
         * group have access to a new file.
         */
        CREATE,
        /**
         * Opens an existing file for writing only, with direct I/O if the system supports it. Writes must be whole
         * blocks, at offsets that are multiples of {@link DiskBlocks#BYTES}, from a buffer created by
         * {@link DiskBlocks#allocate}.
         */
        WRITE_BLOCKS,
        /** Creates a file like {@link #CREATE}, to be written like {@link #WRITE_BLOCKS}. */
        CREATE_BLOCKS
    }

    /**
     * Opens a file.
     *
     * @throws java.nio.file.NoSuchFileException if the file does not exist and the mode is neither
     *     {@link Access#CREATE} nor {@link Access#CREATE_BLOCKS}
     */
    DiskFile open(Path file, Access access) throws IOException;

    /** Creates a file like {@link Access#CREATE} that only its owner can read, if the file system has permissions. */
    default DiskFile createPrivate(Path file) throws IOException {
        return open(file, Access.CREATE);
    }

    /** Removes all permissions on a file except those of its owner, if the file system has permissions. */
    default void makePrivate(Path file) throws IOException {}

    /** Atomically renames a file within its directory, replacing any existing file of the new name. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes an existing file. */
    void delete(Path file) throws IOException;

    /** Makes the entries of a directory durable. */
    void forceDirectory(Path directory) throws IOException;

    /** Returns the file names in a directory, in no particular order. */
    List<String> list(Path directory) throws IOException;

    /**
     * Creates a directory and any missing parent directories.
     *
     * @return the real path of the directory, with symbolic links resolved
     */
    Path createDirectories(Path directory) throws IOException;

    /** Resolves the symbolic links in the path of a directory. Returns the path unchanged if it does not exist. */
    default Path realPath(Path directory) throws IOException {
        return directory;
    }

    /**
     * Locks a file until the returned lock is closed, creating the file if necessary. No other code may open the file.
     *
     * @return the lock, or {@code null} if this or another process already holds it
     */
    @Nullable
    AutoCloseable tryLock(Path file) throws IOException;

    /** Returns the free space available to a directory in bytes, as reported by the operating system. */
    long usableBytes(Path directory) throws IOException;

    /** Returns whether two existing directories use the same free space. True by default. */
    default boolean isSameVolume(Path directory, Path other) throws IOException {
        return true;
    }

    /** Returns the modification time of a file in milliseconds since 1970, or -1 if it is unknown. */
    default long writtenMillis(Path file) throws IOException {
        return -1;
    }
}
