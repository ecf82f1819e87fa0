package io.zookit.transport.netty;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.zookit.spi.transport.TransportException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listening socket that can be moved to another address. Not thread-safe. */
final class ListeningPort {
    private static final Logger LOG = LoggerFactory.getLogger(ListeningPort.class);

    private static final int FREED_ATTEMPTS = 200;
    private static final int FREED_PAUSE_MILLIS = 5;

    private final ServerBootstrap bootstrap;
    private Channel listening;

    private ListeningPort(ServerBootstrap bootstrap, Channel listening) {
        this.bootstrap = bootstrap;
        this.listening = listening;
    }

    /**
     * Starts accepting connections.
     *
     * @throws TransportException if the address cannot be bound
     */
    static ListeningPort open(ServerBootstrap bootstrap, InetSocketAddress address) {
        return new ListeningPort(bootstrap, bind(bootstrap, address));
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listening.localAddress();
    }

    /** Moves to another address. If that cannot be bound, keeps listening on the current one and throws. */
    void moveTo(InetSocketAddress address) {
        Channel before = listening;
        InetSocketAddress old = address();
        try {
            listening = bind(bootstrap, address);
            before.close().awaitUninterruptibly();
        } catch (TransportException failure) {
            if (!BindFailure.isCausedByPort(address) || !overlaps(old, address)) {
                throw failure;
            }
            before.close().awaitUninterruptibly();
            moveFrom(old, address);
        }
    }

    /** Returns whether two addresses conflict. The wildcard address conflicts with every address on the same port. */
    private static boolean overlaps(InetSocketAddress one, InetSocketAddress other) {
        return one.getPort() == other.getPort()
                && (one.equals(other)
                        || one.getAddress().isAnyLocalAddress()
                        || other.getAddress().isAnyLocalAddress());
    }

    /** Binds the new address after the old one has been released. On failure, rebinds the old address and throws. */
    private void moveFrom(InetSocketAddress old, InetSocketAddress address) {
        try {
            listening = bindFreed(bootstrap, address);
        } catch (TransportException failure) {
            listening = bindFreed(bootstrap, old);
            throw failure;
        }
    }

    private static Channel bind(ServerBootstrap bootstrap, InetSocketAddress address) {
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        Throwable reason = bound.cause();
        if (reason != null) {
            throw new TransportException(BindFailure.message(address, reason), reason);
        }
        Channel channel = bound.channel();
        // Added after Netty's own handler, which pauses accepting for one second after a failure.
        channel.pipeline().addLast(new AcceptFailures(System::nanoTime));
        return channel;
    }

    /**
     * Binds a port that was just closed, with retries. With NIO the port is released only at the event loop's next
     * select.
     */
    private static Channel bindFreed(ServerBootstrap bootstrap, InetSocketAddress address) {
        for (int attempt = 1; attempt < FREED_ATTEMPTS; attempt++) {
            try {
                return bind(bootstrap, address);
            } catch (TransportException notYet) {
                if (!BindFailure.isCausedByPort(address)) {
                    throw notYet;
                }
                LOG.debug("The port is still in use; retrying: {}", notYet.getMessage());
                bootstrap
                        .config()
                        .group()
                        .schedule(() -> {}, FREED_PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                        .awaitUninterruptibly();
            }
        }
        return bind(bootstrap, address);
    }

    /** Stops accepting connections. */
    void close(long timeoutMillis) throws InterruptedException {
        listening.close().await(timeoutMillis);
    }
}
