package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.ports.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The admin commands of running servers over HTTP. */
@Tag("premerge")
class AdminIT {
    private static final Pattern LINK = Pattern.compile("<a href=\"(/commands/\\w+)\">");
    private static final Pattern FIELD = Pattern.compile("(?m)^  \"([^\"]+)\" : ");

    /** A hash that no response may contain. */
    private static final String SUPER = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    @TempDir
    Path directory = Path.of("");

    private static List<String> all(Pattern pattern, String text) {
        List<String> found = new ArrayList<>();
        for (Matcher next = pattern.matcher(text); next.find(); ) {
            found.add(next.group(1));
        }
        return found;
    }

    @Test
    void everyListedCommandResponds() throws Exception {
        int port = Ports.free();
        try (Member server = Member.standalone(
                        Distribution.built(),
                        directory,
                        "admin.serverPort=" + port,
                        "4lw.commands.whitelist=*",
                        "DigestAuthenticationProvider.superDigest=" + SUPER);
                Client client = Client.connect(server)) {
            client.zk().create("/own \"name\"", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            client.zk().exists("/own \"name\"", true);
            List<String> links = all(LINK, HttpPage.get(port, "/commands").body());
            assertEquals(31, links.size(), links::toString);
            // These commands require credentials.
            assertEquals(401, HttpPage.get(port, "/commands/snapshot").status());
            assertEquals(405, HttpPage.get(port, "/commands/restore").status());
            links.removeAll(List.of("/commands/snapshot", "/commands/restore", "/commands/shed_connections"));
            for (String link : links) {
                HttpPage page = HttpPage.get(port, link);
                assertEquals(200, page.status(), link);
                assertTrue(
                        page.body().contains("\"command\" : \"" + link.substring("/commands/".length())), page.body());
                boolean fails = link.endsWith("/leader") || link.endsWith("/set_trace_mask");
                assertEquals(!fails, page.body().endsWith("\"error\" : null\n}"), page.body());
                assertFalse(page.body().contains(SUPER), page.body());
            }
            assertTrue(HttpPage.get(port, "/commands/dump").body().contains("[ \"/own \\\"name\\\"\" ]"));
            assertTrue(HttpPage.get(port, "/commands/wchp").body().contains("\"/own \\\"name\\\"\" : [ "));
            List<String> numbers =
                    all(FIELD, HttpPage.get(port, "/commands/monitor").body());
            List<String> mntrNames =
                    FourLetterCommandsIT.metrics(FourLetterWords.send(server.clientPort(), "mntr")).keySet().stream()
                            .map(name -> name.substring("zk_".length()))
                            .toList();
            assertEquals(mntrNames, numbers.subList(0, numbers.size() - 2));
        }
    }

    @Test
    void sheddingClosesAShareOfTheConnectionsAndKeepsTheirSessions() throws Exception {
        int port = Ports.free();
        try (Member server = Member.standalone(Distribution.built(), directory, "admin.serverPort=" + port);
                Client first = Client.connect(server);
                Client second = Client.connect(server)) {
            Semaphore disconnects = new Semaphore(0);
            Semaphore reconnects = new Semaphore(0);
            for (Client client : List.of(first, second)) {
                client.zk().create("/e", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
                client.zk()
                        .register(event ->
                                (event.getState() == KeeperState.SyncConnected ? reconnects : disconnects).release());
            }
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + port + "/commands/shed_connections"))
                    .header("Authorization", "ip")
                    .POST(BodyPublishers.ofString("{\"percentage\": 50}"))
                    .build();
            String response = HttpClient.newHttpClient()
                    .send(request, BodyHandlers.ofString())
                    .body();
            assertTrue(response.contains("\"connections_shed\" : 1,"), response);
            assertTrue(reconnects.tryAcquire(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS));
            assertEquals(1, first.zk().getEphemerals().size());
            assertEquals(1, second.zk().getEphemerals().size());
            assertEquals(1, disconnects.availablePermits());
        }
    }

    @Test
    void serverServesClientsWhileItsAdminPortIsInUseAndOpensItLater() throws Exception {
        ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        try (Member server =
                        Member.standalone(Distribution.built(), directory, "admin.serverPort=" + taken.getLocalPort());
                Client client = Client.connect(server)) {
            client.zk().create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String output = server.process().text();
            assertTrue(
                    output.lines().anyMatch(line -> line.matches(".* WARN .* - Cannot serve admin commands.*")),
                    output);
            taken.close();
            server.process().awaitLine(" - Serving admin commands on");
            assertEquals(
                    200, HttpPage.get(taken.getLocalPort(), "/commands/ruok").status());
        } finally {
            taken.close();
        }
    }

    @Test
    void eachMemberReportsEnsembleState() throws Exception {
        int port = Ports.free();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).observer(3)) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.start(3, "admin.enableServer=true", "admin.serverPort=" + port);
            ensemble.awaitAll();
            String leader = "\"leader_id\" : " + ensemble.awaitLeader().id();
            assertTrue(HttpPage.get(port, "/commands/leader").body().contains(leader));
            String voters = HttpPage.get(port, "/commands/voting_view").body();
            for (int id = 1; id <= 2; id++) {
                String address = "\"server_addresses\" : [ \"127.0.0.1:"
                        + ensemble.member(id).quorumPort() + "\" ]";
                assertTrue(voters.contains(address), voters);
            }
            String state = HttpPage.get(port, "/commands/zabstate").body();
            assertTrue(state.contains("\"myid\" : 3") && state.contains("\"voting\" : false"), state);
            assertTrue(state.contains("\"zabstate\" : \"broadcast\""), state);
        }
    }
}
