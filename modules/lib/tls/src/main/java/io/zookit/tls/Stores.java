package io.zookit.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Loads key stores and trust stores. An error names the file, the cause and, where one exists, the command that converts the file. */
final class Stores {
    private static final char[] NO_PASSWORD = {};

    private Stores() {}

    /**
     * The keys that this process presents.
     *
     * @param store holds at least one key, each with an empty password
     * @param certificates the leaf certificate of each key
     */
    record OwnKeys(KeyStore store, List<X509Certificate> certificates) {}

    /** Returns the password of the keys in {@link OwnKeys#store}. */
    static char[] noPassword() {
        return NO_PASSWORD.clone();
    }

    static OwnKeys keys(StoreContent content) throws StoreException {
        KeyStore inMemory = newInMemoryStore();
        List<X509Certificate> leaves = new ArrayList<>();
        try {
            if (content.type() == StoreType.PEM) {
                PemIdentity identity = PemIdentity.read(content, pemCertificates(content));
                inMemory.setKeyEntry(
                        "key", identity.key(), NO_PASSWORD, identity.chain().toArray(new Certificate[0]));
                return new OwnKeys(inMemory, List.of(identity.chain().get(0)));
            }
            if (!bareCertificates(content).isEmpty()) {
                throw content.settings()
                        .wrongLocation(content.file() + " is a certificate in DER format. Convert it, and append the"
                                + " private key: openssl x509 -inform DER -in " + content.file()
                                + " -out converted.pem");
            }
            KeyStore store = loadKeyStore(content);
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias)) {
                    PrivateKey key = checkedKey(content, store, alias);
                    inMemory.setKeyEntry(alias, key, NO_PASSWORD, store.getCertificateChain(alias));
                    leaves.add((X509Certificate) store.getCertificate(alias));
                }
            }
            if (store.size() == 0 && content.type() == StoreType.PKCS12) {
                throw content.settings()
                        .wrongLocation(content.file() + " has no private key that Java can read. Java skips keys that"
                                + " are stored without encryption. " + pemAdvice(content, "-nodes"));
            }
        } catch (KeyStoreException impossible) {
            throw new IllegalStateException("the key store is not loaded", impossible);
        }
        if (leaves.isEmpty()) {
            throw content.settings()
                    .wrongLocation(content.file() + " has no private key. Use the store that holds the key.");
        }
        return new OwnKeys(inMemory, leaves);
    }

    private static PrivateKey checkedKey(StoreContent content, KeyStore store, String alias) throws StoreException {
        StoreSettings settings = content.settings();
        String entry = "the entry \"" + alias + "\" of " + content.file();
        try {
            Key key = store.getKey(alias, content.password().toCharArray());
            Certificate certificate = store.getCertificate(alias);
            if (!(key instanceof PrivateKey privateKey) || !(certificate instanceof X509Certificate)) {
                throw settings.wrongLocation(entry + " is not a private key with an X.509 certificate. Remove it.");
            }
            if (!PrivateKeys.belongTogether(privateKey, certificate.getPublicKey())) {
                throw settings.wrongLocation("the key and the certificate in " + entry
                        + " do not belong together. Import the certificate that was issued for this key.");
            }
            return privateKey;
        } catch (UnrecoverableKeyException unreadable) {
            if (content.type() == StoreType.PKCS12) {
                throw settings.wrongLocation(
                        entry + " cannot be decrypted: its cipher is not supported, or its password differs from the"
                                + " store's (" + unreadable.getMessage() + "). "
                                + pemAdvice(content, "-nodes"),
                        unreadable);
            }
            throw settings.wrongLocation(
                    entry + " has a different password than the store. Set it to the store's password: keytool"
                            + " -keypasswd -alias " + alias + " -keystore " + content.file(),
                    unreadable);
        } catch (GeneralSecurityException unusable) {
            throw unsupportedKey(content, unusable);
        }
    }

    static StoreException unsupportedKey(StoreContent content, GeneralSecurityException cause) {
        return content.settings()
                .wrongLocation(
                        "this Java runtime does not support the key of " + content.file() + " (" + cause.getMessage()
                                + "). Issue a certificate for an RSA, P-256, P-384, P-521, Ed25519 or Ed448 key.",
                        cause);
    }

    /** Loads the trusted CA certificates. */
    static KeyStore authorities(StoreContent content) throws StoreException {
        try {
            List<? extends Certificate> certificates =
                    content.type() == StoreType.PEM ? pemCertificates(content) : bareCertificates(content);
            if (certificates.isEmpty() && content.type() != StoreType.PEM) {
                certificates = trustedEntries(content);
            }
            if (certificates.isEmpty()) {
                throw content.settings()
                        .wrongLocation(
                                content.file() + " has no CA certificate. Use the file with the CA's certificate."
                                        + " A JKS or PKCS12 store needs an entry that was added with keytool -importcert.");
            }
            return trustStore(certificates);
        } catch (KeyStoreException impossible) {
            throw new IllegalStateException("the key store is not loaded", impossible);
        }
    }

    static KeyStore trustStore(List<? extends Certificate> certificates) throws KeyStoreException {
        KeyStore store = newInMemoryStore();
        for (Certificate certificate : certificates) {
            store.setCertificateEntry("authority-" + store.size(), certificate);
        }
        return store;
    }

    /**
     * Returns the store's trusted certificate entries. If it has none, returns its self-signed certificates instead,
     * because the store may be a key store that all servers share.
     */
    private static List<Certificate> trustedEntries(StoreContent content) throws StoreException, KeyStoreException {
        KeyStore store = loadKeyStore(content);
        if (store.size() == 0 && content.type() == StoreType.PKCS12) {
            throw content.settings()
                    .wrongLocation(content.file() + " has no certificate that is marked as trusted. Java ignores the"
                            + " certificates that openssl pkcs12 -export -nokeys writes. "
                            + pemAdvice(content, "-nokeys"));
        }
        List<Certificate> trusted = new ArrayList<>();
        List<Certificate> selfSigned = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isCertificateEntry(alias)) {
                trusted.add(store.getCertificate(alias));
            } else if (store.getCertificate(alias) instanceof X509Certificate certificate
                    && certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
                selfSigned.add(certificate);
            }
        }
        return trusted.isEmpty() ? selfSigned : trusted;
    }

    /** Returns the certificates of a DER or PKCS#7 file, and an empty list for any other file. */
    private static List<Certificate> bareCertificates(StoreContent content) {
        if (content.type() != StoreType.PKCS12) {
            return List.of();
        }
        try {
            return List.copyOf(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(content.bytes())));
        } catch (CertificateException otherFormat) {
            return List.of();
        }
    }

    private static KeyStore loadKeyStore(StoreContent content) throws StoreException {
        StoreSettings settings = content.settings();
        if (StoreType.isJceks(content.bytes())) {
            throw settings.wrongLocation(content.file() + " is a JCEKS store, which is not supported. Convert it:"
                    + " keytool -importkeystore -srckeystore " + content.file()
                    + " -srcstoretype JCEKS -destkeystore converted.p12 -deststoretype PKCS12");
        }
        try {
            KeyStore store = KeyStore.getInstance(content.type().name());
            store.load(
                    new ByteArrayInputStream(content.bytes()),
                    content.password().toCharArray());
            return store;
        } catch (KeyStoreException unknown) {
            throw settings.wrongLocation(
                    "this Java runtime does not support " + content.type() + " stores. Convert " + content.file()
                            + " to PKCS12 or PEM.",
                    unknown);
        } catch (IOException | GeneralSecurityException unreadable) {
            throw settings.wrongLocation(loadFailure(content, unreadable), unreadable);
        }
    }

    private static String loadFailure(StoreContent content, Exception failure) {
        StringBuilder messages = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            messages.append(cause.getMessage()).append('\n');
        }
        boolean unsupported = messages.indexOf("PBE") >= 0 || messages.indexOf("Algorithm ") >= 0;
        if (messages.indexOf("Password is not ASCII") >= 0) {
            return "the password of " + content.file() + " has non-ASCII characters, which this Java runtime does not"
                    + " support for PKCS12. " + pemAdvice(content, "-nodes");
        }
        if (unsupported && content.type() == StoreType.PKCS12) {
            return content.file() + " is encrypted with an algorithm that this Java runtime does not support ("
                    + failure.getMessage() + "). " + pemAdvice(content, "-nodes");
        }
        if (failure.getCause() instanceof UnrecoverableKeyException) {
            return "the password does not open " + content.file() + ". Correct "
                    + content.settings().key() + ".password, or the file that .passwordPath names.";
        }
        return content.file() + " is not a valid " + content.type() + " store (" + failure.getMessage() + ").";
    }

    private static String pemAdvice(StoreContent content, String option) {
        return "Convert it: openssl pkcs12 " + option + " -in " + content.file() + " -out converted.pem";
    }

    private static List<X509Certificate> pemCertificates(StoreContent content) throws StoreException {
        try {
            return PemText.of(content.bytes()).certificates();
        } catch (CertificateException | IOException corrupt) {
            throw content.settings()
                    .wrongLocation(
                            "a certificate in " + content.file() + " is corrupt or not supported ("
                                    + corrupt.getMessage() + ").",
                            corrupt);
        }
    }

    /**
     * Creates an in-memory store. The runtime fetches the key from its store for each handshake. The store type is not
     * PKCS12, which protects a key with 10,000 hash iterations: fetching the key would then take many times as long as
     * the handshake itself.
     */
    private static KeyStore newInMemoryStore() {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            return store;
        } catch (GeneralSecurityException | IOException impossible) {
            // Every Java runtime has this type, and there is nothing to read.
            throw new IllegalStateException(impossible);
        }
    }
}
