package io.zookit.assembly.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the programs in {@code docs/examples}. */
class ExamplesIT {
    private static final Path EXAMPLES =
            Path.of("../../docs/examples").toAbsolutePath().normalize();

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private static Member server;

    @TempDir
    static Path classes = Path.of("");

    @TempDir
    Path directory = Path.of("");

    /** Compiles each file separately, because readers run it as a single-file program. All share this JVM's compiler. */
    private static void compileTheExamples() {
        for (Path source : Distribution.list(EXAMPLES)) {
            if (source.toString().endsWith(".java")) {
                ByteArrayOutputStream output = new ByteArrayOutputStream();
                String[] arguments = {"-proc:none", "-cp", CLASS_PATH, "-d", classes.toString(), source.toString()};
                int exitCode = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments);
                assertEquals(0, exitCode, () -> output.toString(Charset.defaultCharset()));
            }
        }
    }

    @BeforeAll
    static void startTheServerAndCompile(@TempDir Path directory) throws Exception {
        server = Member.standalone(Distribution.built(), directory);
        compileTheExamples();
    }

    @AfterAll
    static void stopTheServer() {
        server.close();
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        try (Client client = Client.connect(server)) {
            assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
        }
    }

    @Test
    void subscribersOfAConfigurationAllEndWithTheLastRevision() throws Exception {
        assertPrints("Configuration", "web uses limit=500", "mail uses limit=500", "billing uses limit=500");
    }

    @Test
    void callsReachOnlyLiveProviders() throws Exception {
        assertPrints(
                "LoadBalancing",
                "call to 10.0.0.1:8080",
                "call to 10.0.0.2:8080",
                "call to 10.0.0.3:8080",
                "call to 10.0.0.1:8080",
                "call to 10.0.0.2:8080",
                "call to 10.0.0.3:8080",
                "call to 10.0.0.1:8080",
                "call to 10.0.0.3:8080",
                "call to 10.0.0.1:8080",
                "call to 10.0.0.3:8080",
                "no service is left to call");
    }

    @Test
    void namesTakenAtTheSameTimeAreAllDifferent() throws Exception {
        assertPrints("Naming", "100 different names from order-0000000000 to order-0000000099");
    }

    @Test
    void controllerSeesWorkerProgressAndFailures() throws Exception {
        assertPrints(
                "Progress",
                "{index=0%}",
                "{index=0%, resize=0%}",
                "{index=0%, resize=0%, send=0%}",
                "{index=0%, resize=50%, send=0%}",
                "{index=done, resize=50%, send=0%}",
                "{index=done, resize=50%, send=done}",
                "index is finished",
                "resize died at 50%",
                "send is finished");
    }

    @Test
    void monitorSeesMembersJoinAndLeave() throws Exception {
        assertPrints(
                "Membership",
                "joined [machine-1], left [], now [machine-1]",
                "joined [machine-2], left [], now [machine-1, machine-2]",
                "joined [], left [machine-1], now [machine-2]",
                "joined [machine-3], left [], now [machine-2, machine-3]",
                "joined [], left [machine-2], now [machine-3]",
                "joined [], left [machine-3], now []");
    }

    @Test
    void candidatesLeadOneAtATimeInSequenceOrder() throws Exception {
        assertPrints("LeaderElection", "ben leaves before his turn", "anna leads", "carla leads", "dora leads");
    }

    @Test
    void exclusiveLockProvidesMutualExclusion() throws Exception {
        assertPrints("ExclusiveLock", "15 turns of 15 were counted");
    }

    @Test
    void anOrderedLockGivesRisingFencingNumbers() throws Exception {
        assertPrints("OrderedLock", "deposits: 20, refused: 0", "a late one with number 3, refused: 1");
    }

    @Test
    void readLocksAreSharedAndWriteLocksExclusive() throws Exception {
        assertPrints(
                "SharedLock",
                "3 readers were inside together",
                "a writer is inside with 0 others",
                "a writer is inside with 0 others",
                "a writer is inside with 0 others");
    }

    @Test
    void aQueueKeepsItsOrderWhenItsProducersAreGone() throws Exception {
        assertPrints("FifoQueue", "taken: one", "taken: two", "taken: three", "taken: four", "waited for: five");
    }

    @Test
    void barrierOpensWhenAllParticipantsArrive() throws Exception {
        String line = "began with 4, ended with 4";
        assertPrints("DoubleBarrier", line, line, line, line);
    }

    @Test
    void allUsesHaveARecipe() throws Exception {
        assertPrints(
                "Recipes",
                "configuration: limit=2",
                "call to 10.0.0.1:80",
                "locked with a token: true, by another one too: false",
                "anna leads",
                "ben leads",
                "work: resize, done: true",
                "both began and ended together");
    }

    @Test
    void theServiceFollowsItsConfigurationFailsOverAndIsFenced() throws Exception {
        assertTrue(Files.readAllLines(EXAMPLES.resolve("Service.java")).size() <= 35);
        try (Client client = Client.connect(server)) {
            ZooKeeper zk = client.zk();
            zk.create("/report", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            try (Link link = Link.to(server.clientPort());
                    Running first = start("Service", link.connectString(), "first")) {
                long firstToken = awaitReport(zk, "hello");
                try (Running second = start("Service", server.connectString(), "second")) {
                    Waiting.until(() -> zk.getChildren("/leader", false).size() == 2, second::text);
                    String leader = zk.getChildren("/leader", false).stream()
                            .min(Comparator.comparing(name -> name.substring(name.lastIndexOf('-'))))
                            .orElseThrow();
                    link.cut();
                    first.awaitLine("standing by");
                    // Saves the wait for the session timeout.
                    zk.delete("/leader/" + leader, -1);
                    zk.create("/greeting", Client.bytes("hi"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    assertTrue(awaitReport(zk, "hi") > firstToken);

                    zk.setData("/report", Client.bytes(Long.MAX_VALUE + " later"), -1);
                    second.awaitLine("standing by");
                    assertEquals(Long.MAX_VALUE, awaitReport(zk, "later"));
                    second.kill();
                }
            }
            for (String path : List.of("/report", "/greeting", "/leader")) {
                ZKUtil.deleteRecursive(zk, path);
            }
        }
    }

    /** Waits until the report has a text, and returns its token. */
    private static long awaitReport(ZooKeeper zk, String text) throws Exception {
        Waiting.until(() -> report(zk).endsWith(" " + text), () -> "the report " + text);
        return Long.parseLong(report(zk).split(" ")[0]);
    }

    private static String report(ZooKeeper zk) throws Exception {
        byte[] data = zk.getData("/report", false, null);
        return data == null ? "" : Client.text(data);
    }

    private Running start(String... mainClassAndArguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classes + File.pathSeparator + CLASS_PATH));
        command.addAll(List.of(mainClassAndArguments));
        return Running.start(directory, Map.of(), command);
    }

    private void assertPrints(String example, String... lines) throws InterruptedException {
        try (Running running = start(example, server.connectString())) {
            int exitCode = running.exitCode();
            assertEquals(String.join("\n", lines), running.text());
            assertEquals(0, exitCode);
        }
    }
}
