package io.zookit.spi.storage;

import org.jspecify.annotations.Nullable;

/**
 * Stores a few small named values, such as epochs and the session secret. Any thread may read, but only one thread at a
 * time may write.
 *
 * <p>A value whose name ends with {@code Secret} is confidential. A storage should let only the server's user read it.
 */
public interface ValueStore {
    /**
     * Reads a value.
     *
     * @param name the name, which must consist of letters only
     * @return the value, or {@code null} if it was never written
     * @throws CorruptStorageException if the value is corrupt
     */
    byte @Nullable [] get(String name);

    /**
     * Replaces a value atomically and durably. After a crash, either the old or the new value is present.
     *
     * @param name the name, which must consist of letters only; this method and {@link #get} throw for any other
     * @param value the value, at most 64 KiB; a larger one causes an exception
     * @throws StorageException if the write fails
     */
    void put(String name, byte[] value);
}
