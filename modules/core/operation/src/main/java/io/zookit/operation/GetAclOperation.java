package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.tree.Znode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.List;

/** The getACL operation. Digest password hashes are masked for clients without ADMIN permission. */
final class GetAclOperation implements ReadOperation<PathRequest> {
    private static final String HIDDEN = "x";

    @Override
    public OpCode code() {
        return OpCode.GET_ACL;
    }

    @Override
    public PathRequest decode(JuteReader body) {
        return PathRequest.read(body);
    }

    @Override
    public ErrorCode respond(PathRequest request, ReadContext context, JuteWriter response) {
        String path = request.path();
        Znode node = context.find(path);
        if (path == null || node == null) {
            return path == null ? ErrorCode.MARSHALLING_ERROR : ErrorCode.NO_NODE;
        }
        List<Id> identities = context.caller().identities();
        if (!context.check().allows(path, node.acl(), Permissions.READ | Permissions.ADMIN, identities)) {
            return ErrorCode.NO_AUTH;
        }
        boolean mayChange = context.check().has(path, node.acl(), Permissions.ADMIN, identities);
        response.writeAcls(mayChange ? node.acl() : masked(node.acl()));
        response.writeStat(node.stat());
        return ErrorCode.OK;
    }

    private static List<Acl> masked(List<Acl> acl) {
        List<Acl> masked = new ArrayList<>(acl.size());
        for (Acl entry : acl) {
            masked.add(hasPasswordHash(entry) ? new Acl(entry.permissions(), hidden(entry.id())) : entry);
        }
        return masked;
    }

    static boolean hasPasswordHash(Acl entry) {
        return entry.id().scheme().equals("digest") && entry.id().id().contains(":");
    }

    private static Id hidden(Id id) {
        return new Id(id.scheme(), id.id().substring(0, id.id().indexOf(':') + 1) + HIDDEN);
    }
}
