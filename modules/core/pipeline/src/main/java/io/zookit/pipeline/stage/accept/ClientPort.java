package io.zookit.pipeline.stage.accept;

import io.zookit.jobs.JobRunner;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.thread.Workers;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the addresses on which the server listens for clients. A reconfiguration can change the address at any time,
 * even before the server listens. Binding and name resolution can block, so a temporary worker performs the change.
 */
public final class ClientPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPort.class);
    /**
     * The delay before retrying a failed bind. The failure may be temporary: another process may still hold the port,
     * or another machine may still hold the IP address.
     */
    private static final long RETRY_MILLIS = 5_000;
    /**
     * The maximum retry delay when the new address differs from the current address only in its host. Such retries back
     * off because the transport may have to release the current port during each attempt.
     */
    private static final long SAME_PORT_RETRY_MILLIS_MAX = 60_000;

    private final Transport transport;
    private final Workers workers;
    private volatile InetSocketAddress bound = InetSocketAddress.createUnresolved("none", 0);
    private volatile Optional<InetSocketAddress> secure = Optional.empty();

    /** Opens the plaintext port. A member that has started without any port gets one when the membership names it. */
    private volatile UnaryOperator<InetSocketAddress> listener = UnaryOperator.identity();

    // Guarded by this.
    private @Nullable String requestedAddress;
    private JobRunner.@Nullable Handle rebindWorker;
    private boolean started;
    private boolean closed;

    // The following fields are used only by the worker that changes the address.
    /** The address whose bind failure was logged last, or empty if there is none. */
    private String failedAddress = "";

    private long retryMillis = RETRY_MILLIS;

    public ClientPort(Transport transport, Workers workers) {
        this.transport = transport;
        this.workers = workers;
    }

    /**
     * Returns the bound plaintext address, or the TLS address if there is no plaintext one. Returns an unresolved
     * address before startup, and if there is neither. Thread-safe.
     */
    public InetSocketAddress bound() {
        InetSocketAddress plain = bound;
        return plain.isUnresolved() ? secure.orElse(plain) : plain;
    }

    /** Returns the bound TLS-only address, if any. Thread-safe. */
    public Optional<InetSocketAddress> secure() {
        return secure;
    }

    /**
     * Starts listening. An address passed earlier to {@link #moveTo} replaces the configured plaintext address, unless the server has only a TLS port.
     *
     * @throws TransportException if an address cannot be bound
     */
    public void start(ClientAddresses configured, ConnectionHandler handler) {
        listener = address -> transport.start(address, configured.backlog(), handler);
        String other = configured.plain().isPresent() ? takeRequestedAddress() : null;
        Optional<InetSocketAddress> first = other == null || hasPortOf(configured.secure(), parseAddress(other))
                ? configured.plain()
                : Optional.of(parseAddress(other));
        first.ifPresent(address -> bound = listener.apply(address));
        secure = configured.secure().map(address -> transport.startSecure(address, configured.backlog(), handler));
        synchronized (this) {
            started = true;
            rebindIfRequested();
        }
    }

    /**
     * Changes the listening address asynchronously. Thread-safe.
     *
     * @param address the new address as {@code host:port}
     */
    public synchronized void moveTo(String address) {
        requestedAddress = address;
        rebindIfRequested();
    }

    private synchronized void rebindIfRequested() {
        if (started && !closed && requestedAddress != null) {
            if (rebindWorker == null) {
                startRebindWorker(requestedAddress);
            } else {
                rebindWorker.wake();
            }
        }
    }

    private synchronized void startRebindWorker(String address) {
        try {
            rebindWorker = workers.begin("client-port", this::rebindStep);
        } catch (OutOfMemoryError noThread) {
            // Log the error instead of throwing it, because the caller is the consensus, which must keep running.
            LOG.error(
                    "Cannot listen for clients on {}: unable to create a thread. The server retries at the"
                            + " next membership change or restart",
                    address,
                    noThread);
        }
    }

    /** Runs one step of the worker, and returns the delay in milliseconds before the next one. */
    private long rebindStep() {
        String address = takeRequestedAddress();
        if (address == null) {
            return JobRunner.OVER;
        }
        return tryRebind(address) ? 0 : scheduleRetry(address);
    }

    /**
     * Schedules a retry for an address, unless a newer one has been requested. Returns the delay in milliseconds before
     * the worker's next step.
     */
    private synchronized long scheduleRetry(String address) {
        if (requestedAddress != null) {
            return 0;
        }
        requestedAddress = address;
        return retryMillis;
    }

    /** Returns and clears the requested address. If there is none, the worker ends, so its handle is cleared too. */
    private synchronized @Nullable String takeRequestedAddress() {
        String next = closed ? null : requestedAddress;
        requestedAddress = null;
        if (next == null) {
            rebindWorker = null;
        }
        return next;
    }

    /** Tries to listen on a new address. Returns true if that succeeded or a retry would be pointless. */
    private boolean tryRebind(String text) {
        InetSocketAddress address = parseAddress(text);
        if (hasPortOf(secure, address)) {
            return true;
        }
        if (bound.isUnresolved() && secure.isPresent()) {
            LOG.error(
                    "Not listening for plaintext clients on {} as the membership requires, because this server is configured for"
                            + " TLS only. Put its TLS port into its server.N entry with zkTool.sh member add --replace",
                    text);
            return true;
        }
        try {
            if (bound.isUnresolved()) {
                bound = listener.apply(address);
            } else if (!isSame(address, bound)) {
                bound = transport.listenAt(address);
            }
            if (!failedAddress.isEmpty()) {
                LOG.info("Now listening for clients on {}", bound);
                failedAddress = "";
            }
            return true;
        } catch (TransportException failure) {
            boolean isPermanent = failure.getCause() instanceof UnsupportedOperationException;
            boolean failedAgain = text.equals(failedAddress) && address.getPort() == bound.getPort();
            retryMillis = failedAgain ? Math.min(2 * retryMillis, SAME_PORT_RETRY_MILLIS_MAX) : RETRY_MILLIS;
            logMoveFailure(text, isPermanent ? "" : " until a retry succeeds", failure);
            return isPermanent;
        } catch (IllegalStateException stopped) {
            LOG.debug("The server stopped before it could listen on {}", text);
            return true;
        }
    }

    /**
     * Returns whether an address has the same port as the TLS-only listener. A server line may name that port, but the
     * port must never be opened for plaintext.
     */
    private static boolean hasPortOf(Optional<InetSocketAddress> secure, InetSocketAddress address) {
        return secure.filter(listener -> listener.getPort() == address.getPort())
                .isPresent();
    }

    private void logMoveFailure(String text, String howLong, TransportException failure) {
        if (!text.equals(failedAddress)) {
            failedAddress = text;
            LOG.error(
                    "Cannot move the client port to {} as the membership requires; still listening on {}{}: {}",
                    text,
                    bound.isUnresolved() ? "no port" : bound,
                    howLong,
                    failure.getMessage());
        }
    }

    private static boolean isSame(InetSocketAddress one, InetSocketAddress other) {
        boolean wildcards = !one.isUnresolved()
                && !other.isUnresolved()
                && one.getAddress().isAnyLocalAddress()
                && other.getAddress().isAnyLocalAddress();
        return one.getPort() == other.getPort() && (wildcards || one.equals(other));
    }

    private static InetSocketAddress parseAddress(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        return new InetSocketAddress(
                bracketed ? host.substring(1, host.length() - 1) : host, Integer.parseInt(text.substring(colon + 1)));
    }

    /** Waits for an address change in progress to end. The transport must already be closed. */
    @Override
    public void close() {
        JobRunner.Handle worker;
        synchronized (this) {
            closed = true;
            worker = rebindWorker;
        }
        if (worker != null) {
            worker.wake();
            worker.join();
        }
    }
}
