package io.zookit.pipeline.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.fixtures.Requests;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.monitoring.metrics.MetricCatalog;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.spi.consensus.Role;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MemberMetricsTest {
    private final MemberFixture fixture = new MemberFixture();

    private void assertCountedUntilReset(Map<String, Long> expected) {
        MetricRegistry metrics = fixture.server.metrics();
        Map<String, Number> before = new MetricCatalog().lines(metrics.measure());
        metrics.reset();
        Map<String, Number> after = new MetricCatalog().lines(metrics.measure());
        expected.forEach((name, value) -> {
            assertEquals(value, before.get(name), name);
            assertEquals(0L, after.getOrDefault(name, 0L), name);
        });
    }

    @Test
    void aLeaderMeasuresItsCommitsWatchesAndSessions() {
        fixture.core.roles().begin(Role.LEADING, 1, 0, OptionalLong.empty());
        MemberFixture.Client client = fixture.open();
        fixture.commit();
        fixture.state.watches().addChild("/", client.connection);
        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        fixture.commit();
        fixture.pass(Requests.TIMEOUT_MILLIS);
        assertCountedUntilReset(Map.of(
                "connection_request_count", 1L,
                "cnt_quorum_ack_latency", 2L,
                "commit_count", 2L,
                "cnt_a_write_per_namespace", 1L,
                "sum_node_children_watch_count", 1L,
                "stale_sessions_expired", 1L));
    }

    @Test
    void aLearnerMeasuresProposalsCommitsAndRevalidations() {
        fixture.role.become(Role.FOLLOWING, 1);
        fixture.commitFromLeader(7, 0, new Txn.CreateSession(500));
        fixture.logFromLeader(8, 0, new Txn.CreateSession(500));
        fixture.resume(7);
        assertCountedUntilReset(Map.of(
                "learner_proposal_received_count", 2L,
                "learner_commit_received_count", 1L,
                "cnt_commit_propagation_latency", 1L,
                "connection_revalidate_count", 1L));
    }
}
