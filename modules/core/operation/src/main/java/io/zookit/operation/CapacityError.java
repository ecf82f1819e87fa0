package io.zookit.operation;

import io.zookit.model.ErrorCode;

/**
 * The error code of a write that is refused because of the data limit, low disk space or a full queue at the leader.
 *
 * <p>Every client library knows API_ERROR, and none retries it or treats it as a connection problem. Curator treats
 * OPERATION_TIMEOUT in a background operation as a lost connection and abandons its session, and QUOTA_EXCEEDED and
 * THROTTLED_OP crash older clients. The only other requests that fail with API_ERROR are those above a rate limit
 * or the memory limit for watches.
 *
 * <p>These reactions were observed through a proxy that replaced the error code of a refused create and multi, with Curator 5.9.0, Apache's
 * Java client 3.5.10, 3.6.4 and 3.9.6, kazoo 2.8.0, the C client 3.8.0 and ClickHouse 26.7. ClickHouse also retries {@code NO_AUTH} and
 * {@code NOT_READ_ONLY}.
 */
public final class CapacityError {
    /** The code that a server uses unless it is configured otherwise. */
    public static final ErrorCode DEFAULT = ErrorCode.API_ERROR;

    private CapacityError() {}
}
