package io.zookit.zab.role;

import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.Random;

/** Decides when a server starts its next election, and when and where an observer connects. Kept across role changes. */
public final class RetryPolicy {
    private static final long BACKOFF_MILLIS_MIN = 50;
    private static final long BACKOFF_MILLIS_MAX = 2_000;

    /** After a failure, a shadow waits for {@code syncLimit}, and for up to 128 times as long after repeated ones, to spare the leader. */
    private static final int SHADOW_DOUBLINGS_MAX = 7;

    private static final long SHADOW_RESET_MILLIS = 3_600_000;

    private final ZabSettings settings;
    private final NodeClock clock;
    private final Random random;

    /** The number of consecutive failed attempts to lead or follow. */
    private int failures;

    private long observerMasterAttempts;
    private int shadowPauses;
    private int shadowReturns;
    private long shadowResumeMillis = Long.MIN_VALUE;
    private long earliestElectionMillis = Long.MIN_VALUE;
    private long avoidedLeader;
    private long avoidedEpoch;
    private long avoidEndMillis = Long.MIN_VALUE;
    private long yieldEndMillis = Long.MIN_VALUE;

    public RetryPolicy(ZabSettings settings, NodeClock clock, long seed) {
        this.settings = settings;
        this.clock = clock;
        this.random = new Random(seed);
    }

    public void attemptEnded(boolean succeeded) {
        failures = succeeded ? 0 : failures + 1;
    }

    /** Returns when this server casts its first vote in an election that starts now. */
    public long firstVoteMillis() {
        return Math.max(clock.nowMillis() + retryPauseMillis(), Math.max(earliestElectionMillis, shadowResumeMillis));
    }

    /** Postpones the next election of a disconnected observer. */
    public void delayObserverElection() {
        earliestElectionMillis =
                clock.nowMillis() + randomMillis(settings.observerLimits().electionDelayMillis());
    }

    public boolean isElectionDelayed() {
        return clock.nowMillis() < earliestElectionMillis;
    }

    /** Lets the other voters elect a leader without this server. */
    public void yieldElection(long durationMillis) {
        yieldEndMillis = clock.nowMillis() + durationMillis;
        earliestElectionMillis = yieldEndMillis;
    }

    /** Keeps this server from rejoining the epoch of a leader that has not noticed yet that it was given up. */
    public void avoid(long leader, long epoch) {
        avoidedLeader = leader;
        avoidedEpoch = epoch;
        avoidEndMillis = clock.nowMillis() + 2L * settings.timing().heartbeat();
    }

    public boolean avoids(long leader, long epoch) {
        return leader == avoidedLeader && epoch == avoidedEpoch && clock.nowMillis() < avoidEndMillis;
    }

    public boolean isYielding() {
        return clock.nowMillis() < yieldEndMillis;
    }

    public int observerConnectDelayMillis() {
        return randomMillis(settings.observerLimits().reconnectDelayMillis());
    }

    /** Returns a random delay below a bound. A bound of zero consumes no randomness. */
    private int randomMillis(int boundMillis) {
        return boundMillis == 0 ? 0 : random.nextInt(boundMillis);
    }

    /** Returns the delay before the next attempt: zero at first, then an exponential backoff with jitter. */
    private int retryPauseMillis() {
        if (failures == 0) {
            return 0;
        }
        int doublings = Math.min(failures - 1, 16);
        long longest = Math.min(BACKOFF_MILLIS_MIN << doublings, BACKOFF_MILLIS_MAX);
        return (int) (longest / 2 + random.nextInt((int) Math.max(longest / 2, 1)));
    }

    /**
     * Returns the server to which this observer connects. Observers are spread over the followers by their ids, and
     * each new attempt uses the next follower. After twice as many consecutive failures as there are followers, an
     * observer connects to the leader, so that it can serve even if no follower has {@code observerMasterPort}
     * configured.
     */
    public long chooseObserverMaster(Membership membership, long leader) {
        List<Long> followers =
                membership.voters().stream().filter(id -> id != leader).toList();
        if (!settings.observerMasters()
                || followers.isEmpty()
                || failures % (2 * followers.size() + 1) == 2 * followers.size()) {
            return leader;
        }
        return followers.get(Math.floorMod(settings.serverId() + observerMasterAttempts++, followers.size()));
    }

    /** Postpones the next connection of a shadow, and returns the delay: {@code syncLimit}, doubled for each recent pause. */
    public long pauseShadow() {
        boolean recent = shadowResumeMillis > clock.nowMillis() - SHADOW_RESET_MILLIS;
        shadowPauses = recent ? Math.min(shadowPauses + 1, SHADOW_DOUBLINGS_MAX) : 0;
        long pauseMillis = clock.syncMillis() << shadowPauses;
        shadowResumeMillis = clock.nowMillis() + pauseMillis;
        return pauseMillis;
    }

    /** Keeps a shadow that has lost its connection from returning to the same leader at once. The delay grows like that of {@link #pauseShadow}. */
    public void delayShadowsReturn(long leader, long epoch) {
        boolean again = leader == avoidedLeader
                && epoch == avoidedEpoch
                && avoidEndMillis > clock.nowMillis() - SHADOW_RESET_MILLIS;
        shadowReturns = again ? Math.min(shadowReturns + 1, SHADOW_DOUBLINGS_MAX) : 0;
        avoid(leader, epoch);
        avoidEndMillis = clock.nowMillis() + (clock.syncMillis() << shadowReturns);
    }
}
