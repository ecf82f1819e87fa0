package io.zookit.protocol.keeper;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.ResponseWriter;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates a znode unless it exists (opcode 502).
 *
 * @param mode the create mode, or {@code null} if the flags are invalid
 */
record CreateIfNotExists(
        String path,
        byte @Nullable [] data,
        List<Acl> acl,
        @Nullable CreateMode mode) implements ExtendedWrite {

    static CreateIfNotExists decode(RequestReader request) {
        return new CreateIfNotExists(
                request.readString(), request.readBuffer(), request.readAcls(), CreateMode.ofFlag(request.readInt()));
    }

    @Override
    public ErrorCode execute(WriteView tree) {
        if (mode == null || ZnodePath.problem(path) != null) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ZnodeView parent = tree.find(ZnodePath.parent(path));
        if (parent == null) {
            return ErrorCode.NO_NODE;
        }
        if (!mode.isSequential() && tree.find(path) != null) {
            // ClickHouse sends this operation for every ancestor of its path, also those that it may not create.
            return ErrorCode.OK;
        }
        if (!parent.allows(Permissions.CREATE) || !tree.isAuthorized(path, Permissions.CREATE)) {
            return ErrorCode.NO_AUTH;
        }
        if (parent.stat().ephemeralOwner() != 0) {
            return ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;
        }
        if (mode.isSequential()) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        return tree.create(path, data, acl, mode);
    }

    @Override
    public void respond(ResponseWriter response) {
        response.writeString(path);
    }

    @Override
    public boolean createsEphemeral() {
        return mode != null && mode.isEphemeral();
    }
}
