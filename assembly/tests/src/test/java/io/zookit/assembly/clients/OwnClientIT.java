package io.zookit.assembly.clients;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.DataTogether;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchEvent.Type;
import io.zookit.client.WatchMode;
import io.zookit.client.WatchType;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.recipes.Group;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client of {@code modules/clients/client} with this server and with those of Apache ZooKeeper. */
class OwnClientIT {
    private static final int MANY = 3000;

    private final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();

    @TempDir
    Path directory = Path.of("");

    @Test
    void everyRequestWorksOnZookit() throws Exception {
        try (Member server = Member.standalone(Distribution.built(), directory)) {
            everyRequest(server.connectString(), 9);
        }
    }

    @Test
    void everyRequestWorksOnApache() throws Exception {
        try (ApacheProcess server = ApacheProcess.start(directory)) {
            everyRequest(server.connectString(), 9);
        }
    }

    /** An application may list its jars by hand, so only the features that need further jars may load them. */
    @Test
    @Tag("premerge")
    void basicRequestsNeedNeitherRelayNorSubtree() throws Exception {
        Path program = Files.writeString(directory.resolve("Program.java"), """
                import io.zookit.client.*;
                import io.zookit.model.CreateMode;

                class Program {
                    public static void main(String[] arguments) {
                        try (Client client = Client.connect(ClientOptions.of(arguments[0]))) {
                            Client.await(client.authenticate("digest", "user:secret".getBytes()));
                            client.blocking().create("/a", null, CreateMode.EPHEMERAL);
                            System.out.println("children: " + client.blocking().children("/").size());
                        }
                    }
                }
                """);
        String jars;
        try (Stream<Path> lib = Files.list(Distribution.built().lib())) {
            jars = lib.filter(jar -> jar.getFileName().toString().matches("(zookit-(client|model|wire)|slf4j-api)-.*"))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        try (Member server = Member.standalone(Distribution.built(), directory);
                Running running = Running.start(
                        directory, Map.of(), List.of(java, "-cp", jars, program.toString(), server.connectString()))) {
            assertEquals(0, running.exitCode(), running::text);
            assertTrue(running.text().contains("children: 2"), running::text);
        }
    }

    /** Requests that these servers do not support fail with a reason, and the session continues. */
    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.5.10", "3.6.4", "3.7.2", "3.8.8", "3.9.7"})
    void clientWorksWithOlderApacheServers(String version) throws Exception {
        try (ApacheProcess server = ApacheProcess.startVersion(version, directory)) {
            everyRequest(server.connectString(), Integer.parseInt(version.substring(2, 3)));
        }
    }

    /** @param minor the server's minor version */
    private void everyRequest(String servers, int minor) throws Exception {
        try (Client whole = Client.connect(ClientOptions.of(servers))) {
            whole.blocking().create("/app", null, CreateMode.PERSISTENT);
        }
        try (Client client = Client.connect(ClientOptions.of(servers + "/app"))) {
            BlockingClient zk = client.blocking();
            assertEquals("/a", zk.create("/a", bytes("one"), CreateMode.PERSISTENT));
            assertEquals("one", text(zk.get("/a", events::add).bytes()));
            assertEquals(1, zk.set("/a", bytes("two"), 0).version());
            assertEquals(Type.DATA_CHANGED, events.take().type());
            assertRefused(ErrorCode.BAD_VERSION, "/a", zk, each -> each.set("/a", null, 0));
            assertEquals("/a/s-0000000000", zk.create("/a/s-", null, CreateMode.EPHEMERAL_SEQUENTIAL));
            assertEquals(List.of("s-0000000000"), zk.children("/a"));
            assertEquals(Acl.OPEN_UNSAFE, zk.accessList("/a").entries());
            assertEquals(1, zk.setAccessList("/a", Acl.OPEN_UNSAFE, 0).aversion());
            zk.sync("/a");
            zk.authenticate("digest", bytes("bob:builder"));

            assertTrue(zk.stat("/b", events::add).isEmpty());
            List<Change.Result> results = zk.multi(List.of(
                    new Change.Check("/a", 1),
                    new Change.Create("/b", bytes("b")),
                    new Change.SetData("/a", bytes("three"), 1),
                    new Change.Delete("/a/s-0000000000")));
            assertEquals(
                    List.of("/a", "/b", "/a", "/a/s-0000000000"),
                    results.stream().map(Change.Result::path).toList());
            assertEquals(Type.CREATED, events.take().type());
            assertRefused(
                    ErrorCode.NO_NODE,
                    "/missing",
                    zk,
                    each -> each.multi(List.of(new Change.Delete("/b"), new Change.Delete("/missing"))));
            assertTrue(zk.stat("/b", null).isPresent(), "all or none");

            sinceVersion5(client, minor >= 5);
            sinceVersion6(client, minor >= 6);
            followAWatchedGroup(client);
            if (minor >= 7) {
                assertTrue(zk.identities().stream().anyMatch(id -> id.scheme().equals("digest")));
            } else {
                assertRefused(ErrorCode.UNIMPLEMENTED, "", zk, BlockingClient::identities);
            }
            zk.delete("/a", 2);
            assertRefused(ErrorCode.NO_NODE, "/a", zk, each -> each.get("/a"));
        }
    }

    /** On ZooKeeper 3.6 to 3.8, the application's watch would replace a recursive watch of the group. */
    private static void followAWatchedGroup(Client client) throws InterruptedException {
        client.blocking().create("/group", null, CreateMode.PERSISTENT);
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        try (Group group = Group.follow(client, "/group", seen::add, seen::add)) {
            assertEquals(Map.of(), seen.take());
            client.blocking().get("/group", event -> {});
            Group.join(client, "/group", "name", "address").orElseThrow();
            while (group.members().isEmpty()) {
                assertInstanceOf(Map.class, seen.poll(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS));
            }
            assertEquals(Map.of("name", "address"), group.members());
        }
    }

    private void sinceVersion5(Client client, boolean known) throws Exception {
        BlockingClient zk = client.blocking();
        if (!known) {
            assertRefused(ErrorCode.UNIMPLEMENTED, "/c", zk, each -> each.create("/c", null, CreateMode.CONTAINER));
            return;
        }
        assertEquals("/c", zk.create("/c", null, CreateMode.CONTAINER));
        Change.Result created =
                Client.await(client.createWithStat("/c/t", null, CreateMode.PERSISTENT, Acl.OPEN_UNSAFE, 0));
        assertNotNull(created.stat());
        assertEquals(created.stat(), zk.stat("/c/t", null).orElseThrow());
        zk.get("/c/t", events::add);
        Client.await(client.checkWatches("/c/t", WatchType.DATA));
        zk.removeWatches("/c/t", WatchType.DATA);
        assertEquals(Type.DATA_WATCH_REMOVED, events.take().type());
        assertRefused(
                ErrorCode.NO_WATCHER, "/c/t", zk, each -> Client.await(client.checkWatches("/c/t", WatchType.DATA)));
        zk.delete("/c/t", 0);
    }

    private void sinceVersion6(Client client, boolean known) throws Exception {
        BlockingClient zk = client.blocking();
        if (!known) {
            assertRefused(ErrorCode.UNIMPLEMENTED, "/a", zk, each -> each.descendants("/a"));
            return;
        }
        zk.watch("/p", WatchMode.PERSISTENT_RECURSIVE, events::add);
        zk.create("/p", null, CreateMode.PERSISTENT);
        zk.create("/p/e", null, CreateMode.EPHEMERAL);
        assertEquals(
                List.of("/p", "/p/e"),
                List.of(events.take().path(), events.take().path()));
        zk.removeWatches("/p", WatchType.ANY);
        assertEquals(Type.PERSISTENT_WATCH_REMOVED, events.take().type());
        assertEquals(1, zk.descendants("/p"));
        assertEquals(List.of("/p/e"), zk.ephemerals("/p"));
        DataTogether together = zk.getTogether(List.of("/p", "/missing"));
        assertEquals(
                List.of(ErrorCode.OK, ErrorCode.NO_NODE),
                together.parts().stream().map(DataTogether.Part::error).toList());
        zk.delete("/p/e", 0);
        zk.delete("/p", 0);
    }

    private static void assertRefused(
            ErrorCode code, String path, BlockingClient zk, Function<BlockingClient, ?> request) {
        ClientException refusal = assertThrows(ClientException.class, () -> request.apply(zk));
        assertEquals(code, refusal.code());
        assertEquals(path, refusal.path());
        assertEquals(false, refusal.mayHaveHappened());
    }

    @Test
    void watchesAndCredentialsSurviveALostConnectionToThisServer() throws Exception {
        try (Member server = Member.standalone(Distribution.built(), directory)) {
            surviveALostConnection(server.clientPort());
        }
    }

    @Test
    void watchesAndCredentialsSurviveALostConnectionToApachesServer() throws Exception {
        try (ApacheProcess server = ApacheProcess.start(directory)) {
            surviveALostConnection(server.port());
        }
    }

    /** Uses more watches than a single request can restore. */
    private void surviveALostConnection(int port) throws Exception {
        BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();
        try (Link link = Link.to(port);
                Client client =
                        Client.connect(ClientOptions.of(link.connectString()).withStateListener(states::add));
                Client other = Client.connect(ClientOptions.of("127.0.0.1:" + port))) {
            BlockingClient zk = client.blocking();
            zk.authenticate("digest", bytes("bob:builder"));
            zk.create(
                    "/own",
                    bytes("bob's"),
                    CreateMode.PERSISTENT,
                    List.of(new Acl(Permissions.ALL, new Id("auth", ""))),
                    0);
            String prefix = "/" + "long".repeat(20);
            List<CompletableFuture<?>> creations = new ArrayList<>();
            for (int i = 0; i < MANY; i++) {
                creations.add(client.create(prefix + i, null, CreateMode.PERSISTENT));
                creations.add(client.get(prefix + i, events::add));
            }
            creations.forEach(Client::await);
            zk.watch("/stays", WatchMode.PERSISTENT, events::add);
            await(states, SessionState.CONNECTED);

            link.cut();
            await(states, SessionState.CONNECTING);
            Set<String> changed = new TreeSet<>();
            for (int i = 0; i < MANY; i += 100) {
                changed.add(other.blocking().set(prefix + i, bytes("new"), 0).version() + prefix + i);
            }
            link.heal();
            await(states, SessionState.CONNECTED);
            assertEquals("bob's", text(zk.get("/own").bytes()));
            Set<String> received = new TreeSet<>();
            while (received.size() < changed.size()) {
                WatchEvent event = events.poll(60, TimeUnit.SECONDS);
                assertNotNull(event, () -> received.size() + " of " + changed.size() + " changes arrived");
                assertEquals(Type.DATA_CHANGED, event.type());
                received.add("1" + event.path());
            }
            assertEquals(changed, received);
            other.blocking().set(prefix + 1, bytes("new"), 0);
            assertEquals(prefix + 1, events.take().path(), "the others still stand");
            other.blocking().create("/stays", null, CreateMode.PERSISTENT);
            assertEquals("/stays", events.take().path());
        }
    }

    @Test
    void aServerWithoutAQuorumServesReadersUntilThereIsOne() throws Exception {
        BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("readonlymode.enabled=true").startAll()) {
            Member left = ensemble.member(1);
            try (Client client = Client.connect(ClientOptions.of(left.connectString()))) {
                client.blocking().create("/a", bytes("old"), CreateMode.PERSISTENT);
            }
            ensemble.member(2).kill();
            ensemble.member(3).kill();
            Waiting.until(() -> left.mode().equals("read-only"), () -> "server 1 serves readers: " + left.text());
            try (Client client = Client.connect(ClientOptions.of(ensemble.connectString())
                    .withReadOnly(true)
                    .withStateListener(states::add))) {
                BlockingClient zk = client.blocking();
                await(states, SessionState.CONNECTED_READ_ONLY);
                assertEquals("old", text(zk.get("/a").bytes()));
                assertRefused(ErrorCode.NOT_READ_ONLY, "/a", zk, each -> each.set("/a", null, -1));
                ensemble.start(2);
                ensemble.start(3);
                await(states, SessionState.CONNECTED);
                assertEquals(1, zk.set("/a", bytes("new"), 0).version());
            }
        }
    }

    private static void await(BlockingQueue<SessionState> states, SessionState wanted) throws InterruptedException {
        List<SessionState> seen = new ArrayList<>();
        while (!seen.contains(wanted)) {
            SessionState state = states.poll(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertNotNull(state, () -> "in vain waited for " + wanted + " after " + seen);
            seen.add(state);
        }
    }
}
