package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.tree.Outcome;
import io.zookit.tree.PendingZnode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The setACL operation, which replaces the ACL of a znode. */
final class SetAclOperation implements WriteOperation<SetAclOperation.SetAcl> {
    /**
     * A setACL request.
     *
     * @param aversion the expected ACL version, or -1 for any
     */
    record SetAcl(@Nullable String path, List<Acl> acl, int aversion) implements AclRequest {}

    @Override
    public OpCode code() {
        return OpCode.SET_ACL;
    }

    @Override
    public SetAcl decode(JuteReader body) {
        return new SetAcl(body.readString(), body.readAcls(), body.readInt());
    }

    @Override
    public boolean isAuthorized(SetAcl request, AccessCheck check, List<Id> identities) {
        return check.isAuthorized(request.path(), Permissions.ADMIN, request.acl(), identities);
    }

    @Override
    public Txn prepare(SetAcl request, PrepareContext context) {
        String path = request.path();
        if (path == null || ZnodePath.problem(path) != null) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = context.check().complete(request.acl(), context.identities());
        if (acl == null) {
            return Rejection.of(ErrorCode.INVALID_ACL);
        }
        PendingZnode node = context.pending().find(path);
        if (node == null) {
            return Rejection.of(ErrorCode.NO_NODE);
        }
        if (!context.allows(path, node.acl(), Permissions.ADMIN, acl)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        if (!Version.matches(request.aversion(), node.aversion())) {
            return Rejection.of(ErrorCode.BAD_VERSION);
        }
        return new Txn.SetAcl(path, acl, Version.next(node.aversion()));
    }

    @Override
    public void writeResponse(Outcome outcome, JuteWriter response) {
        response.writeStat(Objects.requireNonNull(outcome.stat(), "a znode that was written has a stat"));
    }
}
