package io.zookit.wire;

import java.util.OptionalLong;

/**
 * Constants for the request with which an operator transfers the leadership, drains a server or reloads its
 * configuration. The request body is an int action followed by a long argument. The response has no body, unless the
 * action describes one.
 *
 * <p>Apache ZooKeeper has no such
 * operation, so {@link io.zookit.model.OpCode} has no constant for it. Code that requires an opcode for this request
 * uses the notification opcode as a placeholder.
 */
public final class ControlRequest {
    /** The operation code on the wire. */
    public static final int NUMBER = 1010;

    /**
     * The protocol version bit of an administrative session. A drained server, and a leader with {@code leaderServes=no}, accept only such
     * sessions. The bit grants no permission.
     */
    public static final int ADMINISTRATIVE = 1 << 10;

    /** Starts to transfer the leadership to the server whose id is the argument. */
    public static final int TRANSFER_LEADERSHIP = 1;

    /** Closes the server's client connections and rejects new ones if the argument is 1, and accepts clients again if it is 0. */
    public static final int DRAIN = 2;

    /**
     * Starts to reload the configuration if the argument is 0, and only to validate it if the argument is 1. The response is a
     * long that identifies the reload.
     */
    public static final int RELOAD = 3;

    /**
     * Queries the reload that the argument identifies. The response is a boolean, which is followed by the
     * {@linkplain ReloadReportCodec report} if the reload has completed.
     */
    public static final int RELOAD_RESULT = 4;

    /**
     * Starts a {@link MemberQuery}, which follows in the request. The argument is the id of the member that is to execute it, or
     * {@link MemberQuery#CONNECTED_SERVER}. The response is a long that identifies the query.
     */
    public static final int QUERY = 5;

    /** Fetches the result of the query that the argument identifies. The response is a string of JSON, which is null until the query has completed. */
    public static final int QUERY_RESULT = 6;

    /**
     * The bit of an action that is meant for one member, whose server id follows the argument as a long. Any other
     * server responds with {@code BadArguments} and does nothing.
     * Without the bit, a request acts on whichever server a gateway or a load balancer has chosen.
     */
    public static final int NAMES_MEMBER = 1 << 8;

    private ControlRequest() {}

    /** Encodes the body of a request. {@code serverId} is the member that it {@linkplain #NAMES_MEMBER names}, if any. */
    public static byte[] encode(OptionalLong serverId, int action, long argument, byte[] payload) {
        JuteWriter body = new JuteWriter(Integer.BYTES + 2 * Long.BYTES + payload.length);
        body.writeInt(serverId.isPresent() ? action | NAMES_MEMBER : action);
        body.writeLong(argument);
        serverId.ifPresent(body::writeLong);
        body.writeRaw(payload, 0, payload.length);
        return body.toByteArray();
    }
}
