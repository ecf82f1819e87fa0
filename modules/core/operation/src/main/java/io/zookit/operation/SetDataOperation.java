package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.tree.Outcome;
import io.zookit.tree.PendingZnode;
import io.zookit.tree.QuotaValues;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The setData operation, which replaces the data of a znode. */
final class SetDataOperation implements WriteOperation<SetDataOperation.SetData> {
    /**
     * A setData request.
     *
     * @param version the expected version, or -1 for any
     */
    record SetData(@Nullable String path, byte @Nullable [] data, int version) implements RequestBody {}

    @Override
    public OpCode code() {
        return OpCode.SET_DATA;
    }

    @Override
    public SetData decode(JuteReader body) {
        return new SetData(body.readString(), body.readData(), body.readInt());
    }

    @Override
    public boolean isAuthorized(SetData request, AccessCheck check, List<Id> identities) {
        return check.isAuthorized(request.path(), Permissions.WRITE, identities);
    }

    @Override
    public Txn prepare(SetData request, PrepareContext context) {
        String path = request.path();
        if (path == null || ZnodePath.problem(path) != null) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        PendingZnode node = context.pending().find(path);
        if (node == null) {
            return Rejection.of(ErrorCode.NO_NODE);
        }
        if (!context.allows(path, node.acl(), Permissions.WRITE)) {
            return Rejection.of(ErrorCode.NO_AUTH);
        }
        byte[] data = request.data();
        if (!QuotaValues.allows(path, data)) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS);
        }
        long bytesAdded = (long) (data == null ? 0 : data.length) - Math.max(0, node.dataLength());
        ErrorCode byQuota = context.limits().quota(context.pending(), path, 0, bytesAdded);
        if (byQuota != ErrorCode.OK) {
            return Rejection.of(byQuota);
        }
        if (!Version.matches(request.version(), node.version())) {
            return Rejection.of(ErrorCode.BAD_VERSION);
        }
        return new Txn.SetData(OpCode.SET_DATA, path, data, Version.next(node.version()));
    }

    @Override
    public void writeResponse(Outcome outcome, JuteWriter response) {
        response.writeStat(Objects.requireNonNull(outcome.stat(), "a znode that was written has a stat"));
    }
}
