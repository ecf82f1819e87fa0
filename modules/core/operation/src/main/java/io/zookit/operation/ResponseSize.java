package io.zookit.operation;

import io.zookit.model.ErrorCode;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Caches the response size of a read that uses a protocol extension. The size is measured again after the tree changes.
 * Used only by the state thread.
 */
final class ResponseSize {

    private long zxid = Long.MIN_VALUE;
    private long bytes;
    private boolean exceeded;

    /** Returns the size of the response, or 0 if the request exceeds the work limit. */
    long bytes(ReadContext context, ToLongFunction<ExtensionWork> measure) {
        if (zxid != context.tree().lastZxid()) {
            zxid = context.tree().lastZxid();
            try {
                bytes = measure.applyAsLong(ExtensionWork.forRead(context.tree()));
                exceeded = false;
            } catch (ExtensionWork.Exceeded tooMuch) {
                bytes = 0;
                exceeded = true;
            }
        }
        return bytes;
    }

    /** Serves a request that has just been measured, or refuses it if it exceeds the work limit. */
    ErrorCode withinLimit(ReadContext context, Function<ExtensionWork, ErrorCode> serve) {
        if (exceeded) {
            return ExtensionWork.refuse(context.limits(), context.caller().sessionId());
        }
        try {
            return serve.apply(ExtensionWork.forRead(context.tree()));
        } catch (ExtensionWork.Exceeded tooMuch) {
            return ExtensionWork.refuse(context.limits(), context.caller().sessionId());
        }
    }
}
