package io.zookit.memberstatus;

import io.zookit.memberstatus.ProbeException.Kind;
import io.zookit.wire.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Network} of TCP sockets, optionally with TLS. Each operation resolves the host name again and tries its
 * addresses in turn, starting with the one that has last worked. Thread-safe.
 */
public final class SocketNetwork implements Network {
    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final int CHUNK_BYTES = 8 << 10;

    /** The shortest connect timeout that Linux can be configured for. */
    private static final long SYSTEM_TIMEOUT_NANOS_MIN = TimeUnit.SECONDS.toNanos(3);

    private final @Nullable SSLSocketFactory tls;
    private final int timeoutMillis;
    private final Function<Endpoint, String> certifiedNames;
    /** Contains only the names that have several addresses. */
    private final Map<Endpoint, InetAddress> lastWorking = new ConcurrentHashMap<>();

    private interface Attempt {
        String run(InetSocketAddress address) throws ProbeException;
    }

    /**
     * Creates a network.
     *
     * @param tls layers TLS over a connected socket, or {@code null} for plaintext
     * @param timeoutMillis the time limit for connecting, and again for a response
     */
    public SocketNetwork(@Nullable SSLSocketFactory tls, int timeoutMillis) {
        this(tls, timeoutMillis, Endpoint::host);
    }

    /**
     * Creates a network for a caller that resolves some names itself.
     *
     * @param certifiedNames returns the host name that a server's certificate must match; must be thread-safe
     */
    public SocketNetwork(@Nullable SSLSocketFactory tls, int timeoutMillis, Function<Endpoint, String> certifiedNames) {
        this.certifiedNames = certifiedNames;
        this.tls = tls;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public String request(Endpoint server, String command) throws ProbeException {
        return tryAddresses(server, address -> request(address, certifiedNames.apply(server), command));
    }

    /** Resolves a server's name, and returns the address to try first. It is unresolved if the name has none. */
    public InetSocketAddress address(Endpoint server) {
        List<InetAddress> addresses = addressesInPreferredOrder(server);
        return addresses.isEmpty()
                ? InetSocketAddress.createUnresolved(server.host(), server.port())
                : new InetSocketAddress(addresses.get(0), server.port());
    }

    private List<InetAddress> addressesInPreferredOrder(Endpoint server) {
        List<InetAddress> addresses = new ArrayList<>(lookUp(server.host()));
        InetAddress last = lastWorking.get(server);
        if (last != null && addresses.remove(last)) {
            addresses.addFirst(last);
        }
        return addresses;
    }

    private String tryAddresses(Endpoint server, Attempt attempt) throws ProbeException {
        List<InetAddress> addresses = addressesInPreferredOrder(server);
        ProbeException first = null;
        for (InetAddress address : addresses) {
            try {
                String response = attempt.run(new InetSocketAddress(address, server.port()));
                if (addresses.size() > 1) {
                    lastWorking.put(server, address);
                }
                return response;
            } catch (ProbeException failure) {
                // A server may reject one command of a probe. The response of another server must not replace that.
                if (failure.kind() == Kind.REJECTED) {
                    throw failure;
                }
                first = first == null ? failure : first;
            }
        }
        throw first != null ? first : new ProbeException(Kind.NO_CONNECTION, "the host name does not resolve");
    }

    private String request(InetSocketAddress server, String name, String command) throws ProbeException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        try (Socket plain = tls == null ? new Socket(Proxy.NO_PROXY) : new ProbeSocket()) {
            connect(plain, server);
            plain.setSoTimeout(timeoutMillis);
            read(FourLetterClient.request(plain, name, command, tls), response);
        } catch (IOException failure) {
            if (failure instanceof SocketTimeoutException || failure.getCause() instanceof SocketTimeoutException) {
                throw new ProbeException(
                        Kind.NO_RESPONSE, "connected, but no response within " + timeoutMillis + " ms");
            }
            // Some servers reset the connection after a complete response.
            if (response.size() == 0) {
                throw rejection(failure);
            }
        }
        return response.toString(StandardCharsets.UTF_8);
    }

    private ProbeException rejection(IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                String text = "TLS failed: its certificate is outside its validity period (" + cause.getMessage() + ")";
                return new ProbeException(Kind.REJECTED, CertificateFault.OUT_OF_DATE, text);
            }
            if (cause instanceof CertPathValidatorException path
                    && path.getReason() == CertPathValidatorException.BasicReason.REVOKED) {
                return new ProbeException(
                        Kind.REJECTED, CertificateFault.REVOKED, "TLS failed: its certificate was revoked");
            }
        }
        String text = (failure instanceof SSLException ? "TLS failed: " : "connection closed: ") + failure.getMessage();
        // With TLS 1.3, a server rejects the client's certificate after the handshake, and its alert may be lost.
        boolean mayBeRejected = tls != null && (!(failure instanceof SSLException) || text.contains("fatal alert"));
        if (mayBeRejected) {
            text += "; it may reject this client's certificate, or all of them because of its revocation list."
                    + " Run zkTool.sh check-config on its host";
        }
        return new ProbeException(Kind.REJECTED, text);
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
        tryAddresses(server, address -> {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                connect(socket, address);
                return "";
            } catch (IOException failure) {
                throw new ProbeException(Kind.REJECTED, "connection closed: " + failure.getMessage());
            }
        });
    }

    private void connect(Socket socket, InetSocketAddress server) throws ProbeException {
        long startNanos = System.nanoTime();
        try {
            socket.connect(server, timeoutMillis);
        } catch (SocketTimeoutException silent) {
            throw new ProbeException(Kind.NO_CONNECTION, "no connection within " + timeoutMillis + " ms");
        } catch (IOException failure) {
            // Java has one exception type for a refusal and for a timeout of the operating system.
            boolean refused =
                    failure instanceof ConnectException && System.nanoTime() - startNanos < SYSTEM_TIMEOUT_NANOS_MIN;
            throw refused
                    ? new ProbeException(Kind.REFUSED, "connection refused")
                    : new ProbeException(Kind.NO_CONNECTION, String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public List<String> resolve(String host) {
        return lookUp(host).stream().map(InetAddress::getHostAddress).toList();
    }

    private static List<InetAddress> lookUp(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).distinct().toList();
        } catch (UnknownHostException unresolved) {
            return List.of();
        }
    }

    @Override
    public boolean isLocal(String address) {
        try {
            InetAddress parsed = InetAddress.getByName(address);
            return parsed.isLoopbackAddress() || NetworkInterface.getByInetAddress(parsed) != null;
        } catch (IOException unknown) {
            return false;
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
