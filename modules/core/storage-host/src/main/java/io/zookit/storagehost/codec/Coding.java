package io.zookit.storagehost.codec;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls a codec, and adds the storage's location to its failures. Thread-safe. */
record Coding(StorageCodec codec, Supplier<String> location) {
    /** The first byte of a context, which keeps one kind of unit from being passed off as another. */
    static final byte RECORD = 'r';

    static final byte BLOCK = 's';
    static final byte VALUE = 'v';

    /** @param unit describes the data for an error message */
    byte[] decode(byte[] encoded, byte[] context, Supplier<String> unit) {
        try {
            return codec.decode(encoded, context);
        } catch (CorruptStorageException corrupt) {
            throw corrupt(unit.get(), String.valueOf(corrupt.getMessage()), corrupt);
        } catch (StorageException failure) {
            throw new StorageException(
                    location.get() + ": cannot decode " + unit.get() + ": " + failure.getMessage(), failure);
        }
    }

    CorruptStorageException corrupt(String unit, String reason, @Nullable Throwable cause) {
        return new CorruptStorageException(location.get() + ": " + unit + " is corrupt: " + reason, cause);
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
