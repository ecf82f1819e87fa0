package io.zookit.consensus.zab;

import io.zookit.sasl.SaslFailure;
import io.zookit.spi.PluginContext;
import io.zookit.spi.StatusFact;
import io.zookit.tls.CertificateHealth;
import io.zookit.tls.ConnectionFailures;
import io.zookit.tls.HandshakeFailure;
import io.zookit.tls.PeerTls;
import io.zookit.tls.RevocationSummary;
import io.zookit.tls.ServerTls;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * Applies TLS and SASL to all connections between servers, turning a socket into a {@link PeerStream}. The handshakes
 * block, so they must run on threads that may wait for the peer. Thread-safe.
 */
final class PeerAuthenticator {
    /** The first byte of a TLS handshake. No plaintext first message between servers starts with it. */
    private static final int HANDSHAKE = 22;

    private final PeerAuthSettings settings;
    private final PeerAddresses peerAddresses;
    private final int responseTimeoutMillis;
    private final @Nullable PeerTls tls;
    private final @Nullable PeerSasl sasl;
    private final ConnectionFailures failures;
    private final TlsLinks tlsLinks = new TlsLinks();
    private final CountDownLatch closed = new CountDownLatch(1);

    private PeerAuthenticator(
            PeerAuthSettings settings,
            PeerAddresses peerAddresses,
            int responseTimeoutMillis,
            @Nullable PeerTls tls,
            @Nullable PeerSasl sasl,
            ConnectionFailures failures) {
        this.settings = settings;
        this.peerAddresses = peerAddresses;
        this.responseTimeoutMillis = responseTimeoutMillis;
        this.tls = tls;
        this.sasl = sasl;
        this.failures = failures;
    }

    /**
     * Reads the settings and the files that they refer to.
     *
     * @param responseTimeoutMillis the timeout for each response from the peer
     * @throws io.zookit.spi.SettingException if the settings or files are invalid
     */
    static PeerAuthenticator of(PluginContext context, PeerAddresses peerAddresses, int responseTimeoutMillis) {
        PeerAuthSettings settings = PeerAuthSettings.read(context.settings());
        PeerTls tls = settings.takesTls() ? PeerTls.open(context.settings(), context.clock()) : null;
        if (tls != null) {
            CertificateHealth.register(context, () -> Optional.of(tls.health()));
            RevocationSummary.register(context, StatusFact.Port.QUORUM, tls::revocations);
            if (settings.dialsByTls()) {
                context.measure("quorum_certificate_days_left", tls::certificateDays);
                context.measure("quorum_certificate_rejected", () -> tls.isRejected() ? 1 : 0);
            }
        }
        return new PeerAuthenticator(
                settings,
                peerAddresses,
                responseTimeoutMillis,
                tls,
                settings.sasl().map(found -> PeerSasl.open(found, context)).orElse(null),
                new ConnectionFailures(context.clock()::monotonicNanos));
    }

    /** Returns why other members will reject this server's certificate; empty if they will accept it. */
    Optional<String> certificateProblem() {
        return tls == null ? Optional.empty() : tls.check(peerAddresses.ownHosts());
    }

    /** Starts monitoring the key, certificate and revocation files. */
    void start(PeerThreads threads) {
        PeerTls configured = tls;
        if (configured != null) {
            threads.start("key-files", () -> monitorKeyFiles(configured));
        }
    }

    private void monitorKeyFiles(PeerTls configured) {
        configured.check(peerAddresses.ownHosts());
        try {
            while (!closed.await(ServerTls.REFRESH_MILLIS, TimeUnit.MILLISECONDS)) {
                if (settings.takesChanges()) {
                    configured.refresh(peerAddresses.ownHosts());
                    tlsLinks.closeRevoked(configured);
                } else {
                    configured.check(peerAddresses.ownHosts());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void close() {
        closed.countDown();
    }

    /** Returns a phrase for the warning about unprotected ports, or empty if all peers must authenticate. */
    Optional<String> openness() {
        boolean requiresCertificate = !settings.takesPlain() && settings.needsCertificates();
        if (requiresCertificate || (sasl != null && sasl.demands())) {
            return Optional.empty();
        }
        if (!settings.takesPlain()) {
            return Optional.of("WITHOUT AUTHENTICATION, as configured by ssl.quorum.clientAuth");
        }
        return Optional.of(
                settings.takesTls()
                        ? "WITHOUT AUTHENTICATION OR ENCRYPTION, in addition to TLS connections, until"
                                + " portUnification=false"
                        : "WITHOUT AUTHENTICATION OR ENCRYPTION");
    }

    /** Returns whether an accepted connection needs neither a TLS nor a SASL handshake. */
    boolean isOpen() {
        return tls == null && sasl == null;
    }

    /**
     * Performs the TLS handshake on an outgoing connection, if configured.
     *
     * @param socket the connection; the caller must close it on failure
     * @param serverId the expected peer
     * @param hosts the hosts that are listed for it
     */
    PeerStream opened(Socket socket, long serverId, List<String> hosts) throws IOException {
        if (tls == null || !settings.dialsByTls()) {
            return PeerStream.plain(socket);
        }
        String peerName = "server " + serverId;
        socket.setSoTimeout(responseTimeoutMillis);
        try {
            RedirectableSocket raw = new RedirectableSocket(socket);
            SSLSocket secure = tls.dialed(raw, hosts);
            secure.setSoTimeout(0);
            // With TLS 1.3, the peer validates this server's certificate after the handshake has completed on this
            // side, so a rejection appears only at the first read.
            InputStream input = new RejectionReporter(secure.getInputStream(), socket, peerName);
            return tlsLinks.add(PeerStream.encrypted(raw, secure, input), secure);
        } catch (IOException failure) {
            throw reportFailure(socket, peerName, failure);
        }
    }

    /**
     * Performs the TLS handshake on an incoming connection, if configured.
     *
     * @param socket the connection; the caller must close it on failure
     */
    PeerStream accepted(Socket socket) throws IOException {
        if (tls == null) {
            return PeerStream.plain(socket);
        }
        socket.setSoTimeout(settings.firstByteMillis());
        PeerInputBuffer input = new PeerInputBuffer(socket.getInputStream());
        if (input.need(1).get(input.unread().position()) != HANDSHAKE) {
            if (!settings.takesPlain()) {
                String reason = "the peer does not use TLS. If the peer is a member, set sslQuorum=true on the"
                        + " peer; during a migration to TLS, set portUnification=true on this server";
                failures.report(socket.getRemoteSocketAddress(), reason);
                throw new IOException(reason);
            }
            socket.setSoTimeout(0);
            return PeerStream.plain(socket, input);
        }
        socket.setSoTimeout(responseTimeoutMillis);
        try {
            byte[] consumed = new byte[input.unread().remaining()];
            input.unread().get(consumed);
            RedirectableSocket raw = new RedirectableSocket(socket);
            SSLSocket secure = tls.accepted(raw, consumed, peerAddresses.hosts());
            secure.setSoTimeout(0);
            return tlsLinks.add(PeerStream.encrypted(raw, secure, secure.getInputStream()), secure);
        } catch (IOException failure) {
            throw reportFailure(socket, "the other server", failure);
        }
    }

    /** Authenticates this server with SASL on an outgoing connection, if configured. */
    void authenticateSelf(PeerStream stream, long serverId, List<String> hosts) throws IOException {
        if (sasl == null) {
            return;
        }
        stream.readTimeoutMillis(responseTimeoutMillis);
        try {
            sasl.authenticateSelf(stream, hosts.get(0));
        } catch (SaslException failure) {
            throw reportFailure(stream, "server " + serverId, failure);
        }
        stream.readTimeoutMillis(0);
    }

    /** Authenticates the peer of an incoming connection with SASL, if configured. */
    void authenticatePeer(PeerStream stream) throws IOException {
        if (sasl == null) {
            return;
        }
        stream.readTimeoutMillis(responseTimeoutMillis);
        try {
            sasl.authenticatePeer(stream, peerAddresses.hosts());
        } catch (SaslException failure) {
            throw reportFailure(stream, "the other server", failure);
        }
        stream.readTimeoutMillis(0);
    }

    private IOException reportFailure(PeerStream stream, String peerName, SaslException failure) {
        String reason = "the login of " + peerName + " has failed: " + SaslFailure.reason(failure);
        if (closed.getCount() > 0) {
            failures.report("SASL", stream.peer(), reason);
        }
        return new IOException(reason, failure);
    }

    private IOException reportFailure(Socket socket, String peerName, IOException failure) {
        String reason = HandshakeFailure.reason(failure, peerName, PeerTls.PREFIX);
        if (closed.getCount() > 0) {
            failures.report(socket.getRemoteSocketAddress(), reason);
        }
        return new IOException(reason, failure);
    }

    /** An input stream that reports a TLS failure before the first successful read as a rejected handshake. */
    private final class RejectionReporter extends FilterInputStream {
        private final Socket socket;
        private final String peerName;
        private boolean accepted;

        RejectionReporter(InputStream in, Socket socket, String peerName) {
            super(in);
            this.socket = socket;
            this.peerName = peerName;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                int count = super.read(bytes, offset, length);
                if (!accepted && count > 0 && tls != null) {
                    tls.acceptedByPeer(peerAddresses.hosts());
                }
                accepted = true;
                return count;
            } catch (SSLException failure) {
                throw accepted || socket.isClosed() ? failure : reportFailure(socket, peerName, failure);
            }
        }
    }
}
