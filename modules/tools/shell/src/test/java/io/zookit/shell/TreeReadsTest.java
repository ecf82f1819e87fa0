package io.zookit.shell;

import static io.zookit.model.CreateMode.PERSISTENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.ChildData;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.Data;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tree reads give the same results with and without ClickHouse Keeper's list operation, and take fewer requests with it. */
@Tag("slow")
class TreeReadsTest {
    private static final Map<String, String> WITH_PLUGIN = Map.of();
    private static final Map<String, String> WITHOUT_PLUGIN = Map.of("protocol.keeper.enabled", "false");
    private static final Map<String, String> SMALL_RESPONSES = Map.of("multiRead.maxResponseBytes", "500");
    private static final Map<String, String> FEW_OPERATIONS = Map.of("multiRead.maxOps", "3");
    private static final List<Acl> UNREADABLE = List.of(new Acl(Permissions.CREATE, Id.ANYONE));
    private static final int DIRECTORIES = 4;
    private static final int LEAVES = 150;

    @TempDir
    Path directory = Path.of("");

    /** A server with a sample tree, and a client and a shell whose chroot is the top of that tree. */
    private final class Fixture implements AutoCloseable {
        final Path home;
        final LocalServer server;
        final Client client;
        final BlockingClient znodes;
        final Shell shell;
        Consumer<String> onOutput = _ -> {};
        final ByteArrayOutputStream output = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                super.write(bytes, offset, length);
                onOutput.accept(new String(bytes, offset, length, UTF_8));
            }
        };

        Fixture(Map<String, String> settings) throws IOException {
            home = Files.createTempDirectory(directory, "server");
            server = new LocalServer(home.resolve("data"), settings);
            ClientOptions options = ClientOptions.of(server.connectString() + "/team");
            client = Client.connect(options);
            znodes = client.blocking();
            PrintStream out = new PrintStream(output, true, UTF_8);
            shell = new Shell(options, new Settings(false, "true", null, ""), InputStream.nullInputStream(), out, out);
            shell.connect(options.servers());
            populate();
        }

        private void populate() {
            for (int i = 0; i < DIRECTORIES; i++) {
                String parent = znodes.createWithParents("/wide/d" + i, null, PERSISTENT);
                znodes.multi(IntStream.range(0, LEAVES)
                        .<Change>mapToObj(n -> new Change.Create(
                                parent + "/n" + n, ("value " + n).getBytes(UTF_8), PERSISTENT, Acl.OPEN_UNSAFE, 0))
                        .toList());
            }
            znodes.createWithParents("/mixed/null", null, PERSISTENT);
            znodes.create("/mixed/empty", new byte[0], PERSISTENT);
            znodes.create("/mixed/large", new byte[700], PERSISTENT);
            znodes.create("/mixed/ephemeral", "value".getBytes(UTF_8), CreateMode.EPHEMERAL);
            znodes.create("/mixed/container", null, CreateMode.CONTAINER);
            znodes.create("/mixed/acl", null, PERSISTENT, List.of(new Acl(Permissions.READ, Id.ANYONE)), 0);
            znodes.createWithParents("/mixed/a/b/\u00fc", "value".getBytes(UTF_8), PERSISTENT);
            znodes.delete(znodes.createWithParents("/mixed/queue/n-", null, CreateMode.PERSISTENT_SEQUENTIAL), -1);
            znodes.createWithParents("/partly/open/a", "value".getBytes(UTF_8), PERSISTENT);
            znodes.create("/partly/open/b", null, PERSISTENT);
            znodes.create("/partly/leaf", "value".getBytes(UTF_8), PERSISTENT, UNREADABLE, 0);
            znodes.create("/partly/parent", null, PERSISTENT, UNREADABLE, 0);
            znodes.create("/partly/parent/below", "value".getBytes(UTF_8), PERSISTENT);
        }

        /** Creates a znode whose children are named in ascending order, from {@code n000000}. */
        void createDirectory(String path, int children, int dataBytes) {
            znodes.create(path, null, PERSISTENT);
            int perMulti = Math.max(1, 500_000 / (100 + dataBytes));
            for (int from = 0; from < children; from += perMulti) {
                znodes.multi(IntStream.range(from, Math.min(children, from + perMulti))
                        .<Change>mapToObj(n ->
                                new Change.Create(child(path, n), new byte[dataBytes], PERSISTENT, Acl.OPEN_UNSAFE, 0))
                        .toList());
            }
        }

        /** Returns the number of requests that the server has received, once it has all that the shell has sent. */
        private long sentRequests() {
            Client.await(shell.client().sync("/"));
            return server.requests();
        }

        /**
         * Counts the steps of an action that were preceded by new requests, which is how often the action refilled its
         * pipeline. The action reports each step to the given callback.
         */
        int refills(Consumer<Runnable> action) {
            long before = sentRequests();
            long[] last = {sentRequests()};
            long ownRequests = last[0] - before;
            int[] refills = {0};
            action.accept(() -> {
                long sent = sentRequests();
                refills[0] += sent - last[0] > ownRequests ? 1 : 0;
                last[0] = sent;
            });
            return refills[0];
        }

        /** Returns the exit code and the output. */
        String run(String line) {
            output.reset();
            return shell.execute(Arguments.split(line)) + " " + output.toString(UTF_8);
        }

        String export(String path) throws IOException {
            Path file = home.resolve("export" + path.replace('/', '-'));
            assertTrue(run("cp " + path + " file:" + file).startsWith("0 "), output::toString);
            return Files.readString(file);
        }

        long requests(Runnable action) throws IOException {
            long before = server.requests();
            action.run();
            return server.requests() - before;
        }

        @Override
        public void close() {
            shell.close();
            client.close();
            server.close();
        }
    }

    private List<String> results(Map<String, String> settings) throws IOException {
        try (Fixture fixture = new Fixture(settings)) {
            List<String> results = new ArrayList<>();
            for (String line : List.of(
                    "tree -s /",
                    "tree -s -d 1 /",
                    "tree -d 2 /",
                    "find /",
                    "find -e /",
                    "find --larger 7 /",
                    "find /none",
                    "du -d 3 /",
                    "grep value /",
                    "ls -R /wide",
                    "ls -R /",
                    "cp /mixed /copy",
                    "mirror /wide/d0 /wide/d1",
                    "diff /mixed /copy",
                    "diff /mixed /partly/open",
                    "diff /partly /copy",
                    "deleteall /partly",
                    "deleteall /wide/d2",
                    "find /")) {
                results.add(line + ": " + fixture.run(line));
            }
            results.addAll(List.of(fixture.export("/wide"), fixture.export("/mixed"), fixture.export("/copy")));
            assertNull(fixture.znodes.get("/copy/null").bytes());
            assertEquals(0, fixture.znodes.get("/copy/empty").bytes().length);
            assertTrue(
                    fixture.run("find /").contains("Insufficient permission : /partly/leaf"), fixture.output::toString);
            return results;
        }
    }

    @Test
    void commandsGiveTheSameResultsOnEveryServer() throws IOException {
        List<String> expected = results(WITHOUT_PLUGIN);
        for (Map<String, String> settings : List.of(WITH_PLUGIN, SMALL_RESPONSES, FEW_OPERATIONS)) {
            assertEquals(expected, results(settings), settings::toString);
        }
    }

    @Test
    void leavesNeedNoRequestsOfTheirOwn() throws IOException {
        int znodes = 1 + DIRECTORIES * (1 + LEAVES);
        try (Fixture with = new Fixture(WITH_PLUGIN);
                Fixture without = new Fixture(WITHOUT_PLUGIN)) {
            for (String line : List.of("tree /wide", "find /wide", "du /wide", "ls -R /wide", "grep value /wide")) {
                assertTrue(without.requests(() -> without.run(line)) >= znodes, line);
                long requests = with.requests(() -> with.run(line));
                assertTrue(requests < 30, line + ": " + requests);
            }
            // Each ACL takes a request.
            String copy = "cp /wide file:" + with.home.resolve("copy");
            assertTrue(with.requests(() -> with.run(copy)) < znodes + 30);
        }
    }

    @Test
    void childrenWithoutStatsAreReadInBatches() throws IOException {
        try (Fixture fixture = new Fixture(WITHOUT_PLUGIN)) {
            fixture.createDirectory("/flat", 250, 10);
            for (SubtreeWalk.Content content : SubtreeWalk.Content.values()) {
                int refills = fixture.refills(step -> SubtreeWalk.over(fixture.shell.client(), "/flat", content)
                        .forEachRemaining(_ -> step.run()));
                assertBatched(refills, content.toString());
            }
            // The server has not shown that it supports multiRead, so each child takes a getACL and a getData.
            long requests = fixture.requests(() -> fixture.run("cp /flat file:" + fixture.home.resolve("copy")));
            assertTrue(requests >= 500 && requests < 530, "requests: " + requests);
        }
    }

    @Test
    void directoryTooWideForAListWithStatsTakesOneRequestPerChild() throws IOException {
        int children = 100_001;
        try (Fixture fixture = new Fixture(WITH_PLUGIN)) {
            fixture.createDirectory("/flat", children, 10);
            long requests = fixture.requests(() -> {
                SubtreeWalk walk = SubtreeWalk.over(fixture.client, "/flat", SubtreeWalk.Content.DATA_AND_ACL);
                assertEquals(children, walk.next().names().size());
                for (int n = 0; n < 5_000; n++) {
                    SubtreeWalk.Node node = walk.next();
                    assertEquals(child("/flat", n), node.path());
                    assertArrayEquals(new byte[10], node.data());
                    assertEquals(Acl.OPEN_UNSAFE, node.acl());
                }
            });
            assertTrue(requests < 5_100, "requests: " + requests);
        }
    }

    @Test
    void largeValuesLimitThePrefetch() throws IOException {
        try (Fixture fixture = new Fixture(WITHOUT_PLUGIN)) {
            fixture.createDirectory("/flat", 24, 1_000_000);
            SubtreeWalk walk = SubtreeWalk.over(fixture.shell.client(), "/flat", SubtreeWalk.Content.DATA);
            walk.next();
            // Eight values fit into one prefetch.
            int refills = fixture.refills(step -> walk.forEachRemaining(_ -> step.run()));
            assertTrue(refills >= 3, "refills: " + refills);
        }
    }

    @Test
    void aChildThatChangesAfterItsStatWasReadIsReadAgain() throws IOException {
        List<Acl> readOnly = List.of(new Acl(Permissions.READ, Id.ANYONE));
        for (Map<String, String> settings : List.of(WITH_PLUGIN, WITHOUT_PLUGIN)) {
            try (Fixture fixture = new Fixture(settings)) {
                BlockingClient znodes = fixture.znodes;
                fixture.createDirectory("/flat", 450, 0);
                // An unreadable child prevents a list with stats.
                znodes.create("/flat/unreadable", null, PERSISTENT, UNREADABLE, 0);
                SubtreeWalk walk = SubtreeWalk.over(fixture.client, "/flat", SubtreeWalk.Content.DATA_AND_ACL);
                walk.next();
                walk.next();
                Client.await(fixture.client.setAccessList(child("/flat", 400), readOnly, -1));
                znodes.delete(child("/flat", 401), -1);
                znodes.create(child("/flat", 401), null, PERSISTENT, readOnly, 0);
                znodes.delete(child("/flat", 402), -1);
                znodes.create(child("/flat", 403) + "/new", null, PERSISTENT);
                Map<String, SubtreeWalk.Node> nodes = new TreeMap<>();
                walk.forEachRemaining(node -> nodes.put(node.path(), node));
                assertEquals(
                        List.of(child("/flat", 400), child("/flat", 401)),
                        nodes.values().stream()
                                .filter(node -> node.acl().equals(readOnly))
                                .map(SubtreeWalk.Node::path)
                                .toList());
                assertFalse(nodes.containsKey(child("/flat", 402)));
                assertTrue(nodes.containsKey(child("/flat", 403) + "/new"));
                assertEquals(
                        List.of("/flat/unreadable"),
                        nodes.values().stream()
                                .filter(node -> node.error() != null)
                                .map(SubtreeWalk.Node::path)
                                .toList());
            }
        }
    }

    @Test
    void recursiveAclChangesAreSentInBatches() throws IOException {
        try (Fixture fixture = new Fixture(WITH_PLUGIN)) {
            fixture.createDirectory("/flat", 250, 0);
            int refills = fixture.refills(step -> {
                fixture.onOutput = text -> {
                    if (text.startsWith("cZxid")) {
                        step.run();
                    }
                };
                assertTrue(fixture.run("setAcl -s -R /flat world:anyone:ra").startsWith("0 "));
            });
            assertBatched(refills, "setAcl -R");
            assertEquals(251, changedAcls(fixture, "/flat"));
        }
    }

    @Test
    void recursiveAclChangeStopsAfterTheBatchThatFails() throws IOException {
        try (Fixture fixture = new Fixture(WITH_PLUGIN)) {
            fixture.createDirectory("/flat", 250, 0);
            fixture.run("setAcl " + child("/flat", 5) + " world:anyone:r");
            assertEquals(
                    "1 Insufficient permission : " + child("/flat", 5),
                    fixture.run("setAcl -R /flat world:anyone:ra").strip());
            assertEquals(1 + 200, changedAcls(fixture, "/flat"));

            fixture.run("setAcl /wide world:anyone:r");
            assertEquals(
                    "1 Insufficient permission : /wide",
                    fixture.run("setAcl -R /wide world:anyone:ra").strip());
            assertEquals(1, changedAcls(fixture, "/wide"));

            assertEquals(
                    "1 Insufficient permission : /partly/leaf",
                    fixture.run("setAcl -R /partly world:anyone:ra").strip());
        }
    }

    /** Expects the top and two batches of children. The limit leaves room for the client's pings. */
    private static void assertBatched(int refills, String what) {
        assertTrue(refills >= 3 && refills < 15, what + ": " + refills);
    }

    private static int changedAcls(Fixture fixture, String top) {
        int changed = 0;
        for (SubtreeWalk walk = SubtreeWalk.over(fixture.client, top, SubtreeWalk.Content.NONE); walk.hasNext(); ) {
            Stat stat = walk.next().stat();
            changed += stat != null && stat.aversion() > 0 ? 1 : 0;
        }
        return changed;
    }

    private static String child(String parent, int index) {
        return "%s/n%06d".formatted(parent, index);
    }

    @Test
    void statsFromAListEqualThoseOfSingleReads() throws IOException {
        try (Fixture fixture = new Fixture(WITH_PLUGIN);
                Client root = Client.connect(ClientOptions.of(fixture.server.connectString()))) {
            // The server maintains the data of a quota's usage znode.
            String quota = "/zookeeper/quota/team/mixed/zookeeper_";
            root.blocking().createWithParents(quota + "limits", "count=1000,bytes=-1".getBytes(UTF_8), PERSISTENT);
            root.blocking().create(quota + "stats", "count=0,bytes=0".getBytes(UTF_8), PERSISTENT);
            fixture.znodes.create("/mixed/counted", new byte[10_000], PERSISTENT);
            for (String top : List.of("/team/mixed", "/zookeeper")) {
                SubtreeWalk walk = SubtreeWalk.over(root, top, SubtreeWalk.Content.NONE);
                walk.forEachRemaining(
                        node -> assertEquals(root.blocking().get(node.path()).stat(), node.stat(), node.path()));
            }
        }
    }

    @Test
    void aLeafThatChangesAfterItWasListedIsReadAgain() throws IOException {
        try (Fixture fixture = new Fixture(WITH_PLUGIN)) {
            SubtreeWalk walk = SubtreeWalk.over(fixture.client, "/partly/open", SubtreeWalk.Content.DATA);
            fixture.znodes.delete("/partly/open/a", -1);
            fixture.znodes.create("/partly/open/b/new", null, PERSISTENT);
            List<String> paths = new ArrayList<>();
            walk.forEachRemaining(node -> paths.add(node.readable().path()));
            assertEquals(List.of("/partly/open", "/partly/open/b", "/partly/open/b/new"), paths);
        }
    }

    @Test
    void childrenWithDataEqualsSingleReadsOnEveryServer() throws IOException {
        for (Map<String, String> settings : List.of(WITH_PLUGIN, WITHOUT_PLUGIN, SMALL_RESPONSES)) {
            try (Fixture fixture = new Fixture(settings)) {
                BlockingClient znodes = fixture.znodes;
                for (String path : List.of("/wide/d0", "/mixed", "/mixed/null", "/partly")) {
                    ChildData listed = znodes.childrenWithData(path);
                    Set<String> unreadable = path.equals("/partly") ? Set.of("leaf", "parent") : Set.of();
                    Map<String, String> expected = new TreeMap<>();
                    znodes.children(path).stream()
                            .filter(name -> !unreadable.contains(name))
                            .forEach(name -> expected.put(name, text(znodes.get(path + "/" + name))));
                    Map<String, String> actual = new TreeMap<>();
                    listed.children()
                            .forEach((name, data) -> actual.put(name, data.stat() + Arrays.toString(data.bytes())));
                    assertEquals(expected, actual);
                    assertEquals(unreadable, listed.unreadable());
                    assertEquals(znodes.get(path).stat(), listed.stat());
                }
                assertEquals(ErrorCode.NO_NODE, error(znodes, "/none"));
                assertEquals(ErrorCode.NO_AUTH, error(znodes, "/partly/parent"));
                long requests = fixture.requests(() -> znodes.childrenWithData("/wide/d0"));
                assertTrue(settings.isEmpty() ? requests < 5 : requests > LEAVES, settings + ": " + requests);
            }
        }
    }

    @Test
    void userZnodeIsNotMistakenForTheFeatureFlags() {
        try (LocalServer server = new LocalServer(directory, WITHOUT_PLUGIN);
                Client client = Client.connect(ClientOptions.of(server.connectString()))) {
            client.blocking().createWithParents("/keeper/feature_flags", new byte[] {-1, -1}, PERSISTENT);
            assertFalse(Client.await(client.tryChildrenWithStats("/")).isPresent());
            assertEquals(
                    Set.of("feature_flags"),
                    client.blocking().childrenWithData("/keeper").children().keySet());
        }
    }

    private static String text(Data data) {
        return data.stat() + Arrays.toString(data.bytes() == null ? new byte[0] : data.bytes());
    }

    private static ErrorCode error(BlockingClient znodes, String path) {
        return assertThrows(ClientException.class, () -> znodes.childrenWithData(path))
                .code();
    }
}
