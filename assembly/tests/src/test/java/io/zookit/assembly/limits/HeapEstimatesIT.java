package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PipelinedSession;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.APIErrorException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the estimates of the memory account with the live objects of a server, on each garbage collector. */
class HeapEstimatesIT {
    private static final int SESSION_MILLIS = 600_000;
    private static final int BATCH = 500;
    private static final int GATEWAY_SESSIONS = 200;

    /** Each is just above half of a collector's region or page, or just above a whole one. */
    private static final int[] AWKWARD_BYTES = {140_000, 270_000, 530_000};

    @TempDir
    Path directory;

    private final List<PipelinedSession> sessions = new ArrayList<>();
    private final List<Executable> comparisons = new ArrayList<>();
    private Member server;
    private MBeanServerConnection beans;
    private ZooKeeper zk;
    private long liveBytes;
    private long estimatedBytes;

    @AfterEach
    void closeSessions() throws IOException {
        for (PipelinedSession session : sessions) {
            session.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Serial", "Parallel", "G1", "Z", "Shenandoah"})
    void eachEstimateIsCloseToTheLiveHeapAndAFullServerStaysUp(String collector) throws Exception {
        List<String> probe =
                List.of(System.getProperty("java.home") + "/bin/java", "-XX:+Use" + collector + "GC", "-version");
        assumeTrue(ToolRun.of(directory, Map.of(), probe).exitCode() == 0, "this JDK lacks the collector " + collector);
        try (Member started = Member.standalone(
                        Distribution.built(),
                        directory,
                        Map.of(
                                "SERVER_JVMFLAGS",
                                "-Xmx256m -XX:TieredStopAtLevel=1 -XX:MarkSweepDeadRatio=0 -XX:+Use" + collector
                                        + "GC"),
                        "forceSync=no",
                        "maxClientCnxns=0",
                        "snapCount=10000000",
                        "repair.checkIntervalSeconds=0",
                        // The JMX plugin allocates bounded, uncharged memory on a timer.
                        "metrics.jmx.enabled=false",
                        "4lw.commands.whitelist=mntr",
                        "maxSessionTimeout=" + SESSION_MILLIS);
                JMXConnector jmx = GrowthIT.attach(started.process());
                Client client = Client.connect(started.connectString(), SESSION_MILLIS)) {
            server = started;
            beans = jmx.getMBeanServerConnection();
            zk = client.zk();
            compareEachKind(collector.equals("Z"));
            assertAll(comparisons);

            for (int bytes : AWKWARD_BYTES) {
                fillAndEmpty(bytes);
            }
            assertFalse(server.process().text().contains("nearly full"), server.process()::text);
        }
    }

    /** The gateway's table of limits publishes these estimates. */
    @Test
    void theSessionsOfAGatewayTakeAboutTheirEstimates() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        String[] stores = Keys.linesFor(keys.secret("gateway", keys.issue("gateway")));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {keys.trust()}, null);
        int secure = Ports.free();
        try (Member member = Member.standalone(
                        Distribution.built(),
                        directory,
                        Map.of(),
                        "forceSync=no",
                        "maxClientCnxns=0",
                        "tickTime=6000");
                GatewayProcess gateway = new GatewayProcess(
                        directory,
                        member.connectString(),
                        List.of(stores[0], stores[1], "ssl.clientAuth=none", "secureClientPort=" + secure));
                JMXConnector jmx = GrowthIT.attach(gateway.process())) {
            beans = jmx.getMBeanServerConnection();
            compareSessions(5_000, () -> new PipelinedSession(gateway.port()));
            compareSessions(14_000, () -> {
                Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", secure);
                socket.setTcpNoDelay(true);
                return new PipelinedSession(socket);
            });
            assertEquals(0, gateway.metric("disconnects_total"));
            assertAll(comparisons);
        }
    }

    private void compareSessions(int estimate, Callable<PipelinedSession> open) throws Exception {
        // The first session initializes classes.
        sessions.add(open.call());
        long before = liveBytes(beans);
        for (int i = 0; i < GATEWAY_SESSIONS; i++) {
            sessions.add(open.call());
        }
        require(
                "sessions of " + estimate + " bytes",
                (liveBytes(beans) - before) / (double) GATEWAY_SESSIONS / estimate);
    }

    private void compareEachKind(boolean longReferences) throws Exception {
        // This fills the bounded history of changes and the request ring, which the account does not charge.
        create(30_000, i -> znode("/warm-up-" + i, CreateMode.PERSISTENT));
        measure();

        create(50_000, i -> znode("/leaf-" + i, CreateMode.PERSISTENT));
        compare("leaves", 1);
        create(30_000, i -> znode("/parent-" + i / 2 + (i % 2 == 0 ? "" : "/child"), CreateMode.PERSISTENT));
        compare("parents", 1);
        create(20_000, i -> znode("/ephemeral-" + i, CreateMode.EPHEMERAL));
        compare("ephemerals", 1);
        create(15_000, i -> Op.create("/tenant-" + i, null, aclOf(i), CreateMode.PERSISTENT));
        // The estimate includes a second copy, which exists only while a snapshot is decoded.
        compare("distinct ACLs", 0.55);
        for (int i = 0; i < 40_000; i++) {
            zk.exists("/cluster/segments/a-path-that-does-not-exist-" + i, true, null, null);
        }
        zk.sync("/");
        compare("watches", 1);
        for (int i = 0; i < 1_500; i++) {
            sessions.add(new PipelinedSession(server.clientPort()));
        }
        // The estimate for a connection assumes compressed references.
        compare("connections with sessions", longReferences ? 1.5 : 1);
    }

    private static Op znode(String path, CreateMode mode) {
        return Op.create(path, new byte[100], Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static List<ACL> aclOf(int tenant) {
        return new ArrayList<>(List.of(
                new ACL(Perms.ALL, new Id("digest", "admin:0123456789012345678901234567")),
                new ACL(Perms.ALL, new Id("digest", "tenant" + tenant + ":0123456789012345678901234567")),
                new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE)));
    }

    private void create(int count, IntFunction<Op> operation) throws Exception {
        for (int first = 0; first < count; first += BATCH) {
            zk.multi(IntStream.range(first, first + BATCH).mapToObj(operation).toList());
        }
    }

    /** Requires the live heap to have grown by about the given share of the estimate. It may be much lower, but not much higher. */
    private void compare(String kind, double share) throws Exception {
        long liveBefore = liveBytes;
        long estimatedBefore = estimatedBytes;
        measure();
        require(kind, (liveBytes - liveBefore) / (share * (estimatedBytes - estimatedBefore)));
    }

    private void require(String kind, double ratio) {
        comparisons.add(
                () -> assertTrue(ratio > 0.65 && ratio < 1.2, kind + " take " + ratio + " times their estimate"));
    }

    private static long liveBytes(MBeanServerConnection beans) throws Exception {
        // The histogram collects the garbage first. Its last line has the total.
        String histogram = (String) beans.invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
        return Long.parseLong(histogram.strip().substring(histogram.strip().lastIndexOf(' ') + 1));
    }

    private void measure() throws Exception {
        liveBytes = liveBytes(beans);
        // The account takes over the size of the watches only periodically.
        Waiting.until(
                () -> {
                    long earlier = estimatedBytes;
                    String metrics = FourLetterWords.send(server.clientPort(), "mntr");
                    estimatedBytes = FullHeapIT.metric(metrics, "data_heap_bytes")
                            + FullHeapIT.metric(metrics, "client_memory_bytes");
                    return Math.abs(estimatedBytes - earlier) < 10_000;
                },
                () -> "the estimate is stable");
    }

    private void fillAndEmpty(int bytes) throws Exception {
        List<Op> deletes = new ArrayList<>();
        assertThrows(
                APIErrorException.class,
                () -> {
                    while (true) {
                        String path = zk.create(
                                "/value-", new byte[bytes], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                        deletes.add(Op.delete(path, -1));
                    }
                },
                server.process()::text);
        assertEquals(bytes, zk.getData(deletes.get(0).getPath(), false, null).length);
        zk.multi(deletes);
    }
}
