package io.zookit.wire;

/**
 * The request by which our own client asks for the changes that it has missed. Apache ZooKeeper has no such operation, so there is no
 * {@link io.zookit.model.OpCode} of its own: where one is needed, it is that of the notifications that were missed.
 */
public final class ChangesRequest {
    /** The number of the request on the wire. */
    public static final int NUMBER = 1000;

    /**
     * The bit of the protocol version by which a client asks whether the server answers this request. One that does has it in its answer, too;
     * Apache's servers do not look at it and answer 0, as every server does to a client that has not asked.
     */
    public static final int ABILITY = 1 << 8;

    /**
     * Replaces the first field of the response, the zxid after which the server can replay changes, when the requested zxid is not part of the
     * server's history. A client that does not know this value treats it like any other gap in the replayable changes.
     */
    public static final long UNKNOWN_HISTORY = Long.MAX_VALUE;

    private ChangesRequest() {}
}
