package io.zookit.storagehost;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Masks the bytes with the current key, and prepends that key and a checksum of the context and the content. */
public final class KeyedCodec implements StorageCodec {
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    private final List<Integer> keys;

    /** @param keys the current key, followed by the earlier ones */
    public KeyedCodec(Integer... keys) {
        this.keys = List.of(keys);
    }

    @Override
    public byte[] encode(byte[] plain, byte[] context) {
        return ByteBuffer.allocate(HEADER_BYTES + plain.length)
                .put(keys.get(0).byteValue())
                .putInt(checksum(plain, context))
                .put(mask(plain.clone(), keys.get(0)))
                .array();
    }

    @Override
    public byte[] decode(byte[] encoded, byte[] context) {
        int key = encoded[0];
        if (!keys.contains(key)) {
            throw new StorageException("key " + key + " is missing", null);
        }
        byte[] plain = mask(Arrays.copyOfRange(encoded, HEADER_BYTES, encoded.length), key);
        if (ByteBuffer.wrap(encoded).getInt(1) != checksum(plain, context)) {
            throw new CorruptStorageException("the checksum is wrong");
        }
        return plain;
    }

    @Override
    public boolean isOutdated(byte[] encoded) {
        return encoded[0] != keys.get(0);
    }

    private static int checksum(byte[] plain, byte[] context) {
        return 31 * Arrays.hashCode(context) + Arrays.hashCode(plain);
    }

    private static byte[] mask(byte[] bytes, int key) {
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] ^= (byte) key;
        }
        return bytes;
    }
}
