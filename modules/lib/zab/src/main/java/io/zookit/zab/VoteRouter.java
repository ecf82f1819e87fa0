package io.zookit.zab;

import io.zookit.wire.PeerState;
import io.zookit.zab.election.Election;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;

/** Decides, in any role, whether a received vote is counted, and whether its sender gets a response. */
record VoteRouter(LocalStorage storage, MembershipTracker members, Election election, Roles roles) {
    void received(long serverId, ReceivedVote vote) {
        election.peers().update(serverId, vote);
        if (election.emptyHistory().yieldsTo(serverId, vote, roles.current().state() == PeerState.LOOKING)) {
            roles.discardHistory(serverId);
        }
        boolean looking = roles.current().state() == PeerState.LOOKING;
        if (election.peers().hasForeignHistory(serverId) || election.peers().hasForeignHistory(vote.leader())) {
            foreignHistoryVoted(serverId, vote, looking);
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
        // A non-voter does not respond: its vote is irrelevant, and each response would trigger another response from
        // the voter, in an endless loop.
        boolean mayRespond = vote.state() == PeerState.LOOKING && members.isVoter(members.self());
        if (vote.has(VoteFlag.PROBE) || (mayRespond && (!looking || vote.round() < election.round()))) {
            election.sendNotification(serverId);
        } else if (vote.state() == PeerState.LOOKING && isLeftBehind(serverId, vote)) {
            election.sendNotification(serverId);
        }
    }

    /**
     * Handles a vote whose sender or candidate has data from a different ensemble (see {@code HistoryOrigin}). The vote
     * is not counted.
     */
    private void foreignHistoryVoted(long serverId, ReceivedVote vote, boolean looking) {
        if (looking) {
            long foreign = election.peers().hasForeignHistory(serverId) ? serverId : vote.leader();
            storage.floor().meetsForeignHistory(foreign, election.peers().hasNoWrites(foreign));
        } else if (vote.state() == PeerState.LOOKING && members.isVoter(members.self())) {
            election.sendNotification(serverId);
        }
    }

    /**
     * Returns whether this non-voter must respond to a voter with an outdated membership. This server may be the only
     * former member that the voter can reach, and then no other server would send the new membership to that voter.
     */
    private boolean isLeftBehind(long serverId, ReceivedVote vote) {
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
     * Returns whether to accept a membership from a server without data. A server without data may have its membership from another history. A server
     * with data takes it only if it already has those lines, or if it could otherwise never lead, because a leader admits no learner with a newer
     * membership.
     */
    private boolean acceptsFromEmptyServer(Membership theirs) {
        return storage.log().lastZxid() == 0
                || members.hasLinesOf(theirs)
                || (theirs.isVoter(members.self()) && election.peers().everyQuorumHasEmptyVoterAt(theirs.version()));
    }
}
