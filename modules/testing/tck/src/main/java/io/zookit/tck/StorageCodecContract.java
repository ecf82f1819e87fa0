package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Contract test for a {@link StorageCodec}. {@link WrappedStorageFixture} runs the storage contracts through it. */
public abstract class StorageCodecContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    private static final byte[] CONTEXT = {1, 2, 3};

    /** Constructor for subclasses. */
    protected StorageCodecContract() {}

    /** Returns the provider of the codec. */
    protected abstract StorageCodecProvider provider();

    /** Returns the settings by name, without the prefix. They must be the same throughout a test. */
    protected Map<String, String> settings() {
        return Map.of();
    }

    /** Returns whether the codec promises authenticated encryption, which enables further tests. */
    protected abstract boolean encrypts();

    private StorageCodec codec() {
        StorageCodec codec = provider().codec(new ContractContext(provider(), settings()));
        codec.open();
        return codec;
    }

    @Test
    @Remedy("Return a new array from encode(), with all that decode() and isOutdated() need after a restart.")
    void anotherInstanceDecodesDataOfEverySize() {
        for (int size : new int[] {0, 1, 16, 1_000, 65_536, 3_000_000}) {
            byte[] plain = LogRecords.record(size, size);
            byte[] encoded = codec().encode(plain, CONTEXT);
            assertArrayEquals(LogRecords.record(size, size), plain, "the argument was modified");
            assertArrayEquals(plain, codec().decode(encoded, CONTEXT));
            assertFalse(codec().isOutdated(encoded), "new data is outdated");
        }
    }

    @Test
    @Remedy("Do not share a cipher, a compressor or a buffer between calls of encode() or decode().")
    void severalThreadsCanShareTheCodec() {
        StorageCodec codec = codec();
        IntStream.range(0, 2_000).parallel().forEach(i -> {
            byte[] plain = LogRecords.record(i, i);
            assertArrayEquals(plain, codec.decode(codec.encode(plain, CONTEXT), CONTEXT));
        });
    }

    @Test
    @Remedy("In encode(), encrypt all bytes with a new random nonce.")
    void encryptionHidesTheContentAndItsRepetition() {
        assumeTrue(encrypts());
        byte[] plain = LogRecords.record(1, 100);
        StorageCodec codec = codec();
        byte[] encoded = codec.encode(plain, CONTEXT);
        assertTrue(SimulatedFile.indexOf(encoded, Arrays.copyOf(plain, 8)) < 0, "the plaintext is visible");
        assertFalse(Arrays.equals(encoded, codec.encode(plain, CONTEXT)), "a nonce is reused");
        assertFalse(Arrays.equals(encoded, codec().encode(plain, CONTEXT)), "a nonce is reused after a restart");
    }

    @Test
    @Remedy("In decode(), authenticate all bytes and the context, and throw CorruptStorageException if that fails.")
    void encryptionDetectsEveryChange() {
        assumeTrue(encrypts());
        StorageCodec codec = codec();
        byte[] encoded = codec.encode(LogRecords.record(1, 40), CONTEXT);
        assertThrows(CorruptStorageException.class, () -> codec.decode(encoded, new byte[] {1, 2, 4}));
        for (int i = 0; i < encoded.length; i++) {
            byte[] changed = encoded.clone();
            changed[i] ^= 1;
            byte[] truncated = Arrays.copyOf(encoded, i);
            assertThrows(StorageException.class, () -> codec.decode(changed, CONTEXT), "byte " + i);
            assertThrows(StorageException.class, () -> codec.decode(truncated, CONTEXT), "length " + i);
        }
    }
}
