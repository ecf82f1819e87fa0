package io.zookit.session;

import io.zookit.model.Check;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Session passwords derived from a secret with HMAC-SHA-256 (RFC 2104).
 *
 * <p>The HMAC is built here from the JDK's SHA-256. The JDK's own HMAC loads and verifies all cryptography providers on
 * first use, which would delay a server's first client by 50 ms.
 */
final class KeyedPasswords implements SessionPasswords {
    /** Every Java platform is required to support this algorithm. */
    private static final String ALGORITHM = "SHA-256";

    private static final int BLOCK_BYTES = 64;
    private static final int INNER_MASK = 0x36;
    private static final int OUTER_MASK = 0x5c;

    /** The inner and outer digests are initialized with the key once and cloned for each password. */
    private final MessageDigest inner;

    private final MessageDigest outer;

    KeyedPasswords(byte[] secret) {
        Check.state(secret.length >= LENGTH, "the secret of session passwords needs at least 16 bytes");
        byte[] key = secret.length > BLOCK_BYTES ? sha256().digest(secret) : secret;
        inner = sha256();
        inner.update(masked(key, INNER_MASK));
        outer = sha256();
        outer.update(masked(key, OUTER_MASK));
    }

    private static byte[] masked(byte[] key, int mask) {
        byte[] block = Arrays.copyOf(key, BLOCK_BYTES);
        for (int i = 0; i < block.length; i++) {
            block[i] ^= (byte) mask;
        }
        return block;
    }

    @Override
    public byte[] password(long sessionId) {
        return Arrays.copyOf(
                hmac(ByteBuffer.allocate(Long.BYTES).putLong(sessionId).array()), LENGTH);
    }

    @Override
    public Optional<byte[]> sign(byte[] message) {
        Check.state(message.length > Long.BYTES, "a signed message must be longer than a session id");
        return Optional.of(hmac(message));
    }

    private byte[] hmac(byte[] message) {
        return copy(outer).digest(copy(inner).digest(message));
    }

    private static MessageDigest copy(MessageDigest digest) {
        try {
            return (MessageDigest) digest.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("this Java platform cannot copy a " + ALGORITHM, e);
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance(ALGORITHM);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java platform lacks " + ALGORITHM, e);
        }
    }

    @Override
    public boolean matches(long sessionId, byte[] password) {
        return MessageDigest.isEqual(password(sessionId), password) && sessionId != 0;
    }
}
