package io.zookit.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Map;
import java.util.Optional;

/** Decodes unencrypted private keys and matches them with public keys. */
final class PrivateKeys {
    /** The DER encoding of PKCS#8's version number, 0. */
    private static final byte[] VERSION = {0x02, 0x01, 0x00};

    private static final Map<String, String> SIGNATURES = Map.of(
            "RSA", "SHA256withRSA",
            "EC", "SHA256withECDSA",
            "DSA", "SHA256withDSA",
            "EdDSA", "EdDSA");

    private PrivateKeys() {}

    /**
     * Decodes a private key if it belongs to the given public key.
     *
     * @param key in PKCS#8, PKCS#1 (RSA) or SEC 1 (EC)
     * @return empty if it belongs to another public key
     * @throws GeneralSecurityException if the runtime cannot sign with this type of key
     */
    static Optional<PrivateKey> decodeFor(PublicKey publicKey, Der key) throws GeneralSecurityException, IOException {
        // Only PKCS#8 has an algorithm identifier after the version. Wrap a key of another format in PKCS#8, using the
        // public key's algorithm identifier.
        byte[] pkcs8 = key.child(1).tag() == Der.SEQUENCE
                ? key.encoded()
                : Der.encode(
                        Der.SEQUENCE,
                        VERSION,
                        Der.sequence(publicKey.getEncoded()).child(0).encoded(),
                        Der.encode(Der.OCTET_STRING, key.encoded()));
        PrivateKey decoded;
        try {
            decoded = KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (InvalidKeySpecException otherType) {
            return Optional.empty();
        }
        return belongTogether(decoded, publicKey) ? Optional.of(decoded) : Optional.empty();
    }

    /**
     * Returns whether two keys are a pair. Returns true for a key type that this class does not support; a mismatch
     * then fails the TLS handshake.
     *
     * @throws GeneralSecurityException if the runtime cannot sign with this type of key
     */
    static boolean belongTogether(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        if (key instanceof RSAKey one
                && publicKey instanceof RSAKey other
                && !one.getModulus().equals(other.getModulus())) {
            return false;
        }
        String algorithm = SIGNATURES.get(publicKey.getAlgorithm());
        if (algorithm == null) {
            return true;
        }
        byte[] text = "one pair".getBytes(StandardCharsets.US_ASCII);
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(text);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(text);
        try {
            return signature.verify(signed);
        } catch (SignatureException otherSize) {
            return false;
        }
    }
}
