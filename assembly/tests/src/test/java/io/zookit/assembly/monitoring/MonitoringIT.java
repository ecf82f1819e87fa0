package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics and health port, as monitoring systems and orchestrators use it. */
class MonitoringIT {
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\w+) (gauge|counter)$");
    private static final String EXCLUDING_QUORUM = "/readyz?exclude=quorum";

    @TempDir
    Path directory = Path.of("");

    /** Returns the usual Apache ZooKeeper configuration for metrics on a local port. */
    static String[] metricsOn(int port) {
        return new String[] {
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
            "metricsProvider.httpHost=127.0.0.1",
            "metricsProvider.httpPort=" + port,
            "4lw.commands.whitelist=mntr"
        };
    }

    @Test
    void aScrapeHasTheMetricsOfMntrUnderTheSameNames() throws Exception {
        int port = Ports.free();
        try (Member server = Member.standalone(Distribution.built(), directory, metricsOn(port));
                Client client = Client.connect(server)) {
            client.zk().create("/app", new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String scrape = HttpPage.get(port, "/metrics").body();
            Set<String> mntrNames = FourLetterCommandsIT.metrics(FourLetterWords.send(server.clientPort(), "mntr"))
                    .keySet();
            Set<String> missing = new TreeSet<>();
            int count = 0;
            for (Matcher type = TYPE.matcher(scrape); type.find(); count++) {
                String name = type.group(1);
                // Without a quota, the quota metrics have no series and thus no line in mntr.
                if (!mntrNames.contains("zk_" + name) && !name.matches("jvm_.*|process_.*|quota_.*_per_namespace")) {
                    missing.add(name);
                }
            }
            assertEquals(Set.of(), missing);
            assertTrue(count > 80, scrape);
            assertTrue(scrape.contains("\nznode_count 6.0\n"), scrape);
            assertTrue(scrape.contains("\nwrite_per_namespace_count{key=\"app\"} 1.0\n"), scrape);
            assertTrue(scrape.contains("\nupdatelatency{quantile=\"0.99\"} "), scrape);
        }
    }

    @Test
    void quotasAreExportedWithTheirNamespaceAsALabel() throws Exception {
        int port = Ports.free();
        try (Member server = Member.standalone(Distribution.built(), directory, metricsOn(port));
                Client client = Client.connect(server)) {
            byte[] numbers = "count=5,bytes=100".getBytes(StandardCharsets.UTF_8);
            String quota = "/zookeeper/quota/app";
            for (String path : List.of("/app", quota, quota + "/zookeeper_limits", quota + "/zookeeper_stats")) {
                client.zk().create(path, numbers, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            assertEquals(
                    List.of(
                            "quota_count_limit_per_namespace{key=\"app\"} 5.0",
                            "quota_bytes_limit_per_namespace{key=\"app\"} 100.0",
                            "quota_count_usage_per_namespace{key=\"app\"} 1.0",
                            "quota_bytes_usage_per_namespace{key=\"app\"} 17.0"),
                    HttpPage.get(port, "/metrics")
                            .body()
                            .lines()
                            .filter(line -> line.matches("quota_.*_per_namespace.*"))
                            .toList());
        }
    }

    @Test
    void serverServesClientsWhileItsMetricsPortIsInUse() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Member server = Member.standalone(Distribution.built(), directory, metricsOn(taken.getLocalPort()));
                Client client = Client.connect(server)) {
            client.zk().create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String output = server.process().text();
            assertTrue(
                    output.lines().anyMatch(line -> line.matches(".* WARN .* - Cannot serve metrics for Prometheus.*")),
                    output);
        }
    }

    @Test
    void readinessRequiresALeaderAndLivenessDoesNot() throws Exception {
        int port = Ports.free();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            ensemble.start(1, metricsOn(port));
            awaitReadiness(
                    ensemble,
                    port,
                    503,
                    "\"reason\" : \"there is no leader. No quorum: no vote arrives from [2, 3] of the voters [1, 2, 3]. See no_quorum");
            assertEquals(503, HttpPage.get(port, EXCLUDING_QUORUM).status(), "a rollout must wait for a new member");
            assertAlive(port);
            ensemble.start(2);
            awaitReadiness(ensemble, port, 200, "\"ready\" : true");
            assertAlive(port);
            ensemble.member(2).kill();
            awaitReadiness(ensemble, port, 503, "No quorum");
            assertEquals(200, HttpPage.get(port, EXCLUDING_QUORUM).status(), "a Service must keep its last member");
            assertAlive(port);
        }
    }

    private static void awaitReadiness(Ensemble ensemble, int port, int status, String words) throws Exception {
        Waiting.until(
                () -> {
                    HttpPage page = HttpPage.get(port, "/readyz");
                    return page.status() == status && page.body().contains(words);
                },
                () -> "/readyz has the status " + status + " and says " + words + "; it says "
                        + HttpPage.get(port, "/readyz") + "\n" + ensemble.text());
    }

    private static void assertAlive(int port) {
        assertEquals(
                new HttpPage(200, "{\n  \"alive\" : true,\n  \"reason\" : \"running\"\n}"),
                HttpPage.get(port, "/livez"));
    }
}
