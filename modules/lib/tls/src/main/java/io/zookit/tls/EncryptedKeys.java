package io.zookit.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.UnrecoverableKeyException;
import java.util.List;
import java.util.Map;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts PKCS#8 keys. The JDK supports PBES2 (RFC 8018) only with AES-128 and AES-256, but {@code openssl req} uses
 * Triple DES, so this class reads the PBES2 parameters and combines the JDK's PBKDF2 with the cipher that the
 * parameters specify.
 * The ciphers are AES-CBC and Triple DES. {@code PBE-SHA1-3DES} also works; scrypt does not.
 */
final class EncryptedKeys {
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String PBKDF2 = "1.2.840.113549.1.5.12";
    private static final String SCRYPT = "1.3.6.1.4.1.11591.4.11";
    private static final String DEFAULT_DERIVATION = "PBKDF2WithHmacSHA1";

    /** The key derivation algorithms, by the object identifier of their pseudorandom function. */
    private static final Map<String, String> DERIVATIONS = Map.of(
            "1.2.840.113549.2.7", DEFAULT_DERIVATION,
            "1.2.840.113549.2.8", "PBKDF2WithHmacSHA224",
            "1.2.840.113549.2.9", "PBKDF2WithHmacSHA256",
            "1.2.840.113549.2.10", "PBKDF2WithHmacSHA384",
            "1.2.840.113549.2.11", "PBKDF2WithHmacSHA512");

    private static final Map<String, CbcCipher> CIPHERS = Map.of(
            "1.2.840.113549.3.7", new CbcCipher("DESede", 192),
            "2.16.840.1.101.3.4.1.2", new CbcCipher("AES", 128),
            "2.16.840.1.101.3.4.1.22", new CbcCipher("AES", 192),
            "2.16.840.1.101.3.4.1.42", new CbcCipher("AES", 256));

    private record CbcCipher(String algorithm, int keyBits) {}

    private EncryptedKeys() {}

    /**
     * Returns the unencrypted PKCS#8 structure.
     *
     * @throws NoSuchAlgorithmException if the encryption is not supported; the message names the algorithm
     * @throws UnrecoverableKeyException if the password is wrong
     * @throws IOException if the structure is corrupt
     */
    static byte[] decrypt(byte[] encrypted, String password) throws GeneralSecurityException, IOException {
        Der info = Der.sequence(encrypted);
        Der algorithm = info.child(0);
        String scheme = algorithm.child(0).objectIdentifier();
        Cipher cipher = scheme.equals(PBES2) ? pbes2(algorithm.child(1), password) : pbes1(scheme, encrypted, password);
        byte[] ciphertext = info.child(1).octets();
        try {
            // A wrong password yields valid padding once in 256 attempts, so also parse the result to detect a wrong
            // password.
            return Der.sequence(cipher.doFinal(ciphertext)).encoded();
        } catch (BadPaddingException | IOException garbage) {
            UnrecoverableKeyException wrongPassword = new UnrecoverableKeyException("wrong password");
            wrongPassword.initCause(garbage);
            throw wrongPassword;
        }
    }

    private static Cipher pbes2(Der parameters, String password) throws GeneralSecurityException, IOException {
        Der derivation = parameters.child(0);
        String function = derivation.child(0).objectIdentifier();
        if (!function.equals(PBKDF2)) {
            throw new NoSuchAlgorithmException("key derivation " + (function.equals(SCRYPT) ? "scrypt" : function));
        }
        Der encryption = parameters.child(1);
        CbcCipher chosen = lookUp(CIPHERS, "cipher", encryption);
        Der options = derivation.child(1);
        PBEKeySpec spec = new PBEKeySpec(
                password.toCharArray(),
                options.child(0).octets(),
                options.child(1).positiveInt(),
                chosen.keyBits());
        // Salt and iteration count are followed by an optional key length and an optional pseudorandom function.
        List<Der> fields = options.children();
        Der last = fields.getLast();
        String factory = last.tag() == Der.SEQUENCE ? lookUp(DERIVATIONS, "hash function", last) : DEFAULT_DERIVATION;
        byte[] key = SecretKeyFactory.getInstance(factory).generateSecret(spec).getEncoded();
        Cipher cipher = Cipher.getInstance(chosen.algorithm() + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(key, chosen.algorithm()),
                new IvParameterSpec(encryption.child(1).octets()));
        return cipher;
    }

    private static <T> T lookUp(Map<String, T> supported, String role, Der algorithm)
            throws IOException, NoSuchAlgorithmException {
        String identifier = algorithm.child(0).objectIdentifier();
        T found = supported.get(identifier);
        if (found == null) {
            throw new NoSuchAlgorithmException(role + " " + identifier);
        }
        return found;
    }

    /**
     * Creates the cipher for the older schemes of PKCS#5 and PKCS#12, in which one identifier specifies both the key
     * derivation and the cipher.
     */
    private static Cipher pbes1(String scheme, byte[] encrypted, String password) throws NoSuchAlgorithmException {
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
            SecretKeyFactory factory = SecretKeyFactory.getInstance(info.getAlgName());
            Cipher cipher = Cipher.getInstance(info.getAlgName());
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    factory.generateSecret(new PBEKeySpec(password.toCharArray())),
                    info.getAlgParameters());
            return cipher;
        } catch (GeneralSecurityException | IOException unsupported) {
            throw new NoSuchAlgorithmException("cipher " + scheme + ", " + unsupported.getMessage(), unsupported);
        }
    }
}
