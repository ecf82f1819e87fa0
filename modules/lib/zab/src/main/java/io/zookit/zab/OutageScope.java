package io.zookit.zab;

import io.zookit.wire.PeerState;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.role.ActiveRole;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Estimates, after this server has stopped serving, whether the other members have stopped too. The replica then keeps
 * its clients for longer. A wrong estimate delays clients, but affects no guarantee.
 */
final class OutageScope {
    /** How much earlier than this server another voter may have noticed the same failure. */
    private static final int EARLY_VOTE_MILLIS = 200;

    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;

    /** The time of each voter's latest notification, if it showed that the voter has no established leader. */
    private final Map<Long, Long> leaderlessMillis = new HashMap<>();

    private Set<Long> down = Set.of();
    private boolean interrupted;

    /** Whether the role has ended because a quorum gave up its silent leader, although this server can reach that quorum. */
    private boolean deposed;

    private long lastEpoch;
    private long lastLeader;

    OutageScope(NodeClock clock, LocalStorage storage, MembershipTracker members) {
        this.clock = clock;
        this.storage = storage;
        this.members = members;
    }

    void serviceStarted(long epoch, long leader) {
        interrupted = false;
        lastEpoch = epoch;
        lastLeader = leader;
        leaderlessMillis.clear();
    }

    void serviceEnded(ActiveRole role) {
        interrupted = true;
        down = role.downVoters();
        deposed = role.isDeposedByPause() || role.hasDeposedLeader();
        leaderlessMillis.values().removeIf(millis -> millis < clock.nowMillis() - EARLY_VOTE_MILLIS);
    }

    void voteReceived(long serverId, ReceivedVote vote) {
        if (vote.state() == PeerState.LOOKING || (vote.peerEpoch() <= lastEpoch && vote.leader() != lastLeader)) {
            leaderlessMillis.put(serverId, clock.nowMillis());
        } else {
            leaderlessMillis.remove(serverId);
        }
    }

    /** Returns whether no other member is likely to serve much sooner than this one. */
    boolean isShared(ActiveRole role) {
        if (!interrupted || storage.syncMark().isDamaged()) {
            return false;
        }
        boolean mayJoin = !storage.stalls().isStalled();
        // A former leader may receive the votes of an election in which it is not heard.
        boolean takesPart = mayJoin && lastLeader != members.self();
        return (mayJoin && (deposed || role.joinsEpochAfter(lastEpoch)))
                || !members.activeQuorum()
                        .holds(id -> id != members.self()
                                && !down.contains(id)
                                && !(takesPart && leaderlessMillis.containsKey(id)));
    }
}
