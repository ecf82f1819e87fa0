package io.zookit.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.monitoring.fourletter.FixedFacts;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts.ProposalSizes;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.spi.consensus.EnsembleFacts;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final MetricRegistry registry = new MetricRegistry();
    private final Statistics statistics = new Statistics(registry);
    private final FixedFacts facts = new FixedFacts();
    private final Metrics metrics = new Metrics(statistics, registry);

    private Map<String, Number> lines() {
        return metrics.lines(
                facts, RuntimeFacts.NOT_COLLECTED.with(new EnsembleFacts(3, 2, 2, 2, 0, 0, 0, 2, false, Map.of())));
    }

    @Test
    void formerLeaderStillReportsItsProposalCount() {
        statistics.countProposal(36);
        facts.proposalSizes = new ProposalSizes(36, 36, 36);
        assertEquals(1L, lines().get("proposal_count"));
        facts.proposalSizes = null;
        assertEquals(1L, lines().get("proposal_count"));
    }
}
