package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.tree.Znode;
import io.zookit.watch.WatcherType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/**
 * The getChildren and getChildren2 operations, which list the names of a znode's children in no particular order. The
 * latter also returns the stat.
 */
final class GetChildrenOperation implements ReadOperation<PathRequest> {

    private final OpCode code;

    /**
     * Creates one variant of the operation.
     *
     * @param code GET_CHILDREN or GET_CHILDREN2
     */
    GetChildrenOperation(OpCode code) {
        this.code = code;
    }

    @Override
    public OpCode code() {
        return code;
    }

    @Override
    public PathRequest decode(JuteReader body) {
        return PathRequest.readWithWatch(body);
    }

    @Override
    public ErrorCode respond(PathRequest request, ReadContext context, JuteWriter response) {
        String path = request.path();
        Znode node = context.find(path);
        ErrorCode mayRead = context.mayRead(path, node);
        if (path == null || node == null || mayRead != ErrorCode.OK) {
            return mayRead;
        }
        ErrorCode watched = context.watch(request.watch(), path, WatcherType.CHILDREN);
        if (watched != ErrorCode.OK) {
            return watched;
        }
        if (context.znodes() == context.tree()) {
            response.writeEncodedVector(node.childCount(), context.childLists().names(node));
        } else {
            response.writeStrings(node.childNames());
        }
        if (code == OpCode.GET_CHILDREN2) {
            response.writeStat(node.stat());
        }
        return ErrorCode.OK;
    }

    @Override
    public long responseBytes(PathRequest request, ReadContext context) {
        Znode node = context.find(request.path());
        return node == null ? 0 : (long) Integer.BYTES * node.childCount() + node.childNameBytes();
    }

    @Override
    public long readableBytes(PathRequest request, ReadContext context) {
        boolean readable = context.mayRead(request.path(), context.find(request.path())) == ErrorCode.OK;
        return readable ? responseBytes(request, context) : 0;
    }
}
