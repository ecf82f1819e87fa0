package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members export every series used by Grafana dashboard 10465 and by the alert rules in ZooKeeper's guide. */
class DashboardIT {
    /** The series of every member. */
    private static final String EVERYWHERE = """
            add_dead_watcher_stall_time approximate_data_size avg_latency bytes_received_count close_session_prep_time_sum
            commit_commit_proc_req_queued_sum commit_count commit_process_time_sum commit_propagation_latency_sum
            concurrent_request_processing_in_commit_processor_sum connection_drop_count connection_drop_probability
            connection_rejected connection_request_count connection_token_deficit_sum dbinittime dbinittime_count dbinittime_sum
            dead_watchers_cleaner_latency_sum dead_watchers_cleared dead_watchers_queued diff_count digest_mismatches_count
            election_time election_time_count election_time_sum ensemble_auth_fail ensemble_auth_skip ensemble_auth_success
            ephemerals_count follower_sync_time_sum fsynctime fsynctime_count fsynctime_sum global_sessions jvm_classes_loaded
            jvm_gc_collection_seconds_sum jvm_memory_bytes_max jvm_memory_bytes_used jvm_memory_pool_bytes_used
            jvm_pause_time_ms_sum jvm_threads_current jvm_threads_deadlocked jvm_threads_state last_client_response_size
            learner_commit_received_count local_sessions local_write_committed_time_ms_sum looking_count max_client_response_size
            max_latency min_client_response_size min_latency node_changed_watch_count_sum node_children_watch_count_sum
            node_created_watch_count_sum node_deleted_watch_count_sum num_alive_connections om_commit_process_time_ms_sum
            om_proposal_process_time_ms_sum open_file_descriptor_count outstanding_changes_queued outstanding_changes_removed
            outstanding_requests outstanding_tls_handshake packets_received packets_sent pending_session_queue_size_sum
            prep_process_time_sum prep_processor_queue_size_sum prep_processor_queue_time_ms_sum prep_processor_request_queued
            propagation_latency_sum proposal_ack_creation_latency proposal_count proposal_latency_sum
            quit_leading_due_to_disloyal_voter quorum_ack_latency_sum quorum_size read_commit_proc_issued_sum
            read_commit_proc_req_queued_sum read_commitproc_time_ms_sum read_final_proc_time_ms_sum read_per_namespace_sum
            readlatency_sum reads_after_write_in_session_queue_sum reads_issued_from_session_queue_sum request_commit_queued
            requests_in_session_queue_sum response_packet_cache_hits response_packet_cache_misses
            response_packet_get_children_cache_hits response_packet_get_children_cache_misses revalidate_count
            server_write_committed_time_ms_sum session_queues_drained_sum sessionless_connections_expired snap_count
            snapshottime_count snapshottime_sum stale_sessions_expired startup_snap_load_time startup_snap_load_time_count
            startup_snap_load_time_sum startup_txns_loaded startup_txns_loaded_count startup_txns_loaded_sum sync_process_time_sum
            sync_processor_batch_size_sum sync_processor_queue_flush_time_ms_sum sync_processor_queue_size_sum
            sync_processor_request_queued time_waiting_empty_pool_in_commit_processor_read_ms_sum tls_handshake_exceeded
            unrecoverable_error_count updatelatency_sum uptime watch_count write_batch_time_in_commit_processor_sum
            write_commit_proc_issued_sum write_commit_proc_req_queued_sum write_commitproc_time_ms_sum
            write_final_proc_time_ms_sum write_per_namespace_sum znode_count
            """;

    /** The series that only the leader exports. */
    private static final String LEADER = """
            ack_latency_sum last_proposal_size leader_uptime learner_handler_qp_size_sum learners max_proposal_size
            min_proposal_size synced_non_voting_followers synced_observers
            """;

    private static final Pattern SERIES = Pattern.compile("(?m)^([a-z]\\w*)(?:\\{[^\n]*})? ");

    @TempDir
    Path directory = Path.of("");

    private static Set<String> names(String text) {
        return new TreeSet<>(Arrays.asList(text.strip().split("\\s+")));
    }

    private static String scrape(int port) {
        HttpPage page = HttpPage.get(port, "/metrics");
        assertEquals(200, page.status(), page.body());
        return page.body();
    }

    private static Set<String> missing(Set<String> wanted, String scrape) {
        Set<String> there = new HashSet<>();
        for (Matcher series = SERIES.matcher(scrape); series.find(); ) {
            there.add(series.group(1));
        }
        Set<String> missing = new TreeSet<>(wanted);
        missing.removeAll(there);
        return missing;
    }

    @Test
    void leaderAndFollowerExportEveryDashboardSeries() throws Exception {
        Map<Integer, Integer> ports = new TreeMap<>();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            for (Member member : ensemble.members()) {
                ports.put(member.id(), Ports.free());
                ensemble.start(member.id(), MonitoringIT.metricsOn(ports.get(member.id())));
            }
            ensemble.awaitAll();
            try (Client client = ensemble.client()) {
                client.zk().create("/app", new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            // Each member reports only the reads that it serves.
            for (Member member : ensemble.members()) {
                try (Client client = Client.connect(member.connectString())) {
                    client.zk().sync("/", (code, path, context) -> {}, null);
                    client.zk().getData("/app", false, null);
                }
            }
            int leader = ports.get(ensemble.awaitLeader().id());
            int follower = ports.get(ensemble.awaitFollower().id());
            Set<String> all = names(EVERYWHERE + LEADER);
            // A member's series appear after its first heartbeat, and those of a write once it has received one.
            Waiting.until(
                    () -> missing(all, scrape(leader)).isEmpty(),
                    () -> "the leader tells of " + missing(all, scrape(leader)));
            Waiting.until(
                    () -> missing(names(EVERYWHERE), scrape(follower)).isEmpty(),
                    () -> "a follower tells of " + missing(names(EVERYWHERE), scrape(follower)));
            assertEquals(names(LEADER), missing(all, scrape(follower)));
            assertTrue(scrape(follower).contains("\njvm_memory_bytes_max{area=\"heap\"} "));
        }
    }
}
