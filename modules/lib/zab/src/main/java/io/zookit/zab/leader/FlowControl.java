package io.zookit.zab.leader;

import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MembershipTracker;

/**
 * Bounds the transactions that a leader holds for lagging learners. The replica limits the uncommitted proposals, so the
 * lag grows only with commits, and delaying those slows the proposals.
 *
 * <p>Commits wait for a lagging member while it is catching up, because disconnecting it would also disconnect its
 * clients. They do not wait for a paused member, whose transactions are queued for as long as the leader has free memory.
 * A follower that the quorum needs sets the pace by its acknowledgements, and is never disconnected here.
 *
 * <p>A member is <em>paused</em> when it has confirmed nothing for a tenth of a tick. After it resumes, writes proceed
 * at half of its speed until it has caught up. If no memory is left for it, it is disconnected after half a tick of
 * silence. Both times grow by a second for every 16 MB that it must receive before it can confirm anything.
 *
 * <p>A member that is still receiving is disconnected when commits have been blocked for {@code syncLimit} longer than
 * they have been unblocked. A lagging server outside the membership is disconnected at once.
 */
final class FlowControl {
    /** The interval at which a wait is reconsidered if no message arrives. */
    private static final int CHECK_MILLIS = 20;

    /** A learner gets one more millisecond to confirm each this many bytes. */
    private static final int BYTES_PER_MILLI_MIN = 16 << 10;

    private final NodeClock clock;
    private final MembershipTracker members;
    private final Learners learners;

    private long lastCheckMillis;
    private boolean waiting;

    /** A clock that omits the pauses of this leader, during which it could not read confirmations. */
    private long activeMillis;

    FlowControl(NodeClock clock, MembershipTracker members, Learners learners) {
        this.clock = clock;
        this.members = members;
        this.learners = learners;
        this.lastCheckMillis = clock.nowMillis();
    }

    /**
     * Returns the zxid up to which transactions may be committed now, and disconnects a learner that has delayed them for too long.
     *
     * @param committableZxid the highest zxid that is durable on a quorum
     */
    long admit(long committedZxid, long committableZxid) {
        boolean wasWaiting = waiting;
        waiting = false;
        if (committableZxid == committedZxid) {
            return committedZxid;
        }
        long elapsedMillis = clock.nowMillis() - lastCheckMillis;
        lastCheckMillis = clock.nowMillis();
        activeMillis += Math.min(elapsedMillis, CHECK_MILLIS);
        Learner tooSlow = null;
        for (Learner learner : learners.all()) {
            long silenceMillis = learner.measureSilenceMillis(activeMillis);
            // One commit may exceed the limit, but not by a transaction that is itself larger than the limit.
            long zxid = learners.hasOversizedTransaction(learner) ? committableZxid : committedZxid;
            boolean lags = learners.lags(learner, zxid) && !isNeededForQuorum(learner);
            // A paused member does not delay commits while there is memory for its transactions.
            if (lags && isPaused(learner, silenceMillis)) {
                lags = !learners.tolerateLag(learner, zxid);
            }
            long waitedMillis =
                    learner.addWaitedMillis(wasWaiting && learner.delaysCommits() ? elapsedMillis : -elapsedMillis);
            learner.delaysCommits(lags);
            if (lags && tooSlow == null && !isWorthWaitingFor(learner, silenceMillis, waitedMillis)) {
                tooSlow = learner;
            } else {
                waiting |= lags;
            }
        }
        // Drop one at a time, because the quorum may then need the next.
        if (tooSlow != null) {
            learners.dropAsTooSlow(tooSlow);
        }
        return waiting ? committedZxid : committableZxid;
    }

    /** Disconnects a paused learner if data or clients now need the memory of its transactions. */
    void renewBacklog() {
        learners.renewBacklog().filter(learner -> !isNeededForQuorum(learner)).ifPresent(learners::dropAsTooSlow);
    }

    private boolean isPaused(Learner learner, long silenceMillis) {
        return isMember(learner) && silenceMillis >= clock.tickMillis() / 10 + transferMillis(learner);
    }

    private boolean isMember(Learner learner) {
        return members.newest().member(learner.serverId()) != null;
    }

    private static long transferMillis(Learner learner) {
        return learner.nextConfirmationBytes() / BYTES_PER_MILLI_MIN;
    }

    private boolean isNeededForQuorum(Learner learner) {
        return !learner.isObserver()
                && members.isVoter(learner.serverId())
                && !members.quorum().holds(id -> id != learner.serverId() && learners.hasHistory(id));
    }

    /** @param waitedMillis the time for which commits have waited for the learner, less the time for which they have not */
    private boolean isWorthWaitingFor(Learner learner, long silenceMillis, long waitedMillis) {
        return isMember(learner)
                && silenceMillis < clock.tickMillis() / 2 + transferMillis(learner)
                && waitedMillis < clock.syncMillis();
    }

    boolean isWaiting() {
        return waiting;
    }

    long nextDeadlineMillis() {
        return waiting ? lastCheckMillis + CHECK_MILLIS : Long.MAX_VALUE;
    }
}
