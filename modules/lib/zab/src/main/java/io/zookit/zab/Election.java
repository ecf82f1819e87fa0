package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds this server's current vote and sends it to its peers (fast leader election). This object is kept across role
 * changes, because a server that already has a leader must still respond to servers that are looking for one.
 */
final class Election {
    /** The maximum number of non-voters whose last notification is remembered. */
    private static final int NON_VOTERS_MAX = 256;

    /** The round number of a probe, lower than that of any real round. */
    static final long NO_ROUND = 0;

    /**
     * A comment line that precedes the member list in a notification (an election message) and requests a response from
     * the receiver.
     */
    private static final String PROBE = "#probe\n";

    /**
     * A comment line that precedes the member list in a notification and signals that the sender has received nothing
     * from its leader for the heartbeat timeout.
     */
    private static final String LEADER_SILENT = "#leaderSilent\n";

    private record LastNotification(PeerState state, long round, long zxid, long peerEpoch, long millis) {}

    private final Core core;
    private final ElectionLinkMonitor linkMonitor = new ElectionLinkMonitor();

    /** The last notification from each non-voter. */
    private final Map<Long, LastNotification> lastNotifications = new LinkedHashMap<>();

    /** Voters that are currently acting as observers. */
    private final SortedSet<Long> observing = new TreeSet<>();

    /** The {@link HistoryOrigin} that each voter with committed data has reported, including unknown origins. */
    private final Map<Long, Long> origins = new TreeMap<>();

    /** The voters whose last notification had no origin. */
    private final Set<Long> withoutOrigin = new TreeSet<>();

    /** The first client write that each voter in {@code origins} has reported. */
    private final Map<Long, FirstWrite> firstWrites = new TreeMap<>();

    /** The epoch in the last vote of each voter in {@code origins}. */
    private final Map<Long, Long> epochs = new TreeMap<>();

    /** When each voter last sent a notification that was counted. */
    private final Map<Long, Long> votedMillis = new TreeMap<>();

    private long round;
    private long probeMillis = Long.MIN_VALUE;
    private long reconnectMillis = Long.MIN_VALUE;

    private Vote vote = new Vote(Membership.NO_SERVER, 0, 0);

    /** The configuration text that is sent with every vote. Rebuilt when one of its inputs changes. */
    private byte[] config = {};

    private Membership configOf;
    private long configOrigin = HistoryOrigin.UNKNOWN;
    private boolean configCommitted;
    private String configFirstWrite = "";

    Election(Core core, Membership membership) {
        this.core = core;
        this.configOf = membership;
        this.config = membership.text().getBytes(StandardCharsets.UTF_8);
    }

    long round() {
        return round;
    }

    void round(long round) {
        this.round = round;
    }

    Vote vote() {
        return vote;
    }

    void vote(Vote vote) {
        this.vote = vote;
    }

    /** Records the established epoch, which is from now on reported to servers that are looking for a leader. */
    void established(long epoch) {
        vote = new Vote(vote.leader(), vote.zxid(), epoch);
    }

    boolean isLinked(long serverId) {
        return linkMonitor.isLinked(serverId);
    }

    void linkUp(long serverId) {
        linkMonitor.up(serverId, core.nowMillis());
    }

    void linkDown(long serverId) {
        linkMonitor.down(serverId);
    }

    /**
     * Records a notification and what it implies about the sender's role. A sender without a candidate does not
     * consider itself a voter; a sender that votes for itself, follows or leads does.
     */
    void recordNotification(long serverId, ElectionNotification received) {
        linkMonitor.recordReceived(serverId, core.nowMillis());
        votedMillis.put(serverId, core.nowMillis());
        boolean senderLooking = received.state() == PeerState.LOOKING;
        if (received.state() == PeerState.OBSERVING || (senderLooking && received.leader() == Membership.NO_SERVER)) {
            observes(serverId, true);
        } else if (received.leader() == serverId || !senderLooking) {
            observes(serverId, false);
        }
    }

    /** Records whether a voter's notification reports committed data and, if so, the origin of that data. */
    void recordOrigin(long serverId, ElectionNotification received) {
        byte[] configText = received.config();
        firstWrites.remove(serverId);
        epochs.remove(serverId);
        withoutOrigin.remove(serverId);
        if (!HistoryOrigin.isPresent(configText)) {
            origins.remove(serverId);
            if (core.isVoter(serverId)) {
                withoutOrigin.add(serverId);
            }
        } else if (core.isVoter(serverId)) {
            origins.put(serverId, HistoryOrigin.in(configText));
            firstWrites.put(serverId, FirstWrite.in(configText));
            epochs.put(serverId, received.peerEpoch());
        }
    }

    /** Returns whether a voter's last notification had no origin, like every notification of Apache ZooKeeper. */
    boolean reportsNoOrigin(long serverId) {
        return withoutOrigin.contains(serverId);
    }

    /** Returns whether a voter has reported that its history contains a committed transaction. */
    boolean hasCommitted(long serverId) {
        return origins.containsKey(serverId);
    }

    /**
     * Returns whether a voter has reported a history without client writes. The voter is likely to discard such a
     * history (see {@link EmptyHistoryRule}).
     */
    boolean hasNoWrites(long serverId) {
        FirstWrite reported = firstWrites.get(serverId);
        return reported != null && !reported.exists();
    }

    /** Returns the first write that a voter has reported, or {@code null} if it has reported no committed history. */
    @Nullable
    FirstWrite firstWriteOf(long serverId) {
        return firstWrites.get(serverId);
    }

    long originOf(long serverId) {
        return origins.getOrDefault(serverId, HistoryOrigin.UNKNOWN);
    }

    /**
     * Returns whether a voter has committed data with a different origin than this server's. Neither server may ever
     * synchronize from the other: equal zxids could denote different transactions, and the histories would mix.
     */
    boolean hasForeignHistory(long serverId) {
        long ours = core.floor.origin();
        long theirs = originOf(serverId);
        if (ours == HistoryOrigin.UNKNOWN) {
            return core.floor.zxid() != 0
                    && HistoryOrigin.predates(core.log.lastZxid(), theirs, epochs.getOrDefault(serverId, 0L));
        }
        return theirs != HistoryOrigin.UNKNOWN && ours != theirs;
    }

    /** Returns the other voters from which no notification was counted since the given time. */
    SortedSet<Long> votersSilentSince(long millis) {
        SortedSet<Long> silent = core.voters();
        silent.removeIf(id -> id == core.serverId() || votedMillis.getOrDefault(id, Long.MIN_VALUE) >= millis);
        return silent;
    }

    /** Records whether a server acts as an observer or as a follower. */
    void observes(long serverId, boolean observes) {
        if (!observes) {
            observing.remove(serverId);
        } else if (core.isVoter(serverId)) {
            observing.add(serverId);
        }
    }

    /**
     * Returns whether a server is an observer that is being promoted to a voter but has not received that change yet.
     * Whatever it votes for, it connects as an observer, so it cannot count toward a quorum until it has the leader's
     * history.
     */
    boolean onlyObserves(long serverId) {
        return core.membership().isObserver(serverId) && observing.contains(serverId);
    }

    void sendNotification(long serverId) {
        sendNotification(serverId, round, "");
    }

    private void sendNotification(long serverId, long ofRound, String comment) {
        String comments = core.role().suspectsLeader() ? comment + LEADER_SILENT : comment;
        byte[] text = comments.isEmpty()
                ? config()
                : (comments + new String(config(), StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
        linkMonitor.recordSent(serverId, core.nowMillis());
        PeerState state = core.role().state();
        core.effects.sendVote(
                serverId, new ElectionNotification(state, vote.leader(), vote.zxid(), ofRound, vote.peerEpoch(), text));
    }

    /**
     * Returns whether to respond to a non-voter. An identical notification that arrives sooner than a waiting server
     * would resend it gets no response. Otherwise two servers that each consider the other a non-voter would respond to
     * each other forever.
     */
    boolean mayRespond(long serverId, ElectionNotification vote) {
        long now = core.nowMillis();
        LastNotification last = lastNotifications.remove(serverId);
        LastNotification latest = new LastNotification(vote.state(), vote.round(), vote.zxid(), vote.peerEpoch(), now);
        boolean repeated = last != null
                && last.equals(
                        new LastNotification(vote.state(), vote.round(), vote.zxid(), vote.peerEpoch(), last.millis()))
                && now - last.millis() < core.settings.notificationMillisMin() / 2;
        lastNotifications.put(serverId, repeated ? last : latest);
        if (lastNotifications.size() > NON_VOTERS_MAX) {
            lastNotifications.remove(lastNotifications.keySet().iterator().next());
        }
        return !repeated;
    }

    /** Sends the current vote to every other connected voter. */
    void notifyVoters() {
        for (long voter : core.voters()) {
            if (voter != core.settings.serverId() && linkMonitor.isLinked(voter)) {
                sendNotification(voter);
            }
        }
    }

    /**
     * Starts measuring how long each voter has sent nothing. Called when an election begins. A voter that stays silent
     * is first probed, and then its link is replaced.
     */
    void listen() {
        linkMonitor.listen(core.nowMillis());
    }

    /** Requests a connection to each other voter whose link is missing or appears dead. */
    void connectVoters() {
        for (long voter : core.voters()) {
            if (voter != core.settings.serverId() && linkMonitor.needsLink(voter, core.nowMillis())) {
                core.effects.connectElection(voter);
            }
        }
    }

    /**
     * Probes silent voters with a vote of {@link #NO_ROUND}. Every server responds to a vote from an earlier round but
     * does not count that vote. The response distinguishes a working link from a half-open one.
     */
    void probeSilentVoters() {
        for (long voter : core.voters()) {
            if (linkMonitor.needsProbe(voter, core.nowMillis())) {
                sendNotification(voter, NO_ROUND, "");
            }
        }
    }

    /**
     * Requests the state of other voters while this server has a leader. Election links are idle at that time and may have failed unnoticed, so
     * repeated probes also replace the links that remain silent.
     */
    void probe(Set<Long> voters) {
        long now = core.nowMillis();
        if (probeMillis < now - ElectionLinkMonitor.QUIET_MILLIS) {
            listen();
        }
        probeMillis = now;
        if (now >= reconnectMillis) {
            reconnectMillis = now + ElectionLinkMonitor.QUIET_MILLIS;
            connectVoters();
        }
        for (long voter : voters) {
            if (voter != core.serverId() && linkMonitor.isLinked(voter)) {
                sendNotification(voter, round, PROBE);
            }
        }
    }

    static boolean isProbe(ElectionNotification vote) {
        return textOf(vote).startsWith(PROBE);
    }

    static boolean suspectsLeader(ElectionNotification vote) {
        return textOf(vote).contains(LEADER_SILENT);
    }

    private static String textOf(ElectionNotification vote) {
        byte[] text = vote.config();
        return text == null ? "" : new String(text, StandardCharsets.UTF_8);
    }

    private byte[] config() {
        Membership membership = core.membership();
        long origin = core.floor.origin();
        boolean committed = core.floor.zxid() != 0;
        String firstWrite =
                FirstWrite.of(core.log.firstWriteZxid(), core.floor.zxid()).comment();
        if (configOf != membership
                || configOrigin != origin
                || configCommitted != committed
                || !configFirstWrite.equals(firstWrite)) {
            configFirstWrite = firstWrite;
            configOf = membership;
            configOrigin = origin;
            configCommitted = committed;
            config = committed
                    ? HistoryOrigin.addTo(membership.text() + firstWrite, origin)
                    : membership.text().getBytes(StandardCharsets.UTF_8);
        }
        return config;
    }
}
