package io.zookit.monitoring.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.monitoring.fourletter.ConnectionFacts;
import io.zookit.monitoring.fourletter.ConnectionFacts.Service;
import io.zookit.monitoring.fourletter.FixedFacts;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts.Latency;
import io.zookit.monitoring.fourletter.ServerFacts.PathWatches;
import io.zookit.monitoring.fourletter.ServerFacts.ProposalSizes;
import io.zookit.monitoring.fourletter.TraceMask;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminCommandsTest {
    private static final String MEMBERS = """
            server.1=[::1]:2888:3888|10.0.0.1:2889:3889:participant;0.0.0.0:2181
            server.2=zoo2:2888:3888:observer
            version=100000000""";

    private final FixedFacts facts = new FixedFacts();
    private final AdminCommands commands = new AdminCommands(new TraceMask());
    private @Nullable EnsembleFacts ensemble;
    private List<ObserverFacts> observers = List.of();

    private CommandAnswer answer(String name, Map<String, String> parameters) {
        RuntimeFacts runtime = new RuntimeFacts(
                Map.of("os.name", "Linux"),
                Map.of("clientPort", "2181", "dataDir", "/data", "serverId", "1"),
                100,
                200,
                17,
                1024,
                ensemble,
                Map.of());
        ProcessFacts process =
                new ProcessFacts("tickTime=2000\n", Map.of("java.version", "17"), "127.0.0.1:2181", 2281);
        AdminCommand command = Objects.requireNonNull(commands.find(name), name);
        return ChunkedResult.completed(
                command.answer(new CommandContext(
                        facts, runtime, process, observers, parameters, List.of(), facts.pathMask(List.of()))),
                BooleanSupplier::getAsBoolean);
    }

    private Map<String, @Nullable Object> facts(String name) {
        CommandAnswer answer = answer(name, Map.of());
        assertNull(answer.error());
        return answer.facts();
    }

    /** The fields that Apache ZooKeeper 3.9.5 returns, in its order. */
    @ParameterizedTest
    @CsvSource({
        "configuration, client_port data_dir data_log_dir tick_time max_client_cnxns min_session_timeout max_session_timeout"
                + " server_id client_port_listen_backlog",
        "connections, connections secure_connections",
        "dirs, datadir_size logdir_size",
        "dump, expiry_time_to_session_ids session_id_to_ephemeral_paths",
        "hash, digests",
        "initial_configuration, initial_configuration",
        "is_read_only, read_only",
        "last_snapshot, zxid timestamp",
        "server_stats, version read_only server_stats client_response node_count",
        "stats, version read_only server_stats client_response node_count connections secure_connections",
        "voting_view, current_config",
        "watches, session_id_to_watched_paths",
        "watches_by_path, path_to_session_ids",
        "watch_summary, num_connections num_paths num_total_watches",
        "zabstate, voting zabstate",
        "get_trace_mask, tracemask",
        "ruok, ''",
        "stat_reset, ''",
        "observers, synced_observers observers",
        "observer_connection_stat_reset, ''",
        "connection_stat_reset, ''"
    })
    void theFieldsAreThoseThatScriptsExpect(String name, String fields) {
        assertEquals(fields, String.join(" ", facts(name).keySet()));
    }

    @Test
    void eachCommandHasItsShortNames() {
        for (String alias :
                "conf config crst cons env envi gtmk icfg isro lsnp lead mntr obsr orst srvr stmk srst stat sysp wchs wchc wchp"
                        .split(" ")) {
            assertTrue(
                    Objects.requireNonNull(commands.find(alias), alias)
                            .names()
                            .aliases()
                            .contains(alias),
                    alias);
        }
        assertNull(commands.find("nosuch"));
        List<String> names =
                commands.names().stream().map(command -> command.name()).toList();
        assertEquals(names.stream().sorted().toList(), names);
    }

    @Test
    void connectionWithASessionIncludesSessionFields() {
        Service service =
                new Service(0x10a, "GETD", 1_700_000_000_000L, 30_000, 5, 0xc, 17, 2, new Latency(1, 6.7, 21));
        facts.connections = List.of(
                new ConnectionFacts("/1.2.3.4:5", 2181, true, 1, 6, 7, service),
                new ConnectionFacts("/1.2.3.4:6", 2181, false, 0, 1, 0, null),
                new ConnectionFacts("/1.2.3.4:7", 2281, true, 0, 1, 0, null));
        assertEquals(
                "[{remote_socket_address=1.2.3.4:5, interest_ops=1, outstanding_requests=1, packets_received=6, packets_sent=7,"
                        + " session_id=266, last_operation=GETD, established=1700000000000, session_timeout=30000,"
                        + " last_cxid=5, last_zxid=12, last_response_time=17, last_latency=2, min_latency=1,"
                        + " avg_latency=6, max_latency=21},"
                        + " {remote_socket_address=1.2.3.4:6, interest_ops=0, outstanding_requests=0, packets_received=1,"
                        + " packets_sent=0}]",
                String.valueOf(facts("connections").get("connections")));
        assertEquals(
                "[{remote_socket_address=1.2.3.4:7, interest_ops=1, outstanding_requests=0, packets_received=1, packets_sent=0}]",
                String.valueOf(facts("stats").get("secure_connections")));
    }

    @Test
    void theTraceMaskIsSetByANumber() {
        assertEquals(
                "setTraceMask requires long traceMask argument",
                answer("stmk", Map.of()).error());
        assertEquals(306L, facts("gtmk").get("tracemask"));
        assertEquals(3L, answer("stmk", Map.of("traceMask", "3")).facts().get("tracemask"));
        assertEquals(3L, facts("gtmk").get("tracemask"));
    }

    @Test
    void memberReportsEnsembleState() {
        facts.membership = MEMBERS;
        facts.mode = "leader";
        facts.proposalSizes = new ProposalSizes(48, 36, 1_048);
        ensemble = new EnsembleFacts(1, 1, 1, 0, 0, 1, 0, 1, false, Map.of());
        assertEquals(
                "{is_leader=true, leader_id=1, leader_ip=[::1]|10.0.0.1}",
                facts("leader").toString());
        observers = List.of(new ObserverFacts("/10.0.0.2:40001", 2, 1_700_000_000_000L, 1, 40, 7, 8, 2, 0x100000003L));
        assertEquals(
                "{synced_observers=1, observers=[{remote_socket_address=/10.0.0.2:40001, sid=2, established=1700000000000,"
                        + " queued_packets=1, queued_packets_size=40, packets_received=7, packets_sent=8, requests=2,"
                        + " last_zxid=4294967299}]}",
                facts("observers").toString());
        assertEquals(
                "{current_config={1={server_addresses=[[::1]:2888, 10.0.0.1:2889],"
                        + " election_addresses=[[::1]:3888, 10.0.0.1:3889], client_address=0.0.0.0:2181,"
                        + " learner_type=participant}}}",
                facts("voting_view").toString());
        Map<String, @Nullable Object> state = facts("zabstate");
        assertEquals(
                "myid is_leader quorum_address election_address client_address voting last_zxid zab_epoch zab_counter zabstate",
                String.join(" ", state.keySet()));
        assertEquals(
                "0x100000003 1 3 broadcast",
                state.get("last_zxid") + " " + state.get("zab_epoch") + " " + state.get("zab_counter") + " "
                        + state.get("zabstate"));
        assertEquals(
                "{empty=false, all_addresses=[[::1]:2888, 10.0.0.1:2889], wildcard_addresses=[0.0.0.0:2888, 0.0.0.0:2889],"
                        + " all_ports=[2888, 2889], all_host_strings=[[::1], 10.0.0.1], reachable_address=[::1]:2888,"
                        + " all_reachable_addresses=[[::1]:2888, 10.0.0.1:2889],"
                        + " all_reachable_addresses_or_all=[[::1]:2888, 10.0.0.1:2889], reachable_or_one=[::1]:2888,"
                        + " one=[::1]:2888}",
                String.valueOf(state.get("quorum_address")));
        assertTrue(facts("server_stats").containsKey("proposal_stats"));
    }

    @Test
    void aServerWithoutAnEnsembleHasNoLeader() {
        assertEquals("server is not initialized", answer("leader", Map.of()).error());
    }

    @Test
    void nonServingServerReportsEnvironmentButNotState() {
        facts.serves = false;
        assertEquals(
                "This ZooKeeper instance is not currently serving requests",
                answer("stats", Map.of()).error());
        assertEquals("3.9.5-test", facts("monitor").get("version"));
        assertEquals("Linux", facts("environment").get("os.name"));
    }

    @Test
    void responseSizeIsBounded() {
        facts.byPath = Collections.nCopies(ChunkedResult.PIECES_MAX + 1_000, new PathWatches("/a", List.of()));
        CommandAnswer answer = answer("watches_by_path", Map.of());
        assertEquals("the response is truncated after 200000 entries", answer.error());
        assertEquals("{/a=[]}", String.valueOf(answer.facts().get("path_to_session_ids")));
        facts.byPath = List.of(new PathWatches("/a", List.of(1L, -1L)));
        assertEquals("{path_to_session_ids={/a=[1, -1]}}", facts("wchp").toString());
    }

    @Test
    void theWatchersOfMaskedPathsAreListedTogether() {
        facts.byPath = List.of(new PathWatches("/private/a", List.of(1L)), new PathWatches("/private/b", List.of(2L)));
        assertEquals(
                "{path_to_session_ids={/private/...=[1, 2]}}", facts("wchp").toString());
    }

    @Test
    void theBoundAlsoTruncatesASingleEntry() {
        facts.byPath = List.of(new PathWatches("/a", Collections.nCopies(2 * ChunkedResult.PIECES_MAX, 1L)));
        CommandAnswer answer = answer("watches_by_path", Map.of());
        assertTrue(String.valueOf(answer.error()).contains("200000 entries"));
        assertEquals(
                Map.of("/a", Collections.nCopies(ChunkedResult.PIECES_MAX - 1, 1L)),
                answer.facts().get("path_to_session_ids"));
    }

    @Test
    void resetsTakeEffect() {
        facts("srst");
        facts("crst");
        assertEquals("server connections", facts.resets.strip());
    }

    @Test
    void onlyCommandsThatShowSettingsReadThem() {
        AdminCommands all = new AdminCommands(new TraceMask());

        List<String> needingSettings = all.names().stream()
                .map(Command::name)
                .filter(name -> all.find(name).needs(AdminCommand.Need.SETTINGS))
                .toList();

        assertEquals(List.of("initial_configuration", "system_properties"), needingSettings);
    }
}
