package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.tree.PendingZnode;
import io.zookit.wire.JuteReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The delete operation, which deletes a znode that has no children. */
final class DeleteOperation implements WriteOperation<DeleteOperation.Delete> {
    /**
     * A delete request.
     *
     * @param version the expected version, or -1 for any
     */
    record Delete(@Nullable String path, int version) implements RequestBody {}

    @Override
    public OpCode code() {
        return OpCode.DELETE;
    }

    @Override
    public Delete decode(JuteReader body) {
        return new Delete(body.readString(), body.readInt());
    }

    @Override
    public boolean isAuthorized(Delete request, AccessCheck check, List<Id> identities) {
        return check.isAuthorized(request.path(), Permissions.DELETE, identities);
    }

    @Override
    public Txn prepare(Delete request, PrepareContext context) {
        String path = request.path();
        if (path == null) {
            return Rejection.of(ErrorCode.MARSHALLING_ERROR);
        }
        if (path.lastIndexOf('/') < 0 || path.indexOf('\0') >= 0 || ZnodePath.isReserved(path)) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        PendingZnode parent = context.pending().findParent(path);
        if (parent == null) {
            return Rejection.of(ErrorCode.NO_NODE);
        }
        if (!context.allows(path, parent.acl(), Permissions.DELETE)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        PendingZnode node = context.pending().find(path);
        if (node == null) {
            return Rejection.of(ErrorCode.NO_NODE);
        }
        if (!Version.matches(request.version(), node.version())) {
            return Rejection.of(ErrorCode.BAD_VERSION);
        }
        return node.childCount() > 0 ? Rejection.of(ErrorCode.NOT_EMPTY) : new Txn.Delete(OpCode.DELETE, path);
    }

    @Override
    public boolean grows(Delete request) {
        return false;
    }
}
