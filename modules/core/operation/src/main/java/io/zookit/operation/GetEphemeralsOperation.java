package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The getEphemerals operation, which lists the caller's ephemeral znodes whose paths start with a prefix. */
final class GetEphemeralsOperation implements ReadOperation<NameRequest> {

    @Override
    public OpCode code() {
        return OpCode.GET_EPHEMERALS;
    }

    @Override
    public NameRequest decode(JuteReader body) {
        return NameRequest.read(body);
    }

    @Override
    public ErrorCode respond(NameRequest request, ReadContext context, JuteWriter response) {
        String requested = request.path();
        // A prefix that is empty or the root after trimming matches everything. Any other prefix is used untrimmed.
        String prefix = requested == null || isBlankOrRoot(requested.trim()) ? "" : requested;
        List<String> found = new ArrayList<>();
        for (String path : context.znodes().ephemerals(context.caller().sessionId())) {
            if (path.startsWith(prefix)) {
                found.add(path);
            }
        }
        response.writeStrings(found);
        return ErrorCode.OK;
    }

    @Override
    public long responseBytes(NameRequest request, ReadContext context) {
        long bytes = 0;
        for (String path : context.znodes().ephemerals(context.caller().sessionId())) {
            bytes += Integer.BYTES + path.getBytes(StandardCharsets.UTF_8).length;
        }
        return bytes;
    }

    private static boolean isBlankOrRoot(String trimmed) {
        return trimmed.isEmpty() || trimmed.equals(ZnodePath.ROOT);
    }
}
