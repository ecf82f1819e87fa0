package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.watch.WatcherType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The checkWatches and removeWatches operations, which test for and remove a watch of the caller.
 *
 * @param code CHECK_WATCHES or REMOVE_WATCHES
 */
record WatchesOperation(OpCode code) implements ReadOperation<WatchesOperation.Watches> {

    /**
     * A checkWatches or removeWatches request.
     *
     * @param type the numeric code of a {@link WatcherType}
     */
    record Watches(@Nullable String path, int type) implements RequestBody {}

    @Override
    public Watches decode(JuteReader body) {
        return new Watches(body.readString(), body.readInt());
    }

    @Override
    public ErrorCode respond(Watches request, ReadContext context, JuteWriter response) {
        Optional<WatcherType> known = WatcherType.of(request.type());
        if (known.isEmpty()) {
            return ErrorCode.MARSHALLING_ERROR;
        }
        String path = request.path();
        if (path == null) {
            return ErrorCode.NO_WATCHER;
        }
        WatcherType type = known.get();
        boolean found = code == OpCode.CHECK_WATCHES
                ? context.watches().contains(path, context.caller(), type)
                : context.watches().remove(path, context.caller(), type);
        return found ? ErrorCode.OK : ErrorCode.NO_WATCHER;
    }
}
