package io.zookit.zab.leader;

import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalLog;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.Synchronization;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets a follower that forms a quorum with the leader commit a transaction without waiting for COMMIT, which saves two one-way trips.
 * The leader acknowledges its own durable log to that follower. The follower may then be ahead of the leader, so a synchronization must
 * not truncate what it may have committed. {@code RULES.md} has the argument.
 */
final class EarlyCommits {
    private final NodeClock clock;
    private final LocalLog log;
    private final MembershipTracker members;
    private final Transitions transitions;
    private final Learners learners;
    private final Broadcast broadcast;
    private final Synchronization synchronization;

    /** The learners whose synchronization waits for a commit, and the end of each wait. */
    private final Map<Learner, Long> waiting = new LinkedHashMap<>();

    /** The highest zxid that this leader has acknowledged to any follower. */
    private long acknowledgedZxid;

    EarlyCommits(
            NodeClock clock,
            LocalLog log,
            MembershipTracker members,
            Transitions transitions,
            Learners learners,
            Broadcast broadcast,
            Synchronization synchronization) {
        this.clock = clock;
        this.log = log;
        this.members = members;
        this.transitions = transitions;
        this.learners = learners;
        this.broadcast = broadcast;
        this.synchronization = synchronization;
    }

    /** Acknowledges the durable log, unless a COMMIT or an earlier ACK has covered it. */
    void acknowledge() {
        long zxid = log.durableZxid();
        if (zxid <= Math.max(broadcast.committedZxid(), acknowledgedZxid)
                || !broadcast.isSteady()
                || broadcast.flow().isWaiting()) {
            return;
        }
        for (Learner learner : learners.all()) {
            if (learner.step() == Learner.Step.SERVING
                    && learner.acceptsLeaderAcks()
                    && members.formsQuorumWith(learner.serverId())) {
                acknowledgedZxid = zxid;
                learner.send(new QuorumMessage.Ack(zxid));
            }
        }
    }

    /** Synchronizes a learner that has accepted the epoch, as soon as that cannot remove a committed transaction. May end the role. */
    void synchronize(Learner learner) {
        waiting.put(learner, clock.nowMillis() + clock.tickMillis() / 2);
        proceed();
    }

    /** Checks the waiting learners again. May end the role. */
    void proceed() {
        if (waiting.isEmpty()) {
            return;
        }
        waiting.keySet().removeIf(learner -> learners.get(learner.link()) == null);
        for (Learner learner : List.copyOf(waiting.keySet())) {
            if (!mayBeAhead(learner)) {
                waiting.remove(learner);
                synchronization.begin(learner);
            } else if (clock.nowMillis() >= waiting.getOrDefault(learner, 0L) || !mayOthersCommit()) {
                // The next epoch starts with that transaction, because every quorum includes one of the two servers.
                transitions.startElection("server " + learner.serverId() + " may have committed more than this leader");
                return;
            }
        }
    }

    /** Uses only this leader's state, because a crash lowers the learner's commit floor, and it may return as another release. */
    private boolean mayBeAhead(Learner learner) {
        return Math.min(learner.lastZxid(), acknowledgedZxid) > broadcast.committedZxid();
    }

    private boolean mayOthersCommit() {
        return members.activeQuorum().holds(learners::hasHistory);
    }

    long nextDeadlineMillis() {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.values().iterator().next();
    }
}
