package io.zookit.config;

import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.BYTES;
import static io.zookit.config.ValueForm.CLASS;
import static io.zookit.config.ValueForm.COUNT;
import static io.zookit.config.ValueForm.MILLIS;
import static io.zookit.config.ValueForm.OWN_SWITCH;
import static io.zookit.config.ValueForm.PART;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.number;
import static io.zookit.config.ValueForm.text;

import java.util.List;

/** The keys for connections, threads, limits and throttling. */
final class NetworkKeys {
    private static final String OWN_THREADS = "the transport plugin manages its own threads and buffers";
    private static final String ONE_OWNER = "there is no commit processor";
    private static final String NO_THROTTLE = "throttling pauses reading from connections and has no thread";
    private static final String HANDSHAKES =
            "handshakes are bounded by maxCnxns and maxClientCnxns, and do not block requests";

    static final List<Key> KEYS = List.of(
            Key.file(
                    "maxClientCnxns",
                    number(0, Integer.MAX_VALUE, "").orLeast(),
                    60,
                    "The maximum number of concurrent connections from one IP address; 0 means no limit."),
            prefixed(
                    "maxCnxns",
                    number(0, Integer.MAX_VALUE, "").orLeast(),
                    0,
                    "The maximum number of concurrent connections; 0 means no limit."),
            prefixed(
                    "globalOutstandingLimit",
                    number(1, Integer.MAX_VALUE, "").orLeast(),
                    1000,
                    "The capacity of the request ring. Twice as many writes can be in flight. It is rounded up to a power of two."),
            prefixed(
                    "serverCnxnFactory",
                    CLASS,
                    "",
                    "ZooKeeper's network implementation. Both of its classes select plugin.transport=netty."),
            prefixed("clientTcpKeepAlive", SWITCH, false, "Enables TCP keepalive on client connections.")
                    .ofPlugin(),
            prefixed(
                            "tcpKeepAlive",
                            SWITCH,
                            false,
                            "Enables TCP keepalive on the connections that this server opens to other members.")
                    .ofPlugin(),
            prefixed("nio.numSelectorThreads", COUNT, "", "The number of selector threads.")
                    .without(OWN_THREADS),
            prefixed("nio.numWorkerThreads", COUNT, "", "The number of I/O worker threads.")
                    .without(OWN_THREADS),
            prefixed("nio.directBufferBytes", BYTES, 65_536, "The size of the write buffers.")
                    .without(OWN_THREADS),
            prefixed(
                    "nio.sessionlessCnxnTimeout",
                    number(1, Integer.MAX_VALUE, "ms"),
                    10_000,
                    "The time after which a connection without a session is closed."),
            prefixed(
                            "nio.shutdownTimeout",
                            MILLIS,
                            5000,
                            "The time that a closing connection waits for its client to read the remaining responses.")
                    .without(OWN_THREADS),
            prefixed(
                            "netty.server.outstandingHandshake.limit",
                            ValueForm.number(0, Integer.MAX_VALUE, "").orLeast(),
                            0,
                            "The maximum number of concurrent TLS handshakes of clients, above which new connections are"
                                    + " closed; 0 or less disables the limit.")
                    .ofPlugin(),
            prefixed(
                            "netty.server.earlyDropSecureConnectionHandshakes",
                            SWITCH,
                            false,
                            "Drops TLS connections before the handshake while the server is not serving.")
                    .without(HANDSHAKES),
            prefixed(
                            "netty.advancedFlowControl.enabled",
                            SWITCH,
                            false,
                            "Stops reading from a connection while it is throttled.")
                    .without("flow control is always enabled"),
            prefixed("intBufferStartingSizeBytes", BYTES, 1024, "The initial size of a response buffer.")
                    .without("buffers are pooled"),
            prefixed(
                            "client.portUnification",
                            SWITCH,
                            false,
                            "Accepts both TLS and plaintext connections on clientPort. A client that is silent for"
                                    + " ssl.handshakeDetectionTimeoutMillis is treated as plaintext.")
                    .ofPlugin(),
            prefixed(
                            "commitProcessor.numWorkerThreads",
                            COUNT,
                            "",
                            "The number of worker threads of the commit processor.")
                    .without(ONE_OWNER),
            prefixed("commitProcessor.maxReadBatchSize", COUNT, -1, "The maximum number of reads between commits.")
                    .without(ONE_OWNER),
            prefixed("commitProcessor.maxCommitBatchSize", COUNT, 1, "The maximum number of commits between reads.")
                    .without(ONE_OWNER),
            prefixed(
                            "commitProcessor.shutdownTimeout",
                            MILLIS,
                            5000,
                            "The time to wait for the commit processor at shutdown.")
                    .without(ONE_OWNER),
            prefixed(
                            "request_throttler.shutdownTimeout",
                            MILLIS,
                            10_000,
                            "The time to wait for the request throttler at shutdown.")
                    .without(NO_THROTTLE),
            prefixed(
                    "request_throttle_max_requests",
                    number(0, Integer.MAX_VALUE, "").orLeast(),
                    0,
                    "Replaces globalOutstandingLimit if it is lower, and enables dropping of stale requests;"
                            + " 0 disables it."),
            prefixed("request_throttle_stall_time", MILLIS, 100, "The polling interval of a throttled request.")
                    .without("reading resumes as soon as a request completes"),
            prefixed(
                    "request_throttle_drop_stale",
                    SWITCH,
                    true,
                    "With request_throttle_max_requests, drops a stale request and all later requests of its"
                            + " connection."),
            prefixed(
                    "request_stale_connection_check",
                    SWITCH,
                    true,
                    "Treats a request as stale if its connection is closed."),
            prefixed(
                    "request_stale_latency_check",
                    SWITCH,
                    false,
                    "Treats a request as stale if it has waited longer than its session timeout."),
            prefixed(
                    "throttled_op_wait_time",
                    number(0, Integer.MAX_VALUE, "ms").orLeast(),
                    0,
                    "A request that has waited longer fails with ThrottledOp (-127) and is not executed; 0"
                            + " disables the check."),
            prefixed(
                    "largeRequestThreshold",
                    number(1, Integer.MAX_VALUE, "bytes").orDefault(),
                    -1,
                    "The size up to which the only request of a connection may exceed largeRequestMaxBytes; -1 or 0 means 4 KiB."),
            prefixed(
                    "largeRequestMaxBytes",
                    number(1, Long.MAX_VALUE, "bytes").orDefault(),
                    104_857_600,
                    "The memory for requests in flight, at which the server stops reading from the largest"
                            + " consumers. The default is lowered to 1/32 of the heap if that is less."),
            prefixed(
                    "connection_throttle_tokens",
                    number(0, Integer.MAX_VALUE, ""),
                    0,
                    "The capacity of the token bucket for connect requests. A connection that finds no token"
                            + " is closed; 0 disables the throttle."),
            prefixed(
                    "connection_throttle_fill_time",
                    number(1, Integer.MAX_VALUE, "ms"),
                    1,
                    "The interval at which tokens are added."),
            prefixed(
                    "connection_throttle_fill_count",
                    number(1, Integer.MAX_VALUE, ""),
                    1,
                    "The number of tokens added per interval."),
            prefixed(
                    "connection_throttle_freeze_time",
                    number(-1, Integer.MAX_VALUE, "ms"),
                    -1,
                    "The minimum interval between changes of the probability of dropping a connect request;"
                            + " -1 disables random drops."),
            prefixed(
                    "connection_throttle_drop_increase",
                    PART,
                    0.02,
                    "The increase of the drop probability when the bucket is empty."),
            prefixed(
                    "connection_throttle_drop_decrease",
                    PART,
                    0.002,
                    "The decrease of the drop probability when the bucket is nearly full."),
            prefixed(
                    "connection_throttle_decrease_ratio",
                    PART,
                    0,
                    "The fraction of tokens that may be missing for the drop probability to decrease."),
            prefixed(
                    "connection_throttle_weight_enabled",
                    SWITCH,
                    false,
                    "Weights connect requests by session type. The capacity and the fill count are then in"
                            + " units of new global sessions."),
            prefixed(
                    "connection_throttle_global_session_weight",
                    number(1, Integer.MAX_VALUE, "").orDefault(),
                    3,
                    "The weight of a new global session."),
            prefixed(
                    "connection_throttle_local_session_weight",
                    number(1, Integer.MAX_VALUE, "").orDefault(),
                    1,
                    "The weight of a new local session, which is also the minimum of the other weights."),
            prefixed(
                    "connection_throttle_renew_session_weight",
                    number(1, Integer.MAX_VALUE, "").orDefault(),
                    2,
                    "The weight of a resumed session."),
            prefixed(
                    "limits.watchesPerConnection",
                    number(0, Integer.MAX_VALUE, ""),
                    0,
                    "The maximum number of watches per connection. Further ones fail with QuotaExceeded"
                            + " (-125); 0 means no limit."),
            prefixed(
                    "limits.watchBytes",
                    number(-1, Long.MAX_VALUE, "bytes"),
                    -1,
                    "The maximum memory for all watches. Further ones fail with APIError (-100); -1"
                            + " means what the data leaves of the memory pool, and 0 no limit."),
            prefixed(
                    "limits.watchBytesPerConnection",
                    number(-1, Long.MAX_VALUE, "bytes"),
                    -1,
                    "The maximum memory for the watches of one connection; -1 means half of"
                            + " limits.watchBytes if that is set, and otherwise most of the unused pool; 0 means no limit."),
            prefixed(
                    "multiRead.maxOps",
                    number(0, Integer.MAX_VALUE, "").orLeast(),
                    0,
                    "The maximum number of reads in a multiRead. A larger one fails with BadArguments (-8);"
                            + " 0 means no limit."),
            prefixed(
                    "multiRead.maxResponseBytes",
                    number(0, Long.MAX_VALUE, "bytes").orLeast(),
                    0,
                    "The maximum size of the data and child names in a multiRead response. A larger one"
                            + " fails with BadArguments (-8); with 0, only limits.unreadAnswerBytes applies."),
            prefixed(
                    "limits.ephemeralsPerSession",
                    number(0, Integer.MAX_VALUE, ""),
                    0,
                    "The maximum number of ephemeral znodes per session. Further ones fail with"
                            + " QuotaExceeded (-125); 0 means no limit."),
            prefixed(
                    "limits.unreadAnswerBytes",
                    number(0, Long.MAX_VALUE, "bytes"),
                    0,
                    "The total size of responses that clients have not yet read, above which large responses"
                            + " are delayed; 0 means a quarter of the heap."),
            prefixed(
                    "limits.dataBytes",
                    number(-1, Long.MAX_VALUE, "bytes"),
                    -1,
                    "The maximum heap for znodes and sessions. A write that adds more fails with"
                            + " APIError (-100). Watches and connections can lower it."
                            + " The smallest limit among the voters applies; -1 means the"
                            + " memory pool without its reserves, and 0 no limit."),
            prefixed(
                    "limits.ignoreDisconnectedVoters",
                    OWN_SWITCH,
                    false,
                    "Whether the leader ignores the data limits of voters that are down. Such a voter may need"
                            + " a larger heap before it can rejoin."),
            prefixed(
                    "limits.heapBytes",
                    number(0, Long.MAX_VALUE, "bytes"),
                    0,
                    "The heap from which the memory limits are derived, at least 32 MB; 0 means the whole heap."
                            + " Set it if the server shares its JVM."),
            prefixed(
                    "limits.freeSpaceFloorBytes",
                    number(0, Long.MAX_VALUE, "bytes"),
                    134_217_728,
                    "The free disk space below which writes fail with APIError (-100). Reads, deletes"
                            + " and closing sessions still work; 0 disables the check. If it is not set, the floor is"
                            + " twice the snapshot size, between 16 MB and this default, or 16 MB on each volume"
                            + " if the log has its own."),
            prefixed(
                    "limits.refuseWithOperationTimeout",
                    OWN_SWITCH,
                    false,
                    "Refuses writes at the data limit and at low disk space with OperationTimeout (-7) instead of"
                            + " APIError (-100). Clients then retry them, but Curator can lose its session."),
            prefixed(
                    "limits.path.N",
                    text("requests per second, then a path"),
                    "",
                    "A rate limit for a path and its descendants, such as 500 /app. N is any name."),
            prefixed(
                    "limits.user.N",
                    text("requests per second, then a user"),
                    "",
                    "A rate limit for a user, such as 100 digest:bob. The user * applies to each user"
                            + " without a line of its own."),
            prefixed(
                    "limits.enforceRates",
                    OWN_SWITCH,
                    false,
                    "Refuses requests above limits.path.N and limits.user.N with APIError (-100), or with ThrottledOp (-127) for Zookit's client."
                            + " Otherwise they are executed, counted, and logged once a minute."),
            prefixed("maxResponseCacheSize", COUNT, 400, "The number of cached getData responses.")
                    .without("getData responses need no cache"),
            prefixed(
                    "maxGetChildrenResponseCacheSize",
                    COUNT,
                    400,
                    "The number of cached getChildren responses, which together use at most 1/64 of the heap. 0 or less disables the cache."));

    private NetworkKeys() {}
}
