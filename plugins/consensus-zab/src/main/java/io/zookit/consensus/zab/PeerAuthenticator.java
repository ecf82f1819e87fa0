package io.zookit.consensus.zab;

import io.zookit.sasl.SaslFailure;
import io.zookit.spi.PluginContext;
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
    private final int answerMillis;
    private final @Nullable PeerTls tls;
    private final @Nullable PeerSasl sasl;
    private final ConnectionFailures failures;
    private final CountDownLatch closed = new CountDownLatch(1);

    private PeerAuthenticator(
            PeerAuthSettings settings,
            PeerAddresses peerAddresses,
            int answerMillis,
            @Nullable PeerTls tls,
            @Nullable PeerSasl sasl,
            ConnectionFailures failures) {
        this.settings = settings;
        this.peerAddresses = peerAddresses;
        this.answerMillis = answerMillis;
        this.tls = tls;
        this.sasl = sasl;
        this.failures = failures;
    }

    /**
     * Reads the settings and the files that they refer to.
     *
     * @param answerMillis the timeout for each response from the peer
     * @throws io.zookit.spi.SettingException if the settings or files are invalid
     */
    static PeerAuthenticator of(PluginContext context, PeerAddresses peerAddresses, int answerMillis) {
        PeerAuthSettings settings = PeerAuthSettings.read(context.settings());
        PeerTls tls = settings.takesTls() ? PeerTls.open(context.settings(), context.clock()) : null;
        if (tls != null) {
            CertificateHealth.register(context, () -> Optional.of(tls.health()));
            RevocationSummary.register(context, "quorum", tls::revocations);
            if (settings.dialsByTls()) {
                context.measure("quorum_certificate_days_left", tls::certificateDays);
                context.measure("quorum_certificate_rejected", () -> tls.isRejected() ? 1 : 0);
            }
        }
        return new PeerAuthenticator(
                settings,
                peerAddresses,
                answerMillis,
                tls,
                settings.sasl().map(found -> PeerSasl.open(found, context)).orElse(null),
                new ConnectionFailures(context.clock()::monotonicNanos));
    }

    /** Returns why other members will reject this server's certificate; empty if they will accept it. */
    Optional<String> certificateProblem() {
        return tls == null ? Optional.empty() : tls.check(peerAddresses.ownHosts());
    }

    /** Starts monitoring the key and certificate files. */
    void start(PeerThreads threads) {
        PeerTls files = tls;
        if (files != null) {
            threads.start("key-files", () -> watch(files));
        }
    }

    private void watch(PeerTls files) {
        files.check(peerAddresses.ownHosts());
        try {
            while (!closed.await(ServerTls.REFRESH_MILLIS, TimeUnit.MILLISECONDS)) {
                if (settings.takesChanges()) {
                    files.refresh(peerAddresses.ownHosts());
                } else {
                    files.check(peerAddresses.ownHosts());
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
        boolean byCertificate = !settings.takesPlain() && settings.needsCertificates();
        if (byCertificate || (sasl != null && sasl.demands())) {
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
     */
    PeerStream opened(Socket socket, long serverId) throws IOException {
        if (tls == null || !settings.dialsByTls()) {
            return PeerStream.plain(socket);
        }
        String other = "server " + serverId;
        socket.setSoTimeout(answerMillis);
        try {
            RedirectableSocket below = new RedirectableSocket(socket);
            SSLSocket secure = tls.dialed(below, peerAddresses.hosts(serverId));
            secure.setSoTimeout(0);
            // With TLS 1.3, the peer validates this server's certificate after the handshake has completed on this
            // side, so a rejection appears only at the first read.
            return PeerStream.encrypted(below, secure, new RejectionReporter(secure.getInputStream(), socket, other));
        } catch (IOException refused) {
            throw reportFailure(socket, other, refused);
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
        PeerInputBuffer intake = new PeerInputBuffer(socket.getInputStream());
        if (intake.need(1).get(intake.unread().position()) != HANDSHAKE) {
            if (!settings.takesPlain()) {
                String reason = "the peer does not use TLS. If the peer is a member, set sslQuorum=true on the"
                        + " peer; during a migration to TLS, set portUnification=true on this server";
                failures.report(socket.getRemoteSocketAddress(), reason);
                throw new IOException(reason);
            }
            socket.setSoTimeout(0);
            return PeerStream.plain(socket, intake);
        }
        socket.setSoTimeout(answerMillis);
        try {
            byte[] begun = new byte[intake.unread().remaining()];
            intake.unread().get(begun);
            RedirectableSocket below = new RedirectableSocket(socket);
            SSLSocket secure = tls.accepted(below, begun, peerAddresses.hosts());
            secure.setSoTimeout(0);
            return PeerStream.encrypted(below, secure, secure.getInputStream());
        } catch (IOException refused) {
            throw reportFailure(socket, "the other server", refused);
        }
    }

    /** Authenticates this server with SASL on an outgoing connection, if configured. */
    void authenticateSelf(PeerStream stream, long serverId) throws IOException {
        PeerSasl here = sasl;
        if (here == null) {
            return;
        }
        List<String> hosts = peerAddresses.hosts(serverId);
        stream.readTimeoutMillis(answerMillis);
        try {
            here.authenticateSelf(stream, hosts.get(0));
        } catch (SaslException refused) {
            throw reportFailure(stream, "server " + serverId, refused);
        }
        stream.readTimeoutMillis(0);
    }

    /** Authenticates the peer of an incoming connection with SASL, if configured. */
    void authenticatePeer(PeerStream stream) throws IOException {
        PeerSasl here = sasl;
        if (here == null) {
            return;
        }
        stream.readTimeoutMillis(answerMillis);
        try {
            here.authenticatePeer(stream, peerAddresses.hosts());
        } catch (SaslException refused) {
            throw reportFailure(stream, "the other server", refused);
        }
        stream.readTimeoutMillis(0);
    }

    private IOException reportFailure(PeerStream stream, String other, SaslException refused) {
        String reason = "the login of " + other + " has failed: " + SaslFailure.reason(refused);
        if (closed.getCount() > 0) {
            failures.report("SASL", stream.peer(), reason);
        }
        return new IOException(reason, refused);
    }

    private IOException reportFailure(Socket socket, String other, IOException refused) {
        String reason = HandshakeFailure.reason(refused, other, PeerTls.PREFIX);
        if (closed.getCount() > 0) {
            failures.report(socket.getRemoteSocketAddress(), reason);
        }
        return new IOException(reason, refused);
    }

    /** An input stream that reports a TLS failure before the first successful read as a rejected handshake. */
    private final class RejectionReporter extends FilterInputStream {
        private final Socket socket;
        private final String other;
        private boolean accepted;

        RejectionReporter(InputStream in, Socket socket, String other) {
            super(in);
            this.socket = socket;
            this.other = other;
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
            } catch (SSLException refused) {
                throw accepted || socket.isClosed() ? refused : reportFailure(socket, other, refused);
            }
        }
    }
}
