package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/**
 * Writes the response to a SASL step, which the AUTHENTICATE stage has already processed. A server without a SASL
 * scheme responds with no token and no error, and the client continues without SASL.
 */
final class SaslOperation implements ReadOperation<SaslToken> {
    @Override
    public OpCode code() {
        return OpCode.SASL;
    }

    @Override
    public SaslToken decode(JuteReader body) {
        body.readBuffer();
        return new SaslToken(null);
    }

    /** Returns 0, because the client protocol's SASL response carries no zxid. */
    @Override
    public long responseZxid(long appliedZxid) {
        return 0;
    }

    @Override
    public ErrorCode respond(SaslToken request, ReadContext context, JuteWriter response) {
        response.writeBuffer(request.token());
        return ErrorCode.OK;
    }
}
