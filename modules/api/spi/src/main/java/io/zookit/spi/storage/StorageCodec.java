package io.zookit.spi.storage;

/**
 * Transforms the bytes that a storage keeps, for example by encryption or compression. The server passes the body of
 * each log record, each block of a snapshot and each value through the codec. It writes no derived files, such as
 * history indexes, for such a storage. Thread-safe. No method may modify its arguments.
 */
public interface StorageCodec {
    /**
     * Loads what the codec needs, such as keys. Called before any other method, and not again once it has succeeded.
     *
     * @throws StorageException if the codec cannot work; the message must give the remedy
     */
    default void open() {}

    /**
     * Encodes a unit of data.
     *
     * @param context identifies where the unit is stored. {@link #decode} receives the same bytes, so a cipher should
     *     authenticate them as associated data
     */
    byte[] encode(byte[] plain, byte[] context);

    /**
     * Reverses {@link #encode}.
     *
     * @throws CorruptStorageException if the bytes were changed
     * @throws StorageException if they may be intact but cannot be decoded, for example because a key is missing
     */
    byte[] decode(byte[] encoded, byte[] context);

    /**
     * Returns whether valid bytes were encoded with earlier settings, such as a rotated key. The server then encodes the
     * values again when it opens the storage. Log records and snapshots remain as they are until they are purged.
     */
    default boolean isOutdated(byte[] encoded) {
        return false;
    }
}
