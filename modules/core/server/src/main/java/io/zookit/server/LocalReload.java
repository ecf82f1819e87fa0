package io.zookit.server;

import io.zookit.model.ReloadReport;
import io.zookit.wire.JuteReader;
import io.zookit.wire.ReloadReportCodec;
import io.zookit.wire.WireFormatException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Reloads the configuration of a server process that the current user runs on this machine. Needs no credentials, no
 * client connection and no quorum.
 */
public final class LocalReload {
    private static final int BUFFER_BYTES = 8 << 10;

    private LocalReload() {}

    /**
     * Makes a server read its configuration file again, and waits for the result.
     *
     * @param configFile the file with which the server was started
     * @param dryRun whether only to validate the file and to list the changes
     * @throws ConnectException if the request was not sent, for example because no such server is running
     * @throws IOException if there was no response, so that the outcome is unknown
     */
    public static ReloadReport request(Path configFile, boolean dryRun, Duration timeout) throws IOException {
        if (!ReloadSocketFile.isSupported()) {
            throw new ConnectException("this operating system does not support local reloads");
        }
        Path socket;
        try {
            socket = ReloadSocketFile.of(ReloadSocketFile.ROOT, configFile);
        } catch (IOException unusable) {
            throw notSent(unusable.toString(), unusable);
        }
        return send(socket, dryRun, timeout);
    }

    static ReloadReport send(Path socket, boolean dryRun, Duration timeout) throws IOException {
        try (SocketChannel channel = connect(socket);
                Selector selector = Selector.open()) {
            channel.write(ByteBuffer.wrap(new byte[] {dryRun ? ReloadListener.DRY_RUN : ReloadListener.APPLY}));
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            while (channel.read(buffer.clear()) >= 0) {
                response.write(buffer.array(), 0, buffer.position());
                if (selector.select(ready -> {}, Math.max(1, timeout.toMillis())) == 0) {
                    throw new SocketTimeoutException("the server has not responded in time");
                }
            }
            return ReloadReportCodec.read(JuteReader.of(response.toByteArray()));
        } catch (WireFormatException incomplete) {
            throw new IOException("the server closed the connection without a report", incomplete);
        }
    }

    private static SocketChannel connect(Path socket) throws IOException {
        try {
            return SocketChannel.open(UnixDomainSocketAddress.of(socket));
        } catch (SocketException absent) {
            throw notSent("the current user runs no server with this file", absent);
        }
    }

    private static ConnectException notSent(String reason, IOException cause) {
        ConnectException failure = new ConnectException(reason);
        failure.initCause(cause);
        return failure;
    }
}
