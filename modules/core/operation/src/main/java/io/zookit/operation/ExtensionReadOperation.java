package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ReadView;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.ZnodeView;
import io.zookit.tree.Znode;
import io.zookit.watch.WatcherType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves a read operation that a protocol extension defines. The pipeline treats the operation as a multiRead, so the
 * multiRead limits on response size apply.
 */
record ExtensionReadOperation(int opcode, Function<RequestReader, ExtendedRead> decoder, ExtensionCalls calls)
        implements ReadOperation<ExtensionReadOperation.Read> {

    /** A decoded read. */
    record Read(ExtendedRead read, String path, int resultType, ResponseSize size) implements RequestBody {}

    @Override
    public OpCode code() {
        return OpCode.MULTI_READ;
    }

    @Override
    public int number() {
        return opcode;
    }

    @Override
    public Read decode(JuteReader body) {
        return calls.decode(
                body,
                decoder.andThen(read -> new Read(read, read.path(), read.resultType(opcode), new ResponseSize())));
    }

    @Override
    public ErrorCode respond(Read request, ReadContext context, JuteWriter response) {
        responseBytes(request, context);
        return request.size().withinLimit(context, work -> serve(request, context, work, response));
    }

    @Override
    public long responseBytes(Read request, ReadContext context) {
        return request.size().bytes(context, work -> measure(request, context, work));
    }

    ErrorCode serve(Read request, ReadContext context, ExtensionWork work, JuteWriter response) {
        return calls.execute(
                () -> request.read().execute(new View(context, work, true), new ExtensionResponse(response)));
    }

    /** Runs a read without side effects, and returns the size of its response. */
    long measure(Read request, ReadContext context, ExtensionWork work) {
        ExtensionResponse response = new ExtensionResponse(null);
        calls.execute(() -> request.read().execute(new View(context, work, false), response));
        return response.bytes();
    }

    private record View(ReadContext context, ExtensionWork work, boolean setsWatches) implements ReadView {

        @Override
        public @Nullable ZnodeView find(String path) {
            work.spend(1, path.length());
            Znode node = context.znodes().find(path);
            return node == null
                    ? null
                    : new ExtensionZnode(
                            path, node, context.check(), context.caller().identities(), work, () -> {
                                work.list(node.childCount(), node.childNameBytes());
                                return node.childNames();
                            });
        }

        @Override
        public ErrorCode watchChildren(String path) {
            return context.watch(setsWatches, path, WatcherType.CHILDREN);
        }
    }
}
