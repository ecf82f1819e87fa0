package io.zookit.wire;

/**
 * The current reason why a member does not serve.
 *
 * @param detail the servers or values concerned, or an empty string. Anyone may read it, so it has no addresses or paths
 * @param logDetail a sentence that only the log shows, without the final period, or an empty string
 */
public record Wait(WaitReason reason, String detail, String logDetail) {
    /** The state at the start of each election. */
    public static final Wait ELECTING = WaitReason.ELECTING.with("");

    /** The end of the detail if no connection to the leader's quorum port could be opened. Part of the wire format of a member's status. */
    public static final String UNREACHABLE = ", is unreachable";

    /** The end of the detail if the leader has closed that connection. Part of the wire format of a member's status. */
    public static final String CLOSED = ", was closed";

    public Wait withLogDetail(String sentence) {
        return new Wait(reason, detail, sentence);
    }

    /** Returns the cause with its detail, as a sentence without the final period. */
    public String diagnosis() {
        return reason.cause() + (detail.isEmpty() ? "" : ": " + detail);
    }
}
