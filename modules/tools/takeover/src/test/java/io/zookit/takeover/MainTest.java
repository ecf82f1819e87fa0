package io.zookit.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MainTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private int execute(String... words) {
        return execute("", words);
    }

    private int execute(String answers, String[] words) {
        return Main.execute(
                words,
                Map.of(),
                new PrintStream(printed, true, StandardCharsets.UTF_8),
                new BufferedReader(new StringReader(answers)));
    }

    private String text() {
        return printed.toString(StandardCharsets.UTF_8);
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
            assertEquals(1, execute("127.0.0.1:" + server.getLocalPort()));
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
        assertEquals(1, execute("end\n", new String[] {member}));
        assertFalse(text().contains("start Zookit on that member"), this::text);
        String[] words = {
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
        assertEquals(1, execute("end\n", words));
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
        assertEquals(2, execute("zk1:none"));
        assertEquals(2, execute("zk1", "--patience", "long"));
        assertEquals(2, execute("zk1", "--stop", "x"));
    }
}
