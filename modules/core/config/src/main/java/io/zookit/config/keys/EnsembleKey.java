package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.BYTES;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.DURATION;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.PATH;
import static io.zookit.config.keys.Forms.PORT;
import static io.zookit.config.keys.Forms.STRICT_SWITCH;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.TICKS;
import static io.zookit.config.keys.Forms.range;
import static io.zookit.config.keys.Forms.textOf;
import static io.zookit.config.keys.Forms.words;
import static io.zookit.config.keys.Key.bare;
import static io.zookit.config.keys.Key.file;
import static io.zookit.config.keys.Key.prefixed;
import static io.zookit.config.keys.KeyProperty.BLOCKING;
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.CONSEQUENTIAL;
import static io.zookit.config.keys.KeyProperty.OWN;
import static io.zookit.config.keys.KeyProperty.SHARED;

import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;

/** The keys for ensemble membership and for communication between servers. */
public final class EnsembleKey {
    private static final String MEMBERS_DO_WITHOUT =
            "it tunes an internal of ZooKeeper's replication that Zookit does not have";
    private static final String OBSERVERS_STORE =
            "observers always write their log and snapshots, so they need the same disk space and speed as followers";

    static final KeyGroup KEYS = new KeyGroup("Ensemble");

    public static final DeclaredKey SERVER = KEYS.text(
            file(
                    "server.N",
                    textOf(
                            "host:quorumPort:electionPort[:role][|more addresses][;[host:]clientPort[;[host:]securePort]]"),
                    "",
                    COMMON),
            "The member with id N. Every member needs the entries of all members.");
    public static final DeclaredKey GROUP = KEYS.text(
            file("group.N", textOf("server ids, separated by colons"), ""),
            "The members of group N in a hierarchical quorum.");
    public static final NumberKey WEIGHT = KEYS.number(
            file("weight.N", range(0, Integer.MAX_VALUE, ""), 1), "The voting weight of server N within its group.");
    public static final NumberKey INIT_LIMIT = KEYS.number(
            file("initLimit", TICKS, 0, COMMON),
            "The time that a follower may take to connect to the leader and synchronize. Required in an ensemble.");
    public static final NumberKey SYNC_LIMIT = KEYS.number(
            file("syncLimit", TICKS, 0, COMMON),
            "The time that a member may take to respond before it is disconnected. Required in an ensemble.");
    public static final FlagKey STANDALONE_ENABLED = KEYS.flag(
            file("standaloneEnabled", SWITCH, true),
            "Starts a standalone server if there is only one server.N entry. With false, one server forms an ensemble"
                    + " that can grow. With true, a reconfiguration must leave at least two voters.");
    public static final DeclaredKey DYNAMIC_CONFIG_FILE = KEYS.text(
            file("dynamicConfigFile", PATH, ""),
            "The file that holds the server, group and weight entries. A reconfiguration updates this key. The"
                    + " hexadecimal suffix is the configuration version.");
    public static final DeclaredKey PEER_TYPE = KEYS.text(
            file("peerType", textOf("participant or observer"), "participant"),
            "The role of this server. Its server.N entry takes precedence.");
    public static final NumberKey ELECTION_ALG =
            KEYS.number(file("electionAlg", range(3, 3, ""), 3), "The election algorithm. Only 3 is supported.");
    public static final FlagKey LOCAL_SESSIONS_ENABLED = KEYS.flag(
            file("localSessionsEnabled", SWITCH, false, SHARED),
            "Creates new sessions as local sessions, which exist on one member only. Use the same value on all"
                    + " members.");
    public static final FlagKey LOCAL_SESSIONS_UPGRADING_ENABLED = KEYS.flag(
            file("localSessionsUpgradingEnabled", SWITCH, false, SHARED),
            "Upgrades a local session to a global one when it creates an ephemeral znode, which otherwise fails. Use"
                    + " the same value on all members.");
    public static final FlagKey RECONFIG_ENABLED = KEYS.flag(
            file("reconfigEnabled", SWITCH, false, SHARED, COMMON),
            "Lets clients reconfigure the ensemble, and adopts newer configurations from other members.");
    public static final NumberKey OBSERVER_MASTER_PORT = KEYS.number(
            file("observerMasterPort", PORT, 0).ofPlugin(),
            "The port on which followers serve observers; with 0, observers connect to the leader.");
    public static final FlagKey QUORUM_LISTEN_ON_ALL_IPS = KEYS.flag(
            file("quorumListenOnAllIPs", SWITCH, false).ofPlugin(),
            "Binds the election and quorum ports to all addresses instead of the host in the server.N entry.");
    public static final FlagKey MULTI_ADDRESS_ENABLED = KEYS.flag(
            prefixed("multiAddress.enabled", STRICT_SWITCH, false), "Allows several addresses in a server.N entry.");
    public static final FlagKey LEADER_SERVES = KEYS.flag(
            prefixed("leaderServes", words(SwitchWords.OFF_BY_NO), "yes"), "Lets the leader accept client sessions.");
    public static final FlagKey SHADOW_ENABLED = KEYS.flag(
            file("shadow.enabled", STRICT_SWITCH, false, OWN),
            "Makes this server a shadow: an observer that the ensemble does not list, that never votes, and that"
                    + " forwards nothing. zkShadow.sh sets it.");
    public static final NumberKey SESSION_ELECTION_HOLD_MILLIS = KEYS.number(
            file("session.electionHoldMillis", MILLIS, -1, OWN),
            "How long a member without a leader keeps its clients connected and queues their requests; -1 means half"
                    + " a tick. Local sessions are held four times as long. Unless this is 0, a session is held for"
                    + " half of its timeout while no other member is likely to serve.");
    public static final NumberKey CNX_TIMEOUT = KEYS.number(
            prefixed("cnxTimeout", DURATION, 5000).ofPlugin(), "The timeout for connecting to another member.");
    public static final NumberKey FASTLEADER_MIN_NOTIFICATION_INTERVAL = KEYS.number(
            prefixed("fastleader.minNotificationInterval", MILLIS, 200).ofPlugin(),
            "The initial interval at which a vote is resent.");
    public static final NumberKey FASTLEADER_MAX_NOTIFICATION_INTERVAL = KEYS.number(
            prefixed("fastleader.maxNotificationInterval", MILLIS, 60_000).ofPlugin(),
            "The maximum interval at which a vote is resent.");
    public static final NumberKey LEADER_MAX_CONCURRENT_SNAP_SYNCS = KEYS.number(
            prefixed("leader.maxConcurrentSnapSyncs", range(1, Integer.MAX_VALUE, ""), 10)
                    .orDefault()
                    .ofPlugin(),
            "An observer that needs a snapshot waits while this many learners are receiving one. Voters never wait.");
    public static final NumberKey LEADER_MAX_CONCURRENT_DIFF_SYNCS = KEYS.number(
            prefixed("leader.maxConcurrentDiffSyncs", range(1, Integer.MAX_VALUE, ""), 100)
                    .orDefault()
                    .ofPlugin(),
            "An observer that needs only transactions waits while this many learners are receiving them.");
    public static final FlagKey LEADER_CLOSE_SOCKET_ASYNC = KEYS.flag(
            prefixed("leader.closeSocketAsync", SWITCH, false).ignored(MEMBERS_DO_WITHOUT),
            "Closes learner connections asynchronously.");
    public static final NumberKey OBSERVER_RECONNECT_DELAY_MS = KEYS.number(
            prefixed("observer.reconnectDelayMs", range(0, Integer.MAX_VALUE, "ms"), 0)
                    .orLeast()
                    .ofPlugin(),
            "The maximum random delay before an observer connects to the leader or an observer master.");
    public static final NumberKey OBSERVER_ELECTION_DELAY_MS = KEYS.number(
            prefixed("observer.election.DelayMs", range(0, Integer.MAX_VALUE, "ms"), 0)
                    .orLeast()
                    .ofPlugin(),
            "The maximum random delay before a disconnected observer looks for a leader.");

    // No code reads these keys.
    static {
        KEYS.add(
                file("connectToLearnerMasterLimit", TICKS, 0)
                        .ignored("initLimit covers both connecting and synchronizing"),
                "The time that a learner may take to connect to the leader.");
        KEYS.add(
                file("syncEnabled", SWITCH, true).ignored(OBSERVERS_STORE),
                "Makes observers write their log and snapshots to disk.");
        KEYS.add(
                file("oraclePath", PATH, "", BLOCKING, CONSEQUENTIAL)
                        .ignored(
                                "a member that continues alone can lose acknowledged writes. An ensemble of two stops serving when"
                                        + " either member fails; add a third voter"),
                "The file that breaks the tie in an ensemble of two.");
        KEYS.add(
                prefixed("multiAddress.reachabilityCheckTimeoutMs", MILLIS, 1000)
                        .ignored("addresses are tried by connecting to them"),
                "The timeout of the ICMP reachability check.");
        KEYS.add(
                prefixed("multiAddress.reachabilityCheckEnabled", SWITCH, true)
                        .ignored("addresses are tried by connecting to them"),
                "Checks the reachability of addresses with ICMP.");
        KEYS.add(
                file("quorum.cnxn.threads.size", COUNT, 20).ignored(MEMBERS_DO_WITHOUT),
                "The number of threads that open connections to other members.");
        KEYS.add(
                prefixed("quorumCnxnTimeoutMs", MILLIS, -1).ignored(MEMBERS_DO_WITHOUT),
                "The read timeout of election connections.");
        KEYS.add(
                prefixed("leader.maxTimeToWaitForEpoch", MILLIS, -1)
                        .ignored("a new leader waits for at most initLimit"),
                "The time that a new leader waits for its followers after one has voted for another server.");
        KEYS.add(
                prefixed("leader.ackLoggingFrequency", COUNT, 1000).ignored(MEMBERS_DO_WITHOUT),
                "Samples the acknowledgement latency of every Nth transaction.");
        KEYS.add(
                bare("leader.nodelay", words(SwitchWords.ON_BY_SMALL_TRUE), true)
                        .ignored("TCP_NODELAY is always set"),
                "Sets TCP_NODELAY on the leader's connections.");
        KEYS.add(
                bare("follower.nodelay", words(SwitchWords.ON_BY_SMALL_TRUE), true)
                        .ignored("TCP_NODELAY is always set"),
                "Sets TCP_NODELAY on a follower's connection.");
        KEYS.add(
                prefixed("leaderConnectDelayDuringRetryMs", MILLIS, 100).ignored(MEMBERS_DO_WITHOUT),
                "The delay between attempts to connect to the leader.");
        KEYS.add(
                prefixed("learner.closeSocketAsync", SWITCH, false).ignored(MEMBERS_DO_WITHOUT),
                "Closes the connection to the leader asynchronously.");
        KEYS.add(
                prefixed("learner.asyncSending", SWITCH, false).ignored(MEMBERS_DO_WITHOUT),
                "Sends packets to the leader from a separate thread.");
        KEYS.add(
                prefixed("observer.syncEnabled", SWITCH, true).ignored(OBSERVERS_STORE),
                "Makes observers write their log and snapshots to disk.");
        KEYS.add(
                prefixed("observerMaster.sizeLimit", BYTES, 33_554_432).ignored(MEMBERS_DO_WITHOUT),
                "Proposals kept for observers.");
        KEYS.add(
                prefixed("forward_learner_requests_to_commit_processor_disabled", SWITCH, false)
                        .ignored(MEMBERS_DO_WITHOUT),
                "Keeps forwarded requests out of the leader's commit processor.");
        KEYS.add(
                prefixed("follower.skipLearnerRequestToNextProcessor", SWITCH, false)
                        .ignored(MEMBERS_DO_WITHOUT),
                "Keeps forwarded requests out of a follower's commit processor.");
        KEYS.add(
                prefixed("forceSnapshotSync", SWITCH, false).ignored(Key.FOR_TESTS),
                "Always synchronizes learners with a snapshot.");
        KEYS.add(
                prefixed("test.allowDiscontinuousProposals", SWITCH, false).ignored(Key.FOR_TESTS),
                "Accepts gaps between proposals.");
        KEYS.add(
                prefixed("messageTracker.Enabled", SWITCH, false).ignored(MEMBERS_DO_WITHOUT),
                "Logs the last packets of a quorum connection when it fails.");
        KEYS.add(
                prefixed("messageTracker.BufferSize", COUNT, 10).ignored(MEMBERS_DO_WITHOUT),
                "The number of packets that the message tracker keeps.");
    }

    private EnsembleKey() {}
}
