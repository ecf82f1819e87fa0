package io.zookit.zab.leader;

import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.election.Election;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MembershipTracker;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a leader disconnects a follower, or steps down itself, because a disk has stalled.
 *
 * <p>A voter is <em>stalled</em> if its disk has made no progress for {@code syncLimit}, and <em>slow</em> after half of that time. Both responses
 * also disconnect clients, so the leader chooses one only if the voters that are not slow could then commit. Slow voters do not count, because disks
 * that stall together do not reach the limit at the same instant. While the disks of a quorum are stalled, the leader does nothing, and every member
 * keeps serving reads and pings.
 *
 * <ul>
 *   <li>{@link #dropFollowers} disconnects a follower that has owed an acknowledgement for {@code syncLimit}, or for {@link #LOG_ROLL_FSYNCS} times
 *       as long if it runs Zookit. That time starts again whenever the voters that are not slow form no quorum.
 *   <li>{@link #leaderMustStepDown} is true if the leader is stalled before its broadcast phase, or if its stall blocks writes that the other voters
 *       could commit.
 * </ul>
 *
 * <p>A stalled leader can still commit with the acknowledgements of its followers, until its <em>backlog</em> of unlogged transactions is full.
 * Writes then slow down to the speed of its disk. If a quorum of followers is much faster, the leader counts as stalled after half a tick. A learner
 * with a full backlog stops reading from the leader: its reads become stale, requests may wait for their leases, and it may leave the quorum after
 * {@code syncLimit}.
 */
final class StalledVoters {
    /**
     * The most fsyncs that one write needs, because it starts a log file. A Zookit follower may take that many {@code syncLimit}
     * periods for an acknowledgement. Unlike an Apache follower, it limits the memory for unlogged proposals.
     */
    private static final int LOG_ROLL_FSYNCS = 5;

    /** How many times faster than the leader's disk the followers must be for it to step down early. */
    private static final int FASTER_FACTOR = 4;

    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final Learners learners;
    private final Broadcast broadcast;

    /** The last time at which too many voters were slow. The time limit of a follower counts from then at the earliest. */
    private long quorumStalledMillis = Long.MIN_VALUE;

    StalledVoters(
            NodeClock clock,
            LocalStorage storage,
            MembershipTracker members,
            Election election,
            Learners learners,
            Broadcast broadcast) {
        this.clock = clock;
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.learners = learners;
        this.broadcast = broadcast;
    }

    /** Disconnects the followers that have not acknowledged a proposal in time, unless the quorum needs them. */
    void dropFollowers() {
        if (!quorumIsProgressing(learners::hasHistory)) {
            quorumStalledMillis = clock.nowMillis();
        }
        for (Learner learner : learners.copy()) {
            int periods = learner.supportsSupervision() ? LOG_ROLL_FSYNCS : 1;
            long sinceMillis = clock.nowMillis() - periods * clock.syncMillis();
            if (quorumStalledMillis < sinceMillis && owesAckSince(learner, sinceMillis)) {
                learners.drop(learner, "has not acknowledged a proposal within syncLimit");
            }
        }
    }

    /** Returns whether the leader's own stalled disk blocks writes that another leader could commit. */
    boolean leaderMustStepDown() {
        if (isMuchSlowerThanFollowers()) {
            // Declare the stall early. That also keeps the server from being elected again.
            storage.stalls().declareStalled();
        }
        if (!storage.stalls().isStalled()) {
            return false;
        }
        if (!broadcast.hasBegun()) {
            return true;
        }
        boolean canCommit = !storage.log().isBacklogFull() && quorumIsProgressing(learners::hasHistory);
        return !canCommit && quorumIsProgressing(this::mayReplaceLeader);
    }

    /**
     * Returns whether a voter is reachable, and its disk would have finished the leader's write by now. The log reports no progress
     * while it starts a file, so a leader whose disk is merely as slow as the others looks stalled.
     */
    private boolean mayReplaceLeader(long serverId) {
        Learner follower = learners.ofVoter(serverId);
        return follower == null
                ? election.isLinked(serverId)
                : LOG_ROLL_FSYNCS * Math.min(follower.ackMillis(), clock.syncMillis())
                        <= storage.stalls().waitMillis();
    }

    /** Returns whether a full backlog has blocked writes for half a tick, although a quorum of followers is much faster. */
    private boolean isMuchSlowerThanFollowers() {
        long waitMillis = storage.stalls().waitMillis();
        return waitMillis >= clock.tickMillis() / 2
                && storage.log().isBacklogFull()
                && broadcast.committedZxid() > storage.committedZxid()
                && members.quorum().holds(id -> isFasterThan(learners.ofVoter(id), waitMillis / FASTER_FACTOR));
    }

    private boolean isFasterThan(@Nullable Learner follower, long millis) {
        return follower != null
                && follower.isSynced()
                && follower.ackMillis() < millis
                && !owesAckSince(follower, clock.nowMillis() - millis);
    }

    /** Returns whether the candidates that are not known to be slow form a quorum. */
    private boolean quorumIsProgressing(LongPredicate candidates) {
        return members.quorum().holds(id -> candidates.test(id) && !isSlow(id));
    }

    private boolean isSlow(long serverId) {
        if (serverId == members.self()) {
            return storage.stalls().isSlow();
        }
        Learner learner = learners.ofVoter(serverId);
        return learner != null && owesAckSince(learner, clock.nowMillis() - clock.syncMillis() / 2);
    }

    private boolean owesAckSince(Learner learner, long sinceMillis) {
        return learner.step() == Learner.Step.SERVING
                && !learner.isObserver()
                && learner.ackedZxid() < broadcast.lastProposed()
                && learner.progressMillis() < sinceMillis;
    }
}
