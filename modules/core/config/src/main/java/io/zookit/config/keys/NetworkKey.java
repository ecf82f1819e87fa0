package io.zookit.config.keys;

import static io.zookit.config.keys.Declaration.file;
import static io.zookit.config.keys.Declaration.prefixed;
import static io.zookit.config.keys.Forms.BYTES;
import static io.zookit.config.keys.Forms.CLASS;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.OWN_SWITCH;
import static io.zookit.config.keys.Forms.PART;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.range;
import static io.zookit.config.keys.Forms.textOf;
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.OWN;
import static io.zookit.config.keys.KeyProperty.RELOADABLE;

/** The keys for connections, threads, limits and throttling. */
@SuppressWarnings("ImmutableEnumChecker") // Declaration is immutable.
public enum NetworkKey implements DeclaredKey {
    MAX_CLIENT_CNXNS(
            file("maxClientCnxns", range(0, Integer.MAX_VALUE, ""), 60, RELOADABLE, COMMON)
                    .orLeast(),
            "The maximum number of concurrent connections from one IP address; 0 means no limit."),
    MAX_CNXNS(
            prefixed("maxCnxns", range(0, Integer.MAX_VALUE, ""), 0, RELOADABLE).orLeast(),
            "The maximum number of concurrent connections; 0 means no limit."),
    GLOBAL_OUTSTANDING_LIMIT(
            prefixed("globalOutstandingLimit", range(1, Integer.MAX_VALUE, ""), 1000)
                    .orLeast(),
            "The capacity of the request ring. Twice as many writes can be in flight. It is rounded up to a power of"
                    + " two, and limited to about 20 for each MB of heap, or to 1024 if that is more."),
    SERVER_CNXN_FACTORY(
            prefixed("serverCnxnFactory", CLASS, ""),
            "ZooKeeper's network implementation. Both of its classes select plugin.transport=netty."),
    CLIENT_TCP_KEEP_ALIVE(
            prefixed("clientTcpKeepAlive", SWITCH, false).ofPlugin(), "Enables TCP keepalive on client connections."),
    TCP_KEEP_ALIVE(
            prefixed("tcpKeepAlive", SWITCH, false).ofPlugin(),
            "Enables TCP keepalive on the connections that this server opens to other members."),
    NIO_NUM_SELECTOR_THREADS(
            prefixed("nio.numSelectorThreads", COUNT, "").ignored(Reason.OWN_THREADS),
            "The number of selector threads."),
    NIO_NUM_WORKER_THREADS(
            prefixed("nio.numWorkerThreads", COUNT, "").ignored(Reason.OWN_THREADS),
            "The number of I/O worker threads."),
    NIO_DIRECT_BUFFER_BYTES(
            prefixed("nio.directBufferBytes", BYTES, 65_536).ignored(Reason.OWN_THREADS),
            "The size of the write buffers."),
    NIO_SESSIONLESS_CNXN_TIMEOUT(
            prefixed("nio.sessionlessCnxnTimeout", range(1, Integer.MAX_VALUE, "ms"), 10_000),
            "The time after which a connection without a session is closed."),
    NIO_SHUTDOWN_TIMEOUT(
            prefixed("nio.shutdownTimeout", MILLIS, 5000).ignored(Reason.OWN_THREADS),
            "The time that a closing connection waits for its client to read the remaining responses."),
    NETTY_SERVER_OUTSTANDING_HANDSHAKE_LIMIT(
            prefixed("netty.server.outstandingHandshake.limit", range(0, Integer.MAX_VALUE, ""), 0)
                    .orLeast()
                    .ofPlugin(),
            "The maximum number of concurrent TLS handshakes of clients, above which new connections are closed; 0 or"
                    + " less disables the limit."),
    NETTY_SERVER_EARLY_DROP_SECURE_CONNECTION_HANDSHAKES(
            prefixed("netty.server.earlyDropSecureConnectionHandshakes", SWITCH, false)
                    .ignored(Reason.HANDSHAKES),
            "Drops TLS connections before the handshake while the server is not serving."),
    NETTY_ADVANCED_FLOW_CONTROL_ENABLED(
            prefixed("netty.advancedFlowControl.enabled", SWITCH, false).ignored("flow control is always enabled"),
            "Stops reading from a connection while it is throttled."),
    INT_BUFFER_STARTING_SIZE_BYTES(
            prefixed("intBufferStartingSizeBytes", BYTES, 1024).ignored("buffers are pooled"),
            "The initial size of a response buffer."),
    CLIENT_PORT_UNIFICATION(
            prefixed("client.portUnification", SWITCH, false).ofPlugin(),
            "Accepts both TLS and plaintext connections on clientPort. A client that is silent for"
                    + " ssl.handshakeDetectionTimeoutMillis is treated as plaintext."),
    COMMIT_PROCESSOR_NUM_WORKER_THREADS(
            prefixed("commitProcessor.numWorkerThreads", COUNT, "").ignored(Reason.ONE_OWNER),
            "The number of worker threads of the commit processor."),
    COMMIT_PROCESSOR_MAX_READ_BATCH_SIZE(
            prefixed("commitProcessor.maxReadBatchSize", COUNT, -1).ignored(Reason.ONE_OWNER),
            "The maximum number of reads between commits."),
    COMMIT_PROCESSOR_MAX_COMMIT_BATCH_SIZE(
            prefixed("commitProcessor.maxCommitBatchSize", COUNT, 1).ignored(Reason.ONE_OWNER),
            "The maximum number of commits between reads."),
    COMMIT_PROCESSOR_SHUTDOWN_TIMEOUT(
            prefixed("commitProcessor.shutdownTimeout", MILLIS, 5000).ignored(Reason.ONE_OWNER),
            "The time to wait for the commit processor at shutdown."),
    REQUEST_THROTTLER_SHUTDOWN_TIMEOUT(
            prefixed("request_throttler.shutdownTimeout", MILLIS, 10_000).ignored(Reason.NO_THROTTLE),
            "The time to wait for the request throttler at shutdown."),
    REQUEST_THROTTLE_MAX_REQUESTS(
            prefixed("request_throttle_max_requests", range(0, Integer.MAX_VALUE, ""), 0)
                    .orLeast(),
            "Replaces globalOutstandingLimit if it is lower, and enables dropping of stale requests; 0 disables it."),
    REQUEST_THROTTLE_STALL_TIME(
            prefixed("request_throttle_stall_time", MILLIS, 100)
                    .ignored("reading resumes as soon as a request completes"),
            "The polling interval of a throttled request."),
    REQUEST_THROTTLE_DROP_STALE(
            prefixed("request_throttle_drop_stale", SWITCH, true),
            "With request_throttle_max_requests, drops a stale request and all later requests of its connection."),
    REQUEST_STALE_CONNECTION_CHECK(
            prefixed("request_stale_connection_check", SWITCH, true),
            "Treats a request as stale if its connection is closed."),
    REQUEST_STALE_LATENCY_CHECK(
            prefixed("request_stale_latency_check", SWITCH, false),
            "Treats a request as stale if it has waited longer than its session timeout."),
    THROTTLED_OP_WAIT_TIME(
            prefixed("throttled_op_wait_time", range(0, Integer.MAX_VALUE, "ms"), 0, RELOADABLE)
                    .orLeast(),
            "A request that has waited longer fails with ThrottledOp (-127) and is not executed; 0 disables the check."),
    LARGE_REQUEST_THRESHOLD(
            prefixed("largeRequestThreshold", range(1, Integer.MAX_VALUE, "bytes"), -1, RELOADABLE)
                    .orDefault(),
            "The size up to which the only request of a connection may exceed largeRequestMaxBytes; -1 or 0 means 4"
                    + " KiB."),
    LARGE_REQUEST_MAX_BYTES(
            prefixed("largeRequestMaxBytes", range(1, Long.MAX_VALUE, "bytes"), 104_857_600, RELOADABLE)
                    .orDefault(),
            "The memory for requests in flight, at which the server stops reading from the largest consumers. The"
                    + " default is lowered to 1/32 of the heap if that is less."),
    CONNECTION_THROTTLE_TOKENS(
            prefixed("connection_throttle_tokens", range(0, Integer.MAX_VALUE, ""), 0, RELOADABLE),
            "The capacity of the token bucket for connect requests. A connection that finds no token is closed; 0"
                    + " disables the throttle."),
    CONNECTION_THROTTLE_FILL_TIME(
            prefixed("connection_throttle_fill_time", range(1, Integer.MAX_VALUE, "ms"), 1, RELOADABLE),
            "The interval at which tokens are added."),
    CONNECTION_THROTTLE_FILL_COUNT(
            prefixed("connection_throttle_fill_count", range(1, Integer.MAX_VALUE, ""), 1, RELOADABLE),
            "The number of tokens added per interval."),
    CONNECTION_THROTTLE_FREEZE_TIME(
            prefixed("connection_throttle_freeze_time", range(-1, Integer.MAX_VALUE, "ms"), -1, RELOADABLE),
            "The minimum interval between changes of the probability of dropping a connect request; -1 disables"
                    + " random drops."),
    CONNECTION_THROTTLE_DROP_INCREASE(
            prefixed("connection_throttle_drop_increase", PART, 0.02, RELOADABLE),
            "The increase of the drop probability when the bucket is empty."),
    CONNECTION_THROTTLE_DROP_DECREASE(
            prefixed("connection_throttle_drop_decrease", PART, 0.002, RELOADABLE),
            "The decrease of the drop probability when the bucket is nearly full."),
    CONNECTION_THROTTLE_DECREASE_RATIO(
            prefixed("connection_throttle_decrease_ratio", PART, 0, RELOADABLE),
            "The fraction of tokens that may be missing for the drop probability to decrease."),
    CONNECTION_THROTTLE_WEIGHT_ENABLED(
            prefixed("connection_throttle_weight_enabled", SWITCH, false, RELOADABLE),
            "Weights connect requests by session type. The capacity and the fill count are then in units of new"
                    + " global sessions."),
    CONNECTION_THROTTLE_GLOBAL_SESSION_WEIGHT(
            prefixed("connection_throttle_global_session_weight", range(1, Integer.MAX_VALUE, ""), 3, RELOADABLE)
                    .orDefault(),
            "The weight of a new global session."),
    CONNECTION_THROTTLE_LOCAL_SESSION_WEIGHT(
            prefixed("connection_throttle_local_session_weight", range(1, Integer.MAX_VALUE, ""), 1, RELOADABLE)
                    .orDefault(),
            "The weight of a new local session, which is also the minimum of the other weights."),
    CONNECTION_THROTTLE_RENEW_SESSION_WEIGHT(
            prefixed("connection_throttle_renew_session_weight", range(1, Integer.MAX_VALUE, ""), 2, RELOADABLE)
                    .orDefault(),
            "The weight of a resumed session."),
    LIMITS_WATCHES_PER_CONNECTION(
            prefixed("limits.watchesPerConnection", range(0, Integer.MAX_VALUE, ""), 0, OWN, RELOADABLE),
            "The maximum number of watches per connection. Further ones fail with QuotaExceeded (-125); 0 means no"
                    + " limit."),
    LIMITS_WATCH_BYTES(
            prefixed("limits.watchBytes", range(-1, Long.MAX_VALUE, "bytes"), -1, OWN, RELOADABLE),
            "The maximum memory for all watches. Further ones fail with APIError (-100); -1 means what the data"
                    + " leaves of the memory pool, and 0 no limit."),
    LIMITS_WATCH_BYTES_PER_CONNECTION(
            prefixed("limits.watchBytesPerConnection", range(-1, Long.MAX_VALUE, "bytes"), -1, OWN, RELOADABLE),
            "The maximum memory for the watches of one connection; -1 means half of limits.watchBytes if that is set,"
                    + " and otherwise most of the unused pool; 0 means no limit."),
    MULTI_READ_MAX_OPS(
            prefixed("multiRead.maxOps", range(0, Integer.MAX_VALUE, ""), 0, RELOADABLE)
                    .orLeast(),
            "The maximum number of reads in a multiRead. A larger one fails with BadArguments (-8); 0 means no limit."),
    MULTI_READ_MAX_RESPONSE_BYTES(
            prefixed("multiRead.maxResponseBytes", range(0, Long.MAX_VALUE, "bytes"), 0, RELOADABLE)
                    .orLeast(),
            "The maximum size of the data and child names in a multiRead response. A larger one fails with"
                    + " BadArguments (-8); with 0, only limits.unreadAnswerBytes applies."),
    LIMITS_EPHEMERALS_PER_SESSION(
            prefixed("limits.ephemeralsPerSession", range(0, Integer.MAX_VALUE, ""), 0, OWN, RELOADABLE),
            "The maximum number of ephemeral znodes per session. Further ones fail with QuotaExceeded (-125); 0 means"
                    + " no limit."),
    LIMITS_UNREAD_ANSWER_BYTES(
            prefixed("limits.unreadAnswerBytes", range(0, Long.MAX_VALUE, "bytes"), 0, OWN, RELOADABLE),
            "The total size of responses that clients have not yet read, above which large responses are delayed; 0"
                    + " means a quarter of the heap."),
    LIMITS_DATA_BYTES(
            prefixed("limits.dataBytes", range(-1, Long.MAX_VALUE, "bytes"), -1, OWN, RELOADABLE),
            "The maximum heap for znodes and sessions. A write that adds more fails with APIError (-100). Watches and"
                    + " connections can lower it. The smallest limit among the voters applies; -1 means the memory"
                    + " pool without its reserves, and 0 no limit."),
    LIMITS_IGNORE_DISCONNECTED_VOTERS(
            prefixed("limits.ignoreDisconnectedVoters", OWN_SWITCH, false, OWN, RELOADABLE),
            "Whether the leader ignores the data limits of voters that are down. Such a voter may need a larger heap"
                    + " before it can rejoin."),
    LIMITS_HEAP_BYTES(
            prefixed("limits.heapBytes", range(0, Long.MAX_VALUE, "bytes"), 0, OWN),
            "The heap from which the memory limits are derived, at least 32 MB; 0 means the whole heap. Set it if the"
                    + " server shares its JVM."),
    LIMITS_FREE_SPACE_FLOOR_BYTES(
            prefixed("limits.freeSpaceFloorBytes", range(0, Long.MAX_VALUE, "bytes"), 134_217_728, OWN, RELOADABLE),
            "The free disk space below which writes fail with APIError (-100). Reads, deletes and closing sessions"
                    + " still work; 0 disables the check. If it is not set, the floor is twice the snapshot size,"
                    + " between 16 MB and this default, or 16 MB on each volume if the log has its own."),
    LIMITS_REFUSE_WITH_OPERATION_TIMEOUT(
            prefixed("limits.refuseWithOperationTimeout", OWN_SWITCH, false, OWN, RELOADABLE),
            "Refuses writes at the data limit and at low disk space with OperationTimeout (-7) instead of APIError"
                    + " (-100). Clients then retry them, but Curator can lose its session."),
    LIMITS_PATH(
            prefixed("limits.path.N", textOf("requests per second, then a path"), "", OWN, RELOADABLE),
            "A rate limit for a path and its descendants, such as 500 /app. N is any name."),
    LIMITS_USER(
            prefixed("limits.user.N", textOf("requests per second, then a user"), "", OWN, RELOADABLE),
            "A rate limit for a user, such as 100 digest:bob. The user * applies to each user without a line of its"
                    + " own."),
    LIMITS_ENFORCE_RATES(
            prefixed("limits.enforceRates", OWN_SWITCH, false, OWN, RELOADABLE),
            "Refuses requests above limits.path.N and limits.user.N with APIError (-100), or with ThrottledOp (-127)"
                    + " for Zookit's client. Otherwise they are executed, counted, and logged once a minute."),
    MAX_RESPONSE_CACHE_SIZE(
            prefixed("maxResponseCacheSize", COUNT, 400).ignored("getData responses need no cache"),
            "The number of cached getData responses."),
    MAX_GET_CHILDREN_RESPONSE_CACHE_SIZE(
            prefixed("maxGetChildrenResponseCacheSize", COUNT, 400),
            "The number of cached getChildren responses, which together use at most 1/64 of the heap. 0 or less"
                    + " disables the cache.");

    private final Declaration declaration;

    NetworkKey(Declaration declaration, String meaning) {
        this.declaration = declaration.describedAs(meaning);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** The reasons that several ignored keys share. */
    private static final class Reason {
        static final String OWN_THREADS = "the transport plugin manages its own threads and buffers";
        static final String ONE_OWNER = "there is no commit processor";
        static final String NO_THROTTLE = "throttling pauses reading from connections and has no thread";
        static final String HANDSHAKES =
                "handshakes are bounded by maxCnxns and maxClientCnxns, and do not block requests";
    }
}
