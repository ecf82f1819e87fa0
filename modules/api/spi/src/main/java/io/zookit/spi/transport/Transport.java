package io.zookit.spi.transport;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections and transfers bytes. A transport is independent of the ZooKeeper protocol; the server handles
 * framing, four-letter commands and limits.
 *
 * <p>A transport is also an {@link Executor}, which runs tasks promptly and in order, always on the same transport
 * thread. The server's request pipeline uses the executor to process requests on a thread that also writes responses.
 * The executor is usable before {@link #start}. Tasks submitted after {@link #close} are dropped.
 */
public interface Transport extends Executor, AutoCloseable {
    /**
     * Binds an address and starts accepting connections. May succeed only once, but may be retried after a failure.
     *
     * @param address the address to bind; port 0 selects a free port
     * @param backlog the maximum number of connections waiting to be accepted, or -1 for the system default
     * @param handler receives every connection
     * @return the bound address
     * @throws TransportException if the address cannot be bound; the message gives the address and the reason
     */
    InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler);

    /**
     * Prepares for {@link #startSecure} by loading the private keys, the certificates and anything else that TLS needs.
     * This lets a server with invalid key material fail before the slow parts of startup.
     *
     * @throws io.zookit.spi.SettingException if the transport's TLS settings are invalid
     * @throws TransportException if the transport does not support TLS, which is the default
     */
    default void prepareSecure() {
        throw new TransportException(
                "This transport has no TLS. Choose another by plugin.transport, or remove secureClientPort.",
                new UnsupportedOperationException("prepareSecure"));
    }

    /**
     * Binds an address and starts accepting TLS connections, with or without {@link #start}. These connections behave
     * like any other and have the same limits, except that {@link Connection#peer} includes certificates. May succeed
     * only once.
     *
     * @param address the address to bind; port 0 selects a free port
     * @param backlog the maximum number of connections waiting to be accepted, or -1 for the system default
     * @param handler receives every connection; the same handler that is passed to {@link #start}
     * @return the bound address
     * @throws TransportException if the address cannot be bound, or for the same reason as {@link #prepareSecure}
     */
    default InetSocketAddress startSecure(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        prepareSecure();
        throw new TransportException(
                "Cannot listen on " + address.getHostString() + ":" + address.getPort() + " for TLS.",
                new UnsupportedOperationException("startSecure"));
    }

    /**
     * Moves the listener to another address. Accepted connections stay open. If the new address cannot be bound, the
     * transport keeps listening on the old one. Blocks until the outcome is known, and must not be called on a
     * transport thread.
     *
     * @param address the address to bind; port 0 selects a free port
     * @return the bound address
     * @throws TransportException if the address cannot be bound, or if the transport cannot change its address, which
     *     is the default
     * @throws IllegalStateException if called before {@link #start} or after {@link #close}
     */
    default InetSocketAddress listenAt(InetSocketAddress address) {
        throw new TransportException(
                "Cannot listen on " + address.getHostString() + ":" + address.getPort()
                        + ": this transport keeps the address it was started with. Restart the server.",
                new UnsupportedOperationException("listenAt"));
    }

    /**
     * Opens an outbound connection, as a gateway does. Requires a started transport, and does not block. Exactly one of
     * the callbacks runs later, unless the transport is closed first. The callbacks and the connection use the thread of
     * {@link #execute}. Pending output never pauses reading from an outbound connection, so the caller must limit it.
     *
     * @param address a resolved address
     * @param tls an engine in client mode, or {@code null} for plaintext; a failed handshake closes the connection
     * @param opened returns the receiver for the new connection
     * @param failed receives the reason why there is no connection
     * @throws TransportException if the transport has no outbound connections, which is the default
     */
    default void connect(
            InetSocketAddress address,
            @Nullable SSLEngine tls,
            Function<Connection, ByteReceiver> opened,
            Consumer<Throwable> failed) {
        throw new TransportException(
                "This transport cannot open connections.", new UnsupportedOperationException("connect"));
    }

    /**
     * Stops accepting connections, flushes pending output, closes every connection and stops the threads, all within a
     * bounded time. Idempotent. Must not be called on a transport thread.
     */
    @Override
    void close();
}
