package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that produces a transaction.
 *
 * <p>A large request that keeps its raw bytes for forwarding has no znode data in its {@link #body} until it is prepared. A
 * learner thus copies and holds that data once instead of twice.
 *
 * @param <B> the type of the body
 */
public final class WriteRequest<B extends RequestBody> extends Request {
    private static final int DEFERRED_BYTES_MIN = 16 << 10;

    /** A multi may consist of many short parts, which the leader would decode twice. */
    private static final int DEFERRED_MULTI_BYTES_MIN = 1 << 20;

    private final WriteOperation<B> operation;
    private @Nullable B body;

    WriteRequest(
            WriteOperation<B> operation,
            @Nullable B body,
            int xid,
            long receivedNanos,
            int frameBytes,
            byte @Nullable [] undecoded) {
        super(xid, receivedNanos, frameBytes, undecoded);
        this.operation = operation;
        this.body = body;
    }

    static boolean defersData(OpCode code, byte @Nullable [] undecoded) {
        return undecoded != null
                && undecoded.length >= (code == OpCode.MULTI ? DEFERRED_MULTI_BYTES_MIN : DEFERRED_BYTES_MIN);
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
        return true;
    }

    /** Validates the request and returns its transaction, with {@link WriteOperation#prepare}. See {@link SetDataOperation} for an example. */
    public Txn prepare(PrepareContext context) {
        byte[] raw = undecoded();
        if (raw != null && defersData(code(), raw)) {
            body = body(operation, JuteReader.of(raw));
        }
        return body == null ? Rejection.of(ErrorCode.MARSHALLING_ERROR) : operation.prepare(body, context);
    }

    /** Returns the result of {@link WriteOperation#denial}. A malformed request fails later. */
    public @Nullable Refusal denial(AccessCheck check, List<Id> identities) {
        return body == null ? null : operation.denial(body, check, identities);
    }

    /** Returns whether the request may increase the amount of data. */
    public boolean grows() {
        return body != null && operation.grows(body);
    }

    /** Returns whether the request creates an ephemeral znode, which requires its session to be global. */
    public boolean makesEphemeral() {
        return body != null && operation.makesEphemeral(body);
    }

    /** Returns a replacement for this request that refuses the creation of its ephemeral znode. */
    public Request refusedFor(ErrorCode reason) {
        return body == null ? refused(reason) : refused(operation.refusal(body, reason));
    }

    /** Returns the refusal for this request for a reason that concerns all its parts. */
    public Refusal wholeRefusal(ErrorCode reason) {
        return body == null ? new Refusal(code(), reason) : operation.wholeRefusal(body, reason);
    }

    /** Returns the refusal for this request if it is not allowed to {@linkplain #grows add data}. */
    public Refusal growthRefusal(ErrorCode reason) {
        return body == null ? new Refusal(code(), reason) : operation.growthRefusal(body, reason);
    }

    /** Writes the response body with {@link WriteOperation#writeResponse(RequestBody, Txn, Outcome, JuteWriter)}. */
    public void writeResponse(Txn txn, Outcome outcome, JuteWriter response) {
        if (body != null) {
            operation.writeResponse(body, txn, outcome, response);
        }
    }

    /** Returns the result of {@link WriteOperation#finish}. */
    public Txn finish(Txn txn) {
        return operation.finish(txn);
    }

    @Override
    public int number() {
        return operation.number();
    }
}
