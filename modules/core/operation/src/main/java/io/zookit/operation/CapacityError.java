package io.zookit.operation;

import io.zookit.model.ErrorCode;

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

    private CapacityError() {}
}
