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
 * Decides how a leader responds to voters whose disks have made no progress for {@code syncLimit}. Disconnecting a
 * voter or stepping down also disconnects clients, so the leader does either only if the remaining voters could then
 * commit. While the disks of a quorum are stalled, every member keeps serving reads and pings.
 *
 * <p>A voter is <em>slow</em> after half of {@code syncLimit} without progress. Slow voters are not counted on as
 * replacements, because disks that stall together do not reach the limit at the same instant.
 *
 * <p>A member whose backlog of unlogged transactions is full cannot keep up with the quorum. A leader then slows down
 * to the speed of its disk, or steps down after half a tick if its followers are much faster. A learner stops reading:
 * its reads become stale, requests may wait for their leases, and it may leave the quorum after {@code syncLimit}.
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
        if (isOutrun()) {
            // This also keeps the server from being elected again.
            storage.stalls().declareStalled();
        }
        if (!storage.stalls().isStalled()) {
            return false;
        }
        if (!broadcast.hasBegun()) {
            return true;
        }
        boolean commits = !storage.log().isBacklogFull() && quorumIsProgressing(learners::hasHistory);
        return !commits && quorumIsProgressing(this::mayReplaceLeader);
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
    private boolean isOutrun() {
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
