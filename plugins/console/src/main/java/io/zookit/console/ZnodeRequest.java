package io.zookit.console;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.OpCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An encoded request of the client protocol.
 *
 * @param path the znode, for error messages
 * @param body the bytes after the request header
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record ZnodeRequest(OpCode operation, String path, byte[] body) {
    static final int ANY_VERSION = -1;

    private static final int REMOVE_RECURSIVE = 503;
    private static final int SMALL_BYTES = 128;

    /** Returns a read request that sets no watch. */
    static ZnodeRequest read(OpCode operation, String path) {
        JuteWriter body = begin(path);
        if (operation != OpCode.GET_ACL && operation != OpCode.GET_ALL_CHILDREN_NUMBER) {
            body.writeBoolean(false);
        }
        return new ZnodeRequest(operation, path, body.toByteArray());
    }

    /** Returns a request that creates a persistent znode. */
    static ZnodeRequest create(String path, byte @Nullable [] data, List<Acl> acl) {
        JuteWriter body = begin(path);
        body.writeBuffer(data);
        body.writeAcls(acl);
        body.writeInt(CreateMode.PERSISTENT.flag());
        return new ZnodeRequest(OpCode.CREATE, path, body.toByteArray());
    }

    static ZnodeRequest setData(String path, byte @Nullable [] data, int version) {
        JuteWriter body = begin(path);
        body.writeBuffer(data);
        body.writeInt(version);
        return new ZnodeRequest(OpCode.SET_DATA, path, body.toByteArray());
    }

    static ZnodeRequest setAcl(String path, List<Acl> acl, int aclVersion) {
        JuteWriter body = begin(path);
        body.writeAcls(acl);
        body.writeInt(aclVersion);
        return new ZnodeRequest(OpCode.SET_ACL, path, body.toByteArray());
    }

    static ZnodeRequest delete(String path, int version) {
        JuteWriter body = begin(path);
        body.writeInt(version);
        return new ZnodeRequest(OpCode.DELETE, path, body.toByteArray());
    }

    /** Returns a multi that checks the version of a znode and deletes its subtree; see {@link AtomicDeletion}. */
    static ZnodeRequest deleteSubtree(String path, int version, int znodesMax) {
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

    /**
     * Returns a multi that raises the sequence counter of a znode; see {@link RestorePaths#COUNTER}.
     *
     * @param temporaryName an unused name for the child that the multi creates and deletes
     */
    static ZnodeRequest raiseCounter(String path, int counter, String temporaryName) {
        String child = ZnodePath.child(path, temporaryName);
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(counter).array();
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        for (ZnodeRequest part : List.of(
                create(RestorePaths.of(RestorePaths.COUNTER, child), value, Acl.OPEN_UNSAFE),
                delete(child, ANY_VERSION))) {
            writeMultiHeader(body, part.operation.code(), false);
            body.writeRaw(part.body, 0, part.body.length);
        }
        writeMultiHeader(body, -1, true);
        return new ZnodeRequest(OpCode.MULTI, path, body.toByteArray());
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
