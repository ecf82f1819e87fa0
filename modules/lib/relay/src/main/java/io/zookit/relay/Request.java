package io.zookit.relay;

import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.KeeperOpCodes;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A request that has no response yet.
 *
 * @param isToken whether the relay sends it on the client's behalf; the client does not get the response
 * @param isRepeatableRead whether a member can serve this request again with the state before a later write
 */
record Request(
        byte[] frame, int xid, int opcode, Kind kind, long receivedMillis, boolean isToken, boolean isRepeatableRead) {
    /** The server changes the znodes below this path without transactions. */
    private static final byte[] SERVER_PATH = ZnodePath.ZOOKEEPER.getBytes(StandardCharsets.UTF_8);

    /** Determines when a request may be sent, and how it is repeated after a move. */
    enum Kind {
        /** Can be executed again. */
        READ,
        /** Becomes a transaction, which the next member can look up. */
        WRITE,
        /** May get its response out of order. */
        PING,
        /** Changes the identities, and is sent again to each member. */
        AUTH,
        /** Changes the identities, and cannot be repeated. */
        SASL,
        /** May leave state on the member that the relay cannot restore. */
        UNKNOWN
    }

    static Request of(byte[] frame, long now) {
        int xid = Frames.xid(frame);
        int opcode = Frames.intAfter(Integer.BYTES, frame);
        boolean isRelayXid = xid <= Xid.RELAY_NOTICE && xid >= Xid.RELAY_RESUME;
        if (xid == Xid.NOTIFICATION || isRelayXid) {
            throw new WireFormatException("a request has the reserved xid " + xid);
        }
        Kind kind = kindOf(opcode);
        return new Request(frame, xid, opcode, kind, now, false, kind == Kind.READ && isRepeatable(frame, opcode));
    }

    /** Returns a ping of the relay itself, whose response the client does not get. */
    static Request keepAlive(long now) {
        byte[] frame = ByteBuffer.allocate(3 * Integer.BYTES)
                .putInt(2 * Integer.BYTES)
                .putInt(Xid.PING)
                .putInt(OpCode.PING.code())
                .array();
        return new Request(frame, Xid.RELAY_NOTICE, OpCode.PING.code(), Kind.PING, now, false, false);
    }

    /** Returns an auth packet of the relay itself. */
    static Request token(byte[] body, long now) {
        return new Request(authPacket(body), Xid.AUTH, OpCode.AUTH.code(), Kind.AUTH, now, true, false);
    }

    static byte[] authPacket(byte[] body) {
        return ByteBuffer.allocate(3 * Integer.BYTES + body.length)
                .putInt(2 * Integer.BYTES + body.length)
                .putInt(Xid.AUTH)
                .putInt(OpCode.AUTH.code())
                .put(body)
                .array();
    }

    boolean isKeepAlive() {
        return xid == Xid.RELAY_NOTICE;
    }

    private static Kind kindOf(int opcode) {
        OpCode standard = OpCode.ofCode(opcode);
        if (standard == null) {
            return switch (opcode) {
                case KeeperOpCodes.FILTERED_LIST,
                        KeeperOpCodes.CHECK_NOT_EXISTS,
                        KeeperOpCodes.CHECK_STAT,
                        KeeperOpCodes.LIST_WITH_DATA,
                        KeeperOpCodes.LIST_RECURSIVE,
                        ChangesRequest.NUMBER -> Kind.READ;
                case KeeperOpCodes.CREATE_IF_NOT_EXISTS, KeeperOpCodes.REMOVE_RECURSIVE, KeeperOpCodes.TRY_REMOVE ->
                    Kind.WRITE;
                default -> Kind.UNKNOWN;
            };
        }
        return switch (standard) {
            case EXISTS,
                    GET_DATA,
                    GET_ACL,
                    GET_CHILDREN,
                    GET_CHILDREN2,
                    SYNC,
                    MULTI_READ,
                    GET_EPHEMERALS,
                    GET_ALL_CHILDREN_NUMBER,
                    WHO_AM_I,
                    CHECK_WATCHES,
                    REMOVE_WATCHES,
                    SET_WATCHES,
                    SET_WATCHES2,
                    ADD_WATCH -> Kind.READ;
            case CREATE,
                    CREATE2,
                    CREATE_CONTAINER,
                    CREATE_TTL,
                    DELETE,
                    SET_DATA,
                    SET_ACL,
                    MULTI,
                    RECONFIG,
                    CLOSE_SESSION -> Kind.WRITE;
            case PING -> Kind.PING;
            case AUTH -> Kind.AUTH;
            case SASL -> Kind.SASL;
            case CREATE_SESSION, ERROR, NOTIFICATION, CHECK, DELETE_CONTAINER -> Kind.UNKNOWN;
        };
    }

    boolean is(OpCode code) {
        return opcode == code.code();
    }

    boolean authenticates() {
        return kind == Kind.AUTH || kind == Kind.SASL;
    }

    private static boolean isRepeatable(byte[] frame, int opcode) {
        OpCode standard = OpCode.ofCode(opcode);
        boolean repeatable = standard == null ? opcode != ChangesRequest.NUMBER : RelayConnect.isRepeatable(standard);
        return repeatable && !hasServerPath(frame);
    }

    /** Searches for a string that starts with the server's path, so that the parts of a multiRead need not be decoded. */
    private static boolean hasServerPath(byte[] frame) {
        // The first string can start after the frame length, the xid, the opcode and its own length.
        for (int start = 4 * Integer.BYTES; start + SERVER_PATH.length <= frame.length; start++) {
            if (frame[start] == '/'
                    && Arrays.equals(frame, start, start + SERVER_PATH.length, SERVER_PATH, 0, SERVER_PATH.length)) {
                int length = ByteBuffer.wrap(frame).getInt(start - Integer.BYTES);
                if (length >= SERVER_PATH.length && length <= frame.length - start) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether a repeatable read may set a watch. */
    boolean setsWatch() {
        if (is(OpCode.GET_DATA) || is(OpCode.EXISTS) || is(OpCode.GET_CHILDREN) || is(OpCode.GET_CHILDREN2)) {
            // The watch flag is the last byte of these requests.
            return frame[frame.length - 1] != 0;
        }
        return is(OpCode.ADD_WATCH) || is(OpCode.MULTI_READ) || OpCode.ofCode(opcode) == null;
    }

    /** Returns whether the body consists only of a path and a flag that is false. */
    boolean isPathWithoutFlag() {
        int pathLength = frame.length - 4 * Integer.BYTES - 1;
        return Frames.intAfter(2 * Integer.BYTES, frame) == pathLength && frame[frame.length - 1] == 0;
    }

    boolean restoresWatches() {
        return is(OpCode.SET_WATCHES) || is(OpCode.SET_WATCHES2);
    }

    JuteReader body() {
        return Frames.after(2 * Integer.BYTES, frame);
    }
}
