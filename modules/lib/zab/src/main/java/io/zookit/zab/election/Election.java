package io.zookit.zab.election;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.PeerState;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.role.ActiveRole;
import io.zookit.zab.storage.CommitFloor;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.storage.StoredState;
import io.zookit.zab.tracker.AdmissionRule;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;
import io.zookit.zab.vote.VoteText;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Holds this server's current vote and sends it to its peers (fast leader election). This object is kept across role
 * changes, because a server that already has a leader must still respond to servers that are looking for one.
 */
public final class Election {
    /** The maximum number of non-voters whose last notification is remembered. */
    private static final int NON_VOTERS_MAX = 256;

    /** The round number of a probe, lower than that of any real round. */
    static final long NO_ROUND = 0;

    private record LastNotification(PeerState state, long round, long zxid, long peerEpoch, long millis) {}

    private final ZabSettings settings;
    private final NodeClock clock;
    private final ZabEffects effects;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Supplier<ActiveRole> role;
    private final AdmissionRule admission;
    private final PeerHistories peers;
    private final Eligibility eligibility;
    private final ForkDetector forks;
    private final EmptyHistoryRule emptyHistory;
    private final RepairProof repairProof;
    private final ElectionLinkMonitor linkMonitor = new ElectionLinkMonitor();

    /** The last notification from each non-voter. */
    private final Map<Long, LastNotification> lastNotifications = new LinkedHashMap<>();

    /** Voters that are currently acting as observers. */
    private final SortedSet<Long> observing = new TreeSet<>();

    /** For each voter, the result of {@link ForkDetector#compareRuns} in the last notification to it. */
    private final Map<Long, VoteFlag> reportedRuns = new TreeMap<>();

    /** The leader designated by a reconfiguration or a leader transfer. Cleared by the next vote. */
    private long designated = Membership.NO_SERVER;

    private long round;
    private long lastProbeMillis = Long.MIN_VALUE;
    private long nextReconnectMillis = Long.MIN_VALUE;

    private Vote vote = new Vote(Membership.NO_SERVER, 0, 0);

    /** @param role supplies the current role, which every notification reports */
    public Election(
            ZabSettings settings,
            NodeClock clock,
            ZabEffects effects,
            LocalStorage storage,
            MembershipTracker members,
            StoredState stored,
            AdmissionRule admission,
            Supplier<ActiveRole> role) {
        this.settings = settings;
        this.clock = clock;
        this.effects = effects;
        this.storage = storage;
        this.members = members;
        this.role = role;
        this.admission = admission;
        this.peers = new PeerHistories(storage, members);
        this.eligibility = new Eligibility(clock, effects, storage, members, peers, stored);
        this.forks = new ForkDetector(storage, peers);
        this.emptyHistory =
                new EmptyHistoryRule(storage, members, peers, forks, stored.emptyVote() == EmptyVote.AMONG_EMPTY);
        this.repairProof = new RepairProof(storage, members, peers, stored);
    }

    public PeerHistories peers() {
        return peers;
    }

    public Eligibility eligibility() {
        return eligibility;
    }

    public ForkDetector forks() {
        return forks;
    }

    public EmptyHistoryRule emptyHistory() {
        return emptyHistory;
    }

    public RepairProof repairProof() {
        return repairProof;
    }

    public long round() {
        return round;
    }

    public void round(long round) {
        this.round = round;
    }

    public Vote vote() {
        return vote;
    }

    public void vote(Vote vote) {
        this.vote = vote;
    }

    /** Makes a server the candidate of this server's next first vote. */
    public void designate(long leader) {
        designated = leader;
    }

    /** Returns and clears the designated leader; {@link Membership#NO_SERVER} if there is none. */
    long takeDesignated() {
        long named = designated;
        designated = Membership.NO_SERVER;
        return named;
    }

    /** Records the established epoch, which is from now on reported to servers that are looking for a leader. */
    public void established(long epoch) {
        // A restarted leader may have been elected by reports of its earlier vote. A repair relies on the end of its
        // history.
        long zxid = vote.leader() == members.self() ? storage.log().lastZxid() : vote.zxid();
        vote = new Vote(vote.leader(), zxid, epoch);
    }

    public boolean isLinked(long serverId) {
        return linkMonitor.isLinked(serverId);
    }

    public void linkUp(long serverId) {
        linkMonitor.up(serverId, clock.nowMillis());
    }

    public void linkDown(long serverId) {
        linkMonitor.down(serverId);
    }

    /**
     * Records a notification and what it implies about the sender's role. A sender without a candidate does not
     * consider itself a voter; a sender that votes for itself, follows or leads does.
     */
    public void recordNotification(long serverId, ReceivedVote received) {
        linkMonitor.recordReceived(serverId, clock.nowMillis());
        boolean senderLooking = received.state() == PeerState.LOOKING;
        if (received.state() == PeerState.OBSERVING || (senderLooking && received.abstains())) {
            observes(serverId, true);
        } else if (received.leader() == serverId || !senderLooking) {
            observes(serverId, false);
        }
    }

    /** Records whether a server acts as an observer or as a follower. */
    public void observes(long serverId, boolean observes) {
        if (!observes) {
            observing.remove(serverId);
        } else if (members.isVoter(serverId)) {
            observing.add(serverId);
        }
    }

    /**
     * Returns whether a server is an observer that is being promoted to a voter but has not received that change yet.
     * Whatever it votes for, it connects as an observer, so it cannot count toward a quorum until it has the leader's
     * history.
     */
    public boolean onlyObserves(long serverId) {
        return members.active().isObserver(serverId) && observing.contains(serverId);
    }

    public void sendNotification(long serverId) {
        sendNotification(serverId, round);
    }

    private void sendNotification(long serverId, long inRound, VoteFlag... flags) {
        byte[] text = voteText(serverId, flags).encode();
        linkMonitor.recordSent(serverId, clock.nowMillis());
        PeerState state = role.get().state();
        if (members.selfIsShadow()) {
            // Nothing that a member could count or adopt. Members respond to any notification of a non-voter.
            effects.sendVote(serverId, ElectionNotification.inquiry(inRound));
            return;
        }
        effects.sendVote(
                serverId, new ElectionNotification(state, vote.leader(), vote.zxid(), inRound, vote.peerEpoch(), text));
    }

    /**
     * Returns whether to respond to a non-voter. An identical notification that arrives sooner than a waiting server
     * would resend it gets no response. Otherwise two servers that each consider the other a non-voter would respond to
     * each other forever.
     */
    public boolean mayRespond(long serverId, ReceivedVote vote) {
        long now = clock.nowMillis();
        LastNotification last = lastNotifications.remove(serverId);
        LastNotification latest = new LastNotification(vote.state(), vote.round(), vote.zxid(), vote.peerEpoch(), now);
        boolean repeated = last != null
                && last.equals(
                        new LastNotification(vote.state(), vote.round(), vote.zxid(), vote.peerEpoch(), last.millis()))
                && now - last.millis() < settings.timing().resendMin() / 2;
        lastNotifications.put(serverId, repeated ? last : latest);
        if (lastNotifications.size() > NON_VOTERS_MAX) {
            lastNotifications.remove(lastNotifications.keySet().iterator().next());
        }
        return !repeated;
    }

    /** Sends the current vote to every other connected voter. */
    void notifyVoters() {
        for (long voter : members.voters()) {
            if (voter != members.self() && linkMonitor.isLinked(voter)) {
                sendNotification(voter);
            }
        }
    }

    /**
     * Starts measuring how long each voter has sent nothing. Called when an election begins. A voter that stays silent
     * is first probed, and then its link is replaced.
     */
    void startSilenceTimers() {
        linkMonitor.listen(clock.nowMillis());
    }

    /** Requests a connection to each other voter whose link is missing or appears dead. */
    void connectVoters() {
        for (long voter : members.voters()) {
            if (voter != members.self() && linkMonitor.needsLink(voter, clock.nowMillis())) {
                effects.connectElection(voter);
            }
        }
    }

    /**
     * Connects to the missing voters until a client has written. This server may have started empty with outdated lines, as after
     * {@code force-quorum}. The voter with the data then no longer lists it, and would lead a second ensemble without ever connecting.
     */
    public void searchForEarlierEnsemble() {
        if (members.reconfigEnabled() && storage.log().firstWriteZxid() == FirstWrite.NO_ZXID) {
            for (long voter : members.voters()) {
                if (voter != members.self() && !linkMonitor.isLinked(voter)) {
                    effects.connectElection(voter);
                }
            }
        }
    }

    /**
     * Probes silent voters with a vote of {@link #NO_ROUND}. Every server responds to a vote from an earlier round but
     * does not count that vote. The response distinguishes a working link from a half-open one.
     */
    void probeSilentVoters() {
        for (long voter : members.voters()) {
            if (linkMonitor.needsProbe(voter, clock.nowMillis())) {
                sendNotification(voter, NO_ROUND);
            }
        }
    }

    /**
     * Requests the state of other voters while this server has a leader. Election links are idle at that time and may have failed unnoticed, so
     * repeated probes also replace the links that remain silent.
     */
    public void probe(Set<Long> voters) {
        long now = clock.nowMillis();
        if (lastProbeMillis < now - ElectionLinkMonitor.QUIET_MILLIS) {
            startSilenceTimers();
        }
        lastProbeMillis = now;
        if (now >= nextReconnectMillis) {
            nextReconnectMillis = now + ElectionLinkMonitor.QUIET_MILLIS;
            connectVoters();
        }
        for (long voter : voters) {
            if (voter != members.self() && linkMonitor.isLinked(voter)) {
                sendNotification(voter, round, VoteFlag.PROBE);
            }
        }
    }

    /** Takes over the origin of a server with the same history, unless this server knows its own. */
    public void adoptOriginOf(long serverId) {
        if (storage.log().origin() == HistoryOrigin.UNKNOWN) {
            storage.log().origin(peers.originOf(serverId));
            storage.floor().saveIfDue();
        }
    }

    /**
     * Spreads the origin after a synchronization, because a repair depends on it. A snapshot does not carry it, and the votes
     * of the first election were sent before there was one.
     */
    public void exchangeOrigin(long leader, boolean bySnapshot) {
        if (members.selfIsShadow()) {
            return;
        }
        if (storage.log().origin() == HistoryOrigin.UNKNOWN && bySnapshot) {
            members.voters().stream()
                    .filter(voter -> voter != members.self() && linkMonitor.isLinked(voter))
                    .forEach(voter -> sendNotification(voter, round, VoteFlag.PROBE));
        } else if (storage.floor().origin() != HistoryOrigin.UNKNOWN
                && peers.originOf(leader) == HistoryOrigin.UNKNOWN
                && linkMonitor.isLinked(leader)) {
            sendNotification(leader);
        }
    }

    /** Returns whether this server has compared a voter's standalone run with its log, and has not reported the result yet. */
    public boolean mustReportRun(long serverId) {
        return forks.compareRuns(serverId)
                .filter(result -> result != reportedRuns.get(serverId))
                .isPresent();
    }

    private VoteText voteText(long receiver, VoteFlag... requested) {
        Set<VoteFlag> flags = EnumSet.noneOf(VoteFlag.class);
        Collections.addAll(flags, requested);
        reportedRuns.remove(receiver);
        forks.compareRuns(receiver).ifPresent(result -> {
            flags.add(result);
            reportedRuns.put(receiver, result);
        });
        if (role.get().suspectsLeader()) {
            flags.add(VoteFlag.LEADER_SILENT);
        }
        if (role.get().needsAbstainers()) {
            flags.add(VoteFlag.NEEDS_ABSTAINERS);
        }
        // The membership of a conflicting history must not replace that of the others. Neither must that of a server
        // without data, which looks like one with data once its vote reports the history of a candidate.
        boolean hidesMissingData =
                vote.leader() != Membership.NO_SERVER && !eligibility.state().mayLead();
        VotedMembership membership = new VotedMembership(
                storage.fork().isConflict() || hidesMissingData
                        ? members.active().withVersion(0)
                        : members.active(),
                members.isProvisional() ? members.known() : KnownMemberships.NONE);
        CommitFloor floor = storage.floor();
        FirstWrite firstWrite =
                floor.zxid() == 0 ? null : FirstWrite.of(storage.log().firstWriteZxid(), floor.zxid());
        VoteText text = new VoteText(
                flags, storage.fork().branches(), storage.log().epochIds(), membership, firstWrite, floor.origin(), "");
        return members.reconfigEnabled() ? text.with(membership, admission.sign(text.signedPart())) : text;
    }
}
