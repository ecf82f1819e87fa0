package io.zookit.benchmarks;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;

/** A blocking connection with a session. Performs the unmeasured setup requests, one at a time. */
final class ClientSocket implements AutoCloseable {
    /**
     * The requested session timeout. Servers reduce it to 40 seconds unless they are configured with {@link
     * ServerResources#LONG_SESSIONS}.
     */
    private static final int SESSION_TIMEOUT_MILLIS = 600_000;

    static final int LONGEST_WAIT_MILLIS = 300_000;
    private static final int LONGEST_REPLY_BYTES = 1 << 20;
    private static final int CREATES_IN_FLIGHT = 500;
    private static final int NODE_EXISTS = -110;
    private static final int NO_NODE = -101;

    private static final int CONNECT_RESPONSE_BYTES = 36;
    private static final int TIMEOUT_OFFSET = 4;
    private static final int SESSION_OFFSET = 8;
    private static final int PASSWORD_OFFSET = 20;
    private static final int ERROR_OFFSET = 12;
    private static final int REPLY_HEADER_BYTES = 16;
    private static final int MULTI_HEADER_BYTES = 9;
    private static final int FAILED_OPERATION = -1;

    private final SocketChannel socket;
    private final ByteChannel channel;
    private SessionKey session;
    private int lastXid;

    private ClientSocket(SocketChannel socket, ByteChannel channel, SessionKey session) {
        this.socket = socket;
        this.channel = channel;
        this.session = session;
    }

    /**
     * Connects and creates a session.
     *
     * @throws IOException if the server is unreachable, rejects the session or does not respond within a minute
     */
    static ClientSocket open(InetSocketAddress address) throws IOException {
        return resume(address, SessionKey.none());
    }

    /**
     * Connects and resumes a session.
     *
     * @throws SessionLostException if the server reports that the session has ended
     * @throws IOException if the server is unreachable or does not respond within a minute
     */
    static ClientSocket resume(InetSocketAddress address, SessionKey before) throws IOException {
        return connect(address, before, LONGEST_WAIT_MILLIS);
    }

    /** Like {@link #resume}, with the given timeout for each response. */
    static ClientSocket connect(InetSocketAddress address, SessionKey before, int timeoutMillis) throws IOException {
        ClientSocket socket = beginConnect(address, before, timeoutMillis);
        try {
            socket.finishConnect();
            return socket;
        } catch (IOException | RuntimeException failure) {
            socket.close();
            throw failure;
        }
    }

    /** Connects and sends the connect request. Call {@link #finishConnect} before reading any other response. */
    static ClientSocket beginConnect(InetSocketAddress address, SessionKey before, int timeoutMillis)
            throws IOException {
        SocketChannel socket = SocketChannel.open(address);
        ByteChannel channel = socket;
        try {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            socket.socket().setSoTimeout(timeoutMillis);
            channel = SecureAddress.open(address, socket);
            send(channel, RequestFrames.connect(SESSION_TIMEOUT_MILLIS, before));
            return new ClientSocket(socket, channel, before);
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    /** Waits for the connect response. */
    void finishConnect() throws IOException {
        ByteBuffer answer = receive(channel, CONNECT_RESPONSE_BYTES);
        if (answer.getInt(TIMEOUT_OFFSET) <= 0 || answer.getLong(SESSION_OFFSET) == 0) {
            throw new SessionLostException("the server at " + socket.getRemoteAddress() + " refused the session");
        }
        byte[] password = new byte[SessionKey.PASSWORD_BYTES];
        answer.get(PASSWORD_OFFSET, password);
        session = new SessionKey(answer.getLong(SESSION_OFFSET), password);
    }

    /** Returns the credentials for resuming the session on another connection. */
    SessionKey session() {
        return session;
    }

    /** Creates an empty znode unless it exists. */
    void create(String path) throws IOException {
        int error = ask(Workload.CREATE, path);
        if (error != 0 && error != NODE_EXISTS) {
            throw new ProtocolException("create of %s was answered with error %d".formatted(path, error));
        }
    }

    /** Creates empty znodes unless they exist, with many requests in flight. */
    void createAll(List<String> paths) throws IOException {
        for (int first = 0; first < paths.size(); first += CREATES_IN_FLIGHT) {
            List<String> batch = paths.subList(first, Math.min(paths.size(), first + CREATES_IN_FLIGHT));
            for (String path : batch) {
                send(channel, RequestFrames.of(Workload.CREATE, ++lastXid, path, 0));
            }
            for (String path : batch) {
                int error = receive(channel, REPLY_HEADER_BYTES).getInt(ERROR_OFFSET);
                if (error != 0 && error != NODE_EXISTS) {
                    throw new ProtocolException("create of %s failed with error %d".formatted(path, error));
                }
            }
        }
    }

    void delete(String path) throws IOException {
        int error = ask(Workload.DELETE, path);
        if (error != 0) {
            throw new ProtocolException("delete of %s failed with error %d".formatted(path, error));
        }
    }

    /** Returns the number of children of an existing znode. */
    int countChildren(String path) throws IOException {
        send(channel, RequestFrames.getChildren(++lastXid, path, false));
        ByteBuffer reply = receive(channel, REPLY_HEADER_BYTES);
        if (reply.getInt(ERROR_OFFSET) != 0) {
            throw new ProtocolException(
                    "getChildren of %s failed with error %d".formatted(path, reply.getInt(ERROR_OFFSET)));
        }
        return reply.getInt(REPLY_HEADER_BYTES);
    }

    /** Sets the data of a znode to empty. */
    void set(String path) throws IOException {
        int error = ask(Workload.SET, path);
        if (error != 0) {
            throw new ProtocolException("set of %s was answered with error %d".formatted(path, error));
        }
    }

    /** Returns whether a znode exists. */
    boolean exists(String path) throws IOException {
        int error = ask(Workload.EXISTS, path);
        if (error != 0 && error != NO_NODE) {
            throw new ProtocolException("exists of %s was answered with error %d".formatted(path, error));
        }
        return error == 0;
    }

    void ping() throws IOException {
        send(RequestFrames.ping());
        receiveSuccess();
    }

    /** Sets watches on nonexistent znodes. */
    void watch(List<String> missing) throws IOException {
        send(channel, RequestFrames.watchMissing(missing));
        ByteBuffer reply = receive(channel, REPLY_HEADER_BYTES);
        if (reply.getInt(ERROR_OFFSET) != 0) {
            throw new ProtocolException("setWatches was answered with error " + reply.getInt(ERROR_OFFSET));
        }
    }

    /** Sends a request without waiting for its response. Another thread may receive concurrently. */
    void send(ByteBuffer frame) throws IOException {
        send(channel, frame);
    }

    /**
     * Reads the next response or event, of any length, and returns its body.
     *
     * @throws RequestRefusedException if it reports an error
     */
    ByteBuffer receiveSuccess() throws IOException {
        ByteBuffer reply = receive(channel, REPLY_HEADER_BYTES, Integer.MAX_VALUE);
        if (reply.getInt(ERROR_OFFSET) != 0) {
            throw new RequestRefusedException(reply.getInt(ERROR_OFFSET));
        }
        return reply.position(REPLY_HEADER_BYTES).slice();
    }

    /** Like {@link #receiveSuccess} for a multi, whose errors are in the body. */
    void receiveMultiSuccess() throws IOException {
        checkMulti(receiveSuccess());
    }

    /** Throws if a response body is that of a failed multi. */
    static void checkMulti(ByteBuffer results) throws RequestRefusedException {
        for (int at = 0; results.getInt(at) == FAILED_OPERATION; at += MULTI_HEADER_BYTES + Integer.BYTES) {
            int error = results.getInt(at + MULTI_HEADER_BYTES);
            if (error != 0) {
                throw new RequestRefusedException(error);
            }
        }
    }

    /** Sends a request, and returns the body of its successful response. */
    ByteBuffer call(ByteBuffer frame) throws IOException {
        sendNumbered(frame);
        return receiveSuccess();
    }

    /** Sends a request with the next xid, without waiting for its response. */
    void sendNumbered(ByteBuffer frame) throws IOException {
        send(frame.putInt(RequestFrames.XID_OFFSET, ++lastXid));
    }

    /** Returns the channel for further non-blocking use. Xids continue after {@link #lastXid}. */
    ByteChannel channel() {
        return channel;
    }

    /** Makes the connection non-blocking, and selects it for reading. */
    SelectionKey register(Selector selector, Object attachment) throws IOException {
        return socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, attachment);
    }

    int lastXid() {
        return lastXid;
    }

    /** Closes the session without waiting for the response. */
    void endSession(int lastXidSent) throws IOException {
        if (channel.isOpen()) {
            channel.write(RequestFrames.closeSession(lastXidSent + 1));
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private int ask(Workload workload, String path) throws IOException {
        lastXid++;
        send(channel, RequestFrames.of(workload, lastXid, path, 0));
        ByteBuffer reply = receive(channel, REPLY_HEADER_BYTES);
        if (reply.getInt(0) != lastXid) {
            throw new ProtocolException("%s of %s has xid %d and was answered with xid %d"
                    .formatted(workload, path, lastXid, reply.getInt(0)));
        }
        return reply.getInt(ERROR_OFFSET);
    }

    private static void send(ByteChannel channel, ByteBuffer frame) throws IOException {
        while (frame.hasRemaining()) {
            channel.write(frame);
        }
    }

    private static ByteBuffer receive(ByteChannel channel, int atLeastBytes) throws IOException {
        return receive(channel, atLeastBytes, LONGEST_REPLY_BYTES);
    }

    private static ByteBuffer receive(ByteChannel channel, int atLeastBytes, int atMostBytes) throws IOException {
        InputStream stream = SecureAddress.input(channel);
        int length = ByteBuffer.wrap(exactly(stream, 4)).getInt();
        if (length < atLeastBytes || length > atMostBytes) {
            throw new ProtocolException("the server announces a reply of " + length + " bytes");
        }
        return ByteBuffer.wrap(exactly(stream, length));
    }

    private static byte[] exactly(InputStream stream, int count) throws IOException {
        byte[] bytes = stream.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException("the server closed the connection");
        }
        return bytes;
    }
}
