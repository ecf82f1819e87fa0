package io.zookit.http;

import io.zookit.spi.ServerClock;
import io.zookit.tls.ConnectionFailures;
import io.zookit.tls.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Listens on an address and passes each accepted socket to {@link HttpConnections}.
 *
 * <p>This class does not use Netty. Netty is loaded when the first client connects, so it does not delay server startup.
 */
final class HttpPort implements AutoCloseable {
    private static final int BACKLOG = 1024;
    private static final long RETRY_NANOS = 100_000_000;

    private final ServerSocketChannel listener;
    private final InetSocketAddress address;
    private final Options options;
    private final ConnectionFailures failures;
    private final Thread acceptor;
    /** Confined to the acceptor thread. */
    private @Nullable HttpConnections connections;

    /**
     * The configuration of a port.
     *
     * @param requestMillis the time a client has to complete the TLS handshake and send the request headers
     * @param handler called concurrently; an exception is logged and becomes status 500
     * @param isBulk selects the paths whose responses need much memory; must not block
     */
    record Options(
            TlsPolicy tls,
            long requestMillis,
            Function<HttpRequest, HttpAnswer> handler,
            Predicate<String> isBulk,
            ServerClock clock,
            ThreadFactory threads) {}

    private HttpPort(ServerSocketChannel listener, InetSocketAddress address, Options options) {
        this.listener = listener;
        this.address = address;
        this.options = options;
        this.failures = new ConnectionFailures(options.clock()::monotonicNanos);
        this.acceptor = options.threads().newThread(this::acceptUntilClosed);
    }

    /**
     * Binds a port and starts accepting connections.
     *
     * @param address port 0 selects a free port
     * @throws IOException if the address cannot be bound or the acceptor thread cannot start
     */
    static HttpPort open(InetSocketAddress address, Options options) throws IOException {
        if (address.isUnresolved()) {
            throw new IOException("the host name " + address.getHostString() + " cannot be resolved");
        }
        ServerSocketChannel listener = ServerSocketChannel.open();
        try {
            listener.socket().bind(address, BACKLOG);
            listener.socket().setSoTimeout(options.tls().allowsTls() ? ServerTls.REFRESH_MILLIS : 0);
            InetSocketAddress bound = new InetSocketAddress(
                    address.getAddress(), listener.socket().getLocalPort());
            HttpPort port = new HttpPort(listener, bound, options);
            port.acceptor.start();
            return port;
        } catch (IOException | RuntimeException failure) {
            listener.close();
            throw failure;
        } catch (OutOfMemoryError noThread) {
            listener.close();
            throw new IOException(noThread.getMessage(), noThread);
        }
    }

    /** Returns the bound address. */
    InetSocketAddress address() {
        return address;
    }

    private void acceptUntilClosed() {
        try {
            while (!Thread.currentThread().isInterrupted() && listener.isOpen()) {
                acceptOne();
            }
        } finally {
            if (connections != null) {
                connections.close();
            }
        }
    }

    private void acceptOne() {
        try {
            options.tls().refreshIfDue();
            serve(listener.socket().accept().getChannel());
        } catch (SocketTimeoutException idle) {
            // The next call checks the key files, so that the metrics of an idle port stay current.
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            // Typically the process is out of file descriptors or threads, which can be temporary.
            if (listener.isOpen()) {
                failures.reportPortFailure(address, String.valueOf(failure.getMessage()));
                LockSupport.parkNanos(this, RETRY_NANOS);
            }
        }
    }

    private void serve(SocketChannel socket) throws IOException, InterruptedException {
        try {
            if (connections == null) {
                connections = new HttpConnections(options);
            }
            options.tls().refreshIfDue();
            connections.add(socket);
        } catch (InterruptedException | RuntimeException | OutOfMemoryError failure) {
            socket.close();
            throw failure;
        }
    }

    /** Closes all connections and stops all threads. Idempotent. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException failure) {
            failures.reportPortFailure(address, "the port cannot be closed: " + failure.getMessage());
        }
        acceptor.interrupt();
        boolean interrupted = false;
        while (acceptor.isAlive()) {
            try {
                acceptor.join();
            } catch (InterruptedException deferred) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
