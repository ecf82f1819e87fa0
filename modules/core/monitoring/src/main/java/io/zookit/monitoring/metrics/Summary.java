package io.zookit.monitoring.metrics;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The count, sum, minimum, maximum and histogram of a series of values. Only one thread adds values, so it needs no
 * locks or atomic read-modify-write operations. Any thread may read, and may see slightly stale values.
 */
public final class Summary {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long unit;
    private final AtomicLong count = new AtomicLong();
    private final AtomicLong sum = new AtomicLong();
    private final AtomicLong min = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong max = new AtomicLong();
    /** Allocated on the first value, because many summaries stay empty. The write to the count publishes it. */
    private long @Nullable [] buckets;

    private int resets;
    private volatile boolean resetWanted;

    private Summary(long unit, int resets) {
        this.unit = unit;
        this.resets = resets;
    }

    /** Creates a summary that reports values in the unit in which they are added. */
    public Summary() {
        this(0);
    }

    /**
     * Creates a summary that replaces one discarded by a reset.
     *
     * @param resets the number of resets so far, which distinguishes its snapshots from those of the old summary
     */
    Summary(int resets) {
        this(1, resets);
    }

    /** Returns a summary that takes values in nanoseconds and reports them in milliseconds. */
    public static Summary ofNanos() {
        return new Summary(NANOS_PER_MILLI, 0);
    }

    /** Returns a summary of one value. */
    public static Summary of(long value) {
        Summary summary = new Summary();
        summary.add(value);
        return summary;
    }

    /**
     * Adds a value.
     *
     * @param value a non-negative value
     */
    public void add(long value) {
        if (resetWanted) {
            clear();
        }
        if (buckets == null) {
            buckets = new long[Buckets.COUNT];
        }
        buckets[Buckets.of(value)]++;
        // There is a single writer, so ordered stores suffice. The count is written last to publish the rest.
        sum.lazySet(sum.getPlain() + value);
        if (value < min.getPlain()) {
            min.lazySet(value);
        }
        if (value > max.getPlain()) {
            max.lazySet(value);
        }
        count.lazySet(count.getPlain() + 1);
    }

    private void clear() {
        count.lazySet(0);
        sum.lazySet(0);
        min.lazySet(Long.MAX_VALUE);
        max.lazySet(0);
        buckets = null;
        resets++;
        resetWanted = false;
    }

    /**
     * Discards all values. Readers see the reset immediately; the writer clears its state before it adds the next
     * value. Thread-safe.
     */
    public void reset() {
        resetWanted = true;
    }

    /** Returns the number of values. */
    public long count() {
        return resetWanted ? 0 : count.get();
    }

    /** Returns a snapshot of the summary. */
    public SummarySnapshot values() {
        long counted = count();
        long[] spread = buckets;
        return counted == 0 || spread == null
                ? new SummarySnapshot(0, 0, 0, 0, unit, new long[0], resets)
                : new SummarySnapshot(counted, sum.get(), min.get(), max.get(), unit, spread.clone(), resets);
    }
}
