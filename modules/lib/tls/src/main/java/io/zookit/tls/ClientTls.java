package io.zookit.tls;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Client-side TLS, configured from settings. The key store, the trust store and its revocation file are checked for each connection. If they
 * have changed, the connection uses the new contents, or the previous contents if the new ones are unusable.
 * Thread-safe.
 */
public final class ClientTls {
    private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);

    private static final String KEY_LOCATION = Direction.KEYS + ".keyLocation";

    private final Optional<StoreSettings> keys;
    private final Optional<StoreSettings> authorities;
    private final TlsRules rules;
    private final Revocation revocation;

    // These fields are guarded by this.
    private final RevocationFileReader reader;
    private RevocationFile lists = RevocationFile.NONE;
    private Optional<String> revocationFileProblem = Optional.empty();
    private byte[] loadedDigest;
    private Supplier<SSLContext> contexts;

    private ClientTls(
            Optional<StoreSettings> keys, Optional<StoreSettings> authorities, TlsRules rules, Revocation revocation)
            throws StoreException {
        this.keys = keys;
        this.authorities = authorities;
        this.rules = rules;
        this.revocation = revocation;
        this.reader = new RevocationFileReader(revocation, true);
        LoadedFiles files = read(revocation.lists());
        this.loadedDigest = files.digest();
        this.contexts = files.contexts(revocation);
    }

    /**
     * Returns the TLS settings of a client. Their names start with {@code ssl.}. They have their own defaults, because a
     * client does not use the server's key catalog.
     *
     * @param prefix the prefix of the setting names that users write, such as {@code zookeeper.ssl.}
     */
    public static List<Setting> settings(String prefix) {
        List<Setting> all = new ArrayList<>();
        all.addAll(Direction.OUTGOING.declared(prefix));
        all.add(new Setting(KEY_LOCATION, null, "The private key of a PEM certificate."));

        all.addAll(TlsRules.declaredForClients(prefix));
        all.addAll(Revocation.declared(prefix));
        return List.copyOf(all);
    }

    /**
     * Reads the settings and loads the files.
     *
     * @param prefix the prefix of the setting names in error messages, as in {@link #settings}
     * @throws io.zookit.spi.SettingException if a setting or file is unusable; the message names it and the problem
     */
    public static ClientTls open(Settings settings, String prefix) {
        Optional<StoreSettings> authorities = Direction.OUTGOING.authorities(settings, prefix);
        Revocation revocation = Revocation.read(settings, prefix, authorities.isPresent());
        try {
            return new ClientTls(
                    Direction.OUTGOING.keys(settings, prefix).map(keys -> keys.withKeyLocation(KEY_LOCATION, settings)),
                    authorities,
                    TlsRules.ofClient(settings, prefix),
                    revocation);
        } catch (StoreException unusable) {
            throw settings.invalid(unusable.setting(), unusable.text());
        }
    }

    /**
     * Creates a client-mode engine for one connection.
     *
     * @param host the server name as configured, which hostname verification compares with the certificate
     */
    public SSLEngine engine(String host, int port) {
        SSLEngine engine = currentContext().createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        rules.applyTo(parameters);
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Layers TLS over a connected blocking socket. The handshake starts with the first read or write.
     *
     * @param connected the underlying socket, which is closed when the result is closed
     * @param host the server name, as in {@link #engine}
     */
    public SSLSocket socket(Socket connected, String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) currentContext().getSocketFactory().createSocket(connected, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        rules.applyTo(parameters);
        socket.setSSLParameters(parameters);
        return socket;
    }

    /** Returns whether hostname verification is enabled. */
    public boolean checksNames() {
        return rules.clientNames();
    }

    /** Returns why the revocation file beside the trust store is not applied. */
    public synchronized Optional<String> revocationProblem() {
        return revocationFileProblem;
    }

    /** Returns why a server would reject the client's certificate at a time, if it is outside its validity period. */
    public Optional<String> validityProblem(Instant now) {
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        try {
            for (X509Certificate each :
                    Stores.keys(StoreContent.ofKeys(keys.get())).certificates()) {
                Instant from = each.getNotBefore().toInstant();
                Instant until = each.getNotAfter().toInstant();
                if (now.isBefore(from) || now.isAfter(until)) {
                    return Optional.of("the client certificate "
                            + each.getSubjectX500Principal().getName()
                            + (now.isAfter(until) ? " expired at " + until : " is not valid before " + from));
                }
            }
            return Optional.empty();
        } catch (StoreException unusable) {
            return Optional.of(unusable.text());
        }
    }

    private synchronized SSLContext currentContext() {
        try {
            LoadedFiles files = read(false);
            byte[] digest = files.digest();
            if (!Arrays.equals(digest, loadedDigest)) {
                contexts = files.contexts(revocation);
                loadedDigest = digest;
            }
        } catch (StoreException unusable) {
            // Related files are often updated one after another, so the next connection checks again.
            LOG.warn("Cannot load the changed TLS files; retrying at the next connection: {}", unusable.text());
        }
        return contexts.get();
    }

    /** @param needsList whether an unreadable revocation file is an error; otherwise the last good one applies */
    private LoadedFiles read(boolean needsList) throws StoreException {
        Optional<StoreContent> own = keys.isPresent() ? Optional.of(StoreContent.ofKeys(keys.get())) : Optional.empty();
        Optional<StoreContent> trusted =
                authorities.isPresent() ? Optional.of(StoreContent.ofAuthorities(authorities.get())) : Optional.empty();
        try {
            lists = reader.read(trusted);
            revocationFileProblem = Optional.empty();
        } catch (StoreException unusable) {
            if (needsList && !(unusable instanceof RevocationFileReader.EmptyFileException)) {
                throw unusable;
            }
            if (!revocationFileProblem.equals(Optional.of(unusable.text()))) {
                LOG.warn(
                        "Cannot load the certificate revocation list; continuing without its changes: {}",
                        unusable.text());
            }
            revocationFileProblem = Optional.of(unusable.text());
        }
        return new LoadedFiles(own, trusted, lists);
    }

    private record LoadedFiles(Optional<StoreContent> keys, Optional<StoreContent> authorities, RevocationFile lists) {
        byte[] digest() {
            MessageDigest digest = StoreContent.newDigest();
            keys.ifPresent(content -> content.addTo(digest));
            authorities.ifPresent(content -> content.addTo(digest));
            lists.lists().forEach(list -> digest.update(list.getSignature()));
            digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, lists.fingerprint()));
            return digest.digest();
        }

        /**
         * Returns a supplier of the context for each connection. With revocation checks, each connection gets its own context, because a resumed
         * session would skip them.
         */
        Supplier<SSLContext> contexts(Revocation revocation) throws StoreException {
            KeyManager[] own = keys.isPresent()
                    ? ServerContext.keyManagers(keys.get(), Stores.keys(keys.get()))
                    : new KeyManager[0];
            KeyStore trusted = authorities.isPresent() ? Stores.authorities(authorities.get()) : null;
            try {
                TrustManager trust = ServerContext.trustManager(trusted, revocation, lists);
                SSLContext shared = ServerContext.newContext(own, trust);
                return revocation.isEnabled() ? () -> ServerContext.newContext(own, trust) : () -> shared;
            } catch (GeneralSecurityException unusable) {
                throw new StoreException(
                        Direction.AUTHORITIES + ".location",
                        "cannot be used (" + unusable.getMessage() + ").",
                        unusable);
            }
        }
    }
}
