package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.tree.Znode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/** The getAllChildrenNumber operation, which counts the descendants of a znode. */
final class GetAllChildrenNumberOperation implements ReadOperation<PathRequest> {
    @Override
    public OpCode code() {
        return OpCode.GET_ALL_CHILDREN_NUMBER;
    }

    @Override
    public PathRequest decode(JuteReader body) {
        return PathRequest.read(body);
    }

    @Override
    public ErrorCode respond(PathRequest request, ReadContext context, JuteWriter response) {
        String path = request.path();
        Znode node = context.find(path);
        ErrorCode mayRead = context.mayRead(path, node);
        if (path == null || node == null || mayRead != ErrorCode.OK) {
            return mayRead;
        }
        // As in ZooKeeper, the empty path acts as the parent of the root, so the root is counted too.
        response.writeInt(
                path.isEmpty()
                        ? context.znodes().descendantCount(ZnodePath.ROOT) + 1
                        : context.znodes().descendantCount(path));
        return ErrorCode.OK;
    }
}
