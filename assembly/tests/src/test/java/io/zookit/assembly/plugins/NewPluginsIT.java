package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/extend/writing-other-plugins.md for each kind of plugin: generates, builds and tests a project in an
 * empty directory, and runs a server with the plugin.
 */
@TestInstance(Lifecycle.PER_CLASS)
class NewPluginsIT {
    private static final Page PAGE = Page.of("docs/extend/writing-other-plugins.md");
    private static final int CONNECT_BYTES = 44;
    private static final int TIMEOUT_MILLIS = 100;
    private static final int PASSWORD_BYTES = 16;

    private static final Page START = Page.of("docs/extend/plugins.md");

    @TempDir
    static Path directory = Path.of("");

    private Maven maven = new Maven(directory);
    private Distribution kit = Distribution.built();

    @BeforeAll
    void unpackTheReleaseArchives() throws Exception {
        maven = Maven.empty(directory.resolve("repository"));
        Path downloads = Files.createDirectories(directory.resolve("R&D downloads"));
        for (Path archive : List.of(Maven.archive(""), Maven.archive("-repository"))) {
            Files.copy(archive, downloads.resolve(archive.getFileName()));
        }
        type(downloads, START.linesFrom("tar "));
        kit = new Distribution(downloads.resolve("zookit-" + System.getProperty("zookit.version")));
    }

    /** Generates, builds and installs a plugin, and returns the lines of {@code zoo.cfg} that select it. */
    private List<String> install(String kind, String name, String... tests) throws Exception {
        Path folder = Files.createDirectories(directory.resolve("projects"));
        type(folder, PAGE.linesFrom("\"$KIT\"/bin/zkTool.sh plugin new " + kind + " " + name));
        Path project = folder.resolve(kind + "-" + name);
        String built = maven.run(0, project, "verify");
        for (String test : tests) {
            assertTrue(built.contains("Running com.example.zookit." + name + "." + test), built);
        }
        String readme = Files.readString(project.resolve("README.md"));
        type(project, START.linesFrom("\"$KIT\"/bin/zkTool.sh plugin install"));
        List<String> lines = new ArrayList<>(PAGE.linesFrom("plugin." + kind + "="));
        assertTrue(readme.contains(lines.get(0)), readme);
        return lines;
    }

    private void type(Path folder, List<String> lines) throws InterruptedException {
        Map<String, String> kitIsThere = Map.of("KIT", kit.directory().toString());
        try (Running shell = Running.start(folder, kitIsThere, List.of("bash", "-ec", String.join("\n", lines)))) {
            assertEquals(0, shell.exitCode(), shell.text());
        }
    }

    private static void assertStartNames(Member server, String plugin) {
        String text = server.process().text();
        assertTrue(text.contains(plugin), text);
    }

    @Test
    void aGeneratedProjectRunsTheDebuggingTest() throws Exception {
        Path folder = Files.createDirectories(directory.resolve("projects"));
        type(folder, List.of("\"$KIT\"/bin/zkTool.sh plugin new storage journal"));
        Path project = folder.resolve("storage-journal");
        Distribution.copy(
                kit.directory().resolve("docs/examples/tests/DebugTest.java"),
                project.resolve("src/test/java/DebugTest.java"));

        String output = maven.run(0, project, "test", "-Dtest=DebugTest");

        assertTrue(output.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), output);
    }

    @Test
    void aSessionExpiryEndsTheSessionsOfAServer() throws Exception {
        List<String> lines = install("session", "patient", "PatientExpiryTest", "PackagingIT", "ServedIT");
        lines.addAll(PAGE.linesFrom("session.patient."));
        lines.add("minSessionTimeout=" + TIMEOUT_MILLIS);
        try (Member server = Member.standalone(kit, directory.resolve("session"), lines.toArray(String[]::new))) {
            assertStartNames(server, "session patient: com.example.zookit.patient@1.0.0");
            beginSessionAndGo(server);
            server.process().awaitLine("Session 0x[0-9a-f]+ expired after " + TIMEOUT_MILLIS + " ms");
        }
    }

    /** Opens a session, and abandons it. */
    private static void beginSessionAndGo(Member server) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
            ByteBuffer connect = ByteBuffer.allocate(Integer.BYTES + CONNECT_BYTES);
            connect.putInt(CONNECT_BYTES).putInt(0).putLong(0).putInt(TIMEOUT_MILLIS);
            connect.putLong(0).putInt(PASSWORD_BYTES);
            new DataOutputStream(socket.getOutputStream()).write(connect.array());
            DataInputStream answer = new DataInputStream(socket.getInputStream());
            assertTrue(answer.readNBytes(answer.readInt()).length > 0, "a session has begun");
        }
    }

    @Test
    void metricsExporterPublishesServerMetrics() throws Exception {
        List<String> lines = install("metrics", "graphite", "GraphiteExporterTest", "PackagingIT", "ServedIT");
        try (ServerSocket graphite = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            graphite.setSoTimeout((int) Running.PATIENCE.toMillis());
            PAGE.linesFrom("metrics.graphite.address=")
                    .forEach(line -> lines.add(line.replace(":2003", ":" + graphite.getLocalPort())));
            lines.add("metrics.graphite.everyMillis=100");
            try (Member server = Member.standalone(kit, directory.resolve("metrics"), lines.toArray(String[]::new));
                    Socket report = graphite.accept()) {
                assertStartNames(server, "metrics graphite: com.example.zookit.graphite@1.0.0");
                String reportText = Client.text(report.getInputStream().readAllBytes());
                assertTrue(reportText.contains("zookeeper.znode_count "), reportText);
            }
        }
    }

    @Test
    void aProtocolWriteReturnsItsResultThroughAFollower() throws Exception {
        Path folder = Files.createDirectories(directory.resolve("projects"));
        Page guide = Page.of("docs/extend/writing-a-protocol-plugin.md");
        type(folder, guide.linesFrom("\"$KIT\"/bin/zkTool.sh plugin new"));
        maven.run(0, folder.resolve("protocol-counter"), "verify");
        type(folder.resolve("protocol-counter"), START.linesFrom("\"$KIT\"/bin/zkTool.sh plugin install"));
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory.resolve("protocol"), 2).with("plugin.protocol=counter")) {
            ensemble.members().forEach(member -> member.runs(kit));
            Member follower = ensemble.startAll().awaitFollower();
            try (Client client = Client.connect(follower.connectString());
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), follower.clientPort())) {
                client.zk().create("/n", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                Waiting.until(() -> isAnnounced(client), () -> "the extension is announced");
                exchange(
                        socket,
                        ByteBuffer.allocate(CONNECT_BYTES)
                                .putInt(0)
                                .putLong(0)
                                .putInt(30_000)
                                .putLong(0)
                                .putInt(PASSWORD_BYTES)
                                .put(new byte[PASSWORD_BYTES]));
                byte[] addFive = ByteBuffer.allocate(14)
                        .putInt(2)
                        .put(Client.bytes("/n"))
                        .putLong(5)
                        .array();
                assertEquals(
                        5,
                        exchange(
                                        socket,
                                        ByteBuffer.allocate(100)
                                                .putInt(1)
                                                .putInt(700)
                                                .put(addFive))
                                .getLong(16));
                ByteBuffer multi = ByteBuffer.allocate(100).putInt(2).putInt(14);
                for (int i = 0; i < 2; i++) {
                    multi.putInt(700).put((byte) 0).putInt(-1).put(addFive);
                }
                ByteBuffer results =
                        exchange(socket, multi.putInt(-1).put((byte) 1).putInt(-1));
                assertEquals(List.of(10L, 15L), List.of(results.getLong(25), results.getLong(42)));
            }
        }
    }

    private static boolean isAnnounced(Client client) throws Exception {
        try {
            client.zk().getData("/extensions/counter-1", false, null);
            return true;
        } catch (KeeperException.NoNodeException notYet) {
            return false;
        }
    }

    private static ByteBuffer exchange(Socket socket, ByteBuffer request) throws IOException {
        socket.setSoTimeout((int) Running.PATIENCE.toMillis());
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(request.position());
        out.write(request.array(), 0, request.position());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    @Test
    void aTransportCarriesTheBytesOfAServer() throws Exception {
        List<String> lines =
                install("transport", "selector", "SelectorTransportTest", "CutOffTest", "PackagingIT", "ServedIT");
        try (Member server = Member.standalone(kit, directory.resolve("transport"), lines.toArray(String[]::new));
                Client client = Client.connect(server)) {
            assertStartNames(server, "transport selector: com.example.zookit.selector@1.0.0");
            client.zk().create("/a", Client.bytes("carried"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertArrayEquals(Client.bytes("carried"), client.zk().getData("/a", false, null));
        }
    }
}
