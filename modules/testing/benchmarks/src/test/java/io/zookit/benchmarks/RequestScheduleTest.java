package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.benchmarks.LatencyOptions.Rate;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RequestScheduleTest {
    @Test
    void withTheRenewedWatchesASecondHasTheRateAndNineReadsForEachWrite() {
        RequestSchedule schedule = new RequestSchedule(7_000);
        long slots = LongStream.iterate(0, slot -> schedule.dueNanos(slot) < 1_000_000_000, slot -> slot + 1)
                .count();
        long writes =
                LongStream.range(0, slots).filter(RequestSchedule::isWrite).count();
        assertEquals(7_000, slots + writes);
        assertEquals(700, writes);
    }

    @Test
    void dueTimesDoNotDrift() {
        assertEquals(Duration.ofHours(1).toNanos(), new RequestSchedule(70_001).dueNanos(70_001L * 9 * 360));
    }

    @Test
    void aRateIsAbsoluteOrAShareOfTheCapacity() {
        assertEquals(new RequestSchedule(2_500), Rate.parse("10%").schedule(25_000));
        assertEquals(new RequestSchedule(10), Rate.parse("10").schedule(25_000));
    }

    @Test
    void snapCountFitsTheMeasurementButNeverExceedsItsDefault() {
        RequestSchedule schedule = new RequestSchedule(10_000);
        assertEquals(
                "48000", LatencyTrial.settings(schedule, Duration.ofMinutes(1)).get("snapCount"));
        assertEquals(
                "100000",
                LatencyTrial.settings(schedule, Duration.ofMinutes(10)).get("snapCount"));
    }
}
