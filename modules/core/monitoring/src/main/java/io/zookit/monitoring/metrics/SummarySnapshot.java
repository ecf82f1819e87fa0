package io.zookit.monitoring.metrics;

/**
 * A snapshot of a {@link Summary}. Immutable; the array is never modified.
 *
 * <p>The <em>recording unit</em> is the unit in which values are added, and the <em>reporting unit</em> is the unit in
 * which they are published.
 *
 * @param count the number of values
 * @param sum the sum, in the recording unit
 * @param min the minimum, in the recording unit; 0 if there are no values
 * @param max the maximum, in the recording unit; 0 if there are no values
 * @param unit the number of recording units per reporting unit
 * @param buckets the number of values in each of the {@link Buckets}; empty if there are no values
 * @param resets the number of times the summary had been reset
 */
public record SummarySnapshot(long count, long sum, long min, long max, long unit, long[] buckets, int resets) {
    /** Returns the mean in the reporting unit, or 0 if there are no values. */
    public double average() {
        return count == 0 ? 0 : (double) sum / count / unit;
    }

    /** Returns the sum in the reporting unit, including its fraction. */
    double total() {
        return (double) sum / unit;
    }

    /** Returns the minimum in the reporting unit, rounded down. */
    public long least() {
        return min / unit;
    }

    /** Returns the maximum in the reporting unit, rounded down. */
    public long greatest() {
        return max / unit;
    }

    /**
     * Returns a quantile in the reporting unit, accurate to the width of a bucket.
     *
     * @param part the fraction of values, greater than 0 and at most 1
     * @return the quantile, or {@link Double#NaN} if there are no values
     */
    public double quantile(double part) {
        long all = 0;
        for (long each : buckets) {
            all += each;
        }
        long wanted = (long) Math.ceil(part * all);
        long seen = 0;
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            seen += buckets[bucket];
            if (seen >= wanted && wanted > 0) {
                return (double) Buckets.least(bucket) / unit;
            }
        }
        return Double.NaN;
    }

    /**
     * Returns the number of values at or above a threshold, accurate to the width of a bucket.
     *
     * @param value the threshold, in the recording unit
     */
    public long countFrom(long value) {
        long found = 0;
        for (int bucket = Buckets.of(value); bucket < buckets.length; bucket++) {
            found += buckets[bucket];
        }
        return found;
    }

    /** Returns a quantile rounded to an integer, or 0 if there are no values. */
    public long wholeQuantile(double part) {
        // NaN is rounded to 0.
        return Math.round(quantile(part));
    }

    /** Merges this snapshot with another that has the same unit. */
    SummarySnapshot plus(SummarySnapshot other) {
        if (count == 0 || other.count == 0) {
            return count == 0 ? other : this;
        }
        long[] together = buckets.clone();
        for (int bucket = 0; bucket < together.length; bucket++) {
            together[bucket] += other.buckets[bucket];
        }
        return new SummarySnapshot(
                count + other.count,
                sum + other.sum,
                Math.min(min, other.min),
                Math.max(max, other.max),
                unit,
                together,
                resets);
    }

    /**
     * Returns a snapshot whose histogram holds only the values added since an earlier snapshot. If there was a reset in
     * between, the histogram holds all values.
     */
    SummarySnapshot bucketsSince(SummarySnapshot earlier) {
        if (earlier.buckets.length == 0 || earlier.resets != resets || buckets.length == 0) {
            return this;
        }
        long[] later = new long[buckets.length];
        for (int bucket = 0; bucket < later.length; bucket++) {
            later[bucket] = buckets[bucket] - earlier.buckets[bucket];
        }
        return new SummarySnapshot(count, sum, min, max, unit, later, resets);
    }
}
