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
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Keys and authorities as they were in the files at one moment, ready for handshakes.
 *
 * @param context what makes the engines
 * @param files what it was made of; empty where a class has made it
 * @param text for the log
 */
record ServerContext(SSLContext context, Optional<FromFiles> files, String text) {
    /**
     * What came out of files.
     *
     * @param certificate the server's own; where there are several, the one that ends first
     * @param leaves the certificate of each key
     * @param keys what gives engines the server's key
     * @param trust what decides on certificates of others
     */
    record FromFiles(
            X509Certificate certificate,
            List<X509Certificate> leaves,
            List<KeyManager> keys,
            X509ExtendedTrustManager trust) {}

    /** Sessions that clients may take up again. The runtime's own bound is twenty thousand, each with the client's certificates. */
    private static final int SESSIONS_MAX = 2048;
    /** A session that is taken up again is not checked again: this is how long a client outlives its certificate. */
    private static final int SESSION_SECONDS = 3600;

    /**
     * Makes one.
     *
     * @param authorities that clients' certificates come from; without, those the Java runtime trusts
     */
    static ServerContext of(StoreContent keys, Optional<StoreContent> authorities, Revocation revocation)
            throws StoreException {
        Stores.OwnKeys own = Stores.keys(keys);
        KeyStore trusted = authorities.isPresent() ? Stores.authorities(authorities.get()) : null;
        KeyManager[] keyManagers = keyManagers(keys, own);
        try {
            X509ExtendedTrustManager trust = trustManager(trusted, revocation);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers, new TrustManager[] {trust}, null);
            SSLSessionContext sessions = context.getServerSessionContext();
            sessions.setSessionCacheSize(SESSIONS_MAX);
            sessions.setSessionTimeout(SESSION_SECONDS);
            X509Certificate first = firstToEnd(own.certificates());
            return new ServerContext(
                    context,
                    Optional.of(new FromFiles(first, own.certificates(), List.of(keyManagers), trust)),
                    text(first));
        } catch (GeneralSecurityException unusable) {
            throw unusable(keys, unusable);
        }
    }

    /** One that a class has made. */
    static ServerContext supplied(SSLContext context, String className) {
        return new ServerContext(context, Optional.empty(), "the context of " + className);
    }

    /** What shows a certificate to the other side, and proves that the key is there. */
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
     * What decides on certificates of the other side.
     *
     * @param trusted the authorities they come from; {@code null} for those of the runtime
     */
    static X509ExtendedTrustManager trustManager(@Nullable KeyStore trusted, Revocation revocation)
            throws GeneralSecurityException {
        TrustManager[] managers;
        if (trusted == null) {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            // The runtime's own authorities.
            factory.init((KeyStore) null);
            managers = factory.getTrustManagers();
        } else {
            managers = revocation.trustManagers(trusted);
        }
        // The factories of the runtime make one, of this kind.
        return (X509ExtendedTrustManager) managers[0];
    }

    /**
     * A context for one link alone: its session is not taken up again, so that each link is checked by itself.
     *
     * @param check makes of what decides on certificates what decides on that of the other side. It is not asked where a class has made the context
     */
    SSLContext forOneLink(UnaryOperator<X509ExtendedTrustManager> check) {
        if (files.isEmpty()) {
            return context;
        }
        try {
            SSLContext one = SSLContext.getInstance("TLS");
            one.init(
                    files.get().keys().toArray(new KeyManager[0]),
                    new TrustManager[] {check.apply(files.get().trust())},
                    null);
            return one;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("what made one context makes another one", impossible);
        }
    }

    private static X509Certificate firstToEnd(List<X509Certificate> certificates) {
        return certificates.stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .orElseThrow();
    }

    /** The server's own certificate, where it is known. */
    Optional<X509Certificate> certificate() {
        return files.map(FromFiles::certificate);
    }

    /** Returns the certificate of each key; empty if a class supplies the context. */
    List<X509Certificate> leaves() {
        return files.map(FromFiles::leaves).orElse(List.of());
    }

    /** Whether clients can accept the certificate at a time. */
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
