package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.OrderedWriter;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.SlowDisk;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.Znodes;
import io.zookit.ports.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** History, undelete and point-in-time recovery against running servers. */
class HistoryIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final String ADMIN = "digest " + Znodes.USER;

    @TempDir
    Path directory = Path.of("");

    private String tool(int exitCode, Object... arguments) throws InterruptedException {
        return script("zkTool.sh", exitCode, arguments);
    }

    private String script(String name, int exitCode, Object... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(DISTRIBUTION.directory().resolve("bin").resolve(name).toString());
        Arrays.stream(arguments).map(Object::toString).forEach(command::add);
        try (Running tool = Running.start(directory, Map.of("ZK_AUTH", "digest:" + Znodes.USER), command)) {
            assertEquals(exitCode, tool.exitCode(), tool.text());
            return tool.text();
        }
    }

    private static List<ACL> ownerAcl() throws Exception {
        return Arrays.asList(new ACL(31, new Id("digest", DigestAuthenticationProvider.generateDigest(Znodes.USER))));
    }

    /** Creates /app with 100 znodes in each group, of all types, with ACLs, versions and counters that are ahead of the children. */
    private static void fill(ZooKeeper client, int groups) throws Exception {
        Random random = new Random(1);
        List<ACL> shared = new ArrayList<>(ownerAcl());
        shared.add(new ACL(1 | 8, Ids.ANYONE_ID_UNSAFE));
        client.create("/app", Client.bytes("top"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create("/app/large", new byte[1_048_400], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int group = 0; group < groups; group++) {
            String parent = "/app/" + group;
            List<Op> ops = new ArrayList<>();
            ops.add(Op.create(parent, null, shared, group % 3 == 0 ? CreateMode.CONTAINER : CreateMode.PERSISTENT));
            for (int i = 0; i < 98; i++) {
                byte[] data = new byte[random.nextInt(50)];
                random.nextBytes(data);
                ops.add(Op.create(
                        parent + "/job-",
                        data,
                        i % 2 == 0 ? shared : Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_SEQUENTIAL));
            }
            ops.add(Op.create(parent + "/ttl", null, shared, CreateMode.PERSISTENT_WITH_TTL, 3_600_000L + group));
            for (int i = 0; i < group % 4; i++) {
                ops.add(Op.create(parent + "/gone", null, shared, CreateMode.PERSISTENT));
                ops.add(Op.delete(parent + "/gone", -1));
                ops.add(Op.setData(parent, Client.bytes("v" + i), -1));
            }
            client.multi(ops);
        }
        client.setData("/app", Client.bytes("top, changed"), -1);
    }

    /** Returns data, ACL, stored type and sequence counter of every znode of /app, and optionally its data version. */
    private static Map<String, String> describe(ZooKeeper client, boolean withVersions) throws Exception {
        client.sync("/");
        Map<String, String> znodes = new TreeMap<>();
        List<String> level = List.of("/app");
        while (!level.isEmpty()) {
            List<String> next = new ArrayList<>();
            for (int start = 0; start < level.size(); start += 100) {
                List<String> paths = level.subList(start, Math.min(level.size(), start + 100));
                List<CompletableFuture<Object>> acls = new ArrayList<>();
                for (String path : paths) {
                    CompletableFuture<Object> acl = new CompletableFuture<>();
                    client.getACL(path, null, (code, same, context, list, stat) -> acl.complete(list), null);
                    acls.add(acl);
                }
                List<OpResult> results = client.multi(paths.stream()
                        .map(path -> Op.getData("/zookeeper/.ext/raw" + path))
                        .toList());
                for (int i = 0; i < paths.size(); i++) {
                    String path = paths.get(i);
                    OpResult.GetDataResult result = (OpResult.GetDataResult) results.get(i);
                    Stat stat = result.getStat();
                    znodes.put(
                            path,
                            "data " + Arrays.hashCode(result.getData()) + " acl "
                                    + acls.get(i).get() + " type "
                                    + stat.getEphemeralOwner() + " counter "
                                    + (stat.getCversion() + stat.getNumChildren()) / 2
                                    + (withVersions && stat.getDataLength() < 1_000
                                            ? " version " + stat.getVersion()
                                            : ""));
                    if (stat.getNumChildren() > 0) {
                        client.getChildren(path, false).forEach(name -> next.add(path + "/" + name));
                    }
                }
            }
            level = next;
        }
        return znodes;
    }

    private static void assertSameZnodes(Map<String, String> expected, Map<String, String> actual) {
        expected.forEach((path, znode) -> assertEquals(znode, actual.get(path), path));
        assertEquals(expected.size(), actual.size());
    }

    /** Starts transactions that each create a child of a new znode, numbered from 0, and store that number in the znode. */
    private static OrderedWriter startLoad(ZooKeeper client, String top) throws Exception {
        client.create(top, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        OrderedWriter.Sequence transactions = (number, callback) -> {
            int child = Math.toIntExact(number - 1);
            byte[] data = Client.bytes(Integer.toString(child));
            List<Op> ops = List.of(
                    Op.create(top + "/" + child, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.setData(top, data, child));
            client.multi(ops, (code, path, context, results) -> callback.accept(code), null);
        };
        return OrderedWriter.start(transactions, 0, 1);
    }

    private static void assertLoadIsIntact(ZooKeeper reader, String top, long transactions) throws Exception {
        reader.sync("/");
        Stat stat = new Stat();
        assertEquals("" + (transactions - 1), Client.text(reader.getData(top, false, stat)));
        assertEquals(transactions, stat.getNumChildren());
        assertEquals(transactions, stat.getCversion(), "nothing was deleted or created twice");
        assertEquals(transactions, stat.getVersion());
    }

    @Test
    void tenThousandZnodesAreUndeletedUnderLoad() throws Exception {
        try (Ensemble ensemble =
                        Ensemble.ofOurs(directory, 3).with("snapCount=3000").startAll();
                Client client = ensemble.client();
                Client other = ensemble.client()) {
            OrderedWriter load = startLoad(other.zk(), "/application");
            Znodes.authenticate(client.zk());
            fill(client.zk(), 100);
            Map<String, String> before = describe(client.zk(), true);
            assertEquals(10_002, before.size());
            Member follower = ensemble.awaitFollower();
            script("zkCli.sh", 0, "-server", follower.connectString(), "deleteall", "/app", "-b", "20");
            client.zk().sync("/");
            assertNull(client.zk().exists("/app", false));

            String plan = tool(1, "undelete", "/app", "--data", follower.configuration());
            assertTrue(plan.contains("10002 znodes to create") && plan.contains("Nothing was changed"), plan);
            assertNull(client.zk().exists("/app", false));
            long writes = load.lastAcknowledged();
            String done = tool(0, "undelete", "/app", "--data", follower.configuration(), "--yes");
            assertTrue(done.contains("10002 znodes created"), done);
            assertTrue(load.lastAcknowledged() > writes, "clients wrote meanwhile");
            assertSameZnodes(before, describe(client.zk(), true));
            assertLoadIsIntact(client.zk(), "/application", load.finish());
        }
    }

    @Test
    void recoverRevertsOneSubtreeOfTheFilesStorage() throws Exception {
        Path home = directory.resolve("server");
        try (Member server =
                        Member.standalone(DISTRIBUTION, home, "extendedTypesEnabled=true", "plugin.storage=files");
                Client client = Client.connect(server)) {
            ZooKeeper zk = client.zk();
            Znodes.authenticate(zk);
            fill(zk, 3);
            Map<String, String> before = describe(zk, false);
            String at = "0x" + Long.toHexString(zk.exists("/app", false).getMzxid());
            zk.setData("/app/1/job-0000000001", Client.bytes("bad"), -1);
            zk.setACL("/app/1/job-0000000003", ownerAcl(), -1);
            ZKUtil.deleteRecursive(zk, "/app/0");
            for (String path : List.of("/other", "/app/1/ttl/new", "/app/1/ttl/new/below", "/app/1/ttl/locks")) {
                zk.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            zk.create("/app/1/ttl/locks/held", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            Path data = home.resolve("zoo.cfg");
            String done = tool(
                    0, "recover", "/app", "--at", at, "--data", data, "--delete-newer", "--counter-margin=0", "-y");
            assertTrue(done.contains("100 znodes created, 2 updated, 2 deleted"), done);
            assertNotNull(zk.exists("/other", false));
            assertEquals(0, zk.exists("/app/2/ttl", false).getVersion(), "equal znodes are not written");
            Map<String, String> after = describe(zk, false);
            assertNotNull(after.remove("/app/1/ttl/locks/held"));
            assertNotNull(after.remove("/app/1/ttl/locks"));
            // Counters never go back.
            for (String parent : List.of("/app", "/app/1/ttl")) {
                before.remove(parent);
                after.remove(parent);
            }
            assertSameZnodes(before, after);
        }
    }

    @Test
    void aCopyOfApachesDirectoryIsExportedAsOfAZxid() throws Exception {
        Path copy = directory.resolve("copy");
        long zxid;
        int children;
        try (ApacheProcess apache =
                        ApacheProcess.start(directory.resolve("apache"), "snapCount=100", "preAllocSize=64");
                Client client = Client.connect(apache.connectString())) {
            OrderedWriter load = startLoad(client.zk(), "/load");
            Waiting.until(() -> load.lastAcknowledged() > 300, () -> "writes");
            Stat stat = client.zk().exists("/load", false);
            zxid = stat.getMzxid();
            children = stat.getNumChildren();
            Waiting.until(() -> load.lastAcknowledged() > children + 200, () -> "more writes");
            load.finish();
            ZKUtil.deleteRecursive(client.zk(), "/load");
        }
        try (var files = Files.walk(directory.resolve("apache"))) {
            Distribution.copy(
                    files.filter(file -> file.endsWith("version-2")).findFirst().orElseThrow(),
                    Files.createDirectory(copy).resolve("version-2"));
        }
        tool(0, "export", "/load", "load.zkb", "--at", zxid, "--data", copy);
        assertTrue(Distribution.list(copy.resolve("history-index")).size() > 1);
        String last = tool(0, "history", "/load/7", "--data", copy.resolve("version-2"));
        assertTrue(last.contains("delete /load/7") && last.contains("2 changes"), last);
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("to"));
                Client client = Client.connect(server)) {
            tool(0, "restore", "load.zkb", "--server", server.connectString());
            Stat stat = new Stat();
            assertEquals("" + (children - 1), Client.text(client.zk().getData("/load", false, stat)));
            assertEquals(children, stat.getNumChildren());
        }
    }

    private static String http(int status, int port, String method, String route, String authorization)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/history/" + route))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        HttpResponse<String> response = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(status, response.statusCode(), response.body());
        return response.body();
    }

    @Test
    void theAdminPortServesHistoryToTheSuperuserOnly() throws Exception {
        int port = Ports.free();
        try (Member server = Member.standalone(
                        DISTRIBUTION,
                        directory,
                        "extendedTypesEnabled=true",
                        "admin.serverPort=" + port,
                        "DigestAuthenticationProvider.superDigest="
                                + DigestAuthenticationProvider.generateDigest(Znodes.USER));
                Client client = Client.connect(server)) {
            ZooKeeper zk = client.zk();
            Znodes.authenticate(zk);
            zk.setACL("/", ownerAcl(), -1);
            fill(zk, 4);
            Map<String, String> before = describe(zk, true);
            long zxid = zk.exists("/app", false).getMzxid();
            ZKUtil.deleteRecursive(zk, "/app");
            for (String route : List.of(
                    "range", "deletions?path=/", "changes?path=/app", "znodes?path=/app", "undelete?path=/app")) {
                String method = route.startsWith("undelete") ? "POST" : "GET";
                http(401, port, method, route, "");
                http(403, port, method, route, "digest someone:else");
            }
            http(405, port, "GET", "undelete?path=/app&dryRun=false", ADMIN);
            http(400, port, "GET", "changes?path=/app&limit=0", ADMIN);
            http(404, port, "GET", "znodes?path=/app", ADMIN);
            assertTrue(http(200, port, "GET", "znodes?path=/app/1&at=" + zxid, ADMIN)
                    .contains("\"djA=\""));
            String newest = http(200, port, "GET", "changes?path=/app&limit=2", ADMIN);
            assertTrue(newest.matches("(?s).*\"more\" : true.*\"delete\".*\"-top\", \"\\+top, changed\".*"), newest);

            assertTrue(http(200, port, "POST", "undelete?path=/app", ADMIN).contains("\"created\" : 402"));
            assertNull(zk.exists("/app", false));
            http(404, port, "POST", "undelete?path=/app&dryRun=false&deletion=" + zxid, ADMIN);
            // An application has recreated a part of its tree.
            zk.create("/app", Client.bytes("recreated"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String done = http(200, port, "POST", "undelete?path=/app&dryRun=false", ADMIN);
            assertTrue(done.contains("\"created\" : 401") && done.contains("1 znode exists again"), done);
            assertEquals("recreated", Client.text(zk.getData("/app", false, null)));
            Map<String, String> after = describe(zk, true);
            before.remove("/app");
            after.remove("/app");
            assertSameZnodes(before, after);
        }
    }

    @Test
    void aStalledMemberRefusesToUndeleteAndADrainedOneWorks() throws Exception {
        assumeTrue(SlowDisk.isAvailable(), SlowDisk.MISSING);
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with("DigestAuthenticationProvider.superDigest="
                        + DigestAuthenticationProvider.generateDigest(Znodes.USER))) {
            SlowDisk disk = SlowDisk.install(directory, ensemble.members());
            ensemble.start(1);
            ensemble.start(2);
            ensemble.awaitAll();
            int port = Ports.free();
            ensemble.start(3, "admin.enableServer=true", "admin.serverPort=" + port);
            ensemble.awaitAll();
            Member member = ensemble.member(3);
            try (Client client = ensemble.clientWithout(member)) {
                ZooKeeper zk = client.zk();
                zk.delete(zk.create("/app", Client.bytes("older"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT), -1);
                tool(0, "undelete", "/app", "--data", member.configuration(), "--dry-run");
                disk.setSyncMillis(member, SlowDisk.STALLED_MILLIS);
                zk.create("/stalls-the-log", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                // The log may already have stalled in the sync of an earlier transaction.
                Waiting.until(
                        () -> member.text().contains("(log) has waited") || member.stores("/stalls-the-log"),
                        member::text);
                zk.delete(zk.create("/app", Client.bytes("newer"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT), -1);

                http(503, port, "POST", "undelete?path=/app&dryRun=false", ADMIN);
                String refused = tool(
                        1,
                        "undelete",
                        "/app",
                        "--data",
                        member.configuration(),
                        "--server",
                        ensemble.connectString(),
                        "--yes");
                assertTrue(refused.contains("lacks newer changes"), refused);
                assertNull(zk.exists("/app", false));

                disk.setSyncMillis(member, SlowDisk.NORMAL_MILLIS);
                Waiting.until(
                        () -> ToolRun.tool(directory, Map.of(), "status", "--server", ensemble.connectString())
                                        .exitCode()
                                == 0,
                        ensemble::text);
                tool(0, "drain", "--server", ensemble.connectString(), 3);
                assertTrue(http(200, port, "POST", "undelete?path=/app", ADMIN).contains("\"complete\" : true"));
                tool(0, "undelete", "/app", "--data", member.configuration(), "--yes");
                zk.sync("/");
                assertEquals("newer", Client.text(zk.getData("/app", false, null)));
            }
        }
    }
}
