package io.zookit.config.keys;

import static io.zookit.config.keys.Declaration.bare;
import static io.zookit.config.keys.Declaration.file;
import static io.zookit.config.keys.Declaration.prefixed;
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
import static io.zookit.config.keys.KeyProperty.BLOCKING;
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.CONSEQUENTIAL;
import static io.zookit.config.keys.KeyProperty.OWN;
import static io.zookit.config.keys.KeyProperty.SHARED;

import io.zookit.config.SwitchWords;

/** The keys for ensemble membership and for communication between servers. */
@SuppressWarnings("ImmutableEnumChecker") // Declaration is immutable.
public enum EnsembleKey implements DeclaredKey {
    SERVER(
            file(
                    "server.N",
                    textOf(
                            "host:quorumPort:electionPort[:role][|more addresses][;[host:]clientPort[;[host:]securePort]]"),
                    "",
                    COMMON),
            "The member with id N. Every member needs the entries of all members."),
    GROUP(
            file("group.N", textOf("server ids, separated by colons"), ""),
            "The members of group N in a hierarchical quorum."),
    WEIGHT(file("weight.N", range(0, Integer.MAX_VALUE, ""), 1), "The voting weight of server N within its group."),
    INIT_LIMIT(
            file("initLimit", TICKS, 0, COMMON),
            "The time that a follower may take to connect to the leader and synchronize. Required in an ensemble."),
    SYNC_LIMIT(
            file("syncLimit", TICKS, 0, COMMON),
            "The time that a member may take to respond before it is disconnected. Required in an ensemble."),
    STANDALONE_ENABLED(
            file("standaloneEnabled", SWITCH, true),
            "Starts a standalone server if there is only one server.N entry. With false, one server forms an ensemble"
                    + " that can grow. With true, a reconfiguration must leave at least two voters."),
    DYNAMIC_CONFIG_FILE(
            file("dynamicConfigFile", PATH, ""),
            "The file that holds the server, group and weight entries. A reconfiguration updates this key. The"
                    + " hexadecimal suffix is the configuration version."),
    PEER_TYPE(
            file("peerType", textOf("participant or observer"), "participant"),
            "The role of this server. Its server.N entry takes precedence."),
    ELECTION_ALG(file("electionAlg", range(3, 3, ""), 3), "The election algorithm. Only 3 is supported."),
    CONNECT_TO_LEARNER_MASTER_LIMIT(
            file("connectToLearnerMasterLimit", TICKS, 0).ignored("initLimit covers both connecting and synchronizing"),
            "The time that a learner may take to connect to the leader."),
    SYNC_ENABLED(
            file("syncEnabled", SWITCH, true).ignored(Reason.OBSERVERS_STORE),
            "Makes observers write their log and snapshots to disk."),
    LOCAL_SESSIONS_ENABLED(
            file("localSessionsEnabled", SWITCH, false, SHARED),
            "Creates new sessions as local sessions, which exist on one member only. Use the same value on all"
                    + " members."),
    LOCAL_SESSIONS_UPGRADING_ENABLED(
            file("localSessionsUpgradingEnabled", SWITCH, false, SHARED),
            "Upgrades a local session to a global one when it creates an ephemeral znode, which otherwise fails. Use"
                    + " the same value on all members."),
    RECONFIG_ENABLED(
            file("reconfigEnabled", SWITCH, false, SHARED, COMMON),
            "Lets clients reconfigure the ensemble, and adopts newer configurations from other members."),
    OBSERVER_MASTER_PORT(
            file("observerMasterPort", PORT, 0).ofPlugin(),
            "The port on which followers serve observers; with 0, observers connect to the leader."),
    ORACLE_PATH(
            file("oraclePath", PATH, "", BLOCKING, CONSEQUENTIAL)
                    .ignored(
                            "a member that continues alone can lose acknowledged writes. An ensemble of two stops serving when"
                                    + " either member fails; add a third voter"),
            "The file that breaks the tie in an ensemble of two."),
    QUORUM_LISTEN_ON_ALL_IPS(
            file("quorumListenOnAllIPs", SWITCH, false).ofPlugin(),
            "Binds the election and quorum ports to all addresses instead of the host in the server.N entry."),
    MULTI_ADDRESS_ENABLED(
            prefixed("multiAddress.enabled", STRICT_SWITCH, false), "Allows several addresses in a server.N entry."),
    MULTI_ADDRESS_REACHABILITY_CHECK_TIMEOUT_MS(
            prefixed("multiAddress.reachabilityCheckTimeoutMs", MILLIS, 1000)
                    .ignored("addresses are tried by connecting to them"),
            "The timeout of the ICMP reachability check."),
    MULTI_ADDRESS_REACHABILITY_CHECK_ENABLED(
            prefixed("multiAddress.reachabilityCheckEnabled", SWITCH, true)
                    .ignored("addresses are tried by connecting to them"),
            "Checks the reachability of addresses with ICMP."),
    QUORUM_CNXN_THREADS_SIZE(
            file("quorum.cnxn.threads.size", COUNT, 20).ignored(Reason.MEMBERS_DO_WITHOUT),
            "The number of threads that open connections to other members."),
    LEADER_SERVES(
            prefixed("leaderServes", words(SwitchWords.OFF_BY_NO), "yes"), "Lets the leader accept client sessions."),
    SHADOW_ENABLED(
            file("shadow.enabled", STRICT_SWITCH, false, OWN),
            "Makes this server a shadow: an observer that the ensemble does not list, that never votes, and that"
                    + " forwards nothing. zkShadow.sh sets it."),
    SESSION_ELECTION_HOLD_MILLIS(
            file("session.electionHoldMillis", MILLIS, -1, OWN),
            "How long a member without a leader keeps its clients connected and queues their requests; -1 means half"
                    + " a tick. Local sessions are held four times as long. Unless this is 0, a session is held for"
                    + " half of its timeout while no other member is likely to serve."),
    CNX_TIMEOUT(prefixed("cnxTimeout", DURATION, 5000).ofPlugin(), "The timeout for connecting to another member."),
    QUORUM_CNXN_TIMEOUT_MS(
            prefixed("quorumCnxnTimeoutMs", MILLIS, -1).ignored(Reason.MEMBERS_DO_WITHOUT),
            "The read timeout of election connections."),
    FASTLEADER_MIN_NOTIFICATION_INTERVAL(
            prefixed("fastleader.minNotificationInterval", MILLIS, 200).ofPlugin(),
            "The initial interval at which a vote is resent."),
    FASTLEADER_MAX_NOTIFICATION_INTERVAL(
            prefixed("fastleader.maxNotificationInterval", MILLIS, 60_000).ofPlugin(),
            "The maximum interval at which a vote is resent."),
    LEADER_MAX_TIME_TO_WAIT_FOR_EPOCH(
            prefixed("leader.maxTimeToWaitForEpoch", MILLIS, -1).ignored("a new leader waits for at most initLimit"),
            "The time that a new leader waits for its followers after one has voted for another server."),
    LEADER_MAX_CONCURRENT_SNAP_SYNCS(
            prefixed("leader.maxConcurrentSnapSyncs", range(1, Integer.MAX_VALUE, ""), 10)
                    .orDefault()
                    .ofPlugin(),
            "An observer that needs a snapshot waits while this many learners are receiving one. Voters never wait."),
    LEADER_MAX_CONCURRENT_DIFF_SYNCS(
            prefixed("leader.maxConcurrentDiffSyncs", range(1, Integer.MAX_VALUE, ""), 100)
                    .orDefault()
                    .ofPlugin(),
            "An observer that needs only transactions waits while this many learners are receiving them."),
    LEADER_CLOSE_SOCKET_ASYNC(
            prefixed("leader.closeSocketAsync", SWITCH, false).ignored(Reason.MEMBERS_DO_WITHOUT),
            "Closes learner connections asynchronously."),
    LEADER_ACK_LOGGING_FREQUENCY(
            prefixed("leader.ackLoggingFrequency", COUNT, 1000).ignored(Reason.MEMBERS_DO_WITHOUT),
            "Samples the acknowledgement latency of every Nth transaction."),
    LEADER_NODELAY(
            bare("leader.nodelay", words(SwitchWords.ON_BY_SMALL_TRUE), true).ignored("TCP_NODELAY is always set"),
            "Sets TCP_NODELAY on the leader's connections."),
    FOLLOWER_NODELAY(
            bare("follower.nodelay", words(SwitchWords.ON_BY_SMALL_TRUE), true).ignored("TCP_NODELAY is always set"),
            "Sets TCP_NODELAY on a follower's connection."),
    LEADER_CONNECT_DELAY_DURING_RETRY_MS(
            prefixed("leaderConnectDelayDuringRetryMs", MILLIS, 100).ignored(Reason.MEMBERS_DO_WITHOUT),
            "The delay between attempts to connect to the leader."),
    LEARNER_CLOSE_SOCKET_ASYNC(
            prefixed("learner.closeSocketAsync", SWITCH, false).ignored(Reason.MEMBERS_DO_WITHOUT),
            "Closes the connection to the leader asynchronously."),
    LEARNER_ASYNC_SENDING(
            prefixed("learner.asyncSending", SWITCH, false).ignored(Reason.MEMBERS_DO_WITHOUT),
            "Sends packets to the leader from a separate thread."),
    OBSERVER_RECONNECT_DELAY_MS(
            prefixed("observer.reconnectDelayMs", range(0, Integer.MAX_VALUE, "ms"), 0)
                    .orLeast()
                    .ofPlugin(),
            "The maximum random delay before an observer connects to the leader or an observer master."),
    OBSERVER_ELECTION_DELAY_MS(
            prefixed("observer.election.DelayMs", range(0, Integer.MAX_VALUE, "ms"), 0)
                    .orLeast()
                    .ofPlugin(),
            "The maximum random delay before a disconnected observer looks for a leader."),
    OBSERVER_SYNC_ENABLED(
            prefixed("observer.syncEnabled", SWITCH, true).ignored(Reason.OBSERVERS_STORE),
            "Makes observers write their log and snapshots to disk."),
    OBSERVER_MASTER_SIZE_LIMIT(
            prefixed("observerMaster.sizeLimit", BYTES, 33_554_432).ignored(Reason.MEMBERS_DO_WITHOUT),
            "Proposals kept for observers."),
    FORWARD_LEARNER_REQUESTS_TO_COMMIT_PROCESSOR_DISABLED(
            prefixed("forward_learner_requests_to_commit_processor_disabled", SWITCH, false)
                    .ignored(Reason.MEMBERS_DO_WITHOUT),
            "Keeps forwarded requests out of the leader's commit processor."),
    FOLLOWER_SKIP_LEARNER_REQUEST_TO_NEXT_PROCESSOR(
            prefixed("follower.skipLearnerRequestToNextProcessor", SWITCH, false)
                    .ignored(Reason.MEMBERS_DO_WITHOUT),
            "Keeps forwarded requests out of a follower's commit processor."),
    FORCE_SNAPSHOT_SYNC(
            prefixed("forceSnapshotSync", SWITCH, false).ignored(Declaration.FOR_TESTS),
            "Always synchronizes learners with a snapshot."),
    TEST_ALLOW_DISCONTINUOUS_PROPOSALS(
            prefixed("test.allowDiscontinuousProposals", SWITCH, false).ignored(Declaration.FOR_TESTS),
            "Accepts gaps between proposals."),
    MESSAGE_TRACKER_ENABLED(
            prefixed("messageTracker.Enabled", SWITCH, false).ignored(Reason.MEMBERS_DO_WITHOUT),
            "Logs the last packets of a quorum connection when it fails."),
    MESSAGE_TRACKER_BUFFER_SIZE(
            prefixed("messageTracker.BufferSize", COUNT, 10).ignored(Reason.MEMBERS_DO_WITHOUT),
            "The number of packets that the message tracker keeps.");

    private final Declaration declaration;

    EnsembleKey(Declaration declaration, String meaning) {
        this.declaration = declaration.describedAs(meaning);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** The reasons that several ignored keys share. */
    private static final class Reason {
        static final String MEMBERS_DO_WITHOUT =
                "it tunes an internal of ZooKeeper's replication that Zookit does not have";
        static final String OBSERVERS_STORE =
                "observers always write their log and snapshots, so they need the same disk space and speed as followers";
    }
}
