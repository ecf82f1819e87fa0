package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/**
 * The sync operation. It responds after all previously proposed transactions have been applied, so that a subsequent
 * read sees them. The pipeline does the waiting; the response only echoes the path.
 */
final class SyncOperation implements ReadOperation<NameRequest> {
    @Override
    public OpCode code() {
        return OpCode.SYNC;
    }

    @Override
    public NameRequest decode(JuteReader body) {
        return NameRequest.read(body);
    }

    @Override
    public boolean needsLeader() {
        return true;
    }

    @Override
    public ErrorCode respond(NameRequest request, ReadContext context, JuteWriter response) {
        response.writeString(request.path());
        return ErrorCode.OK;
    }
}
