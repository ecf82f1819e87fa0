package io.zookit.zab.election;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.wire.PeerState;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.role.ActiveRole;
import io.zookit.zab.role.RetryPolicy;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The role of a server that is looking for a leader, using fast leader election. Votes are only hints: they may be
 * delayed, duplicated or reordered, and they make no durable promise. Safety comes from the discovery phase, so ending
 * an election too early cannot lose data.
 */
public final class Looking extends ActiveRole {
    /** How long to wait for a better vote after a quorum agrees. */
    private static final int FINALIZE_WAIT_MILLIS = 50;

    private final ZabSettings settings;
    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final RetryPolicy retries;
    private final Transitions transitions;
    private final ConflictResolution conflict;
    private final VoteTally tally;

    /** The latest notification, from any round, of each server that is following or leading. */
    private final Map<Long, ReceivedVote> settled = new TreeMap<>();

    /** Servers that responded while they still had a leader, and so have discarded this server's vote. */
    private final SortedSet<Long> missedVote = new TreeSet<>();

    /** The latest notification of each server that was received before this server could vote. */
    private final Map<Long, ReceivedVote> early = new TreeMap<>();

    /**
     * Whether voters of the active membership are preferred as candidates until the next notification timeout. See
     * {@link #isKnown}.
     */
    private boolean knownOnly;

    private Vote initial = new Vote(Membership.NO_SERVER, 0, 0);
    /**
     * The leader that a reconfiguration or a leader transfer designated and for which this server cast its first vote,
     * or {@link Membership#NO_SERVER}.
     */
    private long designated = Membership.NO_SERVER;

    private boolean voting;

    /** Whether this server was suspended when it last voted. */
    private boolean suspended;

    private long beginMillis;
    private long notifyMillis = Long.MAX_VALUE;
    private int notifyPauseMillis;
    private long decideMillis = Long.MAX_VALUE;
    private long linksMillis;

    public Looking(
            ZabSettings settings,
            NodeClock clock,
            LocalStorage storage,
            MembershipTracker members,
            Election election,
            RetryPolicy retries,
            Transitions transitions) {
        this.settings = settings;
        this.clock = clock;
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.retries = retries;
        this.transitions = transitions;
        this.conflict = new ConflictResolution(storage, members, election.peers());
        this.tally = new VoteTally(members, election);
    }

    @Override
    public void enter() {
        election.listen();
        connectVoters();
        beginMillis = retries.firstVoteMillis();
        beginIfReady();
    }

    @Override
    public void tick() {
        boolean linksAreDue = clock.nowMillis() >= linksMillis;
        if (linksAreDue) {
            connectVoters();
        }
        if (!voting) {
            beginIfReady();
        } else if (suspended != election.eligibility().isSuspended()) {
            voteAgain();
        } else if (clock.nowMillis() >= decideMillis) {
            decide(election.vote(), election.round(), tally.votes());
        } else if (clock.nowMillis() >= notifyMillis) {
            notifyPauseMillis =
                    Math.min(2 * notifyPauseMillis, settings.timing().resendMax());
            notifyMillis = clock.nowMillis() + notifyPauseMillis;
            connectVoters();
            election.eligibility().reportMissingData(election.vote().leader());
            reconsider();
        }
        if (linksAreDue && !hasEnded()) {
            election.probeSilentVoters();
        }
    }

    /** Replaces this server's vote after its suspension has started or ended. */
    private void voteAgain() {
        suspended = !suspended;
        election.eligibility().help(Membership.NO_SERVER);
        initial = election.eligibility().ownVote();
        propose(initial);
    }

    /** Checks the links at a fixed interval, independent of the vote backoff, to detect a recovered network quickly. */
    private void connectVoters() {
        linksMillis = clock.nowMillis() + ElectionLinkMonitor.QUIET_MILLIS;
        election.connectVoters();
    }

    @Override
    public long nextDeadlineMillis() {
        if (voting) {
            return Math.min(linksMillis, Math.min(decideMillis, notifyMillis));
        }
        return storage.log().isBusy() ? linksMillis : Math.min(linksMillis, beginMillis);
    }

    @Override
    public void logReplaced() {
        Check.state(!voting, "the log is not replaced while this server votes");
        beginIfReady();
    }

    /**
     * Starts voting after the retry delay, but not while the log is being truncated or replaced, because the last zxid
     * is then unknown.
     */
    private void beginIfReady() {
        if (!storage.log().isBusy() && clock.nowMillis() >= beginMillis) {
            begin();
        }
    }

    private void begin() {
        voting = true;
        storage.fork().electionStarted();
        conflict.check();
        storage.epochs().raiseTo(Zxid.epoch(storage.log().lastZxid()));
        election.round(election.round() + 1);
        suspended = election.eligibility().isSuspended();
        election.eligibility().help(Membership.NO_SERVER);
        initial = election.eligibility().ownVote();
        designated = election.takeDesignated();
        Vote first = initial;
        if (designated != Membership.NO_SERVER
                && members.isVoter(designated)
                && members.isVoter(members.self())
                && !election.eligibility().isDamaged()) {
            first = new Vote(designated, initial.zxid(), initial.peerEpoch());
        }
        notifyPauseMillis = settings.timing().resendMin();
        notifyMillis = clock.nowMillis() + notifyPauseMillis;
        propose(first);
        Map<Long, ReceivedVote> earlyVotes = new TreeMap<>(early);
        early.clear();
        for (Map.Entry<Long, ReceivedVote> vote : earlyVotes.entrySet()) {
            if (hasEnded()) {
                return;
            }
            voteReceived(vote.getKey(), vote.getValue());
        }
    }

    /** Sets this server's vote and sends it to all voters. */
    private void propose(Vote vote) {
        election.vote(vote);
        decideMillis = Long.MAX_VALUE;
        election.notifyVoters();
        considerVotes();
    }

    @Override
    public void electionLinksChanged(long serverId, boolean up) {
        if (!voting) {
            return;
        }
        if (up && members.isVoter(serverId)) {
            election.sendNotification(serverId);
        } else if (!up) {
            considerVotes();
        }
    }

    @Override
    public void voteReceived(long serverId, ReceivedVote vote) {
        boolean neededAbstainers = needsAbstainers();
        count(serverId, vote);
        if (!neededAbstainers && !hasEnded() && needsAbstainers()) {
            election.notifyVoters();
        }
    }

    private void count(long serverId, ReceivedVote vote) {
        election.eligibility().voteArrived();
        conflict.voteReceived(serverId, vote);
        if (voting && suspended && !election.eligibility().isSuspended()) {
            voteAgain();
            if (hasEnded()) {
                return;
            }
        }
        if (!voting) {
            if (vote.round() != Election.NO_ROUND) {
                early.put(serverId, vote);
            }
            return;
        }
        if (!members.isVoter(vote.leader())) {
            joinRound(vote);
            if (!hasEnded() && !vote.reportsNoHistory()) {
                yieldIfItHasData(serverId, vote);
            }
            if (!hasEnded() && vote.state() == PeerState.LOOKING && vote.round() == election.round()) {
                abstains(serverId, vote.reportsNoHistory());
            }
            return;
        }
        yieldIfItHasData(serverId, vote);
        switch (vote.state()) {
            case LOOKING -> lookingVote(serverId, vote);
            case FOLLOWING, LEADING -> settledVote(serverId, vote);
            case OBSERVING -> {}
        }
    }

    private void yieldIfItHasData(long serverId, ReceivedVote vote) {
        boolean hasData = vote.hasTransactions() || vote.peerEpoch() > 0;
        if (hasData && election.eligibility().yieldsTo(serverId, vote)) {
            initial = election.eligibility().ownVote();
            propose(initial);
        }
    }

    /**
     * Advances to the later election round of a server that has no candidate and may need to adopt this server's
     * candidate. An example is a server that is a voter in the proposed membership but has not received that membership
     * yet. Joining is necessary because that server ignores votes from earlier rounds.
     */
    private void joinRound(ReceivedVote received) {
        if (received.state() == PeerState.LOOKING && received.round() > election.round()) {
            beginRound(received.round());
            propose(initial);
        }
    }

    /**
     * Records that a voter neither votes for a candidate nor is a candidate itself.
     *
     * @param hasLostData true if it abstains because it has lost data; false if it is suspended, in which case
     *     its history may be the newest
     */
    private void abstains(long serverId, boolean hasLostData) {
        tally.addAbstention(serverId, hasLostData);
        if (election.vote().leader() == serverId) {
            propose(best(initial));
        } else {
            helpIfAllResponded();
        }
    }

    private void beginRound(long round) {
        election.round(round);
        election.eligibility().help(Membership.NO_SERVER);
        tally.clear();
    }

    /**
     * Votes although this server has lost its data, if the servers that still have data are too few for a quorum. Once
     * every voter has responded, no newer history can appear, so this server votes for the server with the newest
     * history. While even one voter is missing, that voter may have a better history, and this server continues to
     * abstain, unless the candidate rules that out ({@link #needsAbstainers}).
     *
     * @return whether this server has voted or started its repair
     */
    private boolean helpIfAllResponded() {
        boolean hasVoted = hasEnded() || members.isVoter(election.vote().leader());
        if (!election.eligibility().mayHelp() || suspended || hasVoted) {
            return false;
        }
        // If the ensemble has no transactions yet, only the epoch decides whether this server abstains or votes.
        boolean anyVoteHasData = tally.votes().values().stream().anyMatch(ReceivedVote::hasTransactions);
        Vote best = null;
        for (ReceivedVote received : tally.votes().values()) {
            Vote vote = Vote.of(received);
            boolean hasMore = vote.zxid() > 0 || (!anyVoteHasData && vote.peerEpoch() > 0);
            boolean isCandidate =
                    tally.mayLead(vote.leader()) && vote.zxid() >= storage.log().lastZxid();
            if (hasMore && isCandidate && (best == null || beats(vote, best))) {
                best = vote;
            }
        }
        boolean isNeeded = best != null && tally.isNeededFor(best);
        boolean isInvited = isNeeded && !election.eligibility().isDamaged();
        if (!isInvited && !tally.hasEveryVoterResponded()) {
            return false;
        }
        if (best == null || (!isNeeded && members.quorum().holds(tally::hasVoted))) {
            return false;
        }
        if (election.eligibility().isDamaged()) {
            // The others have every committed transaction only if each quorum includes one of them, as with two voters.
            LongPredicate lacksData = id -> !tally.hasVoted(id);
            return (isNeeded || (!members.activeQuorum().holds(lacksData) && members.proposed() == null))
                    && repair(best.leader(), tally.votes());
        }
        election.eligibility().help(best.leader());
        propose(best);
        return true;
    }

    @Override
    public boolean needsAbstainers() {
        return voting
                && (election.vote().leader() == members.self()
                        ? (tally.needsNewVoters() || tally.needsAbstainersToReconfigure())
                        : tally.needsNewVotersFor(election.vote()));
    }

    private void lookingVote(long serverId, ReceivedVote received) {
        Vote vote = Vote.of(received);
        if (received.isUninitialized() || received.round() < election.round()) {
            return;
        }
        boolean votes = election.eligibility().state().votes() && !suspended;
        boolean hasMissedVote = missedVote.remove(serverId);
        if (received.round() > election.round()) {
            beginRound(received.round());
            tally.add(serverId, received);
            propose(votes && beats(vote, initial) ? vote : initial);
            helpIfAllResponded();
            return;
        }
        tally.add(serverId, received);
        tally.removeAbstention(serverId);
        boolean better = votes && !tally.abstains(vote.leader()) && beats(vote, election.vote());
        if (better) {
            propose(vote);
        } else if (!helpIfAllResponded()) {
            if (hasMissedVote) {
                // Otherwise the election would stall until the notification timeout.
                election.sendNotification(serverId);
            }
            considerVotes();
        }
    }

    /**
     * Returns whether a vote is better than another. During a reconfiguration, voters of both the active and the
     * proposed membership may lead, because the joint quorum may need any of those voters. While {@code knownOnly} is
     * set, a voter of the active membership wins even with an older history; the discovery phase rejects that leader if
     * its history is too old. A candidate that lacks committed transactions never wins, even with a later epoch: an
     * epoch that started without those transactions was formed by servers that had lost their data.
     */
    private boolean beats(Vote vote, Vote other) {
        if (election.eligibility().isDamaged() || !election.eligibility().acceptsCandidateAt(vote.zxid())) {
            return false;
        }
        if (knownOnly && isKnown(vote) != isKnown(other)) {
            return isKnown(vote);
        }
        return vote.beats(other, members.active(), members.newest());
    }

    /**
     * Returns whether a candidate is a voter of the active membership. A server that has not received a pending
     * reconfiguration can vote only for such a candidate.
     */
    private boolean isKnown(Vote vote) {
        return members.active().weight(vote.leader()) > 0;
    }

    /**
     * Resends the vote after a timeout without a decision. A candidate that is only in the proposed membership can win
     * only if quorums of both memberships have received the proposed membership. If too many servers vote differently,
     * that candidate cannot win even with the newest history. The servers that have the proposed membership then prefer
     * voters of the active membership for one timeout, and afterwards consider all candidates again.
     */
    private void reconsider() {
        Vote vote = election.vote();
        boolean secondTimeout = notifyPauseMillis
                >= Math.min(4 * settings.timing().resendMin(), settings.timing().resendMax());
        if (secondTimeout
                && designated != members.self()
                && designated == vote.leader()
                && members.isVoter(designated)
                && !tally.hasVoted(designated)) {
            // The designated leader has failed. Only a new round resets the votes that the other servers have cast for
            // it.
            designated = Membership.NO_SERVER;
            beginRound(election.round() + 1);
            propose(initial);
            return;
        }
        boolean hopeless = members.isVoter(vote.leader()) && !isKnown(vote) && tally.isOpposed(vote);
        if (knownOnly || hopeless) {
            knownOnly = !knownOnly;
            propose(best(vote));
        } else {
            election.notifyVoters();
        }
    }

    /** Returns the best of the given vote, the initial vote and the votes received in this round. */
    private Vote best(Vote vote) {
        Vote best = beats(initial, vote) ? initial : vote;
        for (ReceivedVote received : tally.votes().values()) {
            Vote other = Vote.of(received);
            if (received.state() == PeerState.LOOKING && tally.mayLead(other.leader()) && beats(other, best)) {
                best = other;
            }
        }
        return best;
    }

    /**
     * Ends the election if a quorum agrees: immediately if all connected voters agree, otherwise after a quiet period.
     */
    private void considerVotes() {
        Vote vote = election.vote();
        LongPredicate agrees = id -> tally.agrees(id, vote);
        if (!members.isVoter(vote.leader())
                || awaitsOriginOf(vote.leader())
                || !members.quorum().holds(id -> agrees.test(id) && !election.onlyObserves(id))) {
            decideMillis = Long.MAX_VALUE;
            return;
        }
        for (long voter : members.voters()) {
            if (election.isLinked(voter) && !agrees.test(voter)) {
                decideMillis = Math.min(decideMillis, clock.nowMillis() + FINALIZE_WAIT_MILLIS);
                return;
            }
        }
        decide(vote, election.round(), tally.votes());
    }

    /**
     * Returns whether this server must wait for a candidate's own vote. Only that vote carries the candidate's
     * {@link HistoryOrigin}: if a server with committed data followed a candidate based only on other servers' votes,
     * it could mix two unrelated histories or lose its own history. That vote also names the candidate's branches, and the
     * quorums that an edit needs.
     */
    private boolean awaitsOriginOf(long candidate) {
        return candidate != members.self()
                && (storage.floor().origin() != HistoryOrigin.UNKNOWN
                        || election.emptyHistory().mayDiscard()
                        || storage.fork().isMarked()
                        || members.isProvisional())
                && !tally.hasVoted(candidate);
    }

    /**
     * Handles a notification from a server that is following or leading, in this round or another. An uncommitted
     * reconfiguration in the local log does not prevent this server from joining that leader, because a leader that
     * lacks the reconfiguration has a quorum of the preceding membership.
     */
    private void settledVote(long serverId, ReceivedVote received) {
        Vote vote = Vote.of(received);
        if (received.round() == election.round()) {
            tally.add(serverId, received);
            if (members.activeQuorum().holds(id -> tally.inRound(id, vote, received))
                    && leads(tally.votes(), received)) {
                decide(vote, received.round(), tally.votes());
                return;
            }
        }
        settled.put(serverId, received);
        missedVote.add(serverId);
        if (members.activeQuorum().holds(id -> sameSettled(settled.get(id), received)) && leads(settled, received)) {
            decide(vote, received.round(), settled);
        } else if (tally.isNeededFor(vote)) {
            helpIfAllResponded();
        }
    }

    private static boolean sameSettled(@Nullable ReceivedVote one, ReceivedVote other) {
        if (one == null || one.leader() != other.leader()) {
            return false;
        }
        boolean oneIsOld = one.version() <= 0;
        boolean otherIsOld = other.version() <= 0;
        return oneIsOld != otherIsOld || one.peerEpoch() == other.peerEpoch();
    }

    /**
     * Returns whether the reported leader can be accepted. Another server is followed only if its own notification
     * reports LEADING.
     */
    private boolean leads(Map<Long, ReceivedVote> votes, ReceivedVote received) {
        if (received.leader() == members.self()) {
            // The other servers may have elected this server before it lost its data. The zxid does not show that if
            // its log was empty at that time.
            return tally.mayLead(received.leader())
                    && received.round() == election.round()
                    && received.zxid() <= storage.log().lastZxid();
        }
        ReceivedVote ofLeader = votes.get(received.leader());
        return ofLeader != null && ofLeader.state() == PeerState.LEADING;
    }

    /**
     * Sets damaged data aside, if a leader continues its history and the driver allows that. Otherwise the responses to the next
     * notification cause a retry.
     */
    private boolean repair(long leader, Map<Long, ReceivedVote> votes) {
        ReceivedVote ofLeader = votes.get(leader);
        if (ofLeader == null || ofLeader.leader() != leader) {
            return false;
        }
        List<Long> supporters = votes.entrySet().stream()
                .filter(vote -> vote.getValue().leader() == leader)
                .map(Map.Entry::getKey)
                .toList();
        Optional<String> doubt = election.repairProof().doubt(ofLeader, supporters);
        if (doubt.isPresent()) {
            storage.repairRefused(doubt.get());
            return false;
        }
        boolean allowed = storage.maySetAside();
        if (allowed) {
            transitions.setDataAside();
        }
        return allowed;
    }

    private void decide(Vote vote, long round, Map<Long, ReceivedVote> votes) {
        if (election.eligibility().isDamaged()) {
            // This server supports no candidate, so a quorum of the others has reported this leader.
            if (vote.leader() != members.self()) {
                repair(vote.leader(), votes);
            }
            return;
        }
        storage.fork().leaderFound(isIndependent(vote.leader(), votes), vote.peerEpoch());
        if (storage.fork().isConflict()) {
            decideMillis = Long.MAX_VALUE;
            if (!suspended) {
                transitions.startElection("the history of this server conflicts with that of a quorum");
            }
            return;
        }
        if (vote.leader() == members.self() && !election.eligibility().state().mayLead()) {
            transitions.startElection("outdated votes have elected this server, whose data is incomplete");
            return;
        }
        election.round(round);
        election.vote(vote);
        transitions.elected(vote.leader());
    }

    /** Returns whether a leader has a quorum without this voter, and may have writes that this voter could overwrite. */
    private boolean isIndependent(long leader, Map<Long, ReceivedVote> votes) {
        ReceivedVote ofLeader = votes.get(leader);
        return ofLeader != null
                && members.isVoter(members.self())
                && election.peers().mayHaveWrites(leader, ofLeader)
                && members.activeQuorum()
                        .holds(id -> sameSettled(votes.get(id), ofLeader)
                                && Objects.requireNonNull(votes.get(id)).state() != PeerState.LOOKING);
    }
}
