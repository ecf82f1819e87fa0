package io.zookit.server;

import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.spi.transport.Transport;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * A transport wrapper that adds in-process client connections. The pipeline treats them like network connections,
 * because their bytes also arrive on the transport's thread. They need no port, so they work regardless of which ports
 * are open and whether those require TLS.
 */
final class InProcessTransport implements Transport {
    private final Transport transport;
    private final Set<InProcessConnection> open = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ConnectionHandler pipeline;
    private volatile boolean closed;

    InProcessTransport(Transport transport) {
        this.transport = transport;
    }

    /**
     * Opens an in-process connection.
     *
     * @param peer the peer information to give to the pipeline
     * @param answers receives the bytes that the server sends, on the transport's thread
     * @return the client's end of the connection
     * @throws ServerBusyException if the server is not accepting clients
     */
    Connection connect(PeerFacts peer, ByteReceiver answers) {
        ConnectionHandler handler = pipeline;
        if (handler == null || closed) {
            throw new ServerBusyException("the server is not accepting clients");
        }
        InProcessConnection connection = new InProcessConnection(peer, handler, answers, transport, open::remove);
        open.add(connection);
        if (closed) {
            // The transport was closed concurrently and may have missed this connection, so remove it here.
            open.remove(connection);
            throw new ServerBusyException("the server stops");
        }
        connection.open();
        return connection.clientEnd();
    }

    @Override
    public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        InetSocketAddress bound = transport.start(address, backlog, handler);
        pipeline = handler;
        return bound;
    }

    @Override
    public void prepareSecure() {
        transport.prepareSecure();
    }

    @Override
    public InetSocketAddress startSecure(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        InetSocketAddress bound = transport.startSecure(address, backlog, handler);
        pipeline = handler;
        return bound;
    }

    @Override
    public InetSocketAddress listenAt(InetSocketAddress address) {
        return transport.listenAt(address);
    }

    @Override
    public void connect(
            InetSocketAddress address,
            @Nullable SSLEngine tls,
            Function<Connection, ByteReceiver> opened,
            Consumer<Throwable> failed) {
        transport.connect(address, tls, opened, failed);
    }

    @Override
    public void execute(Runnable task) {
        transport.execute(task);
    }

    @Override
    public void close() {
        closed = true;
        transport.close();
        // The transport's thread has ended, so the connections can be closed on this thread.
        List.copyOf(open).forEach(InProcessConnection::end);
    }
}
