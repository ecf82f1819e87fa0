package io.zookit.junit;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** A transport wrapper that tracks open connections so that a test can close them. */
final class CutTransport implements Transport {
    private final Transport transport;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    CutTransport(Transport transport) {
        this.transport = transport;
    }

    /**
     * Closes all open connections. Thread-safe.
     *
     * @return the number of connections closed
     */
    int cut() {
        List<Connection> now = List.copyOf(connections);
        now.forEach(Connection::close);
        return now.size();
    }

    @Override
    public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        return transport.start(address, backlog, new Watching(handler));
    }

    @Override
    public void prepareSecure() {
        transport.prepareSecure();
    }

    @Override
    public InetSocketAddress startSecure(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        return transport.startSecure(address, backlog, new Watching(handler));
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
        transport.close();
    }

    /** Delegates every callback and records which connections are open. */
    private final class Watching implements ConnectionHandler {
        private final ConnectionHandler handler;

        Watching(ConnectionHandler handler) {
            this.handler = handler;
        }

        @Override
        public ByteReceiver opened(Connection connection) {
            ByteReceiver receiver = handler.opened(connection);
            connections.add(connection);
            return new ByteReceiver() {
                @Override
                public boolean received(ByteBuffer bytes) {
                    return receiver.received(bytes);
                }

                @Override
                public void taken() {
                    receiver.taken();
                }

                @Override
                public void closed() {
                    connections.remove(connection);
                    receiver.closed();
                }
            };
        }

        @Override
        public void batchEnded() {
            handler.batchEnded();
        }
    }
}
