package io.zookit.status;

import io.zookit.status.ProbeException.Kind;
import io.zookit.wire.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** A {@link Network} of TCP sockets, optionally with TLS. Thread-safe. */
public final class SocketNetwork implements Network {
    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final int CHUNK_BYTES = 8 << 10;

    private final @Nullable SSLSocketFactory tls;
    private final int timeoutMillis;

    /**
     * Creates a network.
     *
     * @param tls layers TLS over a connected socket, or {@code null} for plaintext
     * @param timeoutMillis the time limit for connecting, and again for a response
     */
    public SocketNetwork(@Nullable SSLSocketFactory tls, int timeoutMillis) {
        this.tls = tls;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public String request(Endpoint server, String command) throws ProbeException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            connect(plain, server);
            plain.setSoTimeout(timeoutMillis);
            read(FourLetterClient.request(plain, server.host(), command, tls), response);
        } catch (IOException failure) {
            if (failure instanceof SocketTimeoutException || failure.getCause() instanceof SocketTimeoutException) {
                throw new ProbeException(
                        Kind.NO_RESPONSE, "connected, but no response within " + timeoutMillis + " ms");
            }
            // Some servers reset the connection after a complete response.
            if (response.size() == 0) {
                String step = failure instanceof SSLException ? "TLS failed: " : "connection closed: ";
                throw new ProbeException(Kind.REJECTED, step + failure.getMessage());
            }
        }
        return response.toString(StandardCharsets.UTF_8);
    }

    private void read(InputStream in, ByteArrayOutputStream response) throws IOException {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2L * timeoutMillis);
        byte[] chunk = new byte[CHUNK_BYTES];
        int count;
        while (response.size() < RESPONSE_BYTES_MAX && (count = in.read(chunk)) >= 0) {
            response.write(chunk, 0, count);
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new SocketTimeoutException();
            }
        }
    }

    @Override
    public void connect(Endpoint server) throws ProbeException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            connect(socket, server);
        } catch (IOException failure) {
            throw new ProbeException(Kind.REJECTED, "connection closed: " + failure.getMessage());
        }
    }

    private void connect(Socket socket, Endpoint server) throws ProbeException {
        try {
            socket.connect(new InetSocketAddress(server.host(), server.port()), timeoutMillis);
        } catch (UnknownHostException unresolved) {
            throw new ProbeException(Kind.NO_CONNECTION, "the host name does not resolve");
        } catch (SocketTimeoutException silent) {
            throw new ProbeException(Kind.NO_CONNECTION, "no connection within " + timeoutMillis + " ms");
        } catch (IOException failure) {
            String message = String.valueOf(failure.getMessage());
            boolean refused =
                    failure instanceof ConnectException && !message.matches("(?i).*(timed out|unreachable).*");
            throw refused
                    ? new ProbeException(Kind.REFUSED, "connection refused")
                    : new ProbeException(Kind.NO_CONNECTION, message);
        }
    }

    @Override
    public Optional<String> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host).getHostAddress());
        } catch (UnknownHostException unresolved) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isSecure() {
        return tls != null;
    }

    @Override
    public int timeoutMillis() {
        return timeoutMillis;
    }
}
