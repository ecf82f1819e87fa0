package io.zookit.diagnostics;

import java.util.concurrent.TimeUnit;

/**
 * Samples a stream of events. It selects the first events of each period, so that rare ones are counted exactly. Of the others it
 * selects one in 16, or fewer if that exceeds a rate. The interval between those samples is random, so that periodic request
 * patterns do not bias the result.
 */
final class AdaptiveSampler {
    private static final long SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int SLOTS_PER_SECOND = 10;
    private static final int DISTANCE_MIN = 16;
    private static final int DISTANCE_MAX = 1 << 10;
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int EXACT_PER_PERIOD = 300;

    private final int perSlot;
    private long random;
    private int distance = DISTANCE_MIN;
    private int left = DISTANCE_MIN;
    private long periodBeganNanos;
    private int exactLeft = EXACT_PER_PERIOD;
    private long slotBeganNanos;
    private int inSlot;

    /**
     * Creates a sampler.
     *
     * @param perSecond the approximate maximum number of samples per second
     * @param nowNanos the current time, which may be negative; also seeds the random intervals
     */
    AdaptiveSampler(int perSecond, long nowNanos) {
        this.perSlot = Math.max(1, perSecond / SLOTS_PER_SECOND);
        this.random = nowNanos | 1;
        this.slotBeganNanos = nowNanos;
        this.periodBeganNanos = nowNanos;
    }

    /** Returns the number of events that this event represents, or 0 if it is not sampled. */
    int next(long nowNanos) {
        if (nowNanos - periodBeganNanos >= PERIOD_NANOS) {
            periodBeganNanos = nowNanos;
            exactLeft = EXACT_PER_PERIOD;
        }
        if (exactLeft > 0) {
            exactLeft--;
            return 1;
        }
        if (--left > 0) {
            return 0;
        }
        int weight = distance;
        if (nowNanos - slotBeganNanos >= SLOT_NANOS) {
            if (inSlot < perSlot / 4 && distance > DISTANCE_MIN) {
                distance /= 2;
            }
            slotBeganNanos = nowNanos;
            inSlot = 0;
        } else if (++inSlot >= perSlot && distance < DISTANCE_MAX) {
            distance *= 2;
            inSlot = 0;
        }
        left = 1 + (int) Long.remainderUnsigned(nextRandom(), 2L * distance - 1);
        return weight;
    }

    /** Returns the next value of a xorshift generator, which is cheap and random enough for sampling. */
    private long nextRandom() {
        random ^= random << 13;
        random ^= random >>> 7;
        random ^= random << 17;
        return random;
    }
}
