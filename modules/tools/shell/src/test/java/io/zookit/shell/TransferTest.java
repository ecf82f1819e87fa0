package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code cp} and {@code mirror}. */
@Tag("slow")
class TransferTest {
    @TempDir
    Path directory = Path.of("");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private LocalServer server;
    private Shell shell;
    private Client client;
    private BlockingClient znodes;
    private Path file;

    @BeforeEach
    void start() {
        file = directory.resolve("export.txt");
        server = new LocalServer(directory.resolve("data"));
        ClientOptions options = ClientOptions.of(server.connectString());
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        shell = new Shell(options, new Settings(false, "true", null, ""), InputStream.nullInputStream(), out, out);
        shell.connect(options.servers());
        client = Client.connect(options);
        znodes = client.blocking();
    }

    @AfterEach
    void stop() {
        client.close();
        shell.close();
        server.close();
    }

    private void run(String... lines) {
        for (String line : lines) {
            assertEquals(Main.EXIT_DONE, shell.execute(Arguments.split(line)), () -> line + ": " + printed());
        }
    }

    private void assertFails(String line, String message) {
        output.reset();
        assertEquals(Main.EXIT_FAILED, shell.execute(Arguments.split(line)), line);
        assertTrue(printed().contains(message), () -> line + ": " + printed());
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private int counter(String path) {
        return SequenceNumbers.counter(znodes.get(path).stat());
    }

    @Test
    void countersAreCopiedAndEndAboveEveryChild() {
        run("create /from", "create /from/drained", "create /from/named", "create /from/named/item-0123456789");
        run("create -s /from/drained/item-", "delete /from/drained/item-0000000000");
        run("cp /from /copy", "mirror /from /mirror", "cp /from file:" + file, "cp file:" + file + " /imported");
        for (String top : List.of("/copy", "/mirror", "/imported")) {
            assertEquals(1, counter(top + "/drained"), top);
            assertEquals(123_456_790, counter(top + "/named"), top);
            run("diff /from " + top);
        }

        run("create -s /from/drained/item-", "delete /from/drained/item-0000000001", "mirror /from /mirror");
        assertEquals(2, counter("/mirror/drained"));

        run("create /single", "cp /from/named/item-0123456789 /single/item-0000000009");
        assertEquals(10, counter("/single"));
    }

    @Test
    void withoutAdminPermissionCountersAreCountedUpOrReported() {
        run("create /from x world:anyone:cdrw", "create /from/item-0000000450", "cp /from /near");
        assertEquals(451, counter("/near"));

        run("create /from/item-0500000000");
        assertFails("cp /from /far", "/far (2 instead of 500000001)");
        run("diff /from /far");
    }

    @Test
    void anOverlappingTargetIsRefusedHoweverItIsAddressed() {
        run("create /app", "create /app/other", "create /app/v2", "create /app/v2/key");
        String address = server.connectString();
        String list = address + "," + address;
        for (String command : List.of("mirror ", "cp -f ")) {
            assertFails(command + "/app/v2 /app", "overlap");
            assertFails(command + "/app/v2 " + list + "/app", "overlap");
            assertFails(command + address + "/app /app/v2/new", "overlap");
            assertFails(command + address + "/ " + list + "/app", "overlap");
        }
        shell.connect(address + "/app/v2");
        assertFails("mirror / " + address + "/app", "overlap");
        assertFails("mirror " + address + "/app /", "overlap");
        run("cp /key " + address + "/key");
        shell.connect(address + "/app/missing");
        assertFails("cp " + address + "/app /", "overlap");

        assertEquals(
                List.of("other", "v2"),
                znodes.children("/app").stream().sorted().toList());
        assertEquals(List.of("key"), znodes.children("/app/v2"));
    }

    @Test
    void theSamePathOnAnotherEnsembleIsAccepted() {
        run("create /app", "create /app/key");
        try (LocalServer other = new LocalServer(directory.resolve("other"))) {
            String address = other.connectString();
            // Both roots have changed last in the same zxid afterwards, so only a write can tell them apart.
            run("mirror /app " + address + "/app", "mirror / " + address + "/", "diff / " + address + "/");
        }
    }

    @Test
    void twoMissingFilesAreNotEqual() {
        assertFails("diff file:" + file + " file:" + file, "does not exist");
    }

    @Test
    void quotaUsageIsRecountedInsteadOfCopied() {
        run("create /app", "setquota -n 10 /app", "cp /zookeeper/quota file:" + file, "create /app/a 123");
        run("cp -f file:" + file + " /zookeeper/quota");
        assertArrayEquals(
                "count=2,bytes=3".getBytes(StandardCharsets.UTF_8),
                znodes.get("/zookeeper/quota/app/zookeeper_stats").bytes());
    }

    @Test
    void aclIdsAndPathsSurviveAnExportThatOnlyItsOwnerCanRead() throws IOException {
        String id = "a\\u0041\\\r\n/forged\t-\t0\t" + (char) 0x2028 + (char) 0x1b + ":hash";
        List<Acl> acl = List.of(Acl.OPEN_UNSAFE.get(0), new Acl(Permissions.READ, new Id("digest", id)));
        znodes.create("/from", null, CreateMode.PERSISTENT);
        znodes.create("/from/back\\slash", null, CreateMode.PERSISTENT, acl, 0);
        run("cp /from file:" + file, "cp file:" + file + " /to");

        assertEquals(3, Files.readAllLines(file).size());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(List.of("back\\slash"), znodes.children("/to"));
        assertEquals(acl, Client.await(client.accessList("/to/back\\slash")).entries());
    }

    @Test
    void anExportCannotWriteOutsideTheTarget() throws IOException {
        run("create /to-prod");
        Files.writeString(file, "# znodes 1\n\t-\tworld:anyone:cdrwa\n-prod/planted\t-\tworld:anyone:cdrwa\n");
        assertFails("cp file:" + file + " /to", "line 3 has an invalid path");
        assertEquals(List.of(), znodes.children("/to-prod"));
    }

    /** The file was written by the last release that used format 1. */
    @Test
    void anExportInFormat1IsImportedWithSafeCounters() throws IOException {
        try (InputStream old = TransferTest.class.getResourceAsStream("format-1.txt")) {
            Files.copy(old, file);
        }
        run("cp file:" + file + " /app", "diff file:" + file + " /app");
        assertEquals(
                new Id("digest", "DOMAIN\\user:aGFzaA=="),
                Client.await(client.accessList("/app/secured")).entries().get(1).id());
        assertEquals(2, counter("/app/queue"));
        assertEquals(8, counter("/app/copied"));
    }

    @Test
    void mirrorDeletesNestedZnodesChildrenFirst() {
        run("create /from", "create /to", "create /to/a", "create /to/a/b", "create /to/a/b/c", "create /to/a/bc");
        run("create /to/ab", "mirror /from /to");
        assertEquals(List.of(), znodes.children("/to"));
    }

    private void create(String path, String data) {
        znodes.create(path, data.getBytes(StandardCharsets.UTF_8), CreateMode.PERSISTENT);
    }

    @Test
    void aDryRunListsEachChangeWithItsDiffAndWritesNothing() {
        run("create /from", "create /from/acl x world:anyone:r", "create /from/empty ''", "create /from/same s");
        run("create /to", "create /to/acl x", "create /to/empty", "create /to/same s", "create /to/old gone");
        create("/from/binary", "\0a");
        create("/to/binary", "\0");
        create("/from/db", "host=db1\nport=5433");
        create("/to/db", "host=db1\nport=5432");
        create("/from/new", "hello");
        String expected = """
                ~ /acl
                    ACL -world:anyone:cdrwa
                    ACL +world:anyone:r
                ~ /binary
                    binary data: 1 -> 2 bytes
                ~ /db
                    @@ -1,2 +1,2 @@
                     host=db1
                    -port=5432
                    +port=5433
                ~ /empty
                    data: null -> ""
                + /new
                    ACL +world:anyone:cdrwa
                    @@ -0,0 +1,1 @@
                    +hello
                - /old
                    ACL -world:anyone:cdrwa
                    @@ -1,1 +0,0 @@
                    -gone
                1 created, 4 changed, 1 deleted
                """;
        run("cp /from file:" + file);
        for (String line : List.of("mirror -n /from /to", "mirror --dry-run file:" + file + " /to")) {
            output.reset();
            run(line);
            assertEquals(expected.lines().toList(), printed().lines().toList());
        }

        output.reset();
        run("mirror -n --no-acl --json /from /to");
        assertTrue(
                printed()
                        .contains(
                                "{\"difference\":\"create\",\"path\":\"/new\",\"diff\":[\"@@ -0,0 +1,1 @@\",\"+hello\"]}"),
                this::printed);
        assertTrue(printed().contains("1 created, 3 changed, 1 deleted"), this::printed);
    }

    @Test
    void aDryRunKeepsPathsAndValuesFromForgingLines() {
        run("create /from", "create /to");
        create("/from/a" + (char) 0x202e, (char) 0x1b + "[2J\r- /forged\n- /other");
        output.reset();
        run("mirror -n --no-acl /from /to");
        assertEquals(
                List.of(
                        "+ /a\\u202e",
                        "    @@ -0,0 +1,2 @@",
                        "    +\\u001b[2J\\u000d- /forged",
                        "    +- /other",
                        "1 created, 0 changed, 0 deleted"),
                printed().lines().toList());
    }

    @Test
    void mirrorNamesTheEphemeralChildThatPreventsADeletion() {
        run("create /from", "create /to", "create /to/a", "create /to/a/b", "create /to/a/c", "create /to/a-1");
        for (String path : List.of("/to/a/b/one", "/to/a/z", "/to/lock")) {
            znodes.create(path, null, CreateMode.EPHEMERAL);
        }
        String session = ", of session 0x"
                + Long.toHexString(znodes.get("/to/lock").stat().ephemeralOwner()) + ".";
        for (String line : List.of("mirror -n /from /to", "mirror /from /to")) {
            assertFails(line, "Cannot delete");
            assertEquals(
                    List.of(
                            "Cannot delete /to/a while it has the ephemeral child /to/a/z" + session,
                            "Cannot delete /to/a/b while it has the ephemeral child /to/a/b/one" + session),
                    printed()
                            .lines()
                            .filter(each -> each.contains("ephemeral") || each.contains("same time"))
                            .toList());
        }
        assertTrue(printed().contains("Incomplete: 0 created, 0 changed, 2 deleted"), this::printed);
        assertEquals(
                List.of("a", "lock"), znodes.children("/to").stream().sorted().toList());

        znodes.delete("/to/a/z", Client.ANY_VERSION);
        assertFails("mirror /from /to", "Cannot delete /to/a/b while");
        assertFalse(printed().contains("same time"), this::printed);
    }

    @Test
    void anEphemeralZnodeInTheWayIsNotReportedAsAConcurrentChange() {
        run("create /from", "create /from/lock", "create /from/lock/a", "create /to", "create -e /to/lock");
        assertBothFail("/from /to", "or as an ephemeral znode, and was left alone: /to/lock");
    }

    /** Requires the same message from a dry run and a real run, and that the dry run leaves all stats as they are. */
    private void assertBothFail(String operands, String message) {
        Map<String, Stat> before = stats();
        assertFails("mirror -n " + operands, message);
        assertEquals(before, stats());
        assertFails("mirror " + operands, message);
    }

    private Map<String, Stat> stats() {
        Map<String, Stat> stats = new TreeMap<>();
        SubtreeWalk.over(client, "/", SubtreeWalk.Content.NONE)
                .forEachRemaining(node -> stats.put(node.path(), node.stat()));
        return stats;
    }

    @Test
    void aDryRunFailsWhereARealRunDoes() {
        run("create /from", "create /from/a new", "create /readable", "create /readable/a old world:anyone:r");
        run("create /full", "create /full/a new", "create /full/b", "setAcl /full world:anyone:r");
        run("create /empty null world:anyone:r");
        assertBothFail("--no-acl /from /readable", "Insufficient permission : /readable/a");
        assertBothFail("--no-acl /from /full", "Insufficient permission : /full/b");
        assertBothFail("--no-acl /from /empty", "2 znodes cannot be read or written");
        assertBothFail("/from /missing/to", "Node does not exist: /missing/to");
        assertBothFail("/from /from/a", "overlap on the same ensemble");
    }

    /** The queues take several batches. Their creation alone brings the counters of {@code /} and {@code /full} to their values. */
    @Test
    void aDryRunListsTheCountersThatARealRunRaises() {
        run("create /from", "create /from/drained", "create /from/full", "create /from/named");
        run("create -s /from/drained/item-", "delete /from/drained/item-0000000000", "create /from/named/n0000000041");
        for (int batch = 0; batch < 3; batch++) {
            znodes.multi(Collections.nCopies(
                    500, new Change.Create("/from/full/", null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN_UNSAFE, 0)));
        }
        assertListsCounters(Map.of("/drained", "0 -> 1", "/named", "1 -> 42"));
        assertEquals(
                List.of(3, 1, 1500, 42),
                Stream.of("", "/drained", "/full", "/named")
                        .map(name -> counter("/to" + name))
                        .toList());
        assertListsCounters(Map.of());

        run("create -s /from/drained/item-", "create -s /from/drained/item-", "delete /from/drained/item-0000000002");
        assertListsCounters(Map.of("/drained", "2 -> 3"));
        assertEquals(3, counter("/to/drained"));

        output.reset();
        run("mirror -n --no-acl --json /from/drained /to/full/0000002000");
        assertTrue(
                printed()
                        .contains(
                                "{\"difference\":\"counter\",\"path\":\"/..\",\"diff\":[\"sequence counter: 1501 -> 2001\"]}"),
                this::printed);
    }

    /** Checks the counters in a dry run, and then makes the real run. */
    private void assertListsCounters(Map<String, String> expected) {
        Map<String, Stat> before = stats();
        output.reset();
        run("mirror -n /from /to");
        assertEquals(
                expected,
                Pattern.compile("\\^ (\\S+)\\s+sequence counter: (.*)")
                        .matcher(printed())
                        .results()
                        .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2))));
        assertEquals(before, stats());
        run("mirror /from /to");
    }

    @Test
    void aDryRunNeedsNoReadPermissionAboveItsTarget() {
        run("create /from", "create /from/a", "create /tenants null world:anyone:cda");
        run("mirror -n /from /tenants/new");
        assertTrue(printed().contains("+ /a"), this::printed);
    }

    @Test
    void aDryRunAcceptsAMissingChroot() {
        run("create /from", "create /from/a", "cp /from file:" + file);
        shell.connect(server.connectString() + "/new");
        run("mirror -n file:" + file + " /");
        assertFalse(znodes.stat("/new", null).isPresent());
        run("mirror file:" + file + " /");
        assertEquals(List.of("a"), znodes.children("/new"));
    }

    @Test
    void anExportThatAnEditorHasSavedIsImported() throws IOException {
        run("create /from top", "create /from/empty ''", "create '/from/space '", "cp /from file:" + file);
        String edited = (char) 0xfeff + Files.readString(file).replace("\n", " \t \r\n") + "\r\n  \r\n";
        Files.writeString(file, edited);

        run("cp file:" + file + " /to", "diff /from /to");

        Files.writeString(file, edited + "/z\r\n");
        assertFails("cp file:" + file + " /other", "line 7 is not a record");
    }

    @Test
    void aDeniedZnodeIsReportedAndTheOthersAreCopied() {
        run(
                "create /from",
                "create /from/a new",
                "create /from/b",
                "create /to",
                "create /to/a old world:anyone:r",
                "create /to/extra");

        assertFails("mirror /from /to", "Insufficient permission : /to/a");

        assertTrue(printed().contains("Incomplete: 1 created, 0 changed, 0 deleted"), this::printed);
        run("stat /to/b", "stat /to/extra");
    }
}
