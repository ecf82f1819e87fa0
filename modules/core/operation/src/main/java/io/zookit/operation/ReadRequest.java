package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteWriter;
import org.jspecify.annotations.Nullable;

/**
 * A request that is served without a transaction.
 *
 * @param <B> the type of the body
 */
public final class ReadRequest<B extends RequestBody> extends Request {
    private final ReadOperation<B> operation;
    private final @Nullable B body;

    ReadRequest(
            ReadOperation<B> operation,
            @Nullable B body,
            int xid,
            long receivedNanos,
            int frameBytes,
            byte @Nullable [] undecoded) {
        super(xid, receivedNanos, frameBytes, undecoded);
        this.operation = operation;
        this.body = body;
    }

    @Override
    public OpCode code() {
        return operation.code();
    }

    @Override
    public @Nullable RequestBody body() {
        return body;
    }

    @Override
    public boolean needsLeader() {
        return operation.needsLeader();
    }

    /** Serves the request with {@link ReadOperation#respond}. */
    public ErrorCode respond(ReadContext context, JuteWriter response) {
        return body == null ? ErrorCode.MARSHALLING_ERROR : operation.respond(body, context, response);
    }

    /** Returns the approximate size that the response would have now, or 0 if it is always small. */
    public long responseBytes(ReadContext context) {
        return body == null ? 0 : operation.responseBytes(body, context);
    }

    /** Returns the result of {@link ReadOperation#readableBytes}. */
    public long readableBytes(ReadContext context) {
        return body == null ? 0 : operation.readableBytes(body, context);
    }

    /**
     * Returns the zxid for the response header.
     *
     * @param appliedZxid the zxid of the last applied transaction
     */
    public long responseZxid(long appliedZxid) {
        return operation.responseZxid(appliedZxid);
    }

    /** Returns whether the connection is closed after a response with the given result. */
    public boolean endsConnectionAfter(ErrorCode result) {
        return operation.endsConnectionAfter(result);
    }
}
