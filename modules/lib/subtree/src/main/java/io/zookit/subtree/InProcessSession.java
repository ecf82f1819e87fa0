package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A session with the server in this process. It sends no pings, so the server expires it when it is idle.
 *
 * <p>Thread-safe. Responses arrive in request order.
 */
final class InProcessSession implements ByteReceiver, AutoCloseable {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int PASSWORD_BYTES = 16;
    private static final int LENGTH_BYTES = 4;
    private static final int INITIAL_BUFFER_BYTES = 64;
    /** Responses up to this size, such as errors and stats, do not count against a request's memory budget. */
    private static final int SMALL_FRAME_BYTES = 128;
    /** The pseudo-xid of the connect response, which has no header. */
    private static final int CONNECT_XID = 0;

    // All guarded by this.
    private final Deque<Call> calls = new ArrayDeque<>();
    private @Nullable Connection server;
    private int lastXid;
    private @Nullable String endReason;

    private final Runnable onEnd;

    /** The bytes of the current response that have not arrived yet. Used only by the transport's thread. */
    private int remainingFrameBytes;

    /** The bytes that have arrived, or {@code null} if the response is discarded. Used only by the transport's thread. */
    private @Nullable ResponseBytes partial;

    /** An outstanding request. */
    private record Call(int xid, LongPredicate budget, CompletableFuture<Response> response) {}

    private InProcessSession(Runnable onEnd) {
        this.onEnd = onEnd;
    }

    /**
     * Opens a session.
     *
     * @param peer the client's address and certificates
     * @param onEnd called when the session ends; must not block
     * @param credentials the credentials for the scheme, or {@code null} for an anonymous client
     * @throws ServerBusyException if the server is not accepting clients
     */
    static InProcessSession open(
            WatchedServer server, PeerFacts peer, Runnable onEnd, String scheme, byte @Nullable [] credentials) {
        InProcessSession session = new InProcessSession(onEnd);
        session.begin(server.connect(peer, session), scheme, credentials);
        return session;
    }

    private synchronized void begin(Connection connection, String scheme, byte @Nullable [] credentials) {
        server = connection;
        JuteWriter request = new JuteWriter(INITIAL_BUFFER_BYTES);
        int frame = request.beginFrame();
        // A drained member accepts only administrative sessions.
        request.writeInt(ControlRequest.ADMINISTRATIVE);
        request.writeLong(0); // lastZxidSeen
        request.writeInt(TIMEOUT_MILLIS);
        request.writeLong(0); // sessionId
        request.writeBuffer(new byte[PASSWORD_BYTES]);
        // Accept read-only mode, so that reads work on a server that allows them without a quorum.
        request.writeBoolean(true);
        request.endFrame(frame);
        calls.add(new Call(CONNECT_XID, length -> false, new CompletableFuture<>()));
        connection.send(request.toByteBuffer());
        if (credentials != null) {
            JuteWriter body = new JuteWriter(INITIAL_BUFFER_BYTES);
            body.writeInt(0);
            body.writeString(scheme);
            body.writeBuffer(credentials);
            // If the credentials are rejected, the session ends.
            CompletableFuture<Response> _ =
                    sendRequest(Xid.AUTH, OpCode.AUTH.code(), body.toByteArray(), length -> false);
        }
    }

    /**
     * Sends a request. The future fails with a {@link ServerBusyException} if the session ends first.
     *
     * @param budget receives the length of the response, and returns whether there is memory for it
     */
    synchronized CompletableFuture<Response> sendRequest(int opcode, byte[] body, LongPredicate budget) {
        lastXid = lastXid == Integer.MAX_VALUE ? 1 : lastXid + 1;
        return sendRequest(lastXid, opcode, body, budget);
    }

    private synchronized CompletableFuture<Response> sendRequest(
            int xid, int opcode, byte[] body, LongPredicate budget) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        Connection connection = server;
        if (endReason != null || connection == null) {
            response.completeExceptionally(
                    new ServerBusyException("the server closed the connection; it may have no quorum"));
            return response;
        }
        JuteWriter request = new JuteWriter(INITIAL_BUFFER_BYTES + body.length);
        int frame = request.beginFrame();
        request.writeInt(xid);
        request.writeInt(opcode);
        request.writeRaw(body, 0, body.length);
        request.endFrame(frame);
        calls.add(new Call(xid, budget, response));
        connection.send(request.toByteBuffer());
        return response;
    }

    /** Returns whether the session has ended. */
    synchronized boolean isOver() {
        return endReason != null;
    }

    @Override
    public boolean received(ByteBuffer bytes) {
        for (continueFrame(bytes); bytes.remaining() >= LENGTH_BYTES; continueFrame(bytes)) {
            remainingFrameBytes = bytes.getInt();
            if (remainingFrameBytes <= SMALL_FRAME_BYTES || oldest().budget().test(remainingFrameBytes)) {
                partial = new ResponseBytes();
            } else {
                removeOldest().response().complete(new Response(Response.TOO_LARGE, 0, new ResponseBytes()));
            }
        }
        return true;
    }

    /** Consumes what has arrived of the current response, so that the transport need not keep a second copy. */
    private void continueFrame(ByteBuffer bytes) {
        ResponseBytes frame = partial;
        int length = Math.min(remainingFrameBytes, bytes.remaining());
        ByteBuffer part = bytes.slice(bytes.position(), length);
        bytes.position(bytes.position() + length);
        remainingFrameBytes -= length;
        if (frame != null) {
            frame.append(part);
            if (remainingFrameBytes == 0) {
                partial = null;
                completeCall(removeOldest(), frame);
            }
        }
    }

    private synchronized Call oldest() {
        return calls.element();
    }

    private void completeCall(Call call, ResponseBytes frame) {
        int xid = frame.readInt();
        if (call.xid() == CONNECT_XID) {
            // The protocol version is followed by the timeout, which is 0 if no session was created.
            if (frame.readInt() == 0) {
                end("the server refused to open a session");
            }
            return;
        }
        if (xid != call.xid()) {
            throw new IllegalStateException("expected the response to request " + call.xid() + ", but received " + xid);
        }
        long zxid = frame.readLong();
        int error = frame.readInt();
        if (xid == Xid.AUTH && error != ErrorCode.OK.code()) {
            end("the server rejected the credentials");
        }
        call.response().complete(new Response(error, zxid, frame));
    }

    private synchronized Call removeOldest() {
        return calls.remove();
    }

    private synchronized void end(String reason) {
        endReason = endReason == null ? reason : endReason;
    }

    @Override
    public void closed() {
        end("the server closed the connection; it may have no quorum");
        onEnd.run();
        for (Call call = pollOldest(); call != null; call = pollOldest()) {
            call.response().completeExceptionally(new ServerBusyException(reason()));
        }
    }

    private synchronized @Nullable Call pollOldest() {
        return calls.poll();
    }

    private synchronized String reason() {
        return String.valueOf(endReason);
    }

    /** Ends the session. The server then closes the connection. */
    @Override
    public void close() {
        CompletableFuture<Response> _ = sendRequest(OpCode.CLOSE_SESSION.code(), new byte[0], length -> false);
    }
}
