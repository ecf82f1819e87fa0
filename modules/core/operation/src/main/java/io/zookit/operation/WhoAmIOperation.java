package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.List;

/** The whoAmI operation, which returns the caller's identities without their secrets. */
final class WhoAmIOperation implements ReadOperation<RequestBody> {
    @Override
    public OpCode code() {
        return OpCode.WHO_AM_I;
    }

    @Override
    public RequestBody decode(JuteReader body) {
        return RequestBody.EMPTY;
    }

    @Override
    public ErrorCode respond(RequestBody request, ReadContext context, JuteWriter response) {
        List<Id> identities = context.caller().identities();
        response.writeInt(identities.size());
        for (Id identity : identities) {
            response.writeString(identity.scheme());
            response.writeString(context.access().userName(identity));
        }
        return ErrorCode.OK;
    }
}
