package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.wire.KeeperOpCodes;
import io.zookit.wire.RequestEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An encoded request of the client protocol.
 *
 * @param path the znode, for error messages
 * @param body the bytes after the request header
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ZnodeRequest(OpCode operation, String path, byte[] body) {

    /** Returns a read request that sets no watch. */
    public static ZnodeRequest read(OpCode operation, String path) {
        byte[] body = switch (operation) {
            case SYNC, GET_ACL, GET_ALL_CHILDREN_NUMBER -> RequestEncoder.path(path);
            default -> RequestEncoder.pathWithoutWatch(path);
        };
        return new ZnodeRequest(operation, path, body);
    }

    /** Returns a request that creates a persistent znode. */
    public static ZnodeRequest create(String path, byte @Nullable [] data, List<Acl> acl) {
        return of(new Write.Create(path, data, acl));
    }

    public static ZnodeRequest setData(String path, byte @Nullable [] data, int version) {
        return new ZnodeRequest(OpCode.SET_DATA, path, RequestEncoder.setData(path, data, version));
    }

    public static ZnodeRequest setAcl(String path, List<Acl> acl, int aclVersion) {
        return new ZnodeRequest(OpCode.SET_ACL, path, RequestEncoder.setAcl(path, acl, aclVersion));
    }

    public static ZnodeRequest delete(String path, int version) {
        return withVersion(OpCode.DELETE, path, version);
    }

    private static ZnodeRequest withVersion(OpCode operation, String path, int version) {
        return new ZnodeRequest(operation, path, RequestEncoder.pathAndInt(path, version));
    }

    /** Returns a multi that checks the version of a znode and deletes its subtree with a recursive remove. */
    public static ZnodeRequest deleteSubtree(String path, int version, int znodesMax) {
        RequestEncoder.Multi multi = new RequestEncoder.Multi();
        multi.add(OpCode.CHECK, RequestEncoder.pathAndInt(path, version));
        multi.add(KeeperOpCodes.REMOVE_RECURSIVE, RequestEncoder.pathAndInt(path, znodesMax));
        return new ZnodeRequest(OpCode.MULTI, path, multi.finish());
    }

    /** Returns a multi that deletes nothing. It fails with {@code NO_NODE} if a recursive remove would succeed, and otherwise with its error. */
    public static ZnodeRequest tryDeleteSubtree(String path) {
        RequestEncoder.Multi multi = new RequestEncoder.Multi();
        multi.add(KeeperOpCodes.REMOVE_RECURSIVE, RequestEncoder.pathAndInt(path, Integer.MAX_VALUE));
        multi.add(OpCode.DELETE, RequestEncoder.pathAndInt(path, Write.WRONG_VERSION));
        return new ZnodeRequest(OpCode.MULTI, path, multi.finish());
    }

    /** Returns the request for a transaction. */
    static ZnodeRequest of(List<Write> transaction) {
        if (!Write.needsMulti(transaction)) {
            return of(transaction.get(0));
        }
        RequestEncoder.Multi multi = new RequestEncoder.Multi();
        for (Write write : transaction) {
            ZnodeRequest part = of(write);
            multi.add(part.operation, part.body);
        }
        return new ZnodeRequest(OpCode.MULTI, transaction.get(0).path(), multi.finish());
    }

    private static ZnodeRequest of(Write write) {
        return switch (write) {
            case Write.Create create ->
                new ZnodeRequest(
                        RequestEncoder.createOperation(create.mode()),
                        create.path(),
                        RequestEncoder.create(
                                create.path(), create.data(), create.acl(), create.mode(), create.ttlMillis()));
            case Write.SetData set -> setData(set.path(), set.data(), set.version());
            case Write.SetAcl set -> setAcl(set.path(), set.acl(), set.aversion());
            case Write.Delete(String path, int version) -> delete(path, version);
            case Write.Check(String path, int version) -> withVersion(OpCode.CHECK, path, version);
        };
    }
}
