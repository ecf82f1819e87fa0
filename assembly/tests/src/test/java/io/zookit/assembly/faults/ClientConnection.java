package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.OpCode;
import io.zookit.simulator.ClientCodec;
import io.zookit.simulator.ClientFrame;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;

/**
 * One connection of a {@link WorkloadClient}. Unlike a client library, it exposes the zxid of each response, and lets its caller choose the member
 * and the xids. Only {@link #close} is thread-safe.
 */
final class ClientConnection implements AutoCloseable {
    private static final int CONNECT_RESPONSE_BYTES_MAX = 1_024;

    private final Socket socket = new Socket();
    private final ClientCodec codec = new ClientCodec();
    private final byte[] buffer = new byte[8_192];

    /** The socket, or its TLS layer. */
    private Socket stream = socket;

    /**
     * Connects to a loopback port and performs the handshake. The timeout applies to each of the two.
     *
     * @param accepted runs between them
     */
    ConnectResponse connect(
            int port, Optional<SSLSocketFactory> tls, ConnectRequest request, int timeoutMillis, Runnable accepted)
            throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMillis);
        accepted.run();
        if (tls.isPresent()) {
            stream = tls.get().createSocket(socket, "127.0.0.1", port, true);
        }
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        request.serialize(BinaryOutputArchive.getArchive(encoded), "connect");
        stream.getOutputStream().write(framed(encoded.toByteArray()));

        DataInputStream input = new DataInputStream(stream.getInputStream());
        int length = input.readInt();
        if (length < 0 || length > CONNECT_RESPONSE_BYTES_MAX) {
            throw new AssertionError("The server on port " + port + " sent a connect response of " + length + " bytes");
        }
        byte[] body = new byte[length];
        input.readFully(body);
        // The codec expects the connect response as its first frame.
        codec.replies(ByteBuffer.wrap(framed(body)), frame -> {});
        ConnectResponse response = new ConnectResponse();
        response.deserialize(BinaryInputArchive.getArchive(new ByteArrayInputStream(body)), "connect");
        return response;
    }

    /** Logs in with the digest scheme. Call directly after {@link #connect}. */
    void authenticate(String credentials) throws IOException {
        JuteWriter request = new JuteWriter(64);
        request.writeInt(Xid.AUTH);
        request.writeInt(OpCode.AUTH.code());
        request.writeInt(0);
        request.writeString("digest");
        request.writeString(credentials);
        stream.getOutputStream().write(framed(request.toByteArray()));
        DataInputStream input = new DataInputStream(stream.getInputStream());
        // The length, the xid and the zxid precede the error code.
        input.skipNBytes(2 * Integer.BYTES + Long.BYTES);
        assertEquals(0, input.readInt(), "the error code of the login");
    }

    private static byte[] framed(byte[] body) {
        return ByteBuffer.allocate(Integer.BYTES + body.length)
                .putInt(body.length)
                .put(body)
                .array();
    }

    /** Sends the frames in one write. */
    void send(List<ClientFrame> frames) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        frames.forEach(frame -> bytes.writeBytes(codec.request(frame)));
        bytes.writeTo(stream.getOutputStream());
    }

    /** Returns the frames that the next read completes, which are none if nothing arrives within the timeout. */
    List<ClientFrame> receive(int timeoutMillis) throws IOException {
        socket.setSoTimeout(timeoutMillis);
        int count;
        try {
            count = stream.getInputStream().read(buffer);
        } catch (SocketTimeoutException nothing) {
            return List.of();
        }
        if (count < 0) {
            throw new EOFException("the server closed the connection");
        }
        List<ClientFrame> frames = new ArrayList<>();
        codec.replies(ByteBuffer.wrap(buffer, 0, count), frames::add);
        return frames;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
