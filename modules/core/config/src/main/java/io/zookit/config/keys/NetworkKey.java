package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.BYTES;
import static io.zookit.config.keys.Forms.CLASS;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.OWN_SWITCH;
import static io.zookit.config.keys.Forms.PART;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.range;
import static io.zookit.config.keys.Forms.textOf;
import static io.zookit.config.keys.Key.file;
import static io.zookit.config.keys.Key.prefixed;
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.OWN;
import static io.zookit.config.keys.KeyProperty.RELOADABLE;

import io.zookit.config.keys.DeclaredKey.DecimalKey;
import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;

/** The keys for connections, threads, limits and throttling. */
public final class NetworkKey {
    private static final String OWN_THREADS = "the transport plugin manages its own threads and buffers";
    private static final String ONE_OWNER = "there is no commit processor";
    private static final String NO_THROTTLE = "throttling pauses reading from connections and has no thread";
    private static final String HANDSHAKES =
            "handshakes are bounded by maxCnxns and maxClientCnxns, and do not block requests";

    static final KeyGroup KEYS = new KeyGroup("Connections and limits");

    public static final NumberKey MAX_CLIENT_CNXNS = KEYS.number(
            file("maxClientCnxns", range(0, Integer.MAX_VALUE, ""), 60, RELOADABLE, COMMON)
                    .orLeast(),
            "The maximum number of concurrent connections from one IP address; 0 means no limit.");
    public static final NumberKey MAX_CNXNS = KEYS.number(
            prefixed("maxCnxns", range(0, Integer.MAX_VALUE, ""), 0, RELOADABLE).orLeast(),
            "The maximum number of concurrent connections; 0 means no limit.");
    public static final NumberKey GLOBAL_OUTSTANDING_LIMIT = KEYS.number(
            prefixed("globalOutstandingLimit", range(1, Integer.MAX_VALUE, ""), 1000)
                    .orLeast(),
            "The capacity of the request ring. Twice as many writes can be in flight. It is rounded up to a power of"
                    + " two, and limited to about 20 for each MB of heap, or to 1024 if that is more.");
    public static final DeclaredKey SERVER_CNXN_FACTORY = KEYS.text(
            prefixed("serverCnxnFactory", CLASS, ""),
            "ZooKeeper's network implementation. Both of its classes select plugin.transport=netty.");
    public static final FlagKey CLIENT_TCP_KEEP_ALIVE = KEYS.flag(
            prefixed("clientTcpKeepAlive", SWITCH, false).ofPlugin(), "Enables TCP keepalive on client connections.");
    public static final FlagKey TCP_KEEP_ALIVE = KEYS.flag(
            prefixed("tcpKeepAlive", SWITCH, false).ofPlugin(),
            "Enables TCP keepalive on the connections that this server opens to other members.");
    public static final NumberKey NIO_SESSIONLESS_CNXN_TIMEOUT = KEYS.number(
            prefixed("nio.sessionlessCnxnTimeout", range(1, Integer.MAX_VALUE, "ms"), 10_000),
            "The time after which a connection without a session is closed.");
    public static final NumberKey NETTY_SERVER_OUTSTANDING_HANDSHAKE_LIMIT = KEYS.number(
            prefixed("netty.server.outstandingHandshake.limit", range(0, Integer.MAX_VALUE, ""), 0)
                    .orLeast()
                    .ofPlugin(),
            "The maximum number of concurrent TLS handshakes of clients, above which new connections are closed; 0 or"
                    + " less disables the limit.");
    public static final FlagKey CLIENT_PORT_UNIFICATION = KEYS.flag(
            prefixed("client.portUnification", SWITCH, false).ofPlugin(),
            "Accepts both TLS and plaintext connections on clientPort. A client that is silent for"
                    + " ssl.handshakeDetectionTimeoutMillis is treated as plaintext.");
    public static final NumberKey REQUEST_THROTTLE_MAX_REQUESTS = KEYS.number(
            prefixed("request_throttle_max_requests", range(0, Integer.MAX_VALUE, ""), 0)
                    .orLeast(),
            "Replaces globalOutstandingLimit if it is lower, and enables dropping of stale requests; 0 disables it.");
    public static final FlagKey REQUEST_THROTTLE_DROP_STALE = KEYS.flag(
            prefixed("request_throttle_drop_stale", SWITCH, true),
            "With request_throttle_max_requests, drops a stale request and all later requests of its connection.");
    public static final FlagKey REQUEST_STALE_CONNECTION_CHECK = KEYS.flag(
            prefixed("request_stale_connection_check", SWITCH, true),
            "Treats a request as stale if its connection is closed.");
    public static final FlagKey REQUEST_STALE_LATENCY_CHECK = KEYS.flag(
            prefixed("request_stale_latency_check", SWITCH, false),
            "Treats a request as stale if it has waited longer than its session timeout.");
    public static final NumberKey THROTTLED_OP_WAIT_TIME = KEYS.number(
            prefixed("throttled_op_wait_time", range(0, Integer.MAX_VALUE, "ms"), 0, RELOADABLE)
                    .orLeast(),
            "A request that has waited longer fails with ThrottledOp (-127) and is not executed; 0 disables the check.");
    public static final NumberKey LARGE_REQUEST_THRESHOLD = KEYS.number(
            prefixed("largeRequestThreshold", range(1, Integer.MAX_VALUE, "bytes"), -1, RELOADABLE)
                    .orDefault(),
            "The size up to which the only request of a connection may exceed largeRequestMaxBytes; -1 or 0 means 4"
                    + " KiB.");
    public static final NumberKey LARGE_REQUEST_MAX_BYTES = KEYS.number(
            prefixed("largeRequestMaxBytes", range(1, Long.MAX_VALUE, "bytes"), 104_857_600, RELOADABLE)
                    .orDefault(),
            "The memory for requests in flight, at which the server stops reading from the largest consumers. The"
                    + " default is lowered to 1/32 of the heap if that is less.");
    public static final NumberKey CONNECTION_THROTTLE_TOKENS = KEYS.number(
            prefixed("connection_throttle_tokens", range(0, Integer.MAX_VALUE, ""), 0, RELOADABLE),
            "The capacity of the token bucket for connect requests. A connection that finds no token is closed; 0"
                    + " disables the throttle.");
    public static final NumberKey CONNECTION_THROTTLE_FILL_TIME = KEYS.number(
            prefixed("connection_throttle_fill_time", range(1, Integer.MAX_VALUE, "ms"), 1, RELOADABLE),
            "The interval at which tokens are added.");
    public static final NumberKey CONNECTION_THROTTLE_FILL_COUNT = KEYS.number(
            prefixed("connection_throttle_fill_count", range(1, Integer.MAX_VALUE, ""), 1, RELOADABLE),
            "The number of tokens added per interval.");
    public static final NumberKey CONNECTION_THROTTLE_FREEZE_TIME = KEYS.number(
            prefixed("connection_throttle_freeze_time", range(-1, Integer.MAX_VALUE, "ms"), -1, RELOADABLE),
            "The minimum interval between changes of the probability of dropping a connect request; -1 disables"
                    + " random drops.");
    public static final DecimalKey CONNECTION_THROTTLE_DROP_INCREASE = KEYS.decimal(
            prefixed("connection_throttle_drop_increase", PART, 0.02, RELOADABLE),
            "The increase of the drop probability when the bucket is empty.");
    public static final DecimalKey CONNECTION_THROTTLE_DROP_DECREASE = KEYS.decimal(
            prefixed("connection_throttle_drop_decrease", PART, 0.002, RELOADABLE),
            "The decrease of the drop probability when the bucket is nearly full.");
    public static final DecimalKey CONNECTION_THROTTLE_DECREASE_RATIO = KEYS.decimal(
            prefixed("connection_throttle_decrease_ratio", PART, 0, RELOADABLE),
            "The fraction of tokens that may be missing for the drop probability to decrease.");
    public static final FlagKey CONNECTION_THROTTLE_WEIGHT_ENABLED = KEYS.flag(
            prefixed("connection_throttle_weight_enabled", SWITCH, false, RELOADABLE),
            "Weights connect requests by session type. The capacity and the fill count are then in units of new"
                    + " global sessions.");
    public static final NumberKey CONNECTION_THROTTLE_GLOBAL_SESSION_WEIGHT = KEYS.number(
            prefixed("connection_throttle_global_session_weight", range(1, Integer.MAX_VALUE, ""), 3, RELOADABLE)
                    .orDefault(),
            "The weight of a new global session.");
    public static final NumberKey CONNECTION_THROTTLE_LOCAL_SESSION_WEIGHT = KEYS.number(
            prefixed("connection_throttle_local_session_weight", range(1, Integer.MAX_VALUE, ""), 1, RELOADABLE)
                    .orDefault(),
            "The weight of a new local session, which is also the minimum of the other weights.");
    public static final NumberKey CONNECTION_THROTTLE_RENEW_SESSION_WEIGHT = KEYS.number(
            prefixed("connection_throttle_renew_session_weight", range(1, Integer.MAX_VALUE, ""), 2, RELOADABLE)
                    .orDefault(),
            "The weight of a resumed session.");
    public static final NumberKey LIMITS_WATCHES_PER_CONNECTION = KEYS.number(
            prefixed("limits.watchesPerConnection", range(0, Integer.MAX_VALUE, ""), 0, OWN, RELOADABLE),
            "The maximum number of watches per connection. Further ones fail with QuotaExceeded (-125); 0 means no"
                    + " limit.");
    public static final NumberKey LIMITS_WATCH_BYTES = KEYS.number(
            prefixed("limits.watchBytes", range(-1, Long.MAX_VALUE, "bytes"), -1, OWN, RELOADABLE),
            "The maximum memory for all watches. Further ones fail with APIError (-100); -1 means what the data"
                    + " leaves of the memory pool, and 0 no limit.");
    public static final NumberKey LIMITS_WATCH_BYTES_PER_CONNECTION = KEYS.number(
            prefixed("limits.watchBytesPerConnection", range(-1, Long.MAX_VALUE, "bytes"), -1, OWN, RELOADABLE),
            "The maximum memory for the watches of one connection; -1 means half of limits.watchBytes if that is set,"
                    + " and otherwise most of the unused pool; 0 means no limit.");
    public static final NumberKey MULTI_READ_MAX_OPS = KEYS.number(
            prefixed("multiRead.maxOps", range(0, Integer.MAX_VALUE, ""), 0, RELOADABLE)
                    .orLeast(),
            "The maximum number of reads in a multiRead. A larger one fails with BadArguments (-8); 0 means no limit.");
    public static final NumberKey MULTI_READ_MAX_RESPONSE_BYTES = KEYS.number(
            prefixed("multiRead.maxResponseBytes", range(0, Long.MAX_VALUE, "bytes"), 0, RELOADABLE)
                    .orLeast(),
            "The maximum size of the data and child names in a multiRead response. A larger one fails with"
                    + " BadArguments (-8); with 0, only limits.unreadAnswerBytes applies.");
    public static final NumberKey LIMITS_EPHEMERALS_PER_SESSION = KEYS.number(
            prefixed("limits.ephemeralsPerSession", range(0, Integer.MAX_VALUE, ""), 0, OWN, RELOADABLE),
            "The maximum number of ephemeral znodes per session. Further ones fail with QuotaExceeded (-125); 0 means"
                    + " no limit.");
    public static final NumberKey LIMITS_UNREAD_ANSWER_BYTES = KEYS.number(
            prefixed("limits.unreadAnswerBytes", range(0, Long.MAX_VALUE, "bytes"), 0, OWN, RELOADABLE),
            "The total size of responses that clients have not yet read, above which large responses are delayed; 0"
                    + " means a quarter of the heap.");
    public static final NumberKey LIMITS_DATA_BYTES = KEYS.number(
            prefixed("limits.dataBytes", range(-1, Long.MAX_VALUE, "bytes"), -1, OWN, RELOADABLE),
            "The maximum heap for znodes and sessions. A write that adds more fails with APIError (-100). Watches and"
                    + " connections can lower it. The smallest limit among the voters applies; -1 means the memory"
                    + " pool without its reserves, and 0 no limit.");
    public static final FlagKey LIMITS_IGNORE_DISCONNECTED_VOTERS = KEYS.flag(
            prefixed("limits.ignoreDisconnectedVoters", OWN_SWITCH, false, OWN, RELOADABLE),
            "Whether the leader ignores the data limits of voters that are down. Such a voter may need a larger heap"
                    + " before it can rejoin.");
    public static final NumberKey LIMITS_HEAP_BYTES = KEYS.number(
            prefixed("limits.heapBytes", range(0, Long.MAX_VALUE, "bytes"), 0, OWN),
            "The heap from which the memory limits are derived, at least 32 MB; 0 means the whole heap. Set it if the"
                    + " server shares its JVM.");
    public static final NumberKey LIMITS_FREE_SPACE_FLOOR_BYTES = KEYS.number(
            prefixed("limits.freeSpaceFloorBytes", range(0, Long.MAX_VALUE, "bytes"), 134_217_728, OWN, RELOADABLE),
            "The free disk space below which writes fail with APIError (-100). Reads, deletes and closing sessions"
                    + " still work; 0 disables the check. If it is not set, the floor is twice the snapshot size,"
                    + " between 16 MB and this default, or 16 MB on each volume if the log has its own.");
    public static final FlagKey LIMITS_REFUSE_WITH_OPERATION_TIMEOUT = KEYS.flag(
            prefixed("limits.refuseWithOperationTimeout", OWN_SWITCH, false, OWN, RELOADABLE),
            "Refuses writes at the data limit and at low disk space with OperationTimeout (-7) instead of APIError"
                    + " (-100). Clients then retry them, but Curator can lose its session.");
    public static final DeclaredKey LIMITS_PATH = KEYS.text(
            prefixed("limits.path.N", textOf("requests per second, then a path"), "", OWN, RELOADABLE),
            "A rate limit for a path and its descendants, such as 500 /app. N is any name.");
    public static final DeclaredKey LIMITS_USER = KEYS.text(
            prefixed("limits.user.N", textOf("requests per second, then a user"), "", OWN, RELOADABLE),
            "A rate limit for a user, such as 100 digest:bob. The user * applies to each user without a line of its"
                    + " own.");
    public static final FlagKey LIMITS_ENFORCE_RATES = KEYS.flag(
            prefixed("limits.enforceRates", OWN_SWITCH, false, OWN, RELOADABLE),
            "Refuses requests above limits.path.N and limits.user.N with APIError (-100), or with ThrottledOp (-127)"
                    + " for Zookit's client. Otherwise they are executed, counted, and logged once a minute.");
    public static final NumberKey MAX_GET_CHILDREN_RESPONSE_CACHE_SIZE = KEYS.number(
            prefixed("maxGetChildrenResponseCacheSize", COUNT, 400),
            "The number of cached getChildren responses, which together use at most 1/64 of the heap. 0 or less"
                    + " disables the cache.");

    // No code reads these keys.
    static {
        KEYS.add(prefixed("nio.numSelectorThreads", COUNT, "").ignored(OWN_THREADS), "The number of selector threads.");
        KEYS.add(prefixed("nio.numWorkerThreads", COUNT, "").ignored(OWN_THREADS), "The number of I/O worker threads.");
        KEYS.add(
                prefixed("nio.directBufferBytes", BYTES, 65_536).ignored(OWN_THREADS),
                "The size of the write buffers.");
        KEYS.add(
                prefixed("nio.shutdownTimeout", MILLIS, 5000).ignored(OWN_THREADS),
                "The time that a closing connection waits for its client to read the remaining responses.");
        KEYS.add(
                prefixed("netty.server.earlyDropSecureConnectionHandshakes", SWITCH, false)
                        .ignored(HANDSHAKES),
                "Drops TLS connections before the handshake while the server is not serving.");
        KEYS.add(
                prefixed("netty.advancedFlowControl.enabled", SWITCH, false).ignored("flow control is always enabled"),
                "Stops reading from a connection while it is throttled.");
        KEYS.add(
                prefixed("intBufferStartingSizeBytes", BYTES, 1024).ignored("buffers are pooled"),
                "The initial size of a response buffer.");
        KEYS.add(
                prefixed("commitProcessor.numWorkerThreads", COUNT, "").ignored(ONE_OWNER),
                "The number of worker threads of the commit processor.");
        KEYS.add(
                prefixed("commitProcessor.maxReadBatchSize", COUNT, -1).ignored(ONE_OWNER),
                "The maximum number of reads between commits.");
        KEYS.add(
                prefixed("commitProcessor.maxCommitBatchSize", COUNT, 1).ignored(ONE_OWNER),
                "The maximum number of commits between reads.");
        KEYS.add(
                prefixed("commitProcessor.shutdownTimeout", MILLIS, 5000).ignored(ONE_OWNER),
                "The time to wait for the commit processor at shutdown.");
        KEYS.add(
                prefixed("request_throttler.shutdownTimeout", MILLIS, 10_000).ignored(NO_THROTTLE),
                "The time to wait for the request throttler at shutdown.");
        KEYS.add(
                prefixed("request_throttle_stall_time", MILLIS, 100)
                        .ignored("reading resumes as soon as a request completes"),
                "The polling interval of a throttled request.");
        KEYS.add(
                prefixed("maxResponseCacheSize", COUNT, 400).ignored("getData responses need no cache"),
                "The number of cached getData responses.");
    }

    private NetworkKey() {}
}
