package io.zookit.wire;

import org.jspecify.annotations.Nullable;

/**
 * The current reason why a member does not serve.
 *
 * @param detail the servers or values concerned, or an empty string. Anyone may read it, so it has no addresses or paths
 * @param logDetail a sentence that only the log shows, without the final period, or an empty string
 * @param joinFailure how the connection to the leader has failed, if that has ended the last attempt to follow
 */
public record Wait(
        WaitReason reason,
        String detail,
        String logDetail,
        @Nullable JoinFailure joinFailure) {
    /** The state at the start of each election. */
    public static final Wait ELECTING = WaitReason.ELECTING.with("");

    /** The end of the detail for {@link JoinFailure#LEADER_UNREACHABLE}. Releases before 2.0 report and recognize the failure only by this text. */
    public static final String UNREACHABLE = ", is unreachable";

    /** The same for {@link JoinFailure#CONNECTION_CLOSED}. */
    public static final String CLOSED = ", was closed";

    public Wait withLogDetail(String sentence) {
        return new Wait(reason, detail, sentence, joinFailure);
    }

    public Wait withJoinFailure(@Nullable JoinFailure failure) {
        return new Wait(reason, detail, logDetail, failure);
    }

    /** Returns the cause with its detail, as a sentence without the final period. */
    public String diagnosis() {
        return reason.cause() + (detail.isEmpty() ? "" : ": " + detail);
    }
}
