package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.tree.Outcome;

/**
 * The error code of a write that is refused because of the data limit, low disk space or a full queue at the leader.
 *
 * <p>Every client library knows API_ERROR, and none retries it or treats it as a connection problem. Curator treats
 * OPERATION_TIMEOUT in a background operation as a lost connection and abandons its session, and QUOTA_EXCEEDED and
 * THROTTLED_OP crash older clients. The only other requests that fail with API_ERROR are those above a rate, watch or
 * ephemeral limit. ZooKeeper's own quotas keep their code for every client.
 */
public final class CapacityError {
    /** The code that a server uses unless it is configured otherwise. */
    public static final ErrorCode DEFAULT = ErrorCode.API_ERROR;

    /** The code that Zookit's client always receives, because its releases up to 1.1.0 retry that code. */
    public static final ErrorCode RETRIED = ErrorCode.OPERATION_TIMEOUT;

    private CapacityError() {}

    /** Returns an outcome with {@link #RETRIED} in place of {@link #DEFAULT}. */
    public static Outcome asRetried(Outcome outcome) {
        return replace(outcome, DEFAULT, RETRIED);
    }

    /** Returns the code for a request above a watch or ephemeral limit. */
    static ErrorCode ofLimit(Caller caller) {
        return caller.isZookitClient() ? ErrorCode.QUOTA_EXCEEDED : DEFAULT;
    }

    /** Returns the outcome for the caller of a write. The leader logs the same code for the ephemeral limit as for a quota. */
    public static Outcome atEphemeralLimit(Outcome outcome, WriteRequest<?> request, ReadContext context) {
        RequestLimits limits = context.limits();
        if (limits.ephemeralsPerSession() == 0
                || !outcome.failedWith(ErrorCode.QUOTA_EXCEEDED)
                || !request.makesEphemeral()) {
            return outcome;
        }
        int createdMax = Math.max(1, outcome.parts().size());
        boolean isQuota = limits.enforceQuota()
                && context.tree().ephemerals(context.caller().sessionId()).size() + createdMax
                        <= limits.ephemeralsPerSession();
        return isQuota ? outcome : replace(outcome, ErrorCode.QUOTA_EXCEEDED, ofLimit(context.caller()));
    }

    private static Outcome replace(Outcome outcome, ErrorCode logged, ErrorCode reported) {
        if (!outcome.failedWith(logged)) {
            return outcome;
        }
        return new Outcome(
                outcome.type(),
                outcome.error() == logged ? reported : outcome.error(),
                outcome.path(),
                outcome.stat(),
                outcome.parts().stream()
                        .map(part -> replace(part, logged, reported))
                        .toList());
    }
}
