package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.tree.Znode;
import io.zookit.watch.WatcherType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/**
 * The getData operation, which returns the data and stat of a znode.
 *
 * @param extensions supplies the data of the paths by which clients discover extensions
 */
record GetDataOperation(Extensions extensions) implements ReadOperation<PathRequest> {

    @Override
    public OpCode code() {
        return OpCode.GET_DATA;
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
            return path != null && node == null ? extensions.announce(path, context.caller(), response) : mayRead;
        }
        ErrorCode watched = context.watch(request.watch(), path, WatcherType.DATA);
        if (watched != ErrorCode.OK) {
            return watched;
        }
        if (node.dataLength() < 0) {
            response.writeBuffer(null);
        } else if (node.isContentUnchanging()) {
            response.writeUnchanging(node.content(), node.dataOffset(), node.dataLength());
        } else {
            response.writeBuffer(node.content(), node.dataOffset(), node.dataLength());
        }
        response.writeStat(node.stat());
        return ErrorCode.OK;
    }

    @Override
    public long responseBytes(PathRequest request, ReadContext context) {
        Znode node = context.find(request.path());
        return node == null ? 0 : node.dataLength();
    }
}
