package io.zookit.consensus.zab;

import io.zookit.spi.PeerSockets;
import io.zookit.tls.ConnectionFailures;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections from other servers on one address, on a dedicated thread. */
final class PortListener {
    private static final Logger LOG = LoggerFactory.getLogger(PortListener.class);
    private static final long RETRY_MILLIS = 1000;
    private static final long PAUSE_MILLIS = 100;

    private final String portName;
    private final Optional<String> securityWarning;
    private final PeerSockets sockets;
    private final Supplier<InetSocketAddress> address;
    private final int bindAttemptsMax;
    private final Consumer<Socket> onAccepted;
    private final Predicate<String> shouldGiveUp;
    private final ConnectionFailures failures;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable ServerSocket server;
    private volatile boolean attemptsExhausted;

    /**
     * Creates the listener.
     *
     * @param portName the name of the port for log messages
     * @param securityWarning a phrase for the warning about an unprotected port, or empty if it is protected
     * @param address supplies the address before each attempt, so that the host name is resolved again
     * @param bindAttemptsMax the number of failed bind attempts after which the listener may give up, or 0 for no limit
     * @param onAccepted receives each connection and must not block for long. If it cannot start a thread
     *     ({@link OutOfMemoryError}), the connection is closed
     * @param shouldGiveUp receives the reason of each failed attempt from then on, and returns whether to stop trying
     * @param failures logs temporary failures
     */
    PortListener(
            String portName,
            Optional<String> securityWarning,
            PeerSockets sockets,
            Supplier<InetSocketAddress> address,
            int bindAttemptsMax,
            Consumer<Socket> onAccepted,
            Predicate<String> shouldGiveUp,
            ConnectionFailures failures) {
        this.portName = portName;
        this.securityWarning = securityWarning;
        this.sockets = sockets;
        this.address = address;
        this.bindAttemptsMax = bindAttemptsMax;
        this.onAccepted = onAccepted;
        this.shouldGiveUp = shouldGiveUp;
        this.failures = failures;
    }

    /** Binds the port and accepts connections until {@link #close} is called. */
    void run() {
        try {
            ServerSocket bound = bind();
            if (bound != null) {
                accept(bound);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private @Nullable ServerSocket bind() throws InterruptedException {
        for (int attempts = 1; ; attempts++) {
            InetSocketAddress local = awaitResolvedAddress();
            if (local == null) {
                return null;
            }
            try {
                ServerSocket bound = sockets.listen(local);
                server = bound;
                if (isClosed()) {
                    bound.close();
                    return null;
                }
                announce(bound);
                return bound;
            } catch (IOException e) {
                if (attempts == bindAttemptsMax) {
                    attemptsExhausted = true;
                }
                String reason = "the " + portName + " port " + local + " cannot be opened: " + e.getMessage()
                        + ". Free the port (check whether this server is already running), or correct"
                        + " this server's server.N entry";
                if (attemptsExhausted && shouldGiveUp.test(reason)) {
                    return null;
                }
                failures.reportPortFailure(local, "the " + portName + " port cannot be opened yet: " + e.getMessage());
            }
            if (closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                return null;
            }
        }
    }

    /** Resolves the address, retrying until the listener is closed, because DNS may become available after startup. */
    private @Nullable InetSocketAddress awaitResolvedAddress() throws InterruptedException {
        for (boolean logged = false; ; logged = true) {
            InetSocketAddress local = address.get();
            if (!local.isUnresolved()) {
                return local;
            }
            if (!logged) {
                LOG.warn(
                        "Cannot resolve the host name {} in this server's own server.N entry, so the {} port"
                                + " is not open yet; retrying every second",
                        local.getHostString(),
                        portName);
            }
            if (closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                return null;
            }
        }
    }

    private void announce(ServerSocket bound) {
        LOG.info("Listening for other servers on {} ({} port)", bound.getLocalSocketAddress(), portName);
        if (securityWarning.isPresent() && !bound.getInetAddress().isLoopbackAddress()) {
            LOG.warn(
                    "THE {} PORT {} IS OPEN TO THE NETWORK {}: any host that can reach the port can disturb elections,"
                            + " and join this ensemble unless it protects data. Use a firewall to restrict access to the other servers",
                    portName.toUpperCase(Locale.ROOT),
                    bound.getLocalSocketAddress(),
                    securityWarning.get());
        }
    }

    private void accept(ServerSocket bound) throws InterruptedException {
        while (!isClosed()) {
            Socket socket = null;
            try {
                socket = bound.accept();
                socket.setTcpNoDelay(true);
                onAccepted.accept(socket);
            } catch (IOException | OutOfMemoryError e) {
                // An OutOfMemoryError here means that no thread could be started. Keep accepting, because the condition
                // ends when other threads terminate.
                if (socket != null) {
                    Sockets.close(socket);
                }
                if (!isClosed()) {
                    failures.reportPortFailure(bound.getLocalSocketAddress(), portName + " port: " + e.getMessage());
                }
                closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Returns whether the address is still not bound after the permitted attempts. Thread-safe. */
    boolean hasFailed() {
        return attemptsExhausted && server == null;
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Stops listening. Thread-safe. */
    void close() {
        closed.countDown();
        ServerSocket bound = server;
        if (bound != null) {
            Sockets.close(bound);
        }
    }
}
