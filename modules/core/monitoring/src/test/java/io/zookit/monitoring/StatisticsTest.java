package io.zookit.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricCatalog;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.monitoring.words.ServerFacts.Latency;
import io.zookit.monitoring.words.ServerFacts.ProposalSizes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Statistics statistics = new Statistics();

    private static Map<String, Number> lines(Statistics source) {
        Measurements measurements = new Measurements();
        source.writeTo(measurements);
        source.consensus().writeTo(measurements);
        return new MetricCatalog().lines(measurements);
    }

    private void countEverything() {
        statistics.countReceived();
        statistics.countConnectRequest();
        statistics.countConnected();
        statistics.countResumed();
        statistics.countReply(100);
        statistics.countEvent(30);
        statistics.countProposal(48);
        statistics.countProposal(36);
        statistics.countClosed(10, true);
        statistics.countClosed(5, false);
        statistics.countSessionExpired();
        statistics.countConnectionWithoutSessionExpired();
        statistics.latency(4 * NANOS_PER_MILLI, false);
        statistics.latency(2 * NANOS_PER_MILLI, true);
        statistics.countRead("/app/a", 100);
        statistics.countWritten(new Txn.Multi(List.of(
                new Txn.SetData(OpCode.SET_DATA, "/app/a", new byte[4], 1), new Txn.Delete(OpCode.DELETE, "/app/b"))));
        statistics.proposed(-3);
        statistics.propagated(7, true);
        statistics.propagated(9, false);
        long value = 2_000;
        for (Summary each : List.of(
                statistics.syncMillis(),
                statistics.syncBatch(),
                statistics.snapshotMillis(),
                statistics.restoreMillis(),
                statistics.createdWatches(),
                statistics.deletedWatches(),
                statistics.changedWatches(),
                statistics.childrenWatches())) {
            each.add(value++);
        }
        statistics.consensus().add("election_time", "", 50);
        statistics.consensus().add("diff_count", "", 1);
        statistics.consensus().add("unheard_of", "", 1);
    }

    @Test
    void countersAreReportedByName() {
        countEverything();
        Map<String, Number> reported = new TreeMap<>(lines(statistics));
        reported.values().removeIf(number -> number.doubleValue() == 0);
        reported.keySet().removeIf(name -> name.matches("(avg|min|max|cnt|p[0-9]+)_.*"));
        assertEquals(
                "{commit_count=1, connection_drop_count=1, connection_request_count=1, connection_revalidate_count=1, diff_count=1,"
                        + " last_client_response_size=100, learner_commit_received_count=1, learner_proposal_received_count=1,"
                        + " packets_received=1, packets_sent=3, prep_processor_request_queued=1, response_bytes=100,"
                        + " sessionless_connections_expired=1, slow_sync_count=1, slowest_sync_ms=2000,"
                        + " stale_sessions_expired=1, sum_app_read_per_namespace=100, sum_app_write_per_namespace=16,"
                        + " sum_commit_propagation_latency=9, sum_election_time=50, sum_fsynctime=2000,"
                        + " sum_node_changed_watch_count=2006, sum_node_children_watch_count=2007,"
                        + " sum_node_created_watch_count=2004, sum_node_deleted_watch_count=2005,"
                        + " sum_propagation_latency=16, sum_quorum_ack_latency=7, sum_readlatency=4, sum_restore_time=2003,"
                        + " sum_snapshottime=2002, sum_sync_processor_batch_size=2001, sum_updatelatency=2,"
                        + " sync_processor_request_queued=2001, watch_bytes=30}",
                reported.toString());
    }

    @Test
    void resetClearsAllStatistics() {
        Map<String, Number> fresh = lines(statistics);
        countEverything();
        assertEquals(new ProposalSizes(36, 36, 48), statistics.proposalSizes());
        statistics.reset(77);
        assertEquals(fresh, lines(statistics));
        assertEquals(new ProposalSizes(-1, -1, -1), statistics.proposalSizes());
        assertEquals(77, statistics.bytesBeforeReset());
        assertEquals(15, statistics.bytesReceived(0), "of all connections since the start");
    }

    /** For a moment a connection that closes belongs neither to the open ones nor to those that are gone. */
    @Test
    void receivedBytesAreNeverFewerThanBefore() {
        statistics.countClosed(10, true);
        assertEquals(110, statistics.bytesReceived(100));
        assertEquals(110, statistics.bytesReceived(0), "the connection closes");
        statistics.countClosed(100, true);
        assertEquals(110, statistics.bytesReceived(0));
        assertEquals(115, statistics.bytesReceived(5), "another one is open");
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
