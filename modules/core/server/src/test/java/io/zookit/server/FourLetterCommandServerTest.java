package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.memberstatus.FourLetterClient;
import io.zookit.model.OpCode;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FourLetterCommandServerTest {
    @TempDir
    Path directory;

    @Test
    void commandResponsesUseTheStandardFormats() throws IOException {
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            client.create("/e", "", 1);
            assertEquals("imok", sendCommand(server, "ruok"));
            assertEquals("rw", sendCommand(server, "isro"));
            String srvr = sendCommand(server, "srvr");
            assertTrue(
                    srvr.matches(
                            "(?s)Zookeeper version: 3\\.9\\.6-zookit-[^,]+, built on \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d UTC\n"
                                    + "Latency min/avg/max: \\d+/\\d+\\.\\d+/\\d+\nReceived: \\d+\nSent: \\d+\nConnections: 2\n"
                                    + "Outstanding: 0\nZxid: 0x2\nMode: standalone\nNode count: 6\n"),
                    srvr);
            String stat = sendCommand(server, "stat");
            assertTrue(
                    stat.matches(
                            "(?s)Zookeeper version: .*\nClients:\n(?: /\\S+\\[\\d\\]\\(queued=\\d+,recved=\\d+,sent=\\d+\\)\n)+"
                                    + "\nLatency .*"),
                    stat);
            String version = srvr.substring("Zookeeper version: ".length(), srvr.indexOf('\n') + 1);
            assertTrue(stat.startsWith("Zookeeper version: " + version), stat);
            assertTrue(sendCommand(server, "envi").startsWith("Environment:\nzookeeper.version=" + version));
            assertTrue(sendCommand(server, "mntr").startsWith("zk_version\t" + version));
            client.exists("/w", true);
            assertEquals("1 connections watching 1 paths\nTotal watches:1\n", sendCommand(server, "wchs"));
            String dump = sendCommand(server, "dump");
            assertTrue(dump.contains("\n0x" + Long.toHexString(client.session().sessionId()) + ":\n\t/e\n"), dump);
        }
    }

    /** Large values are sent without a copy, and must be counted too. */
    @Test
    void readsOfAnySizeCountTowardTheirNamespace() throws IOException {
        int length = 100_000;
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            client.create("/app", "x".repeat(length), 0);
            assertEquals(0, client.getData("/app", false).error());
            String response =
                    sendCommand(server, "mntr").replaceFirst("(?s).*\nzk_sum_app_read_per_namespace\t(\\d+)\n.*", "$1");
            assertEquals(length + 4 + 68, Integer.parseInt(response), "the data with its length, and the stat");
        }
    }

    @Test
    void eachKindOfWatchEventHasItsOwnMetric() throws IOException {
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            for (String path : List.of("/a", "/b", "/c")) {
                client.exists(path, true);
                client.create(path, "", 0);
            }
            for (String path : List.of("/a", "/b")) {
                client.exists(path, true);
                client.setData(path, "1234", -1);
            }
            client.exists("/a", true);
            client.call(OpCode.DELETE, body -> {
                body.writeString("/a");
                body.writeInt(-1);
            });

            String metrics = sendCommand(server, "mntr");
            Map<String, Integer> expected = Map.of(
                    "sum_node_created_watch_count", 3,
                    "sum_node_changed_watch_count", 2,
                    "sum_node_deleted_watch_count", 1,
                    "sum_a_write_per_namespace", 10,
                    "cnt_fsynctime", 7);
            expected.forEach((name, value) -> assertTrue(metrics.contains("zk_" + name + "\t" + value + "\n"), name));
        }
    }

    @Test
    void disallowedCommandIsRejectedByName() throws IOException {
        try (TestServer server = TestServer.start(directory, "4lw.commands.whitelist", "mntr")) {
            assertEquals("ruok is not executed because it is not in the whitelist.\n", sendCommand(server, "ruok"));
            assertTrue(sendCommand(server, "srvr").contains("Mode: standalone"));
        }
    }

    /** The eight bytes of the mask may arrive after the command. */
    @Test
    void theTraceMaskIsKept() throws IOException {
        try (TestServer server = TestServer.start(directory);
                Socket socket = new Socket()) {
            assertEquals("306", sendCommand(server, "gtmk"));
            socket.connect(server.address());
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write("stmk".getBytes(StandardCharsets.US_ASCII));
            for (byte next : ByteBuffer.allocate(8).putLong(0, 0x0102).array()) {
                socket.getOutputStream().write(next);
            }
            assertEquals("258", new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
            assertEquals("258", sendCommand(server, "gtmk"));
        }
    }

    /** A long response is sent in parts, so other clients are served even if its reader stalls. */
    @Test
    void longResponseDoesNotBlockOtherClients() throws IOException {
        int paths = 20_000;
        String name = "/a-path-that-nobody-has-made-yet-but-somebody-waits-for-all-the-same-";
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address());
                Socket reader = new Socket()) {
            for (int i = 0; i < paths; i++) {
                client.exists(name + i, true);
            }
            reader.setReceiveBufferSize(4 << 10);
            reader.connect(server.address());
            reader.getOutputStream().write("wchp".getBytes(StandardCharsets.US_ASCII));
            // Opened only now, because an idle session may expire on a busy machine.
            try (RawClient other = RawClient.open(server.address())) {
                for (int i = 0; i < 100; i++) {
                    assertEquals(0, other.create("/beside-" + i, "", 0).error());
                }
            }
            String answer = new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(2L * paths + 1, answer.lines().count(), "every path with its one session, and an empty line");
            assertTrue(answer.endsWith("\n\n"));
        }
    }

    @Test
    void aReaderThatDisconnectsDuringAResponseIsReleased() throws IOException {
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            for (int i = 0; i < 2_000; i++) {
                client.exists("/watched-" + i, true);
            }
            for (int i = 0; i < 50; i++) {
                try (Socket reader = new Socket()) {
                    reader.connect(server.address());
                    reader.getOutputStream().write("wchp".getBytes(StandardCharsets.US_ASCII));
                    reader.setSoLinger(true, 0);
                }
            }
            assertEquals(4_001, sendCommand(server, "wchp").lines().count());
        }
    }

    @Test
    void watchesAndEphemeralsAreListedByTheirSession() throws IOException {
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            client.create("/e", "", 1);
            client.exists("/w", true);
            String session = "0x" + Long.toHexString(client.session().sessionId());
            assertEquals(session + "\n\t/w\n\n", sendCommand(server, "wchc"));
            assertEquals("/w\n\t" + session + "\n\n", sendCommand(server, "wchp"));
            String dump = sendCommand(server, "dump");
            assertTrue(dump.contains("\nSession Sets (1)/(1):\n1 expire at "), dump);
            assertTrue(dump.contains("\nSessions with Ephemerals (1):\n" + session + ":\n\t/e\n"), dump);
            assertTrue(sendCommand(server, "conf")
                    .startsWith("clientPort=" + server.address().getPort() + "\n"));
            assertTrue(
                    sendCommand(server, "cons").contains(",sid=" + session + ",lop=EXIS,"),
                    sendCommand(server, "cons"));
        }
    }

    /** Tools use these paths to find the server's files, without appending a subdirectory. */
    @Test
    void confReportsDataDirectories() throws IOException {
        try (TestServer server = TestServer.start(directory.resolve("1"))) {
            Path files = directory.resolve("1/version-2").toAbsolutePath();
            long sizeBefore = new DirectorySize.Cache(() -> 0).bytes(files);
            String response = sendCommand(server, "conf");
            assertTrue(response.contains("\ndataDir=" + files + "\n"), response);
            assertTrue(response.contains("\ndataLogDir=" + files + "\n"), response);
            // The next log file is being preallocated, so the directory grows.
            long size = Long.parseLong(response.replaceFirst("(?s).*\ndataDirSize=(\\d+)\n.*", "$1"));
            assertTrue(
                    sizeBefore > 0 && sizeBefore <= size && size <= new DirectorySize.Cache(() -> 0).bytes(files),
                    response);
        }
        try (TestServer server = TestServer.start(directory.resolve("2"), "plugin.storage", "memory")) {
            String response = sendCommand(server, "conf");
            assertTrue(response.contains("\ndataDir=" + directory.resolve("2").toAbsolutePath() + "\n"), response);
        }
    }

    @Test
    void twoServersInOneProcessShareNothing() throws IOException {
        try (TestServer one = TestServer.start(directory.resolve("1"));
                TestServer two = TestServer.start(directory.resolve("2"));
                RawClient client = RawClient.open(one.address())) {
            client.create("/only-here", "", 0);
            try (RawClient other = RawClient.open(two.address())) {
                assertEquals(-101, other.exists("/only-here", false).error());
            }
            assertTrue(sendCommand(one, "srvr").contains("Zxid: 0x2\n"));
            assertTrue(sendCommand(two, "srvr").contains("Zxid: 0x1\n"));
        }
    }

    private static String sendCommand(TestServer server, String command) throws IOException {
        return FourLetterClient.send("127.0.0.1", server.address().getPort(), command);
    }
}
