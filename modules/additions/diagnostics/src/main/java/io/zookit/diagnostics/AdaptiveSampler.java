package io.zookit.diagnostics;

import java.util.concurrent.TimeUnit;

/**
 * Samples a stream of events. At low event rates it selects every event, and at high rates it selects a roughly
 * constant number per second. The interval between samples is random, so that periodic request patterns do not bias the
 * result.
 */
final class AdaptiveSampler {
    private static final long SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int SLOTS_PER_SECOND = 10;
    private static final int DISTANCE_MAX = 1 << 10;

    private final int perSlot;
    private long random;
    private int distance = 1;
    private int left = 1;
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
    }

    /** Returns the number of events that this event represents, or 0 if it is not sampled. */
    int next(long nowNanos) {
        if (--left > 0) {
            return 0;
        }
        int weight = distance;
        if (nowNanos - slotBeganNanos >= SLOT_NANOS) {
            if (inSlot < perSlot / 4 && distance > 1) {
                distance /= 2;
            }
            slotBeganNanos = nowNanos;
            inSlot = 0;
        } else if (++inSlot >= perSlot && distance < DISTANCE_MAX) {
            distance *= 2;
            inSlot = 0;
        }
        left = distance == 1 ? 1 : 1 + (int) Long.remainderUnsigned(nextRandom(), 2L * distance - 1);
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
