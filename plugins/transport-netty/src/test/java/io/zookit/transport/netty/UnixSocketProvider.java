package io.zookit.transport.netty;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import io.zookit.spi.transport.TransportProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;

/** A transport that listens on a Unix domain socket, and forwards its clients' bytes to a TCP transport. */
final class UnixSocketProvider implements TransportProvider {
    private static final int PART_BYTES = 1 << 16;

    private final TransportProvider inner = new NettyTransportProvider();
    private final UnixDomainSocketAddress place;

    UnixSocketProvider(UnixDomainSocketAddress place) {
        this.place = place;
    }

    @Override
    public String id() {
        return "unix";
    }

    @Override
    public List<Setting> settings() {
        return inner.settings();
    }

    @Override
    public Transport create(PluginContext context) {
        return new UnixTransport(inner.create(context), opened());
    }

    private static ServerSocketChannel opened() {
        try {
            return ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private final class UnixTransport implements Transport {
        private final Transport real;
        private final ServerSocketChannel door;

        UnixTransport(Transport real, ServerSocketChannel door) {
            this.real = real;
            this.door = door;
        }

        @Override
        public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
            InetSocketAddress behind = real.start(address, backlog, handler);
            try {
                door.bind(place);
            } catch (IOException failure) {
                throw new TransportException("Cannot listen at " + place, failure);
            }
            begin(() -> accept(behind));
            return behind;
        }

        @Override
        public void execute(Runnable task) {
            real.execute(task);
        }

        private void accept(InetSocketAddress behind) {
            try {
                while (true) {
                    SocketChannel client = door.accept();
                    SocketChannel server = SocketChannel.open(behind);
                    begin(() -> carry(client, server));
                }
            } catch (IOException closed) {
                // The transport ends.
                return;
            }
        }

        @Override
        public void close() {
            try {
                door.close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            real.close();
        }
    }

    private static Thread begin(Runnable work) {
        Thread thread = new Thread(work, "unix");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void carry(SocketChannel client, SocketChannel server) {
        try (client;
                server) {
            Thread requests = begin(() -> pump(client, server));
            pump(server, client);
            requests.join();
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Copies the input until its end, and then shuts down the output. An error closes both channels. */
    private static void pump(SocketChannel from, SocketChannel to) {
        ByteBuffer part = ByteBuffer.allocateDirect(PART_BYTES);
        try {
            while (from.read(part) >= 0) {
                part.flip();
                while (part.hasRemaining()) {
                    to.write(part);
                }
                part.clear();
            }
            to.shutdownOutput();
        } catch (IOException gone) {
            closeBoth(from, to);
        }
    }

    private static void closeBoth(SocketChannel one, SocketChannel other) {
        try (one;
                other) {
            one.shutdownInput();
        } catch (IOException closed) {
            // The channels are closed either way.
            return;
        }
    }
}
