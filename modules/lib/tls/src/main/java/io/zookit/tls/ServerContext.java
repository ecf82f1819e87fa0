package io.zookit.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * An SSL context built from one version of the key and trust stores.
 *
 * @param context creates the engines
 * @param files the material loaded from the files; empty if a configured supplier class provides the context
 * @param text a description for log messages
 */
record ServerContext(SSLContext context, Optional<FromFiles> files, String text) {
    /**
     * The material loaded from the files.
     *
     * @param certificate the server's certificate; if there are several, the one that expires first
     * @param leaves the certificate of each key
     * @param keys the key managers
     * @param trust the trust manager for peer certificates
     */
    record FromFiles(
            X509Certificate certificate,
            List<X509Certificate> leaves,
            List<KeyManager> keys,
            X509ExtendedTrustManager trust) {}

    /** Size of the session resumption cache. The JDK's default is about 20,000, each with the client's certificates. */
    private static final int SESSIONS_MAX = 2048;

    /**
     * Builds a context from file contents.
     *
     * @param authorities the trust store for client certificates; if empty, the JDK's default CAs are trusted
     */
    static ServerContext of(StoreContent keys, Optional<StoreContent> authorities, Revocation revocation)
            throws StoreException {
        Stores.OwnKeys own = Stores.keys(keys);
        KeyStore trusted = authorities.isPresent() ? Stores.authorities(authorities.get()) : null;
        KeyManager[] keyManagers = keyManagers(keys, own);
        try {
            X509ExtendedTrustManager trust = trustManager(trusted, revocation);
            SSLContext context = newContext(keyManagers, trust);
            SSLSessionContext sessions = context.getServerSessionContext();
            sessions.setSessionCacheSize(SESSIONS_MAX);
            sessions.setSessionTimeout(ServerMaterial.SESSION_SECONDS);
            X509Certificate first = firstToEnd(own.certificates());
            return new ServerContext(
                    context,
                    Optional.of(new FromFiles(first, own.certificates(), List.of(keyManagers), trust)),
                    text(first));
        } catch (GeneralSecurityException unusable) {
            throw unusable(keys, unusable);
        }
    }

    /** Wraps a context that a supplier class created. */
    static ServerContext supplied(SSLContext context, String className) {
        return new ServerContext(context, Optional.empty(), "the context of " + className);
    }

    /** Creates the key managers that present this process's certificates and keys. */
    static KeyManager[] keyManagers(StoreContent keys, Stores.OwnKeys own) throws StoreException {
        try {
            KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(own.store(), Stores.noPassword());
            return factory.getKeyManagers();
        } catch (GeneralSecurityException unusable) {
            throw unusable(keys, unusable);
        }
    }

    private static StoreException unusable(StoreContent keys, GeneralSecurityException why) {
        return keys.settings().wrongLocation(keys.file() + " cannot be used (" + why.getMessage() + ").", why);
    }

    /**
     * Creates the trust manager for peer certificates.
     *
     * @param trusted the trusted CAs, or {@code null} for the JDK's defaults
     */
    static X509ExtendedTrustManager trustManager(@Nullable KeyStore trusted, Revocation revocation)
            throws GeneralSecurityException {
        TrustManager[] managers;
        if (trusted == null) {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            // Null selects the JDK's default trust store.
            factory.init((KeyStore) null);
            managers = factory.getTrustManagers();
        } else {
            managers = revocation.trustManagers(trusted);
        }
        // The JDK's factories return exactly one trust manager, of this type.
        return (X509ExtendedTrustManager) managers[0];
    }

    /**
     * Returns a new context for a single connection, which prevents session resumption, so that every connection is
     * verified. A context from a supplier class is returned unchanged.
     *
     * @param check wraps the trust manager with the checks for this peer; not called for a supplied context
     */
    SSLContext forOneLink(UnaryOperator<X509ExtendedTrustManager> check) {
        if (files.isEmpty()) {
            return context;
        }
        return newContext(
                files.get().keys().toArray(new KeyManager[0]),
                check.apply(files.get().trust()));
    }

    /** Creates a context, which resumes no session of any other one. */
    static SSLContext newContext(KeyManager[] keys, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot create an SSLContext", impossible);
        }
    }

    /** Returns the material for another implementation, or empty unless the key store has exactly one key, of type RSA or EC. */
    Optional<ServerMaterial> material(SSLParameters parameters) {
        if (files.isEmpty() || leaves().size() != 1) {
            return Optional.empty();
        }
        String type = leaves().get(0).getPublicKey().getAlgorithm();
        X509KeyManager keys = (X509KeyManager) files.get().keys().get(0);
        String alias = List.of("RSA", "EC").contains(type) ? keys.chooseServerAlias(type, null, null) : null;
        return Optional.ofNullable(alias)
                .map(name -> new ServerMaterial(
                        keys.getPrivateKey(name),
                        List.of(keys.getCertificateChain(name)),
                        files.get().trust(),
                        parameters));
    }

    private static X509Certificate firstToEnd(List<X509Certificate> certificates) {
        return certificates.stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .orElseThrow();
    }

    /** Returns the server's certificate, or empty if a supplier class provides the context. */
    Optional<X509Certificate> certificate() {
        return files.map(FromFiles::certificate);
    }

    /** Returns the certificate of each private key; empty if a supplier class provides the context. */
    List<X509Certificate> leaves() {
        return files.map(FromFiles::leaves).orElse(List.of());
    }

    /**
     * Returns whether the certificate is within its validity period at the given time. True if the certificate is
     * unknown.
     */
    boolean isValidAt(long wallMillis) {
        Instant at = Instant.ofEpochMilli(wallMillis);
        return certificate()
                .map(own -> !at.isBefore(own.getNotBefore().toInstant())
                        && !at.isAfter(own.getNotAfter().toInstant()))
                .orElse(true);
    }

    private static String text(X509Certificate certificate) {
        return "the certificate of " + certificate.getSubjectX500Principal().getName() + ", valid until "
                + certificate.getNotAfter().toInstant();
    }
}
