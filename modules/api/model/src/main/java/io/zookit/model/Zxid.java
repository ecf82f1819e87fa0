package io.zookit.model;

import java.util.function.IntToLongFunction;

/**
 * Operations on zxids. A zxid is a {@code long} with the epoch of the issuing leader in the high 32 bits and a counter
 * in the low 32 bits. It has no wrapper type because every znode and log record holds several zxids.
 */
public final class Zxid {
    /** The last counter value of an epoch. The next transaction requires a new epoch. */
    public static final long COUNTER_MAX = 0xffff_ffffL;

    private Zxid() {}

    /**
     * Returns the zxid for an epoch and a counter.
     *
     * @param epoch the leader's epoch, from 0 to 2^31 - 1
     * @param counter the counter within the epoch, from 0 to 2^32 - 1
     */
    public static long of(long epoch, long counter) {
        return (epoch << 32) | (counter & COUNTER_MAX);
    }

    /** Returns the epoch of a zxid. */
    public static long epoch(long zxid) {
        return zxid >> 32;
    }

    /** Returns the counter of a zxid, from 0 to 2^32 - 1. */
    public static long counter(long zxid) {
        return zxid & COUNTER_MAX;
    }

    /**
     * Returns whether {@code next} may directly follow {@code previous} in a log: it has either the next counter of the
     * same epoch or the first counter of a later epoch. Any other step is a gap in the history. A zxid does not show
     * whether it is the last of its epoch, so a step to a later epoch can hide a gap.
     */
    public static boolean follows(long next, long previous) {
        return next == previous + 1 || (epoch(next) > epoch(previous) && counter(next) == 1);
    }

    /** Formats a zxid as {@code 0x} followed by lowercase hexadecimal digits. */
    public static String text(long zxid) {
        return "0x" + Long.toHexString(zxid);
    }

    /**
     * Returns how many of some ascending zxids are at most the given one, which is the index of the first that is greater.
     *
     * @param zxids returns the zxid at an index below {@code size}
     */
    public static int countUpTo(long zxid, int size, IntToLongFunction zxids) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (zxids.applyAsLong(middle) <= zxid) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
