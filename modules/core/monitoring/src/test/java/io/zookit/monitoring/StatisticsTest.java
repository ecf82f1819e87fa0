package io.zookit.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.monitoring.fourletter.ServerFacts.Latency;
import io.zookit.monitoring.fourletter.ServerFacts.ProposalSizes;
import io.zookit.monitoring.metrics.MetricCatalog;
import io.zookit.monitoring.metrics.MetricRegistry;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final MetricRegistry registry = new MetricRegistry();
    private final Statistics statistics = new Statistics(registry);
    private final ConsensusMetrics consensus = registry.register(new ConsensusMetrics());

    private Map<String, Number> lines() {
        return new MetricCatalog().lines(registry.measure());
    }

    private void countEverything() {
        statistics.countReceived();
        statistics.countConnected();
        statistics.countResponse(100);
        statistics.countEvent(30);
        statistics.countProposal(48);
        statistics.countProposal(36);
        statistics.countDisconnected();
        statistics.latency(4 * NANOS_PER_MILLI, false);
        statistics.latency(2 * NANOS_PER_MILLI, true);
        consensus.add("election_time", "", 50);
        consensus.add("diff_count", "", 1);
        consensus.add("unheard_of", "", 1);
    }

    @Test
    void countersAreReportedByName() {
        countEverything();
        Map<String, Number> reported = new TreeMap<>(lines());
        reported.values().removeIf(number -> number.doubleValue() == 0);
        reported.keySet().removeIf(name -> name.matches("(avg|min|max|cnt|p[0-9]+)_.*"));
        assertEquals(
                "{connection_drop_count=1, diff_count=1, last_client_response_size=100, packets_received=1, packets_sent=3,"
                        + " prep_processor_request_queued=1, response_bytes=100, sum_election_time=50, sum_readlatency=4,"
                        + " sum_updatelatency=2, watch_bytes=30}",
                reported.toString());
    }

    @Test
    void resetClearsAllStatistics() {
        Map<String, Number> fresh = lines();
        countEverything();
        assertEquals(new ProposalSizes(36, 36, 48), statistics.proposalSizes());
        registry.reset();
        assertEquals(fresh, lines());
        assertEquals(new ProposalSizes(-1, -1, -1), statistics.proposalSizes());
    }

    @Test
    void theLatencyIsThatOfReadsAndWritesTogether() {
        assertEquals(new Latency(0, 0, 0), statistics.latency());
        statistics.latency(6 * NANOS_PER_MILLI, false);
        assertEquals(new Latency(6, 6, 6), statistics.latency());
        statistics.latency(2 * NANOS_PER_MILLI, true);
        statistics.latency(4 * NANOS_PER_MILLI, true);
        assertEquals(new Latency(2, 4, 6), statistics.latency());
    }
}
