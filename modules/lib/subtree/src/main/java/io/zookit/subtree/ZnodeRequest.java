package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteWriter;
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

    private static final int REMOVE_RECURSIVE = 503;
    private static final int SMALL_BYTES = 128;

    /** Returns a read request that sets no watch. */
    public static ZnodeRequest read(OpCode operation, String path) {
        JuteWriter body = begin(path);
        if (operation != OpCode.SYNC && operation != OpCode.GET_ACL && operation != OpCode.GET_ALL_CHILDREN_NUMBER) {
            body.writeBoolean(false);
        }
        return new ZnodeRequest(operation, path, body.toByteArray());
    }

    /** Returns a request that creates a persistent znode. */
    public static ZnodeRequest create(String path, byte @Nullable [] data, List<Acl> acl) {
        return create(new Write.Create(path, data, acl));
    }

    private static ZnodeRequest create(Write.Create create) {
        JuteWriter body = begin(create.path());
        body.writeBuffer(create.data());
        body.writeAcls(create.acl());
        body.writeInt(create.mode().flag());
        OpCode operation = create.mode() == CreateMode.CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
        if (create.mode().hasTtl()) {
            operation = OpCode.CREATE_TTL;
            body.writeLong(create.ttlMillis());
        }
        return new ZnodeRequest(operation, create.path(), body.toByteArray());
    }

    public static ZnodeRequest setData(String path, byte @Nullable [] data, int version) {
        JuteWriter body = begin(path);
        body.writeBuffer(data);
        body.writeInt(version);
        return new ZnodeRequest(OpCode.SET_DATA, path, body.toByteArray());
    }

    public static ZnodeRequest setAcl(String path, List<Acl> acl, int aclVersion) {
        JuteWriter body = begin(path);
        body.writeAcls(acl);
        body.writeInt(aclVersion);
        return new ZnodeRequest(OpCode.SET_ACL, path, body.toByteArray());
    }

    public static ZnodeRequest delete(String path, int version) {
        return withVersion(OpCode.DELETE, path, version);
    }

    private static ZnodeRequest withVersion(OpCode operation, String path, int version) {
        JuteWriter body = begin(path);
        body.writeInt(version);
        return new ZnodeRequest(operation, path, body.toByteArray());
    }

    /** Returns a multi that checks the version of a znode and deletes its subtree with a recursive remove. */
    public static ZnodeRequest deleteSubtree(String path, int version, int znodesMax) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        writeMultiHeader(body, OpCode.CHECK.code(), false);
        body.writeString(path);
        body.writeInt(version);
        writeMultiHeader(body, REMOVE_RECURSIVE, false);
        body.writeString(path);
        body.writeInt(znodesMax);
        writeMultiHeader(body, -1, true);
        return new ZnodeRequest(OpCode.MULTI, path, body.toByteArray());
    }

    /** Returns the request for a transaction. */
    static ZnodeRequest of(List<Write> transaction) {
        if (!Write.needsMulti(transaction)) {
            return of(transaction.get(0));
        }
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        for (Write write : transaction) {
            ZnodeRequest part = of(write);
            writeMultiHeader(body, part.operation.code(), false);
            body.writeRaw(part.body, 0, part.body.length);
        }
        writeMultiHeader(body, -1, true);
        return new ZnodeRequest(OpCode.MULTI, transaction.get(0).path(), body.toByteArray());
    }

    private static ZnodeRequest of(Write write) {
        if (write instanceof Write.Create create) {
            return create(create);
        }
        if (write instanceof Write.SetData set) {
            return setData(set.path(), set.data(), set.version());
        }
        if (write instanceof Write.SetAcl set) {
            return setAcl(set.path(), set.acl(), set.aversion());
        }
        return write instanceof Write.Delete delete
                ? delete(delete.path(), delete.version())
                : withVersion(OpCode.CHECK, write.path(), ((Write.Check) write).version());
    }

    private static void writeMultiHeader(JuteWriter body, int type, boolean done) {
        body.writeInt(type);
        body.writeBoolean(done);
        body.writeInt(-1);
    }

    private static JuteWriter begin(String path) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        return body;
    }
}
