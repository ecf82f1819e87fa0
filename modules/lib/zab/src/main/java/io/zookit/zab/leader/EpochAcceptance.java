package io.zookit.zab.leader;

import io.zookit.wire.QuorumMessage;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.MembershipTracker;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Collects the ACKEPOCH messages of Zab's discovery phase, and decides whether the leader may start the new epoch. The
 * leader needs acknowledgements from a quorum in which no server has a newer transaction history than the leader. While
 * a reconfiguration is pending, it needs such a quorum in both the current and the proposed membership.
 *
 * <p>As an exception, a server's newer history is ignored if both of these conditions hold:
 *
 * <ul>
 *   <li>The server is a voter only in the proposed membership.
 *   <li>The reconfiguration cannot have been committed, because so many servers lack it that the remaining servers
 *       cannot form a quorum. By accepting the new epoch, the servers that lack the reconfiguration have promised not
 *       to acknowledge it later.
 * </ul>
 *
 * <p>The exception is safe: without the reconfiguration, every committed transaction was acknowledged by a quorum of
 * the current membership. It is also necessary: the new voter may be needed for a quorum, but cannot become the leader
 * itself, because members that have not received the reconfiguration cannot vote for it.
 */
final class EpochAcceptance {
    private final LocalStorage storage;
    private final MembershipTracker members;

    /** The last zxid of the leader's initial history. */
    private final long initialLastZxid;

    /**
     * The zxid of the pending reconfiguration, or 0. The value is also 0 if the pending membership comes from a
     * configuration file, because such a membership is not a transaction and is in no log.
     */
    private final long reconfigZxid;

    /** Voters that accepted the epoch and have no newer history. They remain here after they disconnect. */
    private final SortedSet<Long> acceptors = new TreeSet<>();

    /** The acceptors, and possibly the leader, whose history ends before the pending reconfiguration. */
    private final SortedSet<Long> behind = new TreeSet<>();

    /** Servers that have a newer history and are voters only in the proposed membership. */
    private final SortedSet<Long> ahead = new TreeSet<>();

    EpochAcceptance(LocalStorage storage, MembershipTracker members, long initialLastZxid) {
        this.storage = storage;
        this.members = members;
        this.initialLastZxid = initialLastZxid;
        Membership next = members.newest();
        boolean isReconfiguring = next != members.active() && next.isLogged();
        this.reconfigZxid = isReconfiguring ? next.version() : 0;
        recordLastZxid(members.self(), initialLastZxid);
    }

    private void recordLastZxid(long serverId, long lastZxid) {
        if (lastZxid < reconfigZxid) {
            behind.add(serverId);
        }
    }

    /**
     * Records an ACKEPOCH. Returns false if the learner must be dropped because it has a newer history that cannot be
     * ignored.
     */
    boolean add(Learner learner, QuorumMessage.AckEpoch ack) {
        long id = learner.serverId();
        boolean countsForQuorum = ack.currentEpoch() != -1 && members.isVoter(id) && !learner.isObserver();
        if (isNewer(ack)) {
            if (!countsForQuorum || members.active().isVoter(id) || members.mayHaveVoted(id)) {
                return false;
            }
            ahead.add(id);
        } else if (countsForQuorum) {
            acceptors.add(id);
            recordLastZxid(id, ack.lastZxid());
        }
        return true;
    }

    private boolean isNewer(QuorumMessage.AckEpoch ack) {
        long ours = storage.epochs().current();
        return ack.currentEpoch() > ours || (ack.currentEpoch() == ours && ack.lastZxid() > initialLastZxid);
    }

    /**
     * Returns whether a learner's newer history can no longer be ignored, because so many servers have the
     * reconfiguration that it may have been committed.
     */
    boolean cannotIgnoreHistoryOf(Learner learner) {
        return ahead.contains(learner.serverId())
                && members.jointQuorum().holds(id -> !behind.contains(id) && (hasAccepted(id) || ahead.contains(id)));
    }

    /** Returns whether the leader may start synchronization. */
    boolean hasQuorum() {
        if (members.quorum().holds(this::hasAccepted)) {
            return true;
        }
        boolean mayBeCommitted = members.jointQuorum().holds(id -> !behind.contains(id));
        return !mayBeCommitted && members.quorum().holds(id -> hasAccepted(id) || ahead.contains(id));
    }

    boolean hasAccepted(long serverId) {
        return serverId == members.self() || acceptors.contains(serverId);
    }
}
