package io.zookit.server.local;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the connections of a Unix domain socket, one at a time, on its own thread. */
final class SocketListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SocketListener.class);

    /** systemd-tmpfiles deletes an old socket that is still in use, unless it has the sticky bit. */
    private static final int STICKY_OWNER_ONLY = 01600;

    /** Serves one connection, which is closed afterwards. */
    @FunctionalInterface
    interface Handler {
        /** Reads the request and writes the response. */
        void respond(SocketChannel client) throws IOException;
    }

    private final Path file;
    private final ServerSocketChannel channel;
    private final Handler handler;
    private final Thread thread;
    private volatile @Nullable SocketChannel current;

    private SocketListener(Path file, ServerSocketChannel channel, Handler handler, ThreadFactory threads) {
        this.file = file;
        this.channel = channel;
        this.handler = handler;
        this.thread = threads.newThread(() -> {
            try {
                serve();
            } finally {
                // After an Error, tools must not wait for a socket without a listener.
                close();
            }
        });
    }

    /** Starts to listen, and replaces the socket that a killed server has left. Only the owner of the process can connect. */
    static SocketListener start(Path file, Handler handler, ThreadFactory threads) throws IOException {
        Files.deleteIfExists(file);
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            SocketAddresses.use(file, channel::bind);
            if (PrivateDirectory.isSupported()) {
                restrict(file);
            }
        } catch (IOException refused) {
            channel.close();
            throw refused;
        }
        SocketListener listener = new SocketListener(file, channel, handler, threads);
        listener.thread.start();
        return listener;
    }

    private static void restrict(Path file) throws IOException {
        try {
            Files.setAttribute(file, "unix:mode", STICKY_OWNER_ONLY);
        } catch (IOException | UnsupportedOperationException refused) {
            // BSD systems reserve the sticky bit of a file for root, and have no systemd.
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }

    private void serve() {
        while (channel.isOpen()) {
            try (SocketChannel client = channel.accept()) {
                current = client;
                if (channel.isOpen()) {
                    handler.respond(client);
                }
            } catch (IOException | RuntimeException failure) {
                if (channel.isOpen()) {
                    LOG.warn("A request on {} failed: {}", file, failure.toString());
                    // Accepting fails repeatedly while the process has no free file descriptor.
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                }
            }
        }
    }

    /** Stops listening, closes the current connection and deletes the socket. Does not wait for the handler. */
    @Override
    public synchronized void close() {
        if (!channel.isOpen()) {
            return;
        }
        try {
            channel.close();
            SocketChannel client = current;
            if (client != null) {
                client.close();
            }
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            LOG.warn("Cannot remove the socket {}: {}", file, failure.toString());
        }
    }

    /** Waits until the thread has ended, after {@link #close}. */
    void join() throws InterruptedException {
        thread.join();
    }
}
