package io.zookit.config;

import static io.zookit.config.Key.bare;
import static io.zookit.config.Key.file;
import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.BYTES;
import static io.zookit.config.ValueForm.COUNT;
import static io.zookit.config.ValueForm.MILLIS;
import static io.zookit.config.ValueForm.PATH;
import static io.zookit.config.ValueForm.PORT;
import static io.zookit.config.ValueForm.STRICT_SWITCH;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.TICKS;
import static io.zookit.config.ValueForm.number;
import static io.zookit.config.ValueForm.text;
import static io.zookit.config.ValueForm.words;

import java.util.List;

/** The keys for ensemble membership and for communication between servers. */
final class EnsembleKeys {
    static final String MEMBERS_DO_WITHOUT =
            "it tunes an internal of ZooKeeper's replication that Zookit does not have";
    static final String FOR_TESTS = "it exists only for ZooKeeper's own tests";

    private static final String OBSERVERS_STORE =
            "observers always write their log and snapshots, so they need the same"
                    + " disk space and speed as followers";
    private static final ValueForm DELAY = number(0, Integer.MAX_VALUE, "ms").orLeast();

    static final List<Key> KEYS = List.of(
            file(
                    "server.N",
                    text(
                            "host:quorumPort:electionPort[:role][|more addresses][;[host:]clientPort[;[host:]securePort]]"),
                    "",
                    "The member with id N. Every member needs the lines of all members."),
            file(
                    "group.N",
                    text("server ids, separated by colons"),
                    "",
                    "The members of group N in a hierarchical quorum."),
            file("weight.N", number(0, Integer.MAX_VALUE, ""), 1, "The voting weight of server N within its group."),
            file(
                    "initLimit",
                    TICKS,
                    0,
                    "The time that a follower may take to connect to the leader and synchronize. Required in"
                            + " an ensemble."),
            file(
                    "syncLimit",
                    TICKS,
                    0,
                    "The time that a member may take to respond before it is disconnected. Required in an ensemble."),
            file(
                    "standaloneEnabled",
                    SWITCH,
                    true,
                    "Starts a standalone server if there is only one server line. With false, one server"
                            + " forms an ensemble that can grow. With true, a reconfiguration must leave at least two"
                            + " voters."),
            file(
                    "dynamicConfigFile",
                    PATH,
                    "",
                    "The file that holds the server, group and weight lines. A reconfiguration updates this"
                            + " key. The hexadecimal suffix is the configuration version."),
            file(
                    "peerType",
                    text("participant or observer"),
                    "participant",
                    "The role of this server. Its server line takes precedence."),
            file("electionAlg", number(3, 3, ""), 3, "The election algorithm. Only 3 is supported."),
            file("connectToLearnerMasterLimit", TICKS, 0, "The time that a learner may take to connect to the leader.")
                    .without("initLimit covers both connecting and synchronizing"),
            file("syncEnabled", SWITCH, true, "Makes observers write their log and snapshots to disk.")
                    .without(OBSERVERS_STORE),
            file(
                    "localSessionsEnabled",
                    SWITCH,
                    false,
                    "Creates new sessions as local sessions, which exist on one member only. Use the same"
                            + " value on all members."),
            file(
                    "localSessionsUpgradingEnabled",
                    SWITCH,
                    false,
                    "Upgrades a local session to a global one when it creates an ephemeral znode, which"
                            + " otherwise fails. Use the same value on all members."),
            file(
                    "reconfigEnabled",
                    SWITCH,
                    false,
                    "Lets clients reconfigure the ensemble, and adopts newer configurations from other" + " members."),
            file(
                            "observerMasterPort",
                            PORT,
                            0,
                            "The port on which followers serve observers; with 0, observers connect to the leader.")
                    .ofPlugin(),
            file("oraclePath", PATH, "", "The file that breaks the tie in an ensemble of two.")
                    .without(
                            "a member that continues alone can lose acknowledged writes. An ensemble of two stops serving when"
                                    + " either member fails; add a third voter"),
            file(
                            "quorumListenOnAllIPs",
                            SWITCH,
                            false,
                            "Binds the election and quorum ports to all addresses instead of the host in the server line.")
                    .ofPlugin(),
            prefixed("multiAddress.enabled", STRICT_SWITCH, false, "Allows several addresses in a server line."),
            prefixed(
                            "multiAddress.reachabilityCheckTimeoutMs",
                            MILLIS,
                            1000,
                            "The timeout of the ICMP reachability check.")
                    .without("addresses are tried by connecting to them"),
            prefixed(
                            "multiAddress.reachabilityCheckEnabled",
                            SWITCH,
                            true,
                            "Checks the reachability of addresses with ICMP.")
                    .without("addresses are tried by connecting to them"),
            file("quorum.cnxn.threads.size", COUNT, 20, "The number of threads that open connections to other members.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed("leaderServes", words(SwitchWords.OFF_BY_NO), "yes", "Lets the leader accept client sessions."),
            file(
                    "shadow.enabled",
                    STRICT_SWITCH,
                    false,
                    "Makes this server a shadow: an observer that the ensemble does not list, that never votes, and that forwards nothing. zkShadow.sh sets it."),
            file(
                    "session.electionHoldMillis",
                    MILLIS,
                    -1,
                    "How long a member without a leader keeps its clients connected and queues their requests; -1"
                            + " means half a tick. Local sessions are held four times as long. Unless this is 0, a session is held for half of its timeout while no other member is likely to serve."),
            prefixed("cnxTimeout", ValueForm.DURATION, 5000, "The timeout for connecting to another member.")
                    .ofPlugin(),
            prefixed("quorumCnxnTimeoutMs", MILLIS, -1, "The read timeout of election connections.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed(
                            "fastleader.minNotificationInterval",
                            MILLIS,
                            200,
                            "The initial interval at which a vote is resent.")
                    .ofPlugin(),
            prefixed(
                            "fastleader.maxNotificationInterval",
                            MILLIS,
                            60_000,
                            "The maximum interval at which a vote is resent.")
                    .ofPlugin(),
            prefixed(
                            "leader.maxTimeToWaitForEpoch",
                            MILLIS,
                            -1,
                            "The time that a new leader waits for its followers after one has voted for another server.")
                    .without("a new leader waits for at most initLimit"),
            prefixed(
                            "leader.maxConcurrentSnapSyncs",
                            number(1, Integer.MAX_VALUE, "").orDefault(),
                            10,
                            "An observer that needs a snapshot waits while this many learners are receiving one. Voters never wait.")
                    .ofPlugin(),
            prefixed(
                            "leader.maxConcurrentDiffSyncs",
                            number(1, Integer.MAX_VALUE, "").orDefault(),
                            100,
                            "An observer that needs only transactions waits while this many learners are receiving them.")
                    .ofPlugin(),
            prefixed("leader.closeSocketAsync", SWITCH, false, "Closes learner connections asynchronously.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed(
                            "leader.ackLoggingFrequency",
                            COUNT,
                            1000,
                            "Samples the acknowledgement latency of every Nth transaction.")
                    .without(MEMBERS_DO_WITHOUT),
            bare(
                            "leader.nodelay",
                            words(SwitchWords.ON_BY_SMALL_TRUE),
                            true,
                            "Sets TCP_NODELAY on the leader's connections.")
                    .without("TCP_NODELAY is always set"),
            bare(
                            "follower.nodelay",
                            words(SwitchWords.ON_BY_SMALL_TRUE),
                            true,
                            "Sets TCP_NODELAY on a follower's connection.")
                    .without("TCP_NODELAY is always set"),
            prefixed(
                            "leaderConnectDelayDuringRetryMs",
                            MILLIS,
                            100,
                            "The delay between attempts to connect to the leader.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed("learner.closeSocketAsync", SWITCH, false, "Closes the connection to the leader asynchronously.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed("learner.asyncSending", SWITCH, false, "Sends packets to the leader from a separate thread.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed(
                            "observer.reconnectDelayMs",
                            DELAY,
                            0,
                            "The maximum random delay before an observer connects to the leader or an observer master.")
                    .ofPlugin(),
            prefixed(
                            "observer.election.DelayMs",
                            DELAY,
                            0,
                            "The maximum random delay before a disconnected observer looks for a leader.")
                    .ofPlugin(),
            prefixed("observer.syncEnabled", SWITCH, true, "Makes observers write their log and snapshots to disk.")
                    .without(OBSERVERS_STORE),
            prefixed("observerMaster.sizeLimit", BYTES, 33_554_432, "Proposals kept for observers.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed(
                            "forward_learner_requests_to_commit_processor_disabled",
                            SWITCH,
                            false,
                            "Keeps forwarded requests out of the leader's commit processor.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed(
                            "follower.skipLearnerRequestToNextProcessor",
                            SWITCH,
                            false,
                            "Keeps forwarded requests out of a follower's commit processor.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed("forceSnapshotSync", SWITCH, false, "Always synchronizes learners with a snapshot.")
                    .without(FOR_TESTS),
            prefixed("test.allowDiscontinuousProposals", SWITCH, false, "Accepts gaps between proposals.")
                    .without(FOR_TESTS),
            prefixed(
                            "messageTracker.Enabled",
                            SWITCH,
                            false,
                            "Logs the last packets of a quorum connection when it fails.")
                    .without(MEMBERS_DO_WITHOUT),
            prefixed("messageTracker.BufferSize", COUNT, 10, "The number of packets that the message tracker keeps.")
                    .without(MEMBERS_DO_WITHOUT));

    private EnsembleKeys() {}
}
