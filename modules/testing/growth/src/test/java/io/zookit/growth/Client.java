package io.zookit.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.OpCode;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RequestEncoder;
import io.zookit.wire.Xid;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** A client together with the server's end of its connection. It reads everything at once, and requires that each request succeeds. */
final class Client implements Connection {
    static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private static final int OUTSTANDING_MAX = 100;
    private static final int WATCHES_PER_REQUEST = 500;
    private static final int TTL_MILLIS = 1;

    // Offsets in a response, including its length.
    private static final int XID = 4;
    private static final int SESSION_ID = 12;
    private static final int ERROR = 16;
    private static final int HEADER_BYTES = 20;

    private final Server server;
    private final ByteReceiver receiver;
    private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    private int bodyBytesLeft;
    private long sessionId;
    private int lastXid;
    private int outstanding;
    private int events;
    private boolean paused;
    private boolean closed;

    private Client(Server server) {
        this.server = server;
        receiver = server.accept(this);
    }

    static Client open(Server server, int timeoutMillis) {
        return new Client(server).connect(new ConnectRequest(0, 0, timeoutMillis, 0, new byte[0], false, true));
    }

    /** Runs a four-letter command, and returns the length of its output. */
    static long command(Server server, String command) {
        Client client = new Client(server);
        client.bodyBytesLeft = Integer.MAX_VALUE;
        client.receiver.received(ByteBuffer.wrap(command.getBytes(StandardCharsets.US_ASCII)));
        server.work();
        assertTrue(client.closed, "the command has ended");
        return Integer.MAX_VALUE - client.bodyBytesLeft;
    }

    /** Resumes this session on a new connection. */
    Client reconnect() {
        return new Client(server).connect(resumption());
    }

    /** Resumes this session on a new connection, as a gateway that has received all events up to a zxid. */
    Client move(long cursor) {
        JuteWriter frame = new JuteWriter(128);
        RelayConnect.Move move = new RelayConnect.Move(cursor, 1, 0, /* hasWatches= */ true, /* hasWrites= */ false);
        new RelayConnect(resumption(), RelayConnect.DEFAULT_HEARTBEAT_MILLIS, null, new byte[0], move).write(frame);
        return new Client(server).deliver(frame).await();
    }

    private ConnectRequest resumption() {
        return new ConnectRequest(
                0, 0, Server.SESSION_MILLIS_MAX, sessionId, server.passwords.password(sessionId), false, true);
    }

    private Client connect(ConnectRequest request) {
        JuteWriter writer = new JuteWriter(64);
        int frame = writer.beginFrame();
        request.writePayload(writer);
        writer.endFrame(frame);
        return deliver(writer).await();
    }

    // ---- requests

    /** Sends a request for each path without waiting for each response. */
    Client each(List<String> paths, OpCode code, Function<String, byte[]> body) {
        paths.forEach(path -> request(++lastXid, code, body.apply(path)));
        return await();
    }

    Client call(OpCode code, byte[] body) {
        return request(++lastXid, code, body).await();
    }

    Client create(List<String> paths, CreateMode mode) {
        return each(
                paths,
                RequestEncoder.createOperation(mode),
                path -> RequestEncoder.create(path, new byte[0], Acl.OPEN_UNSAFE, mode, TTL_MILLIS));
    }

    Client delete(List<String> paths) {
        return each(paths, OpCode.DELETE, path -> RequestEncoder.pathAndInt(path, -1));
    }

    Client watchData(List<String> paths) {
        return each(paths, OpCode.GET_DATA, path -> RequestEncoder.pathAndWatch(path, true));
    }

    Client watchChildren(List<String> paths) {
        return each(paths, OpCode.GET_CHILDREN, path -> RequestEncoder.pathAndWatch(path, true));
    }

    /** Registers the data watches of an earlier connection, in several requests like ZooKeeper's client. */
    Client setWatches(int xid, long seenZxid, List<String> paths) {
        int from = 0;
        do {
            JuteWriter body = new JuteWriter(64);
            body.writeLong(seenZxid);
            body.writeStrings(paths.subList(from, Math.min(paths.size(), from + WATCHES_PER_REQUEST)));
            body.writeStrings(List.of());
            body.writeStrings(List.of());
            request(xid, OpCode.SET_WATCHES, body.toByteArray()).await();
            from += WATCHES_PER_REQUEST;
        } while (from < paths.size());
        return this;
    }

    void closeSession() {
        call(OpCode.CLOSE_SESSION, new byte[0]);
    }

    void disconnect() {
        close();
        server.work();
    }

    private Client request(int xid, OpCode code, byte[] body) {
        JuteWriter writer = new JuteWriter(body.length + HEADER_BYTES);
        int frame = writer.beginFrame();
        writer.writeInt(xid);
        writer.writeInt(code.code());
        writer.writeRaw(body, 0, body.length);
        writer.endFrame(frame);
        deliver(writer);
        return outstanding < OUTSTANDING_MAX ? this : await();
    }

    private Client deliver(JuteWriter frame) {
        assertFalse(closed, "the connection is closed");
        outstanding++;
        ByteBuffer bytes = frame.toByteBuffer();
        do {
            paused = !receiver.received(bytes);
            if (paused) {
                server.work();
                assertFalse(paused, "the server does not read");
            }
        } while (bytes.hasRemaining());
        return this;
    }

    private Client await() {
        server.work();
        assertEquals(0, outstanding, "requests without a response");
        return this;
    }

    /** Returns the number of watch events that have arrived. */
    int events() {
        return events;
    }

    boolean isClosed() {
        return closed;
    }

    // ---- called by the server

    @Override
    public PeerFacts peer() {
        return new PeerFacts(ADDRESS, ADDRESS, List.of());
    }

    @Override
    public void send(ByteBuffer sent) {
        ByteBuffer bytes = sent.duplicate();
        while (bytes.hasRemaining()) {
            if (bodyBytesLeft > 0) {
                int skipped = Math.min(bodyBytesLeft, bytes.remaining());
                bytes.position(bytes.position() + skipped);
                bodyBytesLeft -= skipped;
            } else if (!header.put(bytes.get()).hasRemaining()) {
                headerReceived();
                header.clear();
            }
        }
    }

    private void headerReceived() {
        bodyBytesLeft = Integer.BYTES + header.getInt(0) - HEADER_BYTES;
        if (header.getInt(XID) == Xid.RELAY_NOTICE) {
            return;
        }
        if (sessionId == 0) {
            sessionId = header.getLong(SESSION_ID);
            outstanding--;
        } else if (header.getInt(XID) == Xid.NOTIFICATION) {
            events++;
        } else {
            assertEquals(0, header.getInt(ERROR), "the error code of a response");
            outstanding--;
        }
    }

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void resumeReading() {
        paused = false;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            server.execute(() -> {
                receiver.closed();
                server.endBatch();
            });
        }
    }
}
