package io.zookit.client;

import io.zookit.client.security.TlsConnector;
import io.zookit.model.Escapes;
import io.zookit.tls.ClientTls;
import io.zookit.tls.HandshakeFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/**
 * A TLS socket factory for requests that need no session, such as four-letter commands and admin commands. It is
 * configured by the same TLS properties as a {@link Client}. The handshake starts with the first read or write.
 */
public final class SecureSockets extends SSLSocketFactory {
    private static final String LAYERED_ONLY = "this factory only layers TLS over a connected socket";

    private final ClientTls tls;

    private SecureSockets(ClientTls tls) {
        this.tls = tls;
    }

    /**
     * Reads the {@code zookeeper.ssl.*} properties and the files that they name.
     *
     * @throws IllegalArgumentException if one is invalid; the message names it and the problem
     */
    public static SecureSockets of(Map<String, String> properties) {
        return new SecureSockets(TlsConnector.read(properties));
    }

    /**
     * Like {@link Client#connect}, but with the TLS settings of this factory instead of those in the options. The clients then share one copy of the
     * revocation list.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    public Client connect(ClientOptions options) {
        return ClientConnector.connect(
                options, false, InetAddress::getAllByName, properties -> TlsConnector.security(tls, properties));
    }

    /** Creates a client-mode engine for a non-blocking connection to a server. */
    public SSLEngine engine(String host, int port) {
        return tls.engine(host, port);
    }

    /** Returns whether hostname verification is enabled. */
    public boolean checksNames() {
        return tls.checksNames();
    }

    /**
     * Returns a line of warning if the client's own certificate is outside its validity period, which a server's rejection does not tell, and one if
     * the revocation file beside the trust store is unreadable.
     */
    public Optional<String> certificateWarning(Instant now) {
        return Stream.concat(
                        tls.validityProblem(now).map(problem -> problem + ". Servers reject it.").stream(),
                        tls
                                .revocationProblem()
                                .map(problem -> "revoked servers may be trusted, because " + problem)
                                .stream())
                .map(warning -> "Warning: " + Escapes.unprintable(warning))
                .reduce((first, second) -> first + System.lineSeparator() + second);
    }

    /** Returns a human-readable explanation of a failure. */
    public static String reason(IOException failure) {
        return failure instanceof SSLException
                ? HandshakeFailure.reasonForClient(failure, TlsConnector.PREFIX)
                : String.valueOf(failure.getMessage());
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        return tls.socket(connected, host, port);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return new String[0];
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return new String[0];
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException(LAYERED_ONLY);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) {
        throw new UnsupportedOperationException(LAYERED_ONLY);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException(LAYERED_ONLY);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) {
        throw new UnsupportedOperationException(LAYERED_ONLY);
    }
}
