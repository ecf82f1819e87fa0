package io.zookit.server.local;

import io.zookit.config.Config;
import io.zookit.operator.MemberJob;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.wire.JuteReader;
import io.zookit.wire.MemberQuery;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadFactory;

/**
 * The socket {@code socket.STORAGE} in the data directory, through which a tool has the running server read or purge its
 * storage. The tool therefore never opens an engine that is in use. The standard storages need no socket, because their files
 * are safe to use beside a server.
 *
 * <p>The request is a {@link MemberQuery}, up to the end of the stream. The response is a sequence of parts, each with its
 * length. The last part has a negative length, and is the reason for a failure or else empty.
 */
public final class StorageSocket {
    private static final int REQUEST_BYTES_MAX = 2 << 20;

    private final Config config;
    private final Path file;

    /** Creates the object for a server's configuration, without I/O. */
    public StorageSocket(Config config) {
        this.config = config;
        this.file = config.dataDir().resolve("socket." + StorageSelection.name(config));
    }

    /** Returns whether a server with this configuration offers the socket. */
    public boolean isOffered() {
        return !StorageOwnership.isStandard(StorageSelection.format(config).get(0));
    }

    /** Starts to run the queries of tools. The server must hold the lock of its storage. */
    public SocketListener listen(MemberJob jobs, ThreadFactory threads) throws IOException {
        return SocketListener.start(file, client -> respond(client, jobs), threads);
    }

    private static void respond(SocketChannel client, MemberJob jobs) throws IOException {
        byte[] request = Channels.newInputStream(client).readNBytes(REQUEST_BYTES_MAX);
        if (request.length == 0) {
            return;
        }
        DataOutputStream out = new DataOutputStream(Channels.newOutputStream(client));
        Optional<String> failure = jobs.attempt(MemberQuery.read(JuteReader.of(request)), new MemberJob.Output() {
            @Override
            public void write(byte[] bytes) {
                try {
                    out.writeInt(bytes.length);
                    out.write(bytes);
                } catch (IOException toolHasEnded) {
                    throw new CancellationException("the tool has closed its connection");
                }
            }

            @Override
            public void checkCancelled() {
                if (!client.isOpen()) {
                    throw new CancellationException("the server is stopping");
                }
            }
        });
        byte[] reason = failure.orElse("").getBytes(StandardCharsets.UTF_8);
        out.writeInt(~reason.length);
        out.write(reason);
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
     * Has the server run a query, and returns its output.
     *
     * @throws IOException if the query has failed; the message is a clause with the reason
     */
    public byte[] send(MemberQuery query) throws IOException {
        try (SocketChannel channel = SocketAddresses.use(file, SocketChannel::open)) {
            Channels.newOutputStream(channel).write(query.encode());
            channel.shutdownOutput();
            DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            int length;
            while ((length = in.readInt()) >= 0) {
                output.write(in.readNBytes(length));
            }
            if (~length > 0) {
                throw new IOException(new String(in.readNBytes(~length), StandardCharsets.UTF_8));
            }
            return output.toByteArray();
        } catch (EOFException stopped) {
            throw new IOException("it has stopped", stopped);
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
