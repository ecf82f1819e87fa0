package io.zookit.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryTest {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Summary summary = new Summary();
    private final Summary latencies = Summary.ofNanos();

    private static List<Long> facts(Summary summary) {
        SummarySnapshot values = summary.values();
        return List.of(values.least(), values.greatest(), values.count(), (long) values.total());
    }

    @Test
    void emptySummaryIsZeroAndHasNoQuantile() {
        assertEquals(List.of(0L, 0L, 0L, 0L), facts(summary));
        assertEquals(0, summary.values().average());
        assertEquals(Double.NaN, summary.values().quantile(0.5));
        assertEquals(0, summary.values().wholeQuantile(0.99));
    }

    @Test
    void valuesAreSummedUp() {
        List.of(4L, 2L, 9L).forEach(summary::add);
        assertEquals(List.of(2L, 9L, 3L, 15L), facts(summary));
        assertEquals(5.0, summary.values().average());
        assertEquals(4, summary.values().quantile(0.5));
    }

    @Test
    void aResetShowsAtOnceAndHoldsForTheNextValue() {
        summary.add(7);
        summary.reset();
        assertEquals(List.of(0L, 0L, 0L, 0L), facts(summary));
        summary.add(3);
        assertEquals(List.of(3L, 3L, 1L, 3L), facts(summary));
        assertEquals(3, summary.values().quantile(1));
    }

    @Test
    void minAndMaxAreWholeMillisecondsAndTheMeanIsNot() {
        latencies.add(NANOS_PER_MILLI / 2);
        latencies.add(3 * NANOS_PER_MILLI);
        assertEquals(List.of(0L, 3L, 2L, 3L), facts(latencies));
        assertEquals(1.75, latencies.values().average());
    }

    @Test
    void percentilesAreExactForShortLatenciesAndWithinASixteenthForLongOnes() {
        for (long millis = 1; millis <= 1000; millis++) {
            latencies.add(millis * NANOS_PER_MILLI);
        }
        SummarySnapshot values = latencies.values();
        assertEquals(1, values.wholeQuantile(0.001));
        assertEquals(10, values.wholeQuantile(0.01));
        for (double part : new double[] {0.5, 0.95, 0.99, 0.999}) {
            long exact = Math.round(part * 1000);
            long reported = values.wholeQuantile(part);
            assertTrue(reported <= exact && reported >= exact * 15 / 16, part + " gives " + reported);
        }
    }

    @Test
    void maximumLatencyHasABucket() {
        latencies.add(Long.MAX_VALUE);
        double reported = latencies.values().quantile(1);
        assertTrue(reported > (double) Long.MAX_VALUE / NANOS_PER_MILLI / 16 * 15, () -> "got " + reported);
    }

    @Test
    void eachBucketBeginsWithItsLeastValue() {
        for (int bucket = 0; bucket < Buckets.COUNT; bucket++) {
            long least = Buckets.least(bucket);
            assertEquals(bucket, Buckets.of(least), () -> "of " + least);
            assertEquals(Math.max(0, bucket - 1), Buckets.of(Math.max(0, least - 1)), () -> "before " + least);
        }
        assertEquals(Buckets.COUNT - 1, Buckets.of(Long.MAX_VALUE));
    }
}
