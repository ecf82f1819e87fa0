package io.zookit.wire;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.OpCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the bodies of client requests, which follow the request header. */
public final class RequestEncoder {
    private static final int INITIAL_BYTES = 128;
    /** The estimated size of an ACL. */
    private static final int ACL_BYTES = 128;

    private RequestEncoder() {}

    /** Encodes a request that has only a path, such as sync or getACL. */
    public static byte[] path(String path) {
        return begin(path, 0).toByteArray();
    }

    /** Encodes a read that can set a watch: exists, getData or getChildren. */
    public static byte[] pathAndWatch(String path, boolean watch) {
        JuteWriter body = begin(path, 0);
        body.writeBoolean(watch);
        return body.toByteArray();
    }

    /** Like {@link #pathAndWatch}, for a read that sets no watch. */
    public static byte[] pathWithoutWatch(String path) {
        return pathAndWatch(path, false);
    }

    /** Encodes a path and a number, such as the version of a delete or the mode of an addWatch. */
    public static byte[] pathAndInt(String path, int value) {
        JuteWriter body = begin(path, 0);
        body.writeInt(value);
        return body.toByteArray();
    }

    /** Returns the operation that creates a znode of the given mode. */
    public static OpCode createOperation(CreateMode mode) {
        if (mode.hasTtl()) {
            return OpCode.CREATE_TTL;
        }
        return mode == CreateMode.CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
    }

    /**
     * Encodes a request for the {@link #createOperation} of a mode.
     *
     * @param ttlMillis ignored unless the mode has a TTL
     */
    public static byte[] create(String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode, long ttlMillis) {
        JuteWriter body = begin(path, ACL_BYTES + (data == null ? 0 : data.length));
        body.writeBuffer(data);
        body.writeAcls(acl);
        body.writeInt(mode.flag());
        if (mode.hasTtl()) {
            body.writeLong(ttlMillis);
        }
        return body.toByteArray();
    }

    /** Encodes a setData request. */
    public static byte[] setData(String path, byte @Nullable [] data, int version) {
        JuteWriter body = begin(path, data == null ? 0 : data.length);
        body.writeBuffer(data);
        body.writeInt(version);
        return body.toByteArray();
    }

    /** Encodes a setACL request. */
    public static byte[] setAcl(String path, List<Acl> acl, int aclVersion) {
        JuteWriter body = begin(path, 0);
        body.writeAcls(acl);
        body.writeInt(aclVersion);
        return body.toByteArray();
    }

    /** Encodes a reconfig request. */
    public static byte[] reconfig(
            @Nullable String joining, @Nullable String leaving, @Nullable String members, long version) {
        JuteWriter body = new JuteWriter(INITIAL_BYTES);
        body.writeString(joining);
        body.writeString(leaving);
        body.writeString(members);
        body.writeLong(version);
        return body.toByteArray();
    }

    private static JuteWriter begin(String path, int extraBytes) {
        JuteWriter body = new JuteWriter(INITIAL_BYTES + extraBytes);
        body.writeString(path);
        return body;
    }

    /** Builds the body of a multi or a multiRead. Not thread-safe. */
    public static final class Multi {
        private static final int NO_ERROR_YET = -1;

        private final JuteWriter out = new JuteWriter(INITIAL_BYTES);

        /** Creates a multi without operations. */
        public Multi() {}

        /** Adds an operation with the body that it has as a request of its own. */
        public void add(OpCode operation, byte[] body) {
            add(operation.code(), body);
        }

        /** Adds an operation of a protocol extension, which has no {@link OpCode}. */
        public void add(int operation, byte[] body) {
            writeHeader(operation, false);
            out.writeRaw(body, 0, body.length);
        }

        /** Ends the list of operations, and returns the body. */
        public byte[] finish() {
            writeHeader(OpCode.ERROR.code(), true);
            return out.toByteArray();
        }

        private void writeHeader(int operation, boolean done) {
            out.writeInt(operation);
            out.writeBoolean(done);
            out.writeInt(NO_ERROR_YET);
        }
    }
}
