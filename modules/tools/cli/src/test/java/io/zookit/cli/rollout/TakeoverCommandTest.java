package io.zookit.cli.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TakeoverCommandTest {
    private final StringWriter printed = new StringWriter();

    private int execute(String... words) {
        PrintWriter writer = new PrintWriter(printed);
        return TestTools.commandLine(Map.of())
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.concat(Stream.of("takeover"), Stream.of(words)).toArray(String[]::new));
    }

    private int answering(String answers, String... words) {
        InputStream original = System.in;
        System.setIn(new ByteArrayInputStream(answers.getBytes(StandardCharsets.US_ASCII)));
        try {
            return execute(words);
        } finally {
            System.setIn(original);
        }
    }

    private String text() {
        return printed.toString();
    }

    @Test
    void theHelpNamesEveryCommand() {
        assertEquals(0, execute("--help"));
        assertTrue(text().contains("--stop-apache") && text().contains("ZK_HOST"), this::text);
    }

    @Test
    void aMemberThatRefusesCommandsIsNotReportedAsDown() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread member = new Thread(() -> refuse(server));
            member.start();
            assertEquals(1, execute("--server", "127.0.0.1:" + server.getLocalPort()));
            member.join();
        }
        assertTrue(text().contains("Add srvr to 4lw.commands.whitelist"), this::text);
    }

    @Test
    void promptsBeforeStartingAStoppedMember() throws Exception {
        String member;
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            member = "127.0.0.1:" + port.getLocalPort();
        }
        assertEquals(1, answering("end\n", "--server", member));
        assertFalse(text().contains("start Zookit on that member"), this::text);
        String[] words = {
            "--server",
            member,
            "--stop-apache",
            "false",
            "--start-apache",
            "false",
            "--stop-zookit",
            "false",
            "--start-zookit",
            "false"
        };
        assertEquals(1, answering("end\n", words));
        assertTrue(text().contains("zookit: start Zookit on that member"), this::text);
    }

    private static void refuse(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getInputStream().readNBytes(4);
            client.getOutputStream()
                    .write("srvr is not executed because it is not in the whitelist."
                            .getBytes(StandardCharsets.US_ASCII));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    @Test
    void invalidArgumentsChangeNothing() {
        assertEquals(2, execute("zk1"));
        assertEquals(2, execute("--server", "zk1:none"));
        assertEquals(2, execute("--server", "zk1", "--patience", "long"));
        assertEquals(2, execute("--server", "zk1", "--stop", "x"));
        assertEquals(2, execute("--server", "zk1", "--stop-apache", "x"));
    }
}
