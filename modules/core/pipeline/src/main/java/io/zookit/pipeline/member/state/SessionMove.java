package io.zookit.pipeline.member.state;

import io.zookit.spi.consensus.ForwardedRequest;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A request that the leader log the move of a session to a new connection. {@link MoveRecords} describes the resulting transaction.
 *
 * @param token identifies the connect request, and becomes the cxid of the transaction
 * @param timeoutMillis the timeout that the new connection has negotiated
 * @param cursor for a conditional move, the zxid after which the session must have had no newer connection
 */
public record SessionMove(long sessionId, int token, int timeoutMillis, OptionalLong cursor) {
    /** The operation code with which a learner forwards a move. No client can send it. */
    public static final int OP_CODE = 1001;

    /** Creates an unconditional move. */
    public SessionMove(long sessionId, int token, int timeoutMillis) {
        this(sessionId, token, timeoutMillis, OptionalLong.empty());
    }

    /** Returns the request that a learner forwards. Its body is the timeout, followed by the cursor if there is one. */
    public ForwardedRequest encode() {
        ByteBuffer body = ByteBuffer.allocate(Integer.BYTES + (cursor.isPresent() ? Long.BYTES : 0));
        body.putInt(timeoutMillis);
        cursor.ifPresent(body::putLong);
        return new ForwardedRequest(sessionId, token, OP_CODE, body.array(), null);
    }

    /** Decodes a request with {@link #OP_CODE}. Returns empty if its body has an unknown length. */
    public static Optional<SessionMove> decode(ForwardedRequest request) {
        ByteBuffer body = ByteBuffer.wrap(request.body());
        boolean conditional = body.remaining() == Integer.BYTES + Long.BYTES;
        if (!conditional && body.remaining() != Integer.BYTES) {
            return Optional.empty();
        }
        int timeoutMillis = body.getInt();
        OptionalLong cursor = conditional ? OptionalLong.of(body.getLong()) : OptionalLong.empty();
        return Optional.of(new SessionMove(request.sessionId(), request.cxid(), timeoutMillis, cursor));
    }
}
