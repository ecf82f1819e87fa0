package io.zookit.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.OpCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionStatisticsTest {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final ConnectionStatistics statistics = new ConnectionStatistics();

    private static String describe(ConnectionStatistics of) {
        return List.of(
                        of.received(),
                        of.sent(),
                        of.lastOperation(),
                        of.lastXid(),
                        of.lastZxid(),
                        of.lastReplyMillis(),
                        of.lastLatencyMillis(),
                        of.latency())
                .toString();
    }

    @Test
    void reportsLastResponseAndOverallLatency() {
        statistics.countReceived();
        statistics.countReceived();
        statistics.countSent();
        statistics.answered(OpCode.GET_DATA, 5, 12, 17 * NANOS_PER_MILLI, 4 * NANOS_PER_MILLI);
        statistics.answered(OpCode.PING, -2, 13, 18 * NANOS_PER_MILLI, NANOS_PER_MILLI);
        assertEquals("[2, 1, PING, 5, 13, 18, 1, Latency[min=1, average=2.5, max=4]]", describe(statistics));
        statistics.answered(null, 6, 14, 19 * NANOS_PER_MILLI, NANOS_PER_MILLI);
        assertEquals("NA", statistics.lastOperation());
    }

    @Test
    void resetClearsAllStatistics() {
        statistics.countReceived();
        statistics.countSent();
        statistics.answered(OpCode.GET_DATA, 5, 12, 17 * NANOS_PER_MILLI, 4 * NANOS_PER_MILLI);
        statistics.reset();
        assertEquals(describe(new ConnectionStatistics()), describe(statistics));
        statistics.answered(OpCode.GET_DATA, 6, 13, 18 * NANOS_PER_MILLI, 9 * NANOS_PER_MILLI);
        assertEquals("Latency[min=9, average=9.0, max=9]", statistics.latency().toString());
    }
}
