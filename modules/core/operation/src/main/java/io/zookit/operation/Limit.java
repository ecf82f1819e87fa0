package io.zookit.operation;

/** The limits that clients can exceed. {@code LimitViolations} counts and logs the violations. */
public enum Limit {
    /** The number of connections from one address. */
    CONNECTIONS_PER_ADDRESS("connections_per_address_rejected", "maxClientCnxns"),
    /** The total number of connections. */
    CONNECTIONS("connections_total_rejected", "maxCnxns"),
    /** The memory and the file descriptors for connections. */
    CONNECTION_RESOURCES("connections_without_resources_rejected", ""),
    /** The memory for the identities and watches of all connections. */
    CLIENT_MEMORY("large_clients_closed", ""),
    /** The rate of new sessions. */
    CONNECTION_RATE("connection_rate_rejected", "connection_throttle_tokens"),
    /** The length of a frame. */
    FRAME_BYTES("frames_too_long_rejected", "jute.maxbuffer"),
    /** The number of outstanding requests. */
    REQUESTS("request_throttle_wait_count", "globalOutstandingLimit"),
    /** The memory of outstanding requests. */
    LARGE_REQUEST_BYTES("large_requests_delayed", "largeRequestMaxBytes"),
    /** The memory of the writes that other members have forwarded to this leader. */
    FORWARDED_BYTES("forwarded_writes_rejected", ""),
    /** The total size of responses that clients have not read yet. */
    UNREAD_RESPONSES("large_answers_delayed", "limits.unreadAnswerBytes"),
    /** The time for which a client may leave its responses unread. */
    SLOW_CLIENT("slow_clients_closed", ""),
    /** The size of one response. */
    RESPONSE_BYTES("answers_too_long_rejected", "limits.unreadAnswerBytes"),
    /** The time a request may wait before it is processed. */
    WAITING_TIME("throttled_ops", "throttled_op_wait_time"),
    /** The age after which a request is stale, because its client no longer waits for the response. */
    STALE("stale_requests_dropped", "request_throttle_drop_stale"),
    /** The requirement to authenticate before sending other requests. */
    UNAUTHENTICATED("unauthenticated_requests_rejected", "enforce.auth.schemes"),
    /** The policies of the authorization plugins. */
    AUTHORIZATION("authorization_denied_count", "plugin.authorization"),
    /** The conditions under which a gateway may forward a client. */
    GATEWAY_TRUST("forwarded_clients_rejected", "gateway.trusted.N"),
    /** The number of watches of one connection. */
    WATCHES("watches_rejected", "limits.watchesPerConnection"),
    /** The memory for the watches of one connection. */
    CONNECTION_WATCH_BYTES("watch_bytes_per_connection_rejected", "limits.watchBytesPerConnection"),
    /** The memory for the watches of all connections. */
    WATCH_BYTES("watch_bytes_total_rejected", "limits.watchBytes"),
    /** The number of reads in one multiRead. */
    MULTI_READ_OPS("multi_read_ops_rejected", "multiRead.maxOps"),
    /** The response size of one multiRead. */
    MULTI_READ_BYTES("multi_read_bytes_rejected", "multiRead.maxResponseBytes"),
    /** The number of ephemeral znodes of one session. */
    EPHEMERALS("ephemerals_rejected", "limits.ephemeralsPerSession"),
    /** A quota whose violations are only reported. */
    QUOTA("quota_exceeded_warnings", "enforceQuota"),
    /** A quota that is enforced. */
    HARD_QUOTA("quota_exceeded_errors", "enforceQuota"),
    /** The request rate for a path and its descendants. */
    PATH_RATE("path_rate_rejected", "limits.path.N"),
    /** The request rate for a path and its descendants, in report-only mode. */
    PATH_RATE_OBSERVED("path_rate_exceeded", "limits.path.N"),
    /** The request rate of a user. */
    USER_RATE("user_rate_rejected", "limits.user.N"),
    /** The request rate of a user, in report-only mode. */
    USER_RATE_OBSERVED("user_rate_exceeded", "limits.user.N"),
    /** The heap for znodes and sessions. */
    DATA_BYTES("data_limit_rejected", "limits.dataBytes"),
    /** The work of comparing ACL entries with identities in one request. */
    ACL_WORK("expensive_acl_checks_rejected", ""),
    /** The work of protocol extensions in one request. */
    EXTENSION_WORK("expensive_extended_requests_rejected", ""),
    /** The minimum free space on the disk of the transaction log. */
    FREE_SPACE("low_space_writes_rejected", "limits.freeSpaceFloorBytes");

    private final String counter;
    private final String key;

    Limit(String counter, String key) {
        this.counter = counter;
        this.key = key;
    }

    /** Returns whether the limit only applies backpressure, which is normal operation and not logged as a warning. */
    public boolean onlyDelays() {
        return this == REQUESTS || this == LARGE_REQUEST_BYTES || this == UNREAD_RESPONSES;
    }

    /** Returns the limit under which violations are counted in report-only mode. */
    public Limit observed() {
        return switch (this) {
            case PATH_RATE -> PATH_RATE_OBSERVED;
            case USER_RATE -> USER_RATE_OBSERVED;
            case HARD_QUOTA -> QUOTA;
            default -> this;
        };
    }

    /** Returns the name of the metric that counts the violations. */
    public String counter() {
        return counter;
    }

    /** Returns the configuration key that sets the limit, or an empty string if the limit is fixed. */
    public String key() {
        return key;
    }
}
