package io.zookit.wire;

/** The reserved request numbers (xids) of the client protocol. Clients number ordinary requests from 1. */
public final class Xid {
    /** A watch event, from server to client. */
    public static final int NOTIFICATION = -1;
    /** A ping. The response has this xid regardless of the xid in the request. */
    public static final int PING = -2;
    /** An auth packet. */
    public static final int AUTH = -4;
    /** A setWatches request after a reconnect. */
    public static final int SET_WATCHES = -8;

    /** A {@link RelayNotice}, from server to relay. */
    public static final int RELAY_NOTICE = -16;

    /** A setWatches2 request with which a relay restores watches as they were at its cursor. */
    public static final int RELAY_WATCHES = -17;

    /** An empty setWatches2 request with which a relay ends the replay after a move. */
    public static final int RELAY_RESUME = -18;

    private Xid() {}
}
