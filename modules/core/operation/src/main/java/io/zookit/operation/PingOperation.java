package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/** The ping operation, which keeps a session alive. */
final class PingOperation implements ReadOperation<RequestBody> {
    @Override
    public OpCode code() {
        return OpCode.PING;
    }

    @Override
    public RequestBody decode(JuteReader body) {
        return RequestBody.EMPTY;
    }

    @Override
    public ErrorCode respond(RequestBody request, ReadContext context, JuteWriter response) {
        return ErrorCode.OK;
    }
}
