package io.zookit.server.local;

import io.zookit.config.Config;
import io.zookit.model.ReloadReport;
import io.zookit.storagehost.StorageSelection;
import io.zookit.wire.JuteReader;
import io.zookit.wire.MemberQuery;
import io.zookit.wire.ReloadReportCodec;
import io.zookit.wire.WireFormatException;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The Unix domain socket through which a tool sends requests to a server on the same machine. Only the user of the
 * server and root can connect. They need no credentials, no client connection and no quorum. {@link LocalRequests}
 * describes the protocol.
 */
public record LocalSocket(Path file) {
    private static final int BUFFER_BYTES = 8 << 10;

    /**
     * Returns the socket of the current user's server process with a configuration file. It does not depend on the
     * content of the file, which may have become invalid.
     */
    public static LocalSocket ofProcess(Path configFile) throws IOException {
        return new LocalSocket(PrivateDirectory.socket(PrivateDirectory.ROOT, configFile));
    }

    /**
     * Returns the socket of the server that has a third-party storage open, which tools must not open at the same time.
     * It is in the data directory, because that is all that these tools know. The standard storages have none there,
     * because their files are safe to use beside a server, and programs that copy a directory may fail on a socket.
     */
    public static LocalSocket ofStorage(Config config) {
        return new LocalSocket(config.dataDir().resolve("socket." + StorageSelection.name(config)));
    }

    /**
     * Returns whether a server is listening.
     *
     * @throws IOException if that is unknown, for example because the socket belongs to another user
     */
    public boolean isServed() throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        try {
            SocketAddresses.use(file, SocketChannel::open).close();
            return true;
        } catch (ConnectException leftByKilledServer) {
            return false;
        }
    }

    /**
     * Makes the server read its configuration file again, and waits for the result.
     *
     * @param dryRun whether only to validate the file and to list the changes
     * @throws IOException if there was no response, so that the outcome is unknown
     */
    public ReloadReport reload(boolean dryRun, Duration timeout) throws IOException {
        byte[] request = {dryRun ? LocalRequests.DRY_RUN : LocalRequests.RELOAD};
        try {
            return ReloadReportCodec.read(exchange(request, Math.max(1, timeout.toMillis())));
        } catch (WireFormatException incomplete) {
            throw new IOException("the server closed the connection without a report", incomplete);
        }
    }

    /**
     * Has the server run a query, and passes on each part of its output as it arrives.
     *
     * @throws IOException if the query has failed; the message is a clause with the reason
     */
    public void run(MemberQuery query, Consumer<byte[]> output) throws IOException {
        try (SocketChannel channel = SocketAddresses.use(file, SocketChannel::open)) {
            Channels.newOutputStream(channel).write(query.encode());
            DataInputStream response = new DataInputStream(Channels.newInputStream(channel.shutdownOutput()));
            int length;
            while ((length = response.readInt()) >= 0) {
                output.accept(response.readNBytes(length));
            }
            // The last part has the complement of its length. It is the reason for a failure, or else empty.
            int reasonBytes = ~length;
            if (reasonBytes > 0) {
                throw new IOException(new String(response.readNBytes(reasonBytes), StandardCharsets.UTF_8));
            }
        } catch (EOFException incomplete) {
            throw new IOException("it has stopped", incomplete);
        }
    }

    /** @param timeoutMillis how long the server may be silent */
    private JuteReader exchange(byte[] request, long timeoutMillis) throws IOException {
        try (SocketChannel channel = SocketAddresses.use(file, SocketChannel::open);
                Selector selector = Selector.open()) {
            Channels.newOutputStream(channel).write(request);
            channel.shutdownOutput().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            while (channel.read(buffer.clear()) >= 0) {
                response.write(buffer.array(), 0, buffer.position());
                if (selector.select(ready -> {}, timeoutMillis) == 0) {
                    throw new SocketTimeoutException("the server has not responded in time");
                }
            }
            return JuteReader.of(response.toByteArray());
        }
    }
}
