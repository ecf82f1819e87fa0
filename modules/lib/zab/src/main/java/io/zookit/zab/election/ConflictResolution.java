package io.zookit.zab.election;

import io.zookit.wire.Branches;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.vote.ReceivedVote;
import java.util.Set;
import java.util.TreeSet;

/** Ends a recorded conflict once the operator has removed the other history. Lives for one election. */
final class ConflictResolution {
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final PeerHistories peers;

    /** The voters that have no client writes, or the same history as this server. */
    private final Set<Long> nothingToLose = new TreeSet<>();

    private final Set<Long> abstaining = new TreeSet<>();

    ConflictResolution(LocalStorage storage, MembershipTracker members, PeerHistories peers) {
        this.storage = storage;
        this.members = members;
        this.peers = peers;
    }

    void voteReceived(long serverId, ReceivedVote vote) {
        nothingToLose.remove(serverId);
        abstaining.remove(serverId);
        if (!peers.mayHaveWrites(serverId, vote) || hasSameHistory(vote)) {
            nothingToLose.add(serverId);
        } else if (vote.abstains()) {
            abstaining.add(serverId);
        }
        check();
    }

    /** Returns whether the sender waits with a copy of this server's history, or has the original of which this one is a copy. */
    private boolean hasSameHistory(ReceivedVote vote) {
        Branches theirs = vote.text().branches();
        Branches ours = storage.fork().branches();
        boolean isCopy = vote.zxid() == storage.log().lastZxid()
                ? !theirs.differAt(vote.zxid(), ours)
                : theirs.agreeAt(vote.zxid(), ours);
        return (vote.abstains() && isCopy) || storage.fork().isContinuedBy(theirs);
    }

    /** Resolves or reports a conflict. Abstention alone proves nothing, because a voter with a stalled disk abstains too. */
    void check() {
        if (!storage.fork().isConflict()) {
            return;
        }
        Set<Long> others = members.voters();
        others.remove(members.self());
        others.removeAll(nothingToLose);
        if (others.isEmpty()
                || (abstaining.containsAll(others) && members.activeQuorum().contains(nothingToLose))) {
            storage.fork().resolveConflict();
        } else {
            storage.floor().reportFork(others.iterator().next());
        }
    }
}
