package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.ports.Ports;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parses the responses like common monitoring agents, whose charts would stay empty with another format. */
class MonitorsIT {
    /** A name with all the characters that could break a parser. */
    private static final String ODD = "/my app's {x=\"1\"} \u00e4";

    private static final Map<Integer, Integer> ADMIN_PORTS = new TreeMap<>();

    @TempDir
    static Path directory = Path.of("");

    private static Ensemble ensemble;
    private static int leader;

    @BeforeAll
    static void start() throws Exception {
        ensemble = Ensemble.ofOurs(directory, 3);
        for (Member member : ensemble.members()) {
            int port = Ports.free();
            ADMIN_PORTS.put(member.id(), port);
            ensemble.start(member.id(), "admin.enableServer=true", "admin.serverPort=" + port);
        }
        ensemble.awaitAll();
        leader = ensemble.awaitLeader().id();
        try (Client client = Client.connect(ensemble.member(leader).connectString())) {
            client.zk().create(ODD, new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.zk().create("/my-app", new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        ensemble.close();
    }

    private static String word(int id, String word) throws Exception {
        String connect = ensemble.member(id).connectString();
        return FourLetterWords.send(Integer.parseInt(connect.substring(connect.indexOf(':') + 1)), word);
    }

    private static double valueOf(String line) {
        String[] parts = line.split(":", -1);
        assertEquals(2, parts.length, line);
        return Double.parseDouble(parts[1].strip());
    }

    /**
     * Datadog expects the version up to a comma in the first line, the clients up to an empty line, and then these
     * lines in this order, each with one colon and a number.
     */
    @Test
    void datadogReadsStat() throws Exception {
        for (Member member : ensemble.members()) {
            Deque<String> lines =
                    new ArrayDeque<>(Arrays.asList(word(member.id(), "stat").split("\n", -1)));
            Matcher version = Pattern.compile("Zookeeper version: ([0-9]+)\\.([0-9]+)[^,]*")
                    .matcher(lines.remove());
            assertTrue(version.find());
            // Datadog does not send mntr to older versions, and expects no Connections line from them.
            assertTrue(Integer.parseInt(version.group(1)) * 100 + Integer.parseInt(version.group(2)) > 304);
            assertEquals("Clients:", lines.remove());
            while (!lines.remove().isEmpty()) {
                // Skips the lines of the clients.
            }
            String latency = lines.remove();
            assertTrue(latency.matches("Latency min/avg/max: [0-9.]+/[0-9.]+/[0-9.]+"), latency);
            for (String name : List.of("Received", "Sent", "Connections", "Outstanding")) {
                assertTrue(lines.element().startsWith(name + ":"), lines.element());
                assertTrue(valueOf(lines.remove()) >= 0);
            }
            assertTrue(lines.element().matches("Zxid: 0x[0-9a-f]+"), lines.element());
            lines.remove();
            assertEquals("Mode: " + (member.id() == leader ? "leader" : "follower"), lines.remove());
            assertTrue(lines.element().startsWith("Node count:"), lines.element());
            assertTrue(valueOf(lines.remove()) > 5);
        }
    }

    /** Datadog skips the first line, and any line that is not a name and a number. */
    @Test
    void datadogReadsMntr() throws Exception {
        String[] lines = word(leader, "mntr").split("\n", -1);
        int numbers = 0;
        for (String line : lines) {
            String[] words = line.strip().split("\\s+");
            if (words.length == 2 && !words[0].equals("zk_server_state") && !words[0].equals("zk_version")) {
                assertTrue(Double.isFinite(Double.parseDouble(words[1])), line);
                numbers++;
            }
        }
        assertTrue(numbers > 480, "numbers: " + numbers);
        assertTrue(Arrays.asList(lines).contains("zk_server_state\tleader"));
    }

    /** Telegraf ends the command with a line feed, and discards the response if any line is malformed. */
    @Test
    void telegrafReadsMntr() throws Exception {
        Pattern form = Pattern.compile("^zk_(\\w[\\w.\\-]*)\\s+([\\w.\\-]+)");
        String answer = word(leader, "mntr\n");
        assertTrue(answer.endsWith("\n"));
        answer.lines().forEach(line -> assertTrue(form.matcher(line).find(), line));
        assertTrue(answer.contains("\nzk_cnt_my-app_write_per_namespace\t1\n"), answer);
        assertTrue(answer.contains("\nzk_cnt_my_app_s__x__1_____write_per_namespace\t1\n"), answer);
    }

    /** Zabbix reads these fields from the HTTP response, and the last ones only from a leader. */
    @Test
    void zabbixReadsMonitor() {
        String everywhere = "uptime approximate_data_size max_file_descriptor_count open_file_descriptor_count"
                + " outstanding_requests commit_count diff_count snap_count looking_count num_alive_connections"
                + " global_sessions local_sessions connection_drop_count connection_rejected connection_revalidate_count"
                + " revalidate_count max_latency min_latency avg_latency znode_count ephemerals_count watch_count"
                + " packets_sent packets_received bytes_received_count avg_election_time cnt_election_time avg_fsynctime"
                + " cnt_fsynctime avg_snapshottime cnt_snapshottime";
        String leading =
                " pending_syncs quorum_size synced_followers synced_non_voting_followers synced_observers learners";
        for (Member member : ensemble.members()) {
            String body = HttpPage.get(ADMIN_PORTS.get(member.id()), "/commands/monitor")
                    .body();
            boolean leads = member.id() == leader;
            assertTrue(body.contains("\"server_state\" : \"" + (leads ? "leader" : "follower") + "\""), body);
            assertTrue(Pattern.compile("\"version\" : \"[0-9.]+").matcher(body).find(), body);
            for (String name : (everywhere + (leads ? leading : "")).split(" ")) {
                assertTrue(
                        Pattern.compile("\"" + name + "\" : -?[0-9.]+(E[0-9]+)?,")
                                .matcher(body)
                                .find(),
                        name);
            }
        }
    }
}
