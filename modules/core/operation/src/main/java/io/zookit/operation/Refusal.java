package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.function.Consumer;

/**
 * A placeholder for a request that is refused without being executed. It changes nothing and returns an error, in order
 * with the other responses of its connection.
 */
public final class Refusal implements ReadOperation<RequestBody> {
    private final OpCode code;
    private final ErrorCode error;
    private final Consumer<JuteWriter> body;
    private final boolean closes;

    /**
     * Creates a refusal with an error in the response header.
     *
     * @param code the opcode of the refused request
     * @param error the reason for the refusal
     */
    public Refusal(OpCode code, ErrorCode error) {
        this(code, error, response -> {}, false);
    }

    private Refusal(OpCode code, ErrorCode error, Consumer<JuteWriter> body, boolean closes) {
        this.code = code;
        this.error = error;
        this.body = body;
        this.closes = closes;
    }

    /** Returns a refusal for an operation that reports errors in the response body. */
    static Refusal inBody(OpCode code, Consumer<JuteWriter> body) {
        return new Refusal(code, ErrorCode.OK, body, false);
    }

    /** Returns a refusal with an error in the response header that also closes the connection. */
    public static Refusal andClose(OpCode code, ErrorCode error) {
        return new Refusal(code, error).andClose();
    }

    /** Returns a copy that also closes the connection, so that the client moves to another server. */
    public Refusal andClose() {
        return new Refusal(code, error, body, true);
    }

    @Override
    public boolean endsConnectionAfter(ErrorCode result) {
        return closes;
    }

    @Override
    public OpCode code() {
        return code;
    }

    @Override
    public RequestBody decode(JuteReader body) {
        return RequestBody.EMPTY;
    }

    @Override
    public ErrorCode respond(RequestBody request, ReadContext context, JuteWriter response) {
        body.accept(response);
        return error;
    }
}
