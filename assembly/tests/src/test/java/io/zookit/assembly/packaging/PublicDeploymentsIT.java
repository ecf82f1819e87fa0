package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts Zookit ensembles with files, variables and commands like those of public images and charts. Each of the three
 * hosts has its own ports.
 */
@Timeout(300)
class PublicDeploymentsIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final int MEMBERS = 3;

    @TempDir
    Path directory = Path.of("");

    private final Map<String, String> variables = new HashMap<>(Map.of("JVMFLAGS", ""));

    private static String host(int place) {
        return "zk-" + place + ".zk-headless.default.svc.cluster.local";
    }

    private static List<String> hosts() {
        return IntStream.range(0, MEMBERS).mapToObj(PublicDeploymentsIT::host).toList();
    }

    /** Copies the distribution's configuration directory for a host. */
    private Path configuration(int place) throws Exception {
        Path folder = directory.resolve(place + "/conf");
        Distribution.copy(DISTRIBUTION.directory().resolve("conf"), folder);
        assertFalse(
                Files.exists(folder.resolve("zoo.cfg")), "a script that writes zoo.cfg if there is none writes none");
        return folder;
    }

    private Path data(int place, int id) throws Exception {
        Path data = Files.createDirectories(directory.resolve(place + "/data"));
        Files.writeString(data.resolve("myid"), id + "\n");
        return data;
    }

    private Running on(Hosts hosts, int place, String... command) {
        Map<String, String> all = new HashMap<>(variables);
        all.put("ZOOCFGDIR", directory.resolve(place + "/conf").toString());
        all.put("ZOO_LOG_DIR", directory.resolve(place + "/logs").toString());
        all.put("PATH", DISTRIBUTION.directory().resolve("bin") + ":" + System.getenv("PATH"));
        return Running.start(directory, all, hosts.on(place, List.of(command)));
    }

    /** Starts all servers, writes through one, and reads through another. */
    private void serve(int firstId) throws Exception {
        List<Running> servers = new ArrayList<>();
        try (Hosts hosts = Hosts.named(directory, hosts())) {
            for (int place = 0; place < MEMBERS; place++) {
                servers.add(on(hosts, place, "zkServer.sh", "start-foreground"));
            }
            for (Running server : servers) {
                server.awaitLine("(leader|follower) in epoch");
            }
            try (Running write = on(hosts, 0, "zkCli.sh", "-server", host(1) + ":2181", "create", "/from", "one")) {
                assertEquals(0, write.exitCode(), write.text());
            }
            try (Running read = on(hosts, 2, "zkCli.sh", "get", "/from")) {
                assertEquals(0, read.exitCode(), read.text());
                assertTrue(read.text().contains("one"), read.text());
            }
            String conf = word(hosts, "conf");
            assertTrue(conf.contains("server." + firstId + "=" + host(0)), conf);
            String numbers = word(hosts, "mntr");
            assertTrue(numbers.isEmpty() || numbers.contains("zk_server_state"), numbers);
        } finally {
            servers.forEach(Running::close);
        }
    }

    private String word(Hosts hosts, String word) throws Exception {
        String script = "exec 3<> /dev/tcp/127.0.0.1/2181 && printf %s \"$0\" >&3 && cat <&3";
        try (Running query = on(hosts, 0, "bash", "-c", script, word)) {
            assertEquals(0, query.exitCode(), query.text());
            return query.text();
        }
    }

    /** ZooKeeper's official image has the client ports in the server lines, and a separate log directory. */
    @Test
    void theOfficialImage() throws Exception {
        for (int place = 0; place < MEMBERS; place++) {
            List<String> lines = new ArrayList<>(List.of(
                    "dataDir=" + data(place, place + 1),
                    "dataLogDir=" + Files.createDirectories(directory.resolve(place + "/datalog")),
                    "tickTime=2000",
                    "initLimit=5",
                    "syncLimit=2",
                    "autopurge.snapRetainCount=3",
                    "autopurge.purgeInterval=0",
                    "maxClientCnxns=60",
                    "standaloneEnabled=true",
                    "admin.enableServer=true"));
            for (int member = 0; member < MEMBERS; member++) {
                lines.add("server." + (member + 1) + "=" + host(member) + ":2888:3888;2181");
            }
            lines.add("4lw.commands.whitelist=*");
            Files.write(configuration(place).resolve("zoo.cfg"), lines);
        }
        serve(1);
    }

    /** CloudPirates' chart numbers the servers from 0, and zoo.cfg is read-only. */
    @Test
    void theChartOfCloudPirates() throws Exception {
        for (int place = 0; place < MEMBERS; place++) {
            List<String> lines = new ArrayList<>(List.of(
                    "tickTime=2000",
                    "dataDir=" + data(place, place),
                    "initLimit=10",
                    "syncLimit=5",
                    "clientPort=2181",
                    "electionPortBindRetry=10",
                    "maxClientCnxns=60",
                    "4lw.commands.whitelist=srvr,conf,mntr",
                    "autopurge.purgeInterval=24",
                    "autopurge.snapRetainCount=3",
                    "quorumListenOnAllIPs=true",
                    "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                    "metricsProvider.httpHost=0.0.0.0",
                    "metricsProvider.httpPort=7000",
                    "metricsProvider.exportJvmInfo=true",
                    ""));
            for (int member = 0; member < MEMBERS; member++) {
                lines.add("server." + member + "=" + host(member) + ":2888:3888");
            }
            Path file = Files.write(configuration(place).resolve("zoo.cfg"), lines);
            assertTrue(file.toFile().setReadOnly());
        }
        serve(0);
    }

    /** Altinity's manifests have one weighted group, a log4j.properties, and JVM options in java.env. */
    @Test
    void theManifestsOfAltinity() throws Exception {
        for (int place = 0; place < MEMBERS; place++) {
            List<String> lines = new ArrayList<>(List.of(
                    "clientPort=2181",
                    "tickTime=2000",
                    "initLimit=300",
                    "syncLimit=10",
                    "maxClientCnxns=2000",
                    "maxTimeToWaitForEpoch=2000",
                    "maxSessionTimeout=60000000",
                    "dataDir=" + data(place, place + 1),
                    "dataLogDir=" + Files.createDirectories(directory.resolve(place + "/datalog")),
                    "autopurge.snapRetainCount=10",
                    "autopurge.purgeInterval=1",
                    "preAllocSize=131072",
                    "snapCount=3000000",
                    "leaderServes=yes",
                    "standaloneEnabled=false",
                    "4lw.commands.whitelist=*",
                    "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                    "metricsProvider.httpPort=7000",
                    "skipACL=true",
                    "fastleader.maxNotificationInterval=10000"));
            for (int member = 0; member < MEMBERS; member++) {
                lines.add("server." + (member + 1) + "=" + host(member) + ":2888:3888");
            }
            lines.add("group.1=1:2:3");
            lines.addAll(List.of("weight.1=10", "weight.2=1", "weight.3=1"));
            Path folder = configuration(place);
            Files.write(folder.resolve("zoo.cfg"), lines);
            Files.writeString(folder.resolve("log4j.properties"), "log4j.rootLogger=CONSOLE\n");
            Files.writeString(
                    folder.resolve("java.env"),
                    "JVMFLAGS=\"-Xms64M -Xmx256M -XX:ActiveProcessorCount=8 -XX:+AlwaysPreTouch -Djute.maxbuffer=8388608 -XX:MaxGCPauseMillis=50\"\n");
        }
        serve(1);
    }
}
