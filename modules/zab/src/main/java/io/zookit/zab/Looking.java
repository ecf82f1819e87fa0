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
 * Looks for a leader: fast leader election. Votes are hints that may come late, twice and in any order; nothing durable is promised
 * here. What makes a leader safe is discovery, so an election may be decided as early as it likes.
 */
final class Looking extends ActiveRole {
    /** The newest votes of those who look, and of the settled ones of this round; by sender. */
    private final Map<Long, ElectionNotification> ofRound = new TreeMap<>();

    /** What settled servers of any round said; by sender. */
    private final Map<Long, ElectionNotification> settled = new TreeMap<>();

    /** What was heard before this server could vote itself; by sender. */
    private final Map<Long, ElectionNotification> early = new TreeMap<>();

    /** Voters that have no candidate in this round, and are none. */
    private final SortedSet<Long> abstaining = new TreeSet<>();

    /** Those of them that have no data, or not all of it. */
    private final SortedSet<Long> withoutData = new TreeSet<>();

    /** Until the next pause ends, only voters of the committed membership count as candidates. See {@link #isKnown}. */
    private boolean knownOnly;

    private Vote initial = new Vote(Membership.NO_SERVER, 0, 0);
    private boolean voting;

    /** Whether the storage hung when this server last voted. */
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
        beginMillis = core.nowMillis() + core.retryPauseMillis();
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
        } else if (hung != core.storageHangs()) {
            hung = !hung;
            core.help(Membership.NO_SERVER);
            initial = ownVote();
            propose(initial);
        } else if (core.nowMillis() >= decideMillis) {
            decide(core.election.vote(), core.election.round());
        } else if (core.nowMillis() >= notifyMillis) {
            notifyPauseMillis = Math.min(2 * notifyPauseMillis, core.settings.notificationMillisMax());
            notifyMillis = core.nowMillis() + notifyPauseMillis;
            connectVoters();
            core.sayWhatIsMissing();
            reconsider();
        }
        if (linksAreDue && core.role() == this) {
            core.election.askSilent();
        }
    }

    /** However seldom votes are repeated by now: a network that works again is to be found out soon. */
    private void connectVoters() {
        linksMillis = core.nowMillis() + ElectionReach.QUIET_MILLIS;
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

    /** A server whose log is being cut or replaced does not know what to vote for. */
    private void beginIfReady() {
        if (!voting && !core.log.isBusy() && core.nowMillis() >= beginMillis) {
            begin();
        }
    }

    private void begin() {
        voting = true;
        core.epochs.raiseTo(core.epochOfLog());
        core.election.round(core.election.round() + 1);
        hung = core.storageHangs();
        core.help(Membership.NO_SERVER);
        initial = ownVote();
        long designated = core.takeDesignated();
        Vote first = initial;
        if (designated != Membership.NO_SERVER && core.isVoter(designated) && core.isVoter(core.serverId())) {
            first = new Vote(designated, initial.zxid(), initial.peerEpoch());
        }
        notifyPauseMillis = core.settings.notificationMillisMin();
        notifyMillis = core.nowMillis() + notifyPauseMillis;
        propose(first);
        Map<Long, ElectionNotification> heard = new TreeMap<>(early);
        early.clear();
        for (Map.Entry<Long, ElectionNotification> vote : heard.entrySet()) {
            if (core.role() != this) {
                return;
            }
            voteReceived(vote.getKey(), vote.getValue());
        }
    }

    /** A server whose storage hangs has the newest history, perhaps, and could not lead: it counts as one that is down until that moves. */
    private boolean abstains() {
        return core.abstains() || hung;
    }

    /** A voter votes for itself, an observer for none; a server that no member knows yet shows its history all the same. */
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

    /** Votes, and tells all members. */
    private void propose(Vote vote) {
        core.election.vote(vote);
        decideMillis = Long.MAX_VALUE;
        core.election.tellVoters();
        considerVotes();
    }

    @Override
    void electionLinksChanged(long serverId, boolean up) {
        if (!voting) {
            return;
        }
        if (up && core.isVoter(serverId)) {
            core.election.tell(serverId);
        } else if (!up) {
            considerVotes();
        }
    }

    @Override
    void voteReceived(long serverId, ElectionNotification vote) {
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
     * A server has no candidate, and may need one of ours: a voter of the next members that has not heard of them yet. It listens to
     * no server that is in an earlier round than it is.
     */
    private void joinRound(ElectionNotification received) {
        if (received.state() == PeerState.LOOKING && received.round() > core.election.round()) {
            beginRound(received.round());
            propose(initial);
        }
    }

    /**
     * A voter has no candidate any more, and is none itself.
     *
     * @param hasLostData whether that is since it has heard of data that it has lost. Otherwise its storage hangs, and its history may be the
     *     newest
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
            helpIfAllAreHeard();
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
     * So many have lost their data that the others are no quorum. Waiting does not bring it back: once every voter has been heard, the best
     * history among them is the best there is anywhere, and this server helps to elect the one that has it. As long as a single voter is
     * missing, that one may have a better history, and this server goes on to abstain.
     *
     * @return whether this server has voted
     */
    private boolean helpIfAllAreHeard() {
        boolean hasVoted =
                core.role() != this || core.isVoter(core.election.vote().leader());
        if (!core.mayHelp() || hung || hasVoted || !isEveryVoterHeard()) {
            return false;
        }
        // In an ensemble that has written nothing yet an epoch is all there is to yield to, and to help.
        boolean isDataHeard = ofRound.values().stream().anyMatch(received -> received.zxid() > 0);
        Vote best = null;
        for (ElectionNotification received : ofRound.values()) {
            Vote vote = new Vote(received.leader(), received.zxid(), received.peerEpoch());
            boolean hasMore = vote.zxid() > 0 || (!isDataHeard && vote.peerEpoch() > 0);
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

    private boolean isEveryVoterHeard() {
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
        if (received.round() > core.election.round()) {
            beginRound(received.round());
            ofRound.put(serverId, received);
            propose(!abstains() && beats(vote, initial) ? vote : initial);
            helpIfAllAreHeard();
            return;
        }
        ofRound.put(serverId, received);
        abstaining.remove(serverId);
        withoutData.remove(serverId);
        boolean better = !abstains() && !abstaining.contains(vote.leader()) && beats(vote, core.election.vote());
        if (better) {
            propose(vote);
        } else if (!helpIfAllAreHeard()) {
            considerVotes();
        }
    }

    /**
     * Voters of both memberships may lead, since quorums of both may need either of them. While only those count that all know, they win
     * also with an older history: if it is too old, discovery says so. A candidate that lacks what is committed never wins: a later epoch
     * that did not begin with it is one of servers that have lost their data.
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

    /** Whether a candidate is known to all: servers that have not heard of a reconfiguration under way vote for no other. */
    private boolean isKnown(Vote vote) {
        return core.membership().weight(vote.leader()) > 0;
    }

    /**
     * Tells all members once more, after a pause without a decision. A candidate that only the next members know wins if quorums of both
     * have heard of it. Where too many vote otherwise it cannot win, though it has the newest history: then all who have heard go by
     * those that all members know, for a pause, and after it by all again.
     */
    private void reconsider() {
        Vote vote = core.election.vote();
        boolean hopeless = core.isVoter(vote.leader()) && !isKnown(vote) && isOpposed(vote);
        if (knownOnly || hopeless) {
            knownOnly = !knownOnly;
            propose(best(vote));
        } else {
            core.election.tellVoters();
        }
    }

    /** The best of what was heard in this round. */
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

    /** Whether so many are known to vote otherwise that the others are not enough. */
    private boolean isOpposed(Vote vote) {
        return !core.quorum()
                .holds(id -> (agrees(id, vote) || !ofRound.containsKey(id)) && !core.election.onlyObserves(id));
    }

    /** Whether the votes are enough: at once when all voters in reach agree, otherwise after a silence. */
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
     * Returns whether this server must wait for a candidate's own vote. Only that vote carries the candidate's {@link HistoryOrigin}: a server with
     * committed data that followed a candidate on the votes of others could mix two histories, or replace its own.
     */
    private boolean awaitsOriginOf(long candidate) {
        return candidate != core.serverId()
                && core.floor.origin() != HistoryOrigin.UNKNOWN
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
     * A server has found a leader: in this round, or in one that this server was not part of. A reconfiguration that is in the log here,
     * and not known to be decided, is no reason to stay away: those who lead without it have a quorum of the members before it.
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
        if (core.committedQuorum().holds(id -> sameSettled(settled.get(id), received)) && leads(settled, received)) {
            decide(vote, received.round());
        }
    }

    /** Whether a voter stands with what a settled server of this round said. This server's own vote counts as well. */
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

    /** No server is followed that does not say itself that it leads. */
    private boolean leads(Map<Long, ElectionNotification> votes, ElectionNotification received) {
        if (received.leader() == core.serverId()) {
            // They may have settled on this server before it lost its data.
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
        } else {
            core.become(new Following(core, vote.leader()));
        }
    }
}
