package io.zookit.zab;

import io.zookit.wire.PeerState;
import io.zookit.zab.election.Election;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;
import java.util.Map;
import java.util.TreeMap;

/** Decides, in any role, whether a received vote is counted, and whether its sender gets a response. */
final class VoteRouter {
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final Roles roles;

    /** The last vote of each member whose standalone runs the storage has yet to compare with the log. */
    private final Map<Long, ReceivedVote> deferred = new TreeMap<>();

    VoteRouter(LocalStorage storage, MembershipTracker members, Election election, Roles roles) {
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.roles = roles;
    }

    void received(long serverId, ReceivedVote vote) {
        if (election.peers().keepsVote(serverId, vote) && !election.forks().prepareComparison(vote)) {
            deferred.put(serverId, vote);
        } else {
            deferred.remove(serverId);
            route(serverId, vote);
        }
    }

    /** Handles the deferred votes after the storage has read a transaction. */
    void resumeDeferred() {
        new TreeMap<>(deferred).forEach(this::received);
    }

    private void route(long serverId, ReceivedVote vote) {
        election.peers().update(serverId, vote);
        // Discarding the history starts a new election, so the state is read again afterwards.
        if (election.emptyHistory().yieldsTo(serverId, vote, roles.current().state() == PeerState.LOOKING)) {
            roles.discardHistory(serverId);
        }
        boolean looking = roles.current().state() == PeerState.LOOKING;
        if (election.peers().hasForeignHistory(serverId) || election.peers().hasForeignHistory(vote.leader())) {
            handleForeignVote(serverId, vote, looking);
            return;
        }
        if (looking && members.reconfigEnabled()) {
            adoptNewerMembership(serverId, vote);
        }
        if (!members.isVoter(serverId)) {
            if (election.mayRespond(serverId, vote)) {
                election.sendNotification(serverId);
            }
            return;
        }
        election.recordNotification(serverId, vote);
        roles.voteReceived(serverId, vote);
        if (needsResponse(serverId, vote, looking)) {
            election.sendNotification(serverId);
        }
    }

    /**
     * Returns whether a voter's notification gets a response.
     *
     * @param wasLooking whether this server was looking for a leader before it processed the vote
     */
    private boolean needsResponse(long serverId, ReceivedVote vote, boolean wasLooking) {
        // A probe always gets a response. A voter also informs a looking sender of its leader or its later round. A
        // non-voter only reports a newer membership: its vote is irrelevant, and each response would trigger another.
        boolean senderLooking = vote.state() == PeerState.LOOKING;
        boolean senderIsBehind = !wasLooking || vote.round() < election.round();
        return vote.has(VoteFlag.PROBE)
                || election.mustReportRun(serverId)
                || (senderLooking && senderIsBehind && members.isVoter(members.self()))
                || (senderLooking && needsNewerMembership(serverId, vote));
    }

    /**
     * Handles a vote whose sender or candidate has data from a different ensemble (see {@code HistoryOrigin}). The vote
     * is not counted.
     */
    private void handleForeignVote(long serverId, ReceivedVote vote, boolean looking) {
        if (looking) {
            long foreign = election.peers().hasForeignHistory(serverId) ? serverId : vote.leader();
            storage.floor().onForeignHistory(foreign, election.peers().hasNoWrites(foreign));
        } else if (vote.state() == PeerState.LOOKING && members.isVoter(members.self())) {
            election.sendNotification(serverId);
        }
    }

    /**
     * Returns whether this non-voter must respond to a voter with an outdated membership. This server may be the only
     * former member that the voter can reach, and then no other server would send the new membership to that voter.
     */
    private boolean needsNewerMembership(long serverId, ReceivedVote vote) {
        if (members.isVoter(members.self()) || !members.reconfigEnabled()) {
            return false;
        }
        VotedMembership theirs = vote.text().membership();
        return theirs != null
                && theirs.active().version() < members.active().version()
                && election.mayRespond(serverId, vote);
    }

    private void adoptNewerMembership(long serverId, ReceivedVote vote) {
        VotedMembership theirs = vote.text().membership();
        if (theirs != null
                && !storage.fork().isConflict()
                && (!vote.showsNoData() || acceptsFromEmptyServer(theirs.active()))
                && members.adoptFromVote(serverId, theirs.active())) {
            roles.look();
        }
    }

    /**
     * Returns whether to accept a membership from a server without data, which may have it from another history. This
     * server accepts it if it is empty too, already has those server lines, or could otherwise never lead.
     */
    private boolean acceptsFromEmptyServer(Membership theirs) {
        return storage.log().lastZxid() == 0 || members.hasLinesOf(theirs) || isRequiredToLead(theirs);
    }

    /** Returns whether every quorum needs an empty voter with this membership. A leader admits no learner with a newer one. */
    private boolean isRequiredToLead(Membership theirs) {
        return theirs.isVoter(members.self()) && election.peers().everyQuorumHasEmptyVoterAt(theirs.version());
    }
}
