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

/**
 * The check operation, which makes a multi conditional on a znode's version. It is valid only within a multi; on its
 * own it is an unknown operation.
 */
final class CheckOperation implements WriteOperation<CheckOperation.CheckVersion> {
    /**
     * A check request.
     *
     * @param version the expected version, or -1 for any
     */
    record CheckVersion(@Nullable String path, int version) implements RequestBody {}

    @Override
    public OpCode code() {
        return OpCode.CHECK;
    }

    @Override
    public CheckVersion decode(JuteReader body) {
        return new CheckVersion(body.readString(), body.readInt());
    }

    @Override
    public boolean isAuthorized(CheckVersion request, AccessCheck check, List<Id> identities) {
        return check.isAuthorized(request.path(), Permissions.READ, identities);
    }

    @Override
    public Txn prepare(CheckVersion request, PrepareContext context) {
        String path = request.path();
        if (path == null || ZnodePath.problem(path) != null) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        PendingZnode node = context.pending().find(path);
        if (node == null) {
            return Rejection.of(ErrorCode.NO_NODE);
        }
        if (!context.allows(path, node.acl(), Permissions.READ)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        if (!Version.matches(request.version(), node.version())) {
            return Rejection.of(ErrorCode.BAD_VERSION);
        }
        return new Txn.Check(path, node.version() + 1);
    }

    @Override
    public boolean grows(CheckVersion request) {
        return false;
    }
}
