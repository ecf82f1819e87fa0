package io.zookit.jmx;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of each kind of bean, with the names and types of Apache ZooKeeper 3.9. Attributes that only expose a
 * setting of ZooKeeper's request processors, or a statistic that Zookit does not record, are omitted.
 */
final class BeanKinds {
    private static final String STATISTICS = "server_stats";
    private static final String CONFIGURATION = "configuration";
    private static final String SIZES = "client_response";

    /** The attributes of a server that is serving clients. */
    static final List<BeanAttribute> SERVER = List.of(
            fact("ClientPort", String.class, CONFIGURATION, "client_port"),
            fact("Version", String.class, STATISTICS, "version"),
            new BeanAttribute("StartTime", String.class, facts -> started()),
            statistic("MinRequestLatency", long.class, "min_latency"),
            statistic("AvgRequestLatency", double.class, "avg_latency"),
            statistic("MaxRequestLatency", long.class, "max_latency"),
            statistic("PacketsReceived", long.class, "packets_received"),
            statistic("PacketsSent", long.class, "packets_sent"),
            statistic("FsyncThresholdExceedCount", long.class, "fsync_threshold_exceed_count"),
            statistic("AuthFailedCount", long.class, "auth_failed_count"),
            statistic("NonMTLSLocalConnCount", long.class, "non_mtlslocal_conn_count"),
            statistic("NonMTLSRemoteConnCount", long.class, "non_mtlsremote_conn_count"),
            statistic("OutstandingRequests", long.class, "outstanding_requests"),
            statistic("NumAliveConnections", long.class, "num_alive_client_connections"),
            statistic("DataDirSize", long.class, "data_dir_size"),
            statistic("LogDirSize", long.class, "log_dir_size"),
            fact("LastClientResponseSize", int.class, STATISTICS, SIZES, "last_buffer_size"),
            fact("MinClientResponseSize", int.class, STATISTICS, SIZES, "min_buffer_size"),
            fact("MaxClientResponseSize", int.class, STATISTICS, SIZES, "max_buffer_size"),
            fact("TickTime", int.class, CONFIGURATION, "tick_time"),
            fact("MaxClientCnxnsPerHost", int.class, CONFIGURATION, "max_client_cnxns"),
            fact("MinSessionTimeout", int.class, CONFIGURATION, "min_session_timeout"),
            fact("MaxSessionTimeout", int.class, CONFIGURATION, "max_session_timeout"));

    static final List<BeanAttribute> SERVER_OPERATIONS =
            List.of(new BeanAttribute("resetStatistics", void.class, facts -> {
                facts.find("stat_reset");
                return null;
            }));

    static final List<BeanAttribute> TREE = List.of(
            fact("NodeCount", int.class, STATISTICS, "node_count"),
            fact("WatchCount", int.class, "watch_summary", "num_total_watches"),
            new BeanAttribute("LastZxid", String.class, BeanKinds::lastZxid));

    static final List<BeanAttribute> TREE_OPERATIONS = List.of(
            fact("approximateDataSize", long.class, "monitor", "approximate_data_size"),
            fact("countEphemerals", int.class, "monitor", "ephemerals_count"));

    /** The attributes of a leader. */
    private static final List<BeanAttribute> LEADER = and(
            SERVER,
            new BeanAttribute("CurrentZxid", String.class, BeanKinds::lastZxid),
            proposals("LastProposalSize", "last_buffer_size"),
            proposals("MinProposalSize", "min_buffer_size"),
            proposals("MaxProposalSize", "max_buffer_size"));

    /** The attributes of a follower. */
    private static final List<BeanAttribute> FOLLOWER = and(
            SERVER,
            fact("QuorumAddress", String.class, "zabstate", "quorum_address", "one"),
            new BeanAttribute("LastQueuedZxid", String.class, BeanKinds::lastZxid));

    /** The attributes of an observer. */
    private static final List<BeanAttribute> OBSERVER =
            and(SERVER, fact("QuorumAddress", String.class, "zabstate", "quorum_address", "one"));

    /** The attributes of a server during leader election. */
    private static final List<BeanAttribute> ELECTION =
            List.of(new BeanAttribute("StartTime", String.class, facts -> started()));

    /** The attributes of the ensemble, as seen by this member. */
    static final List<BeanAttribute> QUORUM = List.of(
            new BeanAttribute("Name", String.class, facts -> "ReplicatedServer_id" + facts.text("zabstate", "myid")),
            new BeanAttribute(
                    "QuorumSize",
                    int.class,
                    facts -> facts.find("voting_view", "current_config") instanceof Map<?, ?> voters
                            ? voters.size()
                            : null),
            line("InitLimit", "initLimit"),
            line("SyncLimit", "syncLimit"));

    /** The attributes of the local member. */
    static final List<BeanAttribute> SELF = List.of(
            new BeanAttribute("Name", String.class, facts -> "replica." + facts.text("zabstate", "myid")),
            new BeanAttribute("StartTime", String.class, facts -> started()),
            fact("TickTime", int.class, CONFIGURATION, "tick_time"),
            fact("MaxClientCnxnsPerHost", int.class, CONFIGURATION, "max_client_cnxns"),
            fact("MinSessionTimeout", int.class, CONFIGURATION, "min_session_timeout"),
            fact("MaxSessionTimeout", int.class, CONFIGURATION, "max_session_timeout"),
            line("InitLimit", "initLimit"),
            line("SyncLimit", "syncLimit"),
            new BeanAttribute("State", String.class, facts -> RoleBean.of(facts).state()),
            fact("QuorumAddress", String.class, "zabstate", "quorum_address", "one"),
            new BeanAttribute(
                    "ElectionAddress", String.class, facts -> facts.find("zabstate", "election_address", "one")),
            fact("ClientAddress", String.class, "zabstate", "client_address"),
            new BeanAttribute("LearnerType", String.class, facts -> isVoter(facts) ? "PARTICIPANT" : "OBSERVER"),
            new BeanAttribute("PartOfEnsemble", boolean.class, facts -> facts.find("zabstate", "myid") != null),
            fact("Leader", boolean.class, "zabstate", "is_leader"));

    private BeanKinds() {}

    /** Returns the attributes of a remote member. */
    static List<BeanAttribute> peer(String id) {
        return List.of(
                new BeanAttribute("Name", String.class, facts -> "replica." + id),
                new BeanAttribute("QuorumAddress", String.class, facts -> addresses(facts, id, "server_addresses")),
                new BeanAttribute("ElectionAddress", String.class, facts -> addresses(facts, id, "election_addresses")),
                fact("ClientAddress", String.class, "voting_view", "current_config", id, "client_address"),
                new BeanAttribute("LearnerType", String.class, facts -> "PARTICIPANT"),
                new BeanAttribute(
                        "Leader",
                        boolean.class,
                        facts -> facts.text("leader", "leader_id").equals(id)));
    }

    private static @Nullable String addresses(ResponseCache facts, String id, String kind) {
        return facts.find("voting_view", "current_config", id, kind) instanceof List<?> several
                ? several.stream().map(Object::toString).collect(Collectors.joining("|"))
                : null;
    }

    private static boolean isVoter(ResponseCache facts) {
        return Boolean.TRUE.equals(facts.find("zabstate", "voting"));
    }

    /** Returns the attributes of a member in the given role. */
    static List<BeanAttribute> inRole(RoleBean role) {
        return switch (role) {
            case LEADER -> LEADER;
            case FOLLOWER -> FOLLOWER;
            case OBSERVER -> OBSERVER;
            case READ_ONLY -> SERVER;
            case ELECTION -> ELECTION;
        };
    }

    private static BeanAttribute fact(String name, Class<?> type, String command, String... way) {
        return new BeanAttribute(name, type, facts -> facts.find(command, way));
    }

    private static BeanAttribute statistic(String name, Class<?> type, String field) {
        return fact(name, type, STATISTICS, STATISTICS, field);
    }

    private static BeanAttribute proposals(String name, String field) {
        return fact(name, int.class, STATISTICS, "proposal_stats", field);
    }

    /** Returns an attribute for a numeric setting that every ensemble configuration must contain. */
    private static BeanAttribute line(String name, String key) {
        return new BeanAttribute(
                name,
                int.class,
                facts -> facts.text("initial_configuration", "initial_configuration")
                        .lines()
                        .filter(line -> line.startsWith(key + "="))
                        .map(line -> line.substring(key.length() + 1).trim())
                        .filter(value -> value.matches("[0-9]{1,9}"))
                        .map(Integer::valueOf)
                        .findFirst()
                        .orElse(null));
    }

    private static @Nullable String lastZxid(ResponseCache facts) {
        return facts.find(STATISTICS, STATISTICS, "last_processed_zxid") instanceof Number zxid
                ? "0x" + Long.toHexString(zxid.longValue())
                : null;
    }

    private static String started() {
        return DateText.of(ManagementFactory.getRuntimeMXBean().getStartTime());
    }

    private static List<BeanAttribute> and(List<BeanAttribute> some, BeanAttribute... more) {
        return Stream.concat(some.stream(), Stream.of(more)).toList();
    }
}
