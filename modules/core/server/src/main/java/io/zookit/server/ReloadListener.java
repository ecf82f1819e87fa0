package io.zookit.server;

import io.zookit.pipeline.setup.ConfigReloader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.ReloadReportCodec;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts reload requests from the owner of the process, one at a time, on a {@linkplain ReloadSocketFile Unix domain
 * socket}. A request is one byte. The response is the report, after which the connection is closed.
 */
final class ReloadListener implements AutoCloseable {
    static final byte APPLY = 'r';
    static final byte DRY_RUN = 'n';

    private static final Logger LOG = LoggerFactory.getLogger(ReloadListener.class);
    private static final int REPORT_BYTES = 1 << 10;

    private final Path file;
    private final ServerSocketChannel channel;
    private final ConfigReloader reloader;

    private ReloadListener(Path file, ServerSocketChannel channel, ConfigReloader reloader) {
        this.file = file;
        this.channel = channel;
        this.reloader = reloader;
    }

    /** Starts to listen, and replaces the socket that a killed server has left. */
    static ReloadListener start(Path file, ConfigReloader reloader, ThreadFactory threads) throws IOException {
        Files.deleteIfExists(file);
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.bind(UnixDomainSocketAddress.of(file));
        } catch (IOException refused) {
            channel.close();
            throw refused;
        }
        ReloadListener listener = new ReloadListener(file, channel, reloader);
        threads.newThread(listener::serve).start();
        return listener;
    }

    private void serve() {
        while (channel.isOpen()) {
            try (SocketChannel client = channel.accept()) {
                respond(client);
            } catch (IOException | RuntimeException failure) {
                if (channel.isOpen()) {
                    LOG.warn("A reload request on {} failed", file, failure);
                    // Accepting fails repeatedly while the process has no free file descriptor.
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                }
            }
        }
    }

    private void respond(SocketChannel client) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(1);
        if (client.read(request) == 1 && (request.get(0) == APPLY || request.get(0) == DRY_RUN)) {
            JuteWriter response = new JuteWriter(REPORT_BYTES);
            ReloadReportCodec.write(response, reloader.reload(request.get(0) == DRY_RUN, 0));
            client.write(ByteBuffer.wrap(response.toByteArray()));
        }
    }

    /** Stops listening, which ends the thread, and deletes the socket. */
    @Override
    public void close() {
        try {
            channel.close();
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            LOG.warn("Cannot remove the socket {}: {}", file, failure.toString());
        }
    }
}
