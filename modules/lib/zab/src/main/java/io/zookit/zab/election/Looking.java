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
 *
 * <p>The server first waits for its retry delay and for its log ({@link #startVotingIfReady}). It then votes, adopts
 * any better vote, and resends its vote with a backoff. The election ends when a quorum agrees with this server
 * ({@link #decideIfQuorum}) or reports an existing leader ({@link #processSettledVote}). A server that has lost data
 * abstains, except as described in {@link #helpIfAllResponded}.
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
    private final Map<Long, ReceivedVote> deferredVotes = new TreeMap<>();

    /**
     * Whether voters of the active membership are preferred as candidates until the next notification timeout. See
     * {@link #isForActiveVoter}.
     */
    private boolean prefersActiveVoters;

    private Vote initialVote = new Vote(Membership.NO_SERVER, 0, 0);
    /**
     * The leader that a reconfiguration or a leader transfer designated and for which this server cast its first vote,
     * or {@link Membership#NO_SERVER}.
     */
    private long designated = Membership.NO_SERVER;

    private boolean voting;

    /** Whether this server was suspended when it last voted. */
    private boolean suspended;

    private long firstVoteMillis;
    private long nextResendMillis = Long.MAX_VALUE;
    private int resendDelayMillis;
    /** When the finalize wait ends, or {@link Long#MAX_VALUE} while no quorum agrees. */
    private long decideMillis = Long.MAX_VALUE;

    private long nextLinkCheckMillis;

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
        election.startSilenceTimers();
        connectVoters();
        firstVoteMillis = retries.firstVoteMillis();
        startVotingIfReady();
    }

    @Override
    public void tick() {
        boolean linkCheckIsDue = clock.nowMillis() >= nextLinkCheckMillis;
        if (linkCheckIsDue) {
            connectVoters();
        }
        if (!voting) {
            startVotingIfReady();
        } else if (suspended != election.eligibility().isSuspended()) {
            voteAgain();
        } else if (clock.nowMillis() >= decideMillis) {
            decide(election.vote(), election.round(), tally.votes());
        } else if (clock.nowMillis() >= nextResendMillis) {
            resendDelayMillis =
                    Math.min(2 * resendDelayMillis, settings.timing().resendMax());
            nextResendMillis = clock.nowMillis() + resendDelayMillis;
            connectVoters();
            election.eligibility().reportMissingData(election.vote().leader());
            resendOrChangeVote();
        }
        if (linkCheckIsDue && !hasEnded()) {
            election.probeSilentVoters();
        }
    }

    /** Replaces this server's vote after its suspension has started or ended. */
    private void voteAgain() {
        suspended = !suspended;
        election.eligibility().help(Membership.NO_SERVER);
        initialVote = election.eligibility().ownVote();
        propose(initialVote);
    }

    /** Checks the links at a fixed interval, independent of the vote backoff, to detect a recovered network quickly. */
    private void connectVoters() {
        nextLinkCheckMillis = clock.nowMillis() + ElectionLinkMonitor.QUIET_MILLIS;
        election.connectVoters();
    }

    @Override
    public long nextDeadlineMillis() {
        if (voting) {
            return Math.min(nextLinkCheckMillis, Math.min(decideMillis, nextResendMillis));
        }
        return storage.log().isBusy() ? nextLinkCheckMillis : Math.min(nextLinkCheckMillis, firstVoteMillis);
    }

    @Override
    public void logReplaced() {
        Check.state(!voting, "the log is not replaced while this server votes");
        startVotingIfReady();
    }

    /**
     * Starts voting after the retry delay, but not while the log is being truncated or replaced, because the last zxid
     * is then unknown.
     */
    private void startVotingIfReady() {
        if (!storage.log().isBusy() && clock.nowMillis() >= firstVoteMillis) {
            startVoting();
        }
    }

    private void startVoting() {
        voting = true;
        storage.fork().electionStarted();
        conflict.check();
        storage.epochs().raiseTo(Zxid.epoch(storage.log().lastZxid()));
        election.round(election.round() + 1);
        suspended = election.eligibility().isSuspended();
        election.eligibility().help(Membership.NO_SERVER);
        initialVote = election.eligibility().ownVote();
        designated = election.takeDesignated();
        Vote first = initialVote;
        if (designated != Membership.NO_SERVER
                && members.isVoter(designated)
                && members.isVoter(members.self())
                && !election.eligibility().isDamaged()) {
            first = new Vote(designated, initialVote.zxid(), initialVote.peerEpoch());
        }
        resendDelayMillis = settings.timing().resendMin();
        nextResendMillis = clock.nowMillis() + resendDelayMillis;
        propose(first);
        Map<Long, ReceivedVote> earlyVotes = new TreeMap<>(deferredVotes);
        deferredVotes.clear();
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
        decideIfQuorum();
    }

    @Override
    public void electionLinksChanged(long serverId, boolean up) {
        if (!voting) {
            return;
        }
        if (up && members.isVoter(serverId)) {
            election.sendNotification(serverId);
        } else if (!up) {
            decideIfQuorum();
        }
    }

    @Override
    public void voteReceived(long serverId, ReceivedVote vote) {
        boolean neededAbstainers = needsAbstainers();
        processVote(serverId, vote);
        if (!neededAbstainers && !hasEnded() && needsAbstainers()) {
            election.notifyVoters();
        }
    }

    private void processVote(long serverId, ReceivedVote vote) {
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
                deferredVotes.put(serverId, vote);
            }
            return;
        }
        // The sender names no eligible candidate, so the notification counts as an abstention.
        if (!members.isVoter(vote.leader())) {
            joinRound(vote);
            if (!hasEnded() && !vote.reportsNoHistory()) {
                yieldIfItHasData(serverId, vote);
            }
            if (!hasEnded() && vote.state() == PeerState.LOOKING && vote.round() == election.round()) {
                recordAbstention(serverId, vote.reportsNoHistory());
            }
            return;
        }
        yieldIfItHasData(serverId, vote);
        switch (vote.state()) {
            case LOOKING -> processLookingVote(serverId, vote);
            case FOLLOWING, LEADING -> processSettledVote(serverId, vote);
            case OBSERVING -> {}
        }
    }

    private void yieldIfItHasData(long serverId, ReceivedVote vote) {
        boolean hasData = vote.hasTransactions() || vote.peerEpoch() > 0;
        if (hasData && election.eligibility().yieldsTo(serverId, vote)) {
            initialVote = election.eligibility().ownVote();
            propose(initialVote);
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
            propose(initialVote);
        }
    }

    /**
     * Records that a voter neither votes for a candidate nor is a candidate itself.
     *
     * @param hasLostData true if it abstains because it has lost data; false if it is suspended, in which case
     *     its history may be the newest
     */
    private void recordAbstention(long serverId, boolean hasLostData) {
        tally.addAbstention(serverId, hasLostData);
        if (election.vote().leader() == serverId) {
            propose(bestVote(initialVote));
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
            boolean hasHistory = vote.zxid() > 0 || (!anyVoteHasData && vote.peerEpoch() > 0);
            boolean isCandidate =
                    tally.mayLead(vote.leader()) && vote.zxid() >= storage.log().lastZxid();
            if (hasHistory && isCandidate && (best == null || beats(vote, best))) {
                best = vote;
            }
        }
        boolean isRequested = best != null && tally.isVoteRequestedFor(best);
        boolean mayVoteEarly = isRequested && !election.eligibility().isDamaged();
        if (!mayVoteEarly && !tally.hasEveryVoterResponded()) {
            return false;
        }
        if (best == null || (!isRequested && members.quorum().holds(tally::hasVoted))) {
            return false;
        }
        if (election.eligibility().isDamaged()) {
            // The others have every committed transaction only if each quorum includes one of them, as with two voters.
            LongPredicate lacksData = id -> !tally.hasVoted(id);
            return (isRequested || (!members.activeQuorum().holds(lacksData) && members.proposed() == null))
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

    private void processLookingVote(long serverId, ReceivedVote received) {
        Vote vote = Vote.of(received);
        if (received.isUninitialized() || received.round() < election.round()) {
            return;
        }
        if (vote.leader() == serverId) {
            objection(serverId).ifPresent(reason -> storage.floor().reportConflict(serverId, reason));
        }
        boolean mayVote = election.eligibility().state().votes() && !suspended;
        boolean hasMissedVote = missedVote.remove(serverId);
        if (received.round() > election.round()) {
            beginRound(received.round());
            tally.add(serverId, received);
            propose(mayVote && beats(vote, initialVote) ? vote : initialVote);
            helpIfAllResponded();
            return;
        }
        tally.add(serverId, received);
        tally.removeAbstention(serverId);
        if (election.vote().leader() == serverId && objection(serverId).isPresent()) {
            // This server had adopted a relayed vote, which does not describe the candidate's history.
            propose(bestVote(initialVote));
            return;
        }
        boolean better = mayVote && !tally.abstains(vote.leader()) && beats(vote, election.vote());
        if (better) {
            propose(vote);
        } else if (!helpIfAllResponded()) {
            if (hasMissedVote) {
                // Otherwise the election would stall until the notification timeout.
                election.sendNotification(serverId);
            }
            decideIfQuorum();
        }
    }

    /**
     * Returns whether a vote is better than another. During a reconfiguration, voters of both the active and the
     * proposed membership may lead, because the joint quorum may need any of those voters. While {@code prefersActiveVoters} is
     * set, a voter of the active membership wins even with an older history; the discovery phase rejects that leader if
     * its history is too old. A candidate that lacks committed transactions never wins, even with a later epoch: an
     * epoch that started without those transactions was formed by servers that had lost their data.
     */
    private boolean beats(Vote vote, Vote other) {
        if (election.eligibility().isDamaged()
                || !election.eligibility().acceptsCandidateAt(vote.zxid())
                || objection(vote.leader()).isPresent()) {
            return false;
        }
        if (prefersActiveVoters && isForActiveVoter(vote) != isForActiveVoter(other)) {
            return isForActiveVoter(vote);
        }
        return vote.beats(other, members.active(), members.newest());
    }

    /** Returns why a candidate must get no vote. A history that may be discarded needs no protection. */
    private Optional<String> objection(long candidate) {
        return election.emptyHistory().mayDiscard()
                ? Optional.empty()
                : election.forks().objection(candidate);
    }

    /**
     * Returns whether a candidate is a voter of the active membership. A server that has not received a pending
     * reconfiguration can vote only for such a candidate.
     */
    private boolean isForActiveVoter(Vote vote) {
        return members.active().weight(vote.leader()) > 0;
    }

    /**
     * Resends the vote after a timeout without a decision. A candidate that is only in the proposed membership can win
     * only if quorums of both memberships have received the proposed membership. If too many servers vote differently,
     * that candidate cannot win even with the newest history. The servers that have the proposed membership then prefer
     * voters of the active membership for one timeout, and afterwards consider all candidates again.
     */
    private void resendOrChangeVote() {
        Vote vote = election.vote();
        boolean secondTimeout = resendDelayMillis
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
            propose(initialVote);
            return;
        }
        boolean cannotWin = members.isVoter(vote.leader()) && !isForActiveVoter(vote) && tally.cannotReachQuorum(vote);
        if (prefersActiveVoters || cannotWin) {
            prefersActiveVoters = !prefersActiveVoters;
            propose(bestVote(vote));
        } else {
            election.notifyVoters();
        }
    }

    /** Returns the best of the given vote, the initial vote and the votes received in this round. */
    private Vote bestVote(Vote vote) {
        Vote best = beats(initialVote, vote) ? initialVote : vote;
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
    private void decideIfQuorum() {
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
     * it could mix two unrelated histories or lose its own history. That vote also names the candidate's epoch ids, its branches, and the
     * quorums that an edit needs.
     */
    private boolean awaitsOriginOf(long candidate) {
        return candidate != members.self()
                && (storage.floor().origin() != HistoryOrigin.UNKNOWN
                        || election.emptyHistory().mayDiscard()
                        || !storage.log().epochIds().isEmpty()
                        || storage.fork().isMarked()
                        || members.isProvisional())
                && !tally.hasVoted(candidate);
    }

    /**
     * Handles a notification from a server that is following or leading, in this round or another. An uncommitted
     * reconfiguration in the local log does not prevent this server from joining that leader, because a leader that
     * lacks the reconfiguration has a quorum of the preceding membership.
     */
    private void processSettledVote(long serverId, ReceivedVote received) {
        Vote vote = Vote.of(received);
        if (received.round() == election.round()) {
            tally.add(serverId, received);
            if (members.activeQuorum().holds(id -> tally.supportsReportedLeader(id, vote, received))
                    && isLeaderConfirmed(tally.votes(), received)) {
                decide(vote, received.round(), tally.votes());
                return;
            }
        }
        settled.put(serverId, received);
        missedVote.add(serverId);
        if (members.activeQuorum().holds(id -> reportSameLeader(settled.get(id), received))
                && isLeaderConfirmed(settled, received)) {
            decide(vote, received.round(), settled);
        } else if (tally.isVoteRequestedFor(vote)) {
            helpIfAllResponded();
        }
    }

    private static boolean reportSameLeader(@Nullable ReceivedVote one, ReceivedVote other) {
        if (one == null || one.leader() != other.leader()) {
            return false;
        }
        // Servers before ZooKeeper 3.4.6 send no version. Their epochs are not comparable with those of later
        // releases.
        boolean oneIsLegacy = one.version() <= 0;
        boolean otherIsLegacy = other.version() <= 0;
        return oneIsLegacy != otherIsLegacy || one.peerEpoch() == other.peerEpoch();
    }

    /**
     * Returns whether the reported leader can be accepted. Another server is followed only if its own notification
     * reports LEADING.
     */
    private boolean isLeaderConfirmed(Map<Long, ReceivedVote> votes, ReceivedVote received) {
        if (received.leader() == members.self()) {
            // The other servers may have elected this server before it lost its data. The zxid does not show that if
            // its log was empty at that time.
            return tally.mayLead(received.leader())
                    && received.round() == election.round()
                    && received.zxid() <= storage.log().lastZxid();
        }
        ReceivedVote leaderVote = votes.get(received.leader());
        return leaderVote != null && leaderVote.state() == PeerState.LEADING;
    }

    /**
     * Sets damaged data aside, if a leader continues its history and the driver allows that. Otherwise the responses to the next
     * notification cause a retry.
     */
    private boolean repair(long leader, Map<Long, ReceivedVote> votes) {
        ReceivedVote leaderVote = votes.get(leader);
        if (leaderVote == null || leaderVote.leader() != leader) {
            return false;
        }
        List<Long> supporters = votes.entrySet().stream()
                .filter(vote -> vote.getValue().leader() == leader)
                .map(Map.Entry::getKey)
                .toList();
        Optional<String> objection = election.repairProof().doubt(leaderVote, supporters);
        if (objection.isPresent()) {
            storage.repairRefused(objection.get());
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
        storage.fork().leaderFound(hasIndependentQuorum(vote.leader(), votes), vote.peerEpoch());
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
    private boolean hasIndependentQuorum(long leader, Map<Long, ReceivedVote> votes) {
        ReceivedVote leaderVote = votes.get(leader);
        return leaderVote != null
                && members.isVoter(members.self())
                && election.peers().mayHaveWrites(leader, leaderVote)
                && members.activeQuorum()
                        .holds(id -> reportSameLeader(votes.get(id), leaderVote)
                                && Objects.requireNonNull(votes.get(id)).state() != PeerState.LOOKING);
    }
}
