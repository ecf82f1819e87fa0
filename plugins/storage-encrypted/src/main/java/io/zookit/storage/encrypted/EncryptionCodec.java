package io.zookit.storage.encrypted;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts with AES-256-GCM. A unit consists of the format version (1 byte), the id of the master key (8), the salt of
 * the data key (16), a random nonce (12), the ciphertext and the tag (16). The first four fields and the context are
 * authenticated. Thread-safe.
 */
final class EncryptionCodec implements StorageCodec {
    private static final Logger LOG = LoggerFactory.getLogger(EncryptionCodec.class);
    private static final byte VERSION = 1;
    private static final int SALT_AT = 1 + Long.BYTES;
    private static final int NONCE_AT = SALT_AT + 16;
    private static final int HEADER_BYTES = NONCE_AT + 12;
    private static final int TAG_BYTES = 16;

    /** Random nonces are safe for 2^32 uses of a key, which a busy server reaches within days. */
    private static final int USES_MAX = 1 << 20;

    /** @param prefix the start of every unit that the key has encrypted, up to the nonce */
    private record DataKey(byte[] prefix, SecretKey secret) {}

    private final Path keyFile;
    private final SecureRandom random = new SecureRandom();

    /** Idle ciphers, at most one for each concurrent caller. Creating one costs more than encrypting a record. */
    private final Queue<Cipher> ciphers = new ConcurrentLinkedQueue<>();

    private volatile List<MasterKey> keys = List.of();
    private volatile @Nullable DataKey lastRead;
    private @Nullable DataKey current;
    private int uses;

    EncryptionCodec(Path keyFile) {
        this.keyFile = keyFile;
    }

    @Override
    public void open() {
        keys = MasterKey.read(keyFile);
        LOG.info("Encrypting with key {}; {} has the keys {}", keys.get(0), keyFile, keys);
    }

    @Override
    public byte[] encode(byte[] plain, byte[] context) {
        DataKey key = keyToEncrypt();
        byte[] unit = ByteBuffer.allocate(HEADER_BYTES + plain.length + TAG_BYTES)
                .put(key.prefix())
                .put(randomBytes(HEADER_BYTES - NONCE_AT))
                .array();
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, key, unit, context);
            cipher.doFinal(plain, 0, plain.length, unit, HEADER_BYTES);
            ciphers.add(cipher);
            return unit;
        } catch (GeneralSecurityException e) {
            throw new StorageException("AES-GCM failed: " + e, e);
        }
    }

    @Override
    public byte[] decode(byte[] unit, byte[] context) {
        if (unit.length < HEADER_BYTES + TAG_BYTES || unit[0] != VERSION) {
            throw new CorruptStorageException("it is not in encryption format " + VERSION);
        }
        try {
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, keyToDecrypt(unit, context), unit, context);
            byte[] plain = cipher.doFinal(unit, HEADER_BYTES, unit.length - HEADER_BYTES);
            ciphers.add(cipher);
            return plain;
        } catch (AEADBadTagException changed) {
            throw new CorruptStorageException("it was changed or moved after it was encrypted", changed);
        } catch (GeneralSecurityException e) {
            throw new StorageException("AES-GCM failed: " + e, e);
        }
    }

    @Override
    public boolean isOutdated(byte[] unit) {
        return unit.length >= SALT_AT && masterId(unit) != keys.get(0).id();
    }

    private static long masterId(byte[] unit) {
        return ByteBuffer.wrap(unit).getLong(1);
    }

    private synchronized DataKey keyToEncrypt() {
        if (current == null || ++uses == USES_MAX) {
            MasterKey master = keys.get(0);
            byte[] salt = randomBytes(NONCE_AT - SALT_AT);
            current = new DataKey(
                    ByteBuffer.allocate(NONCE_AT)
                            .put(VERSION)
                            .putLong(master.id())
                            .put(salt)
                            .array(),
                    master.dataKey(salt));
            uses = 0;
        }
        return current;
    }

    private DataKey keyToDecrypt(byte[] unit, byte[] context) {
        DataKey key = lastRead;
        if (key == null || !Arrays.equals(key.prefix(), 0, NONCE_AT, unit, 0, NONCE_AT)) {
            long id = masterId(unit);
            MasterKey master = keys.stream()
                    .filter(each -> each.id() == id)
                    .findFirst()
                    .orElseThrow(() -> unknownKey(unit, context));
            key = new DataKey(
                    Arrays.copyOf(unit, NONCE_AT), master.dataKey(Arrays.copyOfRange(unit, SALT_AT, NONCE_AT)));
            lastRead = key;
        }
        return key;
    }

    /** Distinguishes a missing key from a corrupt key id, which matters where the storage has no checksum of its own. */
    private StorageException unknownKey(byte[] unit, byte[] context) {
        boolean zeroed = ByteBuffer.wrap(unit).getLong(SALT_AT) == 0;
        if (zeroed || keys.stream().anyMatch(master -> authenticates(master, unit, context))) {
            return new CorruptStorageException("the id of its key was changed");
        }
        return new StorageException(
                "it was encrypted with key " + HexFormat.of().toHexDigits(masterId(unit)) + ", but " + keyFile
                        + " has only " + keys + ". Add the missing key to that file",
                null);
    }

    private boolean authenticates(MasterKey master, byte[] unit, byte[] context) {
        try {
            decode(ByteBuffer.wrap(unit.clone()).putLong(1, master.id()).array(), context);
            return true;
        } catch (CorruptStorageException otherKey) {
            return false;
        }
    }

    private Cipher cipher(int mode, DataKey key, byte[] unit, byte[] context) throws GeneralSecurityException {
        Cipher idle = ciphers.poll();
        Cipher cipher = idle == null ? Cipher.getInstance("AES/GCM/NoPadding") : idle;
        cipher.init(
                mode,
                key.secret(),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, unit, NONCE_AT, HEADER_BYTES - NONCE_AT));
        cipher.updateAAD(unit, 0, HEADER_BYTES);
        cipher.updateAAD(context);
        return cipher;
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
