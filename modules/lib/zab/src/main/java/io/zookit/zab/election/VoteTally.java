package io.zookit.zab.election;

import io.zookit.wire.MembershipRules;
import io.zookit.wire.PeerState;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/** The votes and abstentions of one election round, and the quorums that they allow. */
final class VoteTally {
    private final MembershipTracker members;
    private final Election election;

    /** The latest vote of each server in this round, whether it is looking or already has a leader. */
    private final Map<Long, ReceivedVote> byServer = new TreeMap<>();

    /** Voters that neither vote for a candidate nor are candidates themselves in this round. */
    private final SortedSet<Long> abstaining = new TreeSet<>();

    /** The abstaining voters that lack all or part of the data. */
    private final SortedSet<Long> withoutData = new TreeSet<>();

    VoteTally(MembershipTracker members, Election election) {
        this.members = members;
        this.election = election;
    }

    void add(long serverId, ReceivedVote vote) {
        byServer.put(serverId, vote);
    }

    void addAbstention(long serverId, boolean hasLostData) {
        byServer.remove(serverId);
        abstaining.add(serverId);
        if (hasLostData) {
            withoutData.add(serverId);
        } else {
            withoutData.remove(serverId);
        }
    }

    void removeAbstention(long serverId) {
        abstaining.remove(serverId);
        withoutData.remove(serverId);
    }

    void clear() {
        byServer.clear();
        abstaining.clear();
        withoutData.clear();
    }

    Map<Long, ReceivedVote> votes() {
        return Collections.unmodifiableMap(byServer);
    }

    boolean hasVoted(long serverId) {
        return byServer.containsKey(serverId);
    }

    boolean abstains(long serverId) {
        return abstaining.contains(serverId);
    }

    /**
     * Returns whether the voters with data are too few for a quorum, and the empty voters that an edit has added may
     * help.
     */
    boolean needsNewVoters() {
        LongPredicate hasData = id -> id == members.self()
                || (isLooking(id) && Objects.requireNonNull(byServer.get(id)).hasTransactions());
        return !members.activeQuorum().holds(hasData)
                && members.newest() == members.active()
                && MembershipRules.newVotersMayHelp(members.known(), hasData);
    }

    /** Like {@link #needsNewVoters}, for a candidate that cannot request their votes because a rolling edit has not reached it. */
    boolean needsNewVotersFor(Vote vote) {
        LongPredicate supports = id -> agrees(id, vote);
        return election.eligibility().state().mayLead()
                && members.voters().stream().anyMatch(id -> isNonVoterFor(vote.leader(), id))
                && !members.activeQuorum().holds(supports)
                && MembershipRules.newVotersMayHelp(members.known(), supports);
    }

    /** Returns whether a vote is requested from this server: by the candidate, or by a supporter if the candidate does not list it. */
    boolean isVoteRequestedFor(Vote vote) {
        return byServer.entrySet().stream()
                .filter(each -> each.getValue().has(VoteFlag.NEEDS_ABSTAINERS)
                        && each.getValue().leader() == vote.leader())
                .anyMatch(each -> each.getKey() == vote.leader() || isNonVoterFor(vote.leader(), members.self()));
    }

    /** Returns whether a candidate would lead with static lines in which a server has no vote. */
    private boolean isNonVoterFor(long candidate, long serverId) {
        VotedMembership theirs = election.peers().membershipOf(candidate);
        return !members.reconfigEnabled()
                && hasVoted(candidate)
                && theirs != null
                && !theirs.active().isVoter(serverId);
    }

    /**
     * Returns whether an election during a pending reconfiguration needs the votes of abstaining voters. Every voter
     * must have responded, the voting servers must be too few for a quorum, and the abstaining ones must not form a
     * quorum of either membership.
     */
    boolean needsAbstainersToReconfigure() {
        if (members.newest() == members.active()) {
            return false;
        }
        LongPredicate votes = id -> id == members.self() || isLooking(id);
        // An observer that lacks the reconfiguration has acknowledged nothing as a voter.
        LongPredicate mayHaveNewerHistory = id -> abstaining.contains(id) && !election.onlyObserves(id);
        return members.voters().stream().allMatch(id -> votes.test(id) || abstaining.contains(id))
                && members.voters().stream().anyMatch(mayHaveNewerHistory::test)
                && !members.quorum().holds(id -> votes.test(id) && !election.onlyObserves(id))
                && !members.activeQuorum().holds(mayHaveNewerHistory)
                && !members.newestQuorum().holds(mayHaveNewerHistory);
    }

    private boolean isLooking(long voter) {
        ReceivedVote received = byServer.get(voter);
        return received != null && received.state() == PeerState.LOOKING;
    }

    /** Returns whether every other voter is looking in this round or has reported that it has no data. */
    boolean hasEveryVoterResponded() {
        for (long voter : members.voters()) {
            if (voter != members.self() && !isLooking(voter) && !withoutData.contains(voter)) {
                return false;
            }
        }
        return true;
    }

    /** Returns false for another server that abstains, and for this one if it may have lost data. Earlier votes may still name it. */
    boolean mayLead(long serverId) {
        return serverId == members.self() ? election.eligibility().state().votes() : !abstaining.contains(serverId);
    }

    /**
     * Returns whether so many servers are known to vote differently that the remaining servers cannot form a quorum.
     */
    boolean cannotReachQuorum(Vote vote) {
        return !members.quorum()
                .holds(id -> (agrees(id, vote) || !byServer.containsKey(id)) && !election.onlyObserves(id));
    }

    boolean agrees(long serverId, Vote vote) {
        if (serverId == members.self()) {
            return true;
        }
        ReceivedVote received = byServer.get(serverId);
        return received != null
                && received.leader() == vote.leader()
                && received.zxid() == vote.zxid()
                && received.peerEpoch() == vote.peerEpoch();
    }

    /**
     * Returns whether a voter supports the leader that a following or leading server reported in this round. This
     * server's own vote counts too.
     */
    boolean supportsReportedLeader(long serverId, Vote vote, ReceivedVote received) {
        if (serverId == members.self()) {
            return election.vote().equals(vote);
        }
        ReceivedVote other = byServer.get(serverId);
        return other != null
                && other.leader() == received.leader()
                && (other.state() != PeerState.LOOKING
                        || (other.zxid() == received.zxid() && other.peerEpoch() == received.peerEpoch()));
    }
}
