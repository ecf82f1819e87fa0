package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import java.util.Map;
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
final class Looking extends ActiveRole {
    /** The latest vote of each server in this round, whether it is looking or already has a leader. */
    private final Map<Long, ElectionNotification> ofRound = new TreeMap<>();

    /** The latest notification, from any round, of each server that is following or leading. */
    private final Map<Long, ElectionNotification> settled = new TreeMap<>();

    /** Servers that responded while they still had a leader, and so have discarded this server's vote. */
    private final SortedSet<Long> missedVote = new TreeSet<>();

    /** The latest notification of each server that was received before this server could vote. */
    private final Map<Long, ElectionNotification> early = new TreeMap<>();

    /** Voters that neither vote for a candidate nor are candidates themselves in this round. */
    private final SortedSet<Long> abstaining = new TreeSet<>();

    /** The abstaining voters that lack all or part of the data. */
    private final SortedSet<Long> withoutData = new TreeSet<>();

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

    /** Whether this server was unable to lead when this server last voted. */
    private boolean hung;

    private long beginMillis;
    private long notifyMillis = Long.MAX_VALUE;
    private int notifyPauseMillis;
    private long decideMillis = Long.MAX_VALUE;
    private long linksMillis;

    Looking(Core core) {
        super(core);
    }

    @Override
    PeerState state() {
        return PeerState.LOOKING;
    }

    @Override
    Phase phase() {
        return Phase.ELECTION;
    }

    @Override
    void enter() {
        core.election.listen();
        connectVoters();
        beginMillis = Math.max(core.nowMillis() + core.retryPauseMillis(), core.earliestElectionMillis());
        beginIfReady();
    }

    @Override
    void tick() {
        boolean linksAreDue = core.nowMillis() >= linksMillis;
        if (linksAreDue) {
            connectVoters();
        }
        if (!voting) {
            beginIfReady();
        } else if (hung != core.cannotLead()) {
            voteAgain();
        } else if (core.nowMillis() >= decideMillis) {
            decide(core.election.vote(), core.election.round());
        } else if (core.nowMillis() >= notifyMillis) {
            notifyPauseMillis = Math.min(2 * notifyPauseMillis, core.settings.notificationMillisMax());
            notifyMillis = core.nowMillis() + notifyPauseMillis;
            connectVoters();
            core.reportMissingData();
            reconsider();
        }
        if (linksAreDue && core.role() == this) {
            core.election.probeSilentVoters();
        }
    }

    /** Replaces this server's vote after it has become able or unable to lead. */
    private void voteAgain() {
        hung = !hung;
        core.help(Membership.NO_SERVER);
        initial = ownVote();
        propose(initial);
    }

    /** Checks the links at a fixed interval, independent of the vote backoff, to detect a recovered network quickly. */
    private void connectVoters() {
        linksMillis = core.nowMillis() + ElectionLinkMonitor.QUIET_MILLIS;
        core.election.connectVoters();
    }

    @Override
    long nextDeadlineMillis() {
        if (voting) {
            return Math.min(linksMillis, Math.min(decideMillis, notifyMillis));
        }
        return core.log.isBusy() ? linksMillis : Math.min(linksMillis, beginMillis);
    }

    @Override
    void logReplaced() {
        beginIfReady();
    }

    /**
     * Starts voting after the retry delay, but not while the log is being truncated or replaced, because the last zxid
     * is then unknown.
     */
    private void beginIfReady() {
        if (!voting && !core.log.isBusy() && core.nowMillis() >= beginMillis) {
            begin();
        }
    }

    private void begin() {
        voting = true;
        core.epochs.raiseTo(core.epochOfLog());
        core.election.round(core.election.round() + 1);
        hung = core.cannotLead();
        core.help(Membership.NO_SERVER);
        initial = ownVote();
        designated = core.takeDesignated();
        Vote first = initial;
        if (designated != Membership.NO_SERVER && core.isVoter(designated) && core.isVoter(core.serverId())) {
            first = new Vote(designated, initial.zxid(), initial.peerEpoch());
        }
        notifyPauseMillis = core.settings.notificationMillisMin();
        notifyMillis = core.nowMillis() + notifyPauseMillis;
        propose(first);
        Map<Long, ElectionNotification> earlyVotes = new TreeMap<>(early);
        early.clear();
        for (Map.Entry<Long, ElectionNotification> vote : earlyVotes.entrySet()) {
            if (core.role() != this) {
                return;
            }
            voteReceived(vote.getKey(), vote.getValue());
        }
    }

    /**
     * Returns whether this server casts no vote. A server with stalled storage may have the newest history but could
     * not lead, so it is treated as down until the storage recovers.
     */
    private boolean abstains() {
        return core.abstains() || hung;
    }

    /**
     * Returns the initial vote. A voter votes for itself and an observer for no server. A server that is not yet a
     * member votes for no candidate but still reports its own transaction history.
     */
    private Vote ownVote() {
        long id = core.serverId();
        if (core.isIncomplete()) {
            return new Vote(Membership.NO_SERVER, Long.MIN_VALUE, Long.MIN_VALUE);
        }
        if (hung) {
            return new Vote(Membership.NO_SERVER, core.log.lastZxid(), core.epochs.current());
        }
        if (core.membership().isObserver(id) && !core.isVoter(id)) {
            return new Vote(Membership.NO_SERVER, Long.MIN_VALUE, Long.MIN_VALUE);
        }
        return new Vote(core.isVoter(id) ? id : Membership.NO_SERVER, core.log.lastZxid(), core.epochs.current());
    }

    /** Sets this server's vote and sends it to all voters. */
    private void propose(Vote vote) {
        core.election.vote(vote);
        decideMillis = Long.MAX_VALUE;
        core.election.notifyVoters();
        considerVotes();
    }

    @Override
    void electionLinksChanged(long serverId, boolean up) {
        if (!voting) {
            return;
        }
        if (up && core.isVoter(serverId)) {
            core.election.sendNotification(serverId);
        } else if (!up) {
            considerVotes();
        }
    }

    @Override
    void voteReceived(long serverId, ElectionNotification vote) {
        core.voteArrived();
        if (voting && hung && !core.cannotLead()) {
            voteAgain();
            if (core.role() != this) {
                return;
            }
        }
        if (!voting) {
            if (vote.round() != Election.NO_ROUND) {
                early.put(serverId, vote);
            }
            return;
        }
        if (!core.isVoter(vote.leader())) {
            joinRound(vote);
            if (core.role() == this && vote.zxid() != Long.MIN_VALUE) {
                yieldIfItHasData(serverId, vote);
            }
            if (core.role() == this && vote.state() == PeerState.LOOKING && vote.round() == core.election.round()) {
                abstains(serverId, vote.zxid() == Long.MIN_VALUE);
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

    private void yieldIfItHasData(long serverId, ElectionNotification vote) {
        boolean hasData = vote.zxid() > 0 || vote.peerEpoch() > 0;
        if (hasData && core.yieldsTo(serverId, vote)) {
            initial = ownVote();
            propose(initial);
        }
    }

    /**
     * Advances to the later election round of a server that has no candidate and may need to adopt this server's
     * candidate. An example is a server that is a voter in the proposed membership but has not received that membership
     * yet. Joining is necessary because that server ignores votes from earlier rounds.
     */
    private void joinRound(ElectionNotification received) {
        if (received.state() == PeerState.LOOKING && received.round() > core.election.round()) {
            beginRound(received.round());
            propose(initial);
        }
    }

    /**
     * Records that a voter neither votes for a candidate nor is a candidate itself.
     *
     * @param hasLostData true if it abstains because it has lost data; false if it is unable to lead, in which case
     *     its history may be the newest
     */
    private void abstains(long serverId, boolean hasLostData) {
        ofRound.remove(serverId);
        abstaining.add(serverId);
        if (hasLostData) {
            withoutData.add(serverId);
        } else {
            withoutData.remove(serverId);
        }
        if (core.election.vote().leader() == serverId) {
            propose(best(initial));
        } else {
            helpIfAllResponded();
        }
    }

    private void beginRound(long round) {
        core.election.round(round);
        core.help(Membership.NO_SERVER);
        ofRound.clear();
        abstaining.clear();
        withoutData.clear();
    }

    /**
     * Votes although this server has lost its data, if the servers that still have data are too few for a quorum. Once
     * every voter has responded, no newer history can appear, so this server votes for the server with the newest
     * history. While even one voter is missing, that voter may have a better history, and this server continues to
     * abstain.
     *
     * @return whether this server has voted
     */
    private boolean helpIfAllResponded() {
        boolean hasVoted =
                core.role() != this || core.isVoter(core.election.vote().leader());
        if (!core.mayHelp() || hung || hasVoted || !hasEveryVoterResponded()) {
            return false;
        }
        // If the ensemble has no transactions yet, only the epoch decides whether this server abstains or votes.
        boolean anyVoteHasData = ofRound.values().stream().anyMatch(received -> received.zxid() > 0);
        Vote best = null;
        for (ElectionNotification received : ofRound.values()) {
            Vote vote = new Vote(received.leader(), received.zxid(), received.peerEpoch());
            boolean hasMore = vote.zxid() > 0 || (!anyVoteHasData && vote.peerEpoch() > 0);
            boolean mayLead = vote.leader() != core.serverId() && vote.zxid() >= core.log.lastZxid();
            if (hasMore && mayLead && !abstaining.contains(vote.leader()) && (best == null || beats(vote, best))) {
                best = vote;
            }
        }
        if (best == null || core.quorum().holds(ofRound::containsKey)) {
            return false;
        }
        core.help(best.leader());
        propose(best);
        return true;
    }

    private boolean hasEveryVoterResponded() {
        for (long voter : core.voters()) {
            ElectionNotification received = ofRound.get(voter);
            boolean votes = received != null && received.state() == PeerState.LOOKING;
            if (voter != core.serverId() && !votes && !withoutData.contains(voter)) {
                return false;
            }
        }
        return true;
    }

    private void lookingVote(long serverId, ElectionNotification received) {
        Vote vote = new Vote(received.leader(), received.zxid(), received.peerEpoch());
        if (received.zxid() == -1 || received.round() < core.election.round()) {
            return;
        }
        boolean hasMissedVote = missedVote.remove(serverId);
        if (received.round() > core.election.round()) {
            beginRound(received.round());
            ofRound.put(serverId, received);
            propose(!abstains() && beats(vote, initial) ? vote : initial);
            helpIfAllResponded();
            return;
        }
        ofRound.put(serverId, received);
        abstaining.remove(serverId);
        withoutData.remove(serverId);
        boolean better = !abstains() && !abstaining.contains(vote.leader()) && beats(vote, core.election.vote());
        if (better) {
            propose(vote);
        } else if (!helpIfAllResponded()) {
            if (hasMissedVote) {
                // Otherwise the election would stall until the notification timeout.
                core.election.sendNotification(serverId);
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
        if (!core.mayLeadWith(vote.zxid())) {
            return false;
        }
        if (knownOnly && isKnown(vote) != isKnown(other)) {
            return isKnown(vote);
        }
        return vote.beats(other, core.membership(), core.newestMembership());
    }

    /**
     * Returns whether a candidate is a voter of the active membership. A server that has not received a pending
     * reconfiguration can vote only for such a candidate.
     */
    private boolean isKnown(Vote vote) {
        return core.membership().weight(vote.leader()) > 0;
    }

    /**
     * Resends the vote after a timeout without a decision. A candidate that is only in the proposed membership can win
     * only if quorums of both memberships have received the proposed membership. If too many servers vote differently,
     * that candidate cannot win even with the newest history. The servers that have the proposed membership then prefer
     * voters of the active membership for one timeout, and afterwards consider all candidates again.
     */
    private void reconsider() {
        Vote vote = core.election.vote();
        boolean secondTimeout = notifyPauseMillis
                >= Math.min(4 * core.settings.notificationMillisMin(), core.settings.notificationMillisMax());
        if (secondTimeout
                && designated != core.serverId()
                && designated == vote.leader()
                && core.isVoter(designated)
                && !ofRound.containsKey(designated)) {
            // The designated leader has failed. Only a new round resets the votes that the other servers have cast for
            // it.
            designated = Membership.NO_SERVER;
            beginRound(core.election.round() + 1);
            propose(initial);
            return;
        }
        boolean hopeless = core.isVoter(vote.leader()) && !isKnown(vote) && isOpposed(vote);
        if (knownOnly || hopeless) {
            knownOnly = !knownOnly;
            propose(best(vote));
        } else {
            core.election.notifyVoters();
        }
    }

    /** Returns the best of the given vote, the initial vote and the votes received in this round. */
    private Vote best(Vote vote) {
        Vote best = beats(initial, vote) ? initial : vote;
        for (ElectionNotification received : ofRound.values()) {
            Vote other = new Vote(received.leader(), received.zxid(), received.peerEpoch());
            boolean mayLead = received.state() == PeerState.LOOKING && !abstaining.contains(other.leader());
            if (mayLead && beats(other, best)) {
                best = other;
            }
        }
        return best;
    }

    /**
     * Returns whether so many servers are known to vote differently that the remaining servers cannot form a quorum.
     */
    private boolean isOpposed(Vote vote) {
        return !core.quorum()
                .holds(id -> (agrees(id, vote) || !ofRound.containsKey(id)) && !core.election.onlyObserves(id));
    }

    /**
     * Ends the election if a quorum agrees: immediately if all connected voters agree, otherwise after a quiet period.
     */
    private void considerVotes() {
        Vote vote = core.election.vote();
        LongPredicate agrees = id -> agrees(id, vote);
        if (!core.isVoter(vote.leader())
                || awaitsOriginOf(vote.leader())
                || !core.quorum().holds(id -> agrees.test(id) && !core.election.onlyObserves(id))) {
            decideMillis = Long.MAX_VALUE;
            return;
        }
        for (long voter : core.voters()) {
            if (core.election.isLinked(voter) && !agrees.test(voter)) {
                decideMillis = Math.min(decideMillis, core.nowMillis() + core.settings.electionSilenceMillis());
                return;
            }
        }
        decide(vote, core.election.round());
    }

    /**
     * Returns whether this server must wait for a candidate's own vote. Only that vote carries the candidate's
     * {@link HistoryOrigin}: if a server with committed data followed a candidate based only on other servers' votes,
     * it could mix two unrelated histories or lose its own history.
     */
    private boolean awaitsOriginOf(long candidate) {
        return candidate != core.serverId()
                && (core.floor.origin() != HistoryOrigin.UNKNOWN || core.emptyHistory.mayDiscard())
                && !ofRound.containsKey(candidate);
    }

    private boolean agrees(long serverId, Vote vote) {
        if (serverId == core.serverId()) {
            return true;
        }
        ElectionNotification received = ofRound.get(serverId);
        return received != null
                && received.leader() == vote.leader()
                && received.zxid() == vote.zxid()
                && received.peerEpoch() == vote.peerEpoch();
    }

    /**
     * Handles a notification from a server that is following or leading, in this round or another. An uncommitted
     * reconfiguration in the local log does not prevent this server from joining that leader, because a leader that
     * lacks the reconfiguration has a quorum of the preceding membership.
     */
    private void settledVote(long serverId, ElectionNotification received) {
        Vote vote = new Vote(received.leader(), received.zxid(), received.peerEpoch());
        if (received.round() == core.election.round()) {
            ofRound.put(serverId, received);
            if (core.committedQuorum().holds(id -> inRound(id, vote, received)) && leads(ofRound, received)) {
                decide(vote, received.round());
                return;
            }
        }
        settled.put(serverId, received);
        missedVote.add(serverId);
        if (core.committedQuorum().holds(id -> sameSettled(settled.get(id), received)) && leads(settled, received)) {
            decide(vote, received.round());
        }
    }

    /**
     * Returns whether a voter supports the leader that a following or leading server reported in this round. This
     * server's own vote counts too.
     */
    private boolean inRound(long serverId, Vote vote, ElectionNotification received) {
        if (serverId == core.serverId()) {
            return core.election.vote().equals(vote);
        }
        ElectionNotification other = ofRound.get(serverId);
        return other != null
                && other.leader() == received.leader()
                && (other.state() != PeerState.LOOKING
                        || (other.zxid() == received.zxid() && other.peerEpoch() == received.peerEpoch()));
    }

    private static boolean sameSettled(@Nullable ElectionNotification one, ElectionNotification other) {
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
    private boolean leads(Map<Long, ElectionNotification> votes, ElectionNotification received) {
        if (received.leader() == core.serverId()) {
            // Check the zxid too, because the other servers may have elected this server before it lost its data.
            return received.round() == core.election.round() && received.zxid() <= core.log.lastZxid();
        }
        ElectionNotification ofLeader = votes.get(received.leader());
        return ofLeader != null && ofLeader.state() == PeerState.LEADING;
    }

    private void decide(Vote vote, long round) {
        core.election.round(round);
        core.election.vote(vote);
        if (vote.leader() == core.serverId()) {
            core.become(new Leading(core));
        } else if (core.membership().isObserver(core.serverId()) && !core.isVoter(core.serverId())) {
            core.become(new Observing(core, vote.leader()));
        } else if (core.settings.observerMasters()) {
            core.become(new RelayingFollower(core, vote.leader()));
        } else {
            core.become(new Following(core, vote.leader()));
        }
    }
}
