package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.tree.Outcome;

/**
 * The error code of a write that is refused because of the data limit, low disk space or a full queue at the leader.
 *
 * <p>Every client library knows API_ERROR, and none retries it or treats it as a connection problem. Curator treats
 * OPERATION_TIMEOUT in a background operation as a lost connection and abandons its session, and QUOTA_EXCEEDED and
 * THROTTLED_OP crash older clients. The only other requests that fail with API_ERROR are those above a rate limit
 * or the memory limit for watches.
 */
public final class CapacityError {
    /** The code that a server uses unless it is configured otherwise. */
    public static final ErrorCode DEFAULT = ErrorCode.API_ERROR;

    /** The code that Zookit's client always receives, because its releases up to 1.1.0 retry that code. */
    public static final ErrorCode RETRIED = ErrorCode.OPERATION_TIMEOUT;

    private CapacityError() {}

    /** Returns an outcome with {@link #RETRIED} in place of {@link #DEFAULT}. */
    public static Outcome asRetried(Outcome outcome) {
        if (!outcome.failedWith(DEFAULT)) {
            return outcome;
        }
        return new Outcome(
                outcome.type(),
                outcome.error() == DEFAULT ? RETRIED : outcome.error(),
                outcome.path(),
                outcome.stat(),
                outcome.parts().stream().map(CapacityError::asRetried).toList());
    }
}
