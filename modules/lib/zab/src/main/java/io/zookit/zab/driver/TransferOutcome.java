package io.zookit.zab.driver;

/** The result of {@code ZabNode.transferLeadership}. */
public enum TransferOutcome {
    /** The target has the whole history, and this server has stepped down in its favor. */
    STEPPED_DOWN,
    /** The target is this server. */
    ALREADY_LEADER,
    /** This server is not the leader, or lost the leadership during the transfer. */
    NOT_LEADER,
    /** The target is not a synchronized voter, or has a weight of zero. */
    TARGET_UNAVAILABLE,
    /** Another transfer or a reconfiguration is in progress. */
    BUSY,
    /** The target did not catch up within a tick. */
    TIMED_OUT,
    /** A connected voter lacks the protocol extension, and would not vote for the target. */
    UNSUPPORTED
}
