package io.zookit.protocol.keeper;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;

/**
 * Deletes a znode if it exists, has the given version and has no children (opcode 505). If one of these conditions is
 * not met, the request succeeds without changing anything.
 */
record TryRemove(String path, int version) implements ExtendedWrite {

    static TryRemove decode(RequestReader request) {
        return new TryRemove(request.readString(), request.readInt());
    }

    @Override
    public ErrorCode execute(WriteView tree) {
        ErrorCode allowed = mayRemove(tree, path);
        ZnodeView node = tree.find(path);
        if (allowed != ErrorCode.OK || node == null) {
            return allowed;
        }
        Stat stat = node.stat();
        return stat.numChildren() == 0 && (version == -1 || version == stat.version())
                ? tree.delete(path)
                : ErrorCode.OK;
    }

    /**
     * Validates the path and, if the parent znode exists, checks that the client has DELETE permission on the parent.
     */
    static ErrorCode mayRemove(WriteView tree, String path) {
        if (ZnodePath.problem(path) != null || ZnodePath.isReserved(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ZnodeView parent = tree.find(ZnodePath.parent(path));
        return parent == null || (parent.allows(Permissions.DELETE) && tree.isAuthorized(path, Permissions.DELETE))
                ? ErrorCode.OK
                : ErrorCode.NO_AUTH;
    }

    @Override
    public boolean grows() {
        return false;
    }
}
