package io.zookit.differential;

import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One client connection to one server, with the requests and responses since its connect request. */
final class RecordedConnection implements AutoCloseable {
    private static final int HEADER_BYTES = 16;

    private final RawConnection connection;
    private final ReplyMask mask;
    private final ArrayDeque<PendingRequest> unanswered = new ArrayDeque<>();
    private int lastXid;
    private boolean open = true;

    /** A request that is in flight. */
    private record PendingRequest(int xid, int operation) {}

    /**
     * A connect response.
     *
     * @param sessionId 0 if the connection was refused
     */
    record Connected(int timeoutMillis, long sessionId, byte[] password, int bytes) {}

    RecordedConnection(InetSocketAddress server, ReplyMask mask) {
        connection = new RawConnection(server);
        this.mask = mask;
    }

    /** Returns whether no read has detected a close by the server. */
    boolean isOpen() {
        return open;
    }

    /** Sends a connect request. */
    void connect(byte[] request) {
        connection.sendFrame(request);
    }

    /**
     * Reads the connect response.
     *
     * @return {@code null} if the server closed the connection instead
     */
    @Nullable
    Connected connected() throws RawConnection.Silence {
        byte[] frame = connection.readFrame();
        if (frame == null) {
            open = false;
            return null;
        }
        JuteReader reader = JuteReader.of(frame);
        reader.readInt();
        int timeoutMillis = reader.readInt();
        long sessionId = reader.readLong();
        byte[] password = reader.readBuffer();
        return new Connected(timeoutMillis, sessionId, password == null ? new byte[0] : password, frame.length);
    }

    /** Sends a request. */
    void send(Step.Request request, long newestZxid) {
        int xid = request.xid() == Step.Request.NEXT_XID ? ++lastXid : request.xid();
        unanswered.add(new PendingRequest(xid, request.operation()));
        JuteWriter payload = new JuteWriter(request.body().length + 8);
        payload.writeInt(xid);
        payload.writeInt(request.operation());
        if (request.zxidsBack() == Step.Request.NO_ZXID) {
            payload.writeRaw(request.body(), 0, request.body().length);
        } else {
            payload.writeLong(newestZxid - request.zxidsBack());
            payload.writeRaw(request.body(), Long.BYTES, request.body().length - Long.BYTES);
        }
        connection.sendFrame(payload.toByteArray());
    }

    /** Sends bytes that are not a valid request. */
    void sendGarbage(byte[] bytes) {
        connection.send(bytes);
    }

    /** Sends a ping. Its response shows that the connection is open, and follows every earlier watch event. */
    void sendPing() {
        send(new Step.Request(0, Xid.PING, OpCode.PING.code(), new byte[0], Step.Request.NO_ZXID, "ping"), 0);
    }

    /** Reads until every request has its response or the server closes the connection. */
    List<ClientObservation> answers() {
        List<ClientObservation> seen = new ArrayList<>();
        while (open && !unanswered.isEmpty()) {
            seen.add(next());
        }
        return seen;
    }

    /** Reads one frame. */
    private ClientObservation next() {
        byte[] frame;
        try {
            frame = connection.readFrame();
        } catch (RawConnection.Silence silence) {
            unanswered.clear();
            return ClientObservation.silence();
        }
        if (frame == null) {
            open = false;
            unanswered.clear();
            return ClientObservation.closed();
        }
        JuteReader reader = JuteReader.of(frame);
        if (frame.length < HEADER_BYTES) {
            return new ClientObservation(ClientObservation.Kind.CONNECTED, 0, 0, 0, frame);
        }
        int xid = reader.readInt();
        long zxid = reader.readLong();
        int error = reader.readInt();
        byte[] body = new byte[reader.remaining()];
        System.arraycopy(frame, HEADER_BYTES, body, 0, body.length);
        PendingRequest pending = unanswered.element();
        if (xid == Xid.NOTIFICATION && pending.xid() != Xid.NOTIFICATION) {
            return new ClientObservation(ClientObservation.Kind.EVENT, xid, zxid, error, body);
        }
        unanswered.remove();
        return new ClientObservation(
                ClientObservation.Kind.REPLY,
                xid,
                zxid,
                error,
                error == 0 ? mask.masked(pending.operation(), body) : body);
    }

    @Override
    public void close() {
        open = false;
        connection.close();
    }
}
