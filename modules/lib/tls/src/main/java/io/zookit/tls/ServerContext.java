package io.zookit.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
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
     * @param chains the certificate chain of each key
     * @param keys the key managers
     * @param trust the trust manager for peer certificates
     */
    record FromFiles(
            StoreReloader.Contents source,
            List<List<X509Certificate>> chains,
            List<KeyManager> keys,
            X509ExtendedTrustManager trust,
            RevocationCheck revocations) {
        List<X509Certificate> trusted() {
            return List.of(trust.getAcceptedIssuers());
        }

        /** Returns the path of each key's certificate to a peer's trust store. */
        List<CertificatePath> paths(FromFiles peer) {
            return chains.stream()
                    .map(chain -> CertificatePath.of(chain, peer.trusted()))
                    .toList();
        }

        /** Describes the first revoked certificate on the path of a peer's chain. */
        Optional<String> revoked(List<X509Certificate> chain) {
            return revocations.revoked(chain);
        }
    }

    /** Size of the session resumption cache. The JDK's default is about 20,000, each with the client's certificates. */
    private static final int SESSIONS_MAX = 2048;

    /** Builds a context from file contents. Without a trust store, the JDK's default CAs are trusted. */
    static ServerContext of(StoreReloader.Contents source, Revocation revocation) throws StoreException {
        Stores.OwnKeys own = Stores.keys(source.keys());
        KeyStore trusted = source.authorities().isPresent()
                ? Stores.authorities(source.authorities().get())
                : null;
        try {
            List<List<X509Certificate>> chains = new ArrayList<>();
            for (String alias : Collections.list(own.store().aliases())) {
                chains.add(Stream.of(own.store().getCertificateChain(alias))
                        .map(X509Certificate.class::cast)
                        .toList());
            }
            X509ExtendedTrustManager trust = trustManager(trusted, revocation, source.lists());
            return of(new FromFiles(
                    source,
                    chains,
                    List.of(keyManagers(source.keys(), own)),
                    trust,
                    new RevocationCheck(source.lists(), List.of(trust.getAcceptedIssuers()))));
        } catch (GeneralSecurityException unusable) {
            throw unusable(source.keys(), unusable);
        }
    }

    /** Builds a context with an empty session cache. */
    static ServerContext of(FromFiles files) {
        SSLContext context = newContext(files.keys().toArray(new KeyManager[0]), files.trust());
        SSLSessionContext sessions = context.getServerSessionContext();
        sessions.setSessionCacheSize(SESSIONS_MAX);
        sessions.setSessionTimeout(ServerMaterial.SESSION_SECONDS);
        Expiry first = files.chains().stream()
                .map(chain -> Expiry.of(chain.get(0)))
                .min(Comparator.comparing(Expiry::end))
                .orElseThrow();
        return new ServerContext(context, Optional.of(files), first.name() + ", valid until " + first.end());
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
    static X509ExtendedTrustManager trustManager(
            @Nullable KeyStore trusted, Revocation revocation, RevocationFile lists) throws GeneralSecurityException {
        if (trusted != null) {
            X509ExtendedTrustManager trust = revocation.trustManager(trusted, lists, null);
            return new PeerTrust(trust, new RevocationCheck(lists, List.of(trust.getAcceptedIssuers())));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        // Null selects the JDK's default trust store.
        factory.init((KeyStore) null);
        // The JDK's factories return exactly one trust manager, of this type.
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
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

    /** Returns the material of a context that was loaded from files. */
    FromFiles loaded() {
        return files.orElseThrow();
    }

    /** Returns the certificate of each private key; empty if a supplier class provides the context. */
    List<X509Certificate> leaves() {
        return files.stream()
                .flatMap(each -> each.chains().stream())
                .map(chain -> chain.get(0))
                .toList();
    }

    /** Returns the host names in each of the {@link #leaves}. */
    List<CertificateNames> names() {
        List<CertificateNames> own = new ArrayList<>();
        for (X509Certificate leaf : leaves()) {
            try {
                own.add(CertificateNames.of(leaf));
            } catch (CertificateParsingException unreadable) {
                own.add(new CertificateNames(List.of()));
            }
        }
        return own;
    }
}
