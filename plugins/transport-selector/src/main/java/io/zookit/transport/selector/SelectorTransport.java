package io.zookit.transport.selector;

import io.zookit.model.Check;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** The selector transport. Its thread starts on first use, so tasks can run before the transport listens. */
final class SelectorTransport implements Transport {
    /** Default accept backlog. The operating system may lower it. */
    private static final int BACKLOG = 1024;

    private final SelectorSettings settings;
    private final ThreadFactory threads;
    // Guarded by this.
    private @Nullable SelectorLoop loop;
    private @Nullable InetSocketAddress listening;
    private int backlogMax;
    private boolean closed;

    SelectorTransport(SelectorSettings settings, ThreadFactory threads) {
        this.settings = settings;
        this.threads = threads;
    }

    @Override
    public synchronized InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        Check.state(!closed && listening == null, "The transport is already listening");
        SelectorLoop current = startedLoop();
        backlogMax = backlog < 0 ? BACKLOG : backlog;
        Bound bound = bind(address, backlogMax);
        listening = bound.address();
        current.listen(bound.server(), handler);
        return bound.address();
    }

    @Override
    public synchronized InetSocketAddress listenAt(InetSocketAddress address) {
        SelectorLoop current = loop;
        InetSocketAddress oldAddress = listening;
        if (closed || current == null || oldAddress == null) {
            throw new IllegalStateException("Cannot change the address of a transport that is not listening");
        }
        Bound bound;
        if (overlaps(oldAddress, address)) {
            current.stopListening();
            try {
                bound = bind(address, backlogMax);
            } catch (TransportException failure) {
                current.listenAgain(bind(oldAddress, backlogMax).server());
                throw failure;
            }
        } else {
            bound = bind(address, backlogMax);
            current.stopListening();
        }
        current.listenAgain(bound.server());
        listening = bound.address();
        return bound.address();
    }

    /** Returns whether two addresses conflict. The wildcard address conflicts with every address on the same port. */
    private static boolean overlaps(InetSocketAddress one, InetSocketAddress other) {
        return one.getPort() == other.getPort()
                && !other.isUnresolved()
                && (one.equals(other)
                        || one.getAddress().isAnyLocalAddress()
                        || other.getAddress().isAnyLocalAddress());
    }

    /** A listening socket and its bound address. */
    private record Bound(ServerSocketChannel server, InetSocketAddress address) {}

    private static Bound bind(InetSocketAddress address, int backlog) {
        try {
            ServerSocketChannel server = ServerSocketChannel.open();
            try {
                server.bind(address, backlog).configureBlocking(false);
                return new Bound(server, (InetSocketAddress) server.getLocalAddress());
            } catch (IOException | RuntimeException failure) {
                server.close();
                throw failure;
            }
        } catch (IOException | UnresolvedAddressException failure) {
            String reason = address.isUnresolved() ? "the host name cannot be resolved" : failure.getMessage();
            throw new TransportException(
                    "Cannot listen on " + address.getHostString() + ":" + address.getPort() + ": " + reason
                            + ". Correct clientPort or clientPortAddress.",
                    failure);
        }
    }

    @Override
    public void execute(Runnable task) {
        SelectorLoop current;
        synchronized (this) {
            if (closed) {
                return;
            }
            current = startedLoop();
        }
        current.execute(task);
    }

    private synchronized SelectorLoop startedLoop() {
        SelectorLoop current = loop;
        if (current == null) {
            current = SelectorLoop.start(settings, threads);
            loop = current;
        }
        return current;
    }

    @Override
    public void close() {
        SelectorLoop current;
        synchronized (this) {
            closed = true;
            current = loop;
        }
        if (current != null) {
            current.close();
        }
    }
}
