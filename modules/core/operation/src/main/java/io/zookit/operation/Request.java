package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A decoded client request. It holds the operation, the request body and details of the request's arrival until the
 * response is sent.
 */
public abstract sealed class Request permits ReadRequest, WriteRequest {
    private final int xid;
    private final long receivedNanos;
    private final int frameBytes;
    private final byte @Nullable [] undecoded;
    private int heapBytes;
    private int queuedMillis;

    /**
     * Creates a request.
     *
     * @param undecoded the raw body, if the request is forwarded to the leader
     */
    Request(int xid, long receivedNanos, int frameBytes, byte @Nullable [] undecoded) {
        this.xid = xid;
        this.receivedNanos = receivedNanos;
        this.frameBytes = frameBytes;
        this.heapBytes = frameBytes;
        this.undecoded = undecoded;
    }

    /**
     * Decodes a request.
     *
     * @param xid the client's request ID
     * @param bytes the body, positioned after the request header
     * @param receivedNanos the time at which the request was read
     * @param forwarded whether the request may be forwarded to the leader, which needs the raw bytes
     */
    public static Request decode(
            Operation<?> operation, int xid, ByteBuffer bytes, long receivedNanos, boolean forwarded) {
        Request request = operation instanceof WriteOperation<?> write
                ? write(write, xid, bytes, receivedNanos, forwarded)
                : read((ReadOperation<?>) operation, xid, bytes, receivedNanos, forwarded);
        RequestBody body = request.body();
        if (body != null) {
            request.heapBytes = (int) Math.min(Integer.MAX_VALUE / 2, request.frameBytes + body.objectBytes());
        }
        return request;
    }

    private static <B extends RequestBody> Request read(
            ReadOperation<B> operation, int xid, ByteBuffer bytes, long receivedNanos, boolean forwarded) {
        int length = bytes.remaining();
        byte[] undecoded = forwarded && operation.code() == OpCode.SYNC ? copy(bytes) : null;
        int number = operation.code() == OpCode.PING ? Xid.PING : xid;
        return new ReadRequest<>(
                operation, body(operation, new JuteReader(bytes)), number, receivedNanos, length, undecoded);
    }

    private static <B extends RequestBody> Request write(
            WriteOperation<B> operation, int xid, ByteBuffer bytes, long receivedNanos, boolean forwarded) {
        int length = bytes.remaining();
        byte[] undecoded = forwarded ? copy(bytes) : null;
        JuteReader reader = WriteRequest.defersData(operation.code(), undecoded)
                ? JuteReader.skippingData(bytes)
                : new JuteReader(bytes);
        return new WriteRequest<>(operation, body(operation, reader), xid, receivedNanos, length, undecoded);
    }

    static <B extends RequestBody> @Nullable B body(Operation<B> operation, JuteReader reader) {
        try {
            return operation.decode(reader);
        } catch (WireFormatException malformed) {
            return null;
        }
    }

    private static byte[] copy(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        return copy;
    }

    /** Returns a request for an unsupported opcode. */
    public static Request unknown(int xid, long receivedNanos) {
        return new ReadRequest<>(UnknownOperation.INSTANCE, RequestBody.EMPTY, xid, receivedNanos, 0, null);
    }

    /**
     * Returns a request for a SASL step that the AUTHENTICATE stage has already processed. Only the response remains to
     * be sent, in request order.
     *
     * @param token the token to send to the client
     */
    public static Request sasl(int xid, byte @Nullable [] token, long receivedNanos) {
        return new ReadRequest<>(new SaslOperation(), new SaslToken(token), xid, receivedNanos, 0, null);
    }

    /** Returns a replacement for this request that responds with the given refusal. */
    public final Request refused(Refusal refusal) {
        Request replacement = new ReadRequest<>(refusal, RequestBody.EMPTY, xid, receivedNanos, frameBytes, null);
        replacement.heapBytes = heapBytes;
        return replacement;
    }

    /** Returns a replacement for this request that responds with the given error. */
    public final Request refused(ErrorCode error) {
        return refused(new Refusal(code(), error));
    }

    /** Returns the opcode. */
    public abstract OpCode code();

    /** Returns the opcode with which the request is forwarded to the leader. */
    public int number() {
        return code().code();
    }

    /** Returns the decoded body, or {@code null} if the body was malformed. */
    public abstract @Nullable RequestBody body();

    /** Returns whether the request can be served only by a standalone server or by an ensemble that has a leader. */
    public abstract boolean needsLeader();

    /** Returns the request ID that the client assigned. */
    public final int xid() {
        return xid;
    }

    /** Returns the time at which the request was read, on the monotonic clock. */
    public final long receivedNanos() {
        return receivedNanos;
    }

    /** Returns the encoded size of the body. */
    public final int frameBytes() {
        return frameBytes;
    }

    /**
     * Returns the memory that is charged for the request: the encoded size, {@link RequestBody#objectBytes}, and what has
     * been added with {@link #addHeapBytes}.
     */
    public final int heapBytes() {
        return heapBytes;
    }

    /** Adds memory that the server needs to process the request. Call before the request is charged. */
    public final void addHeapBytes(long more) {
        heapBytes = (int) Math.min(Integer.MAX_VALUE, heapBytes + more);
    }

    /** Returns whether the request concerns at most one znode, so that its cost does not depend on the size of the tree. */
    public final boolean isSimple() {
        OpCode code = code();
        return code == OpCode.GET_DATA || code == OpCode.SET_DATA || code == OpCode.EXISTS || code == OpCode.PING;
    }

    /** Returns the raw body if the request is to be forwarded to the leader, and {@code null} otherwise. */
    public final byte @Nullable [] undecoded() {
        return undecoded;
    }

    /** Records when the request leaves its connection's queue, on the monotonic clock. */
    public final void started(long nowNanos) {
        queuedMillis = (int) Math.max(0, (nowNanos - receivedNanos) / 1_000_000);
    }

    /** Returns how long the request waited until it was {@link #started}. */
    public final int queuedMillis() {
        return queuedMillis;
    }
}
