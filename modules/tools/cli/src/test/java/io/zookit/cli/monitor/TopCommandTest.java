package io.zookit.cli.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import io.zookit.cli.common.ExitCodes;
import io.zookit.config.Config;
import io.zookit.json.JsonReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TopCommandTest {

    /** The port may require the other scheme, http or https. */
    @Test
    void theAdminAddressFollowsTheSettingsOfTheAdminPlugin() {
        assertEquals("127.0.0.1:8080", TopCommand.adminAddress(Config.of(Map.of())));
        assertEquals(
                "localhost:9090",
                TopCommand.adminAddress(
                        Config.of(Map.of("admin.serverAddress", "0.0.0.0", "admin.serverPort", "9090"))));
        assertEquals(
                "https://[::1]:9091",
                TopCommand.adminAddress(Config.builder()
                        .set("admin.serverPort", 9091)
                        .set("admin.serverAddress", "::1")
                        .set("admin.forceHttps", true)
                        .build()));
    }

    @Test
    void closedConnectionSuggestsSwitchingTheTlsScheme() throws Exception {
        ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread hangingUp = new Thread(() -> hangUp(port));
        hangingUp.start();
        try (port) {
            String server = "127.0.0.1:" + port.getLocalPort();
            String plain = refusal(server);
            assertTrue(plain.contains("admin.forceHttps is enabled, use https://" + server), plain);
            String secure = refusal("https://" + server);
            assertTrue(secure.contains("TLS requires admin.portUnification or admin.forceHttps"), secure);
        }
        hangingUp.join();
    }

    @Test
    void anErrorIsAFailureInJsonToo() throws Exception {
        String answer = "{\"command\":\"top\",\"error\":\"not serving\"}";
        try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            FutureTask<Boolean> admin = new FutureTask<>(() -> answer(port, answer));
            new Thread(admin).start();
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            CommandLine line = TestTools.commandLine(Map.of());
            line.setOut(new PrintWriter(out));
            line.setErr(new PrintWriter(err));
            String server = "127.0.0.1:" + port.getLocalPort();
            assertEquals(ExitCodes.NO_DATA_ACCESS, line.execute("top", "--json", "--server", server));
            assertEquals(answer, out.toString().strip());
            assertEquals(server + ": not serving", err.toString().strip());
            assertTrue(admin.get());
        }
    }

    /** Rejects the probe for a client port, and responds to one request. */
    private static boolean answer(ServerSocket port, String body) throws IOException {
        port.accept().close();
        try (Socket client = port.accept()) {
            BufferedReader request =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            boolean isTopRequest = request.readLine().startsWith("GET /commands/top?");
            while (!request.readLine().isEmpty()) {
                // The headers do not matter.
            }
            String head = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n";
            client.getOutputStream().write((head + body).getBytes(StandardCharsets.US_ASCII));
            return isTopRequest;
        }
    }

    private static void hangUp(ServerSocket port) {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                client.shutdownOutput();
            } catch (IOException gone) {
                // The client or the port was closed. The loop condition checks the port.
                continue;
            }
        }
    }

    private static String refusal(String server) {
        StringWriter text = new StringWriter();
        CommandLine line = TestTools.commandLine(Map.of());
        line.setErr(new PrintWriter(text));
        assertEquals(ExitCodes.NO_DATA_ACCESS, line.execute("top", "--server", server), text.toString());
        return text.toString();
    }

    @Test
    void eachListIsATable() {
        Map<?, ?> answer = (Map<?, ?>) JsonReader.read("""
                {"seconds": 61, "paths_by_watches": [{"name": "/a", "value": 1200}, {"name": "/\\u001b[2J", "value": 0.3}],
                 "users_by_watches": [], "command": "top", "error": null}""");
        assertEquals("""
                zoo1:8080, requests of the last 61 seconds

                paths by watches
                         1,200  /a
                           0.3  /\\u001b[2J
                """, TopText.of("zoo1:8080", answer, true));
        assertEquals(-1, TopText.of("zoo1:8080", answer, false).indexOf("paths by"));
    }

    @Test
    void aResponseWithoutUsersNamesTheRemedy() {
        assertEquals("""
                zoo1:8080

                To see users and all paths, provide an operator's credentials (--auth or --cert).
                """, TopText.of("zoo1:8080", Map.of(), true));
    }
}
