package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/** Handles every unsupported opcode: responds with UNIMPLEMENTED and closes the connection. */
enum UnknownOperation implements ReadOperation<RequestBody> {
    INSTANCE;

    private static final long ZXID = -1;

    @Override
    public OpCode code() {
        return OpCode.ERROR;
    }

    @Override
    public RequestBody decode(JuteReader body) {
        return RequestBody.EMPTY;
    }

    @Override
    public ErrorCode respond(RequestBody request, ReadContext context, JuteWriter response) {
        return ErrorCode.UNIMPLEMENTED;
    }

    @Override
    public long responseZxid(long appliedZxid) {
        return ZXID;
    }

    @Override
    public boolean endsConnectionAfter(ErrorCode result) {
        return true;
    }
}
