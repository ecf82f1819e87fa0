package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sequences of command lines, and their output. */
class CommandSequencesTest {
    private static final Settings NO_TERMINAL = new Settings(false, "vi", null, "");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private LocalServer server;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private int run(String... lines) throws IOException {
        InputStream in = new ByteArrayInputStream(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        return Main.run(
                List.of("-server", server.connectString()), Map.of(), NO_TERMINAL, in, printer(out), printer(err));
    }

    private int runWithArguments(List<String> arguments, Settings settings) throws IOException {
        return Main.run(arguments, Map.of(), settings, InputStream.nullInputStream(), printer(out), printer(err));
    }

    private void assertStderr(String... expected) {
        assertEquals(List.of(expected), lines(err));
    }

    private static PrintStream printer(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    private static List<String> lines(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aRefusedWriteNamesItsCauseAndIsNotUncertain(@TempDir Path directory) throws IOException {
        server.close();
        server = new LocalServer(directory, Map.of("limits.dataBytes", "1"));
        run("create /a x");
        assertStderr(
                "KeeperErrorCode = APIError for /a",
                "API_ERROR: /a: the server refused the write because of its data limit, or a lack of"
                        + " disk space or memory.");
    }

    @Test
    void anInvalidLineEndsNeitherTheShellNorItsSession() throws IOException {
        int exitCode = run(
                "create -e /here x",
                "setquota -n 5 /",
                "listquota /",
                "set /here x -v 99999999999",
                "connect localhost:port",
                "getEphemerals");
        assertEquals(0, exitCode);
        assertStderr(
                "Created /here",
                "Path must not end with / character",
                "Path must not end with / character",
                "-v needs a smaller number than 99999999999",
                "localhost:port: port is not a valid port");
        assertTrue(lines(out).contains("[/here]"), out.toString(StandardCharsets.UTF_8));
    }

    private List<String> outputAfterConnect() {
        return lines(out).stream()
                .dropWhile(line -> !line.startsWith("WatchedEvent"))
                .skip(1)
                .filter(line -> !line.startsWith("Welcome"))
                .toList();
    }

    @Test
    void valuesAreStoredWholeAndTheLastLineIsTheLastResult() throws IOException {
        run("create /a", "set /a -- 100", "get /a", "set /a -- -s", "get /a", "set /a \"{\\\"k\\\": 1}\"", "get /a");
        assertEquals(List.of("100", "-s", "{\"k\": 1}"), outputAfterConnect());
    }

    @Test
    void ambiguousLinesChangeNothing() throws IOException {
        run("create /a old");
        for (String line : List.of(
                "set /a two words",
                "set /a port 8080",
                "set /a \"open quote",
                "set /a \"{\"k\": 1}\"",
                "set /a 'it's'",
                "delete /a b",
                "deleteall /a b",
                "setAcl /a world:anyone:r ip:127.0.0.1:w",
                "create /a/b x world:anyone:r more")) {
            assertEquals(Main.EXIT_FAILED, run(line), line);
        }
        out.reset();
        assertEquals(0, run("get /a", "ls /a", "set /a new 0", "get /a"));
        assertEquals(List.of("old", "[]", "new"), outputAfterConnect());
    }

    @Test
    void anEmptyNameInAScriptDoesNotSelectTheParent() throws IOException {
        run("create -p /app/a");
        Settings terminal = new Settings(true, "vi", null, "");
        for (String path : List.of("", "/app/", "/app//a")) {
            List<String> arguments = List.of("-server", server.connectString(), "deleteall", path);
            assertEquals(Main.EXIT_FAILED, runWithArguments(arguments, terminal), path);
            assertEquals(Main.EXIT_FAILED, run("cd /app", "deleteall '" + path + "'"), path);
        }
        assertEquals(0, run("cd /app", "cd /", "get app/a"));
    }

    @Test
    void missingChrootIsNamedAndCreatedWithParents() throws IOException {
        assertEquals(
                0,
                run("connect " + server.connectString() + "/x/y", "ls /a", "create -p /a/b 1", "get /a/c", "get /a/b"));
        assertStderr(
                "Node does not exist: /a",
                "The chroot /x/y does not exist. To create it, run: create -p /",
                "Created /a/b",
                "Node does not exist: /a/c");
    }

    @Test
    void helpOptionPrintsTheUsageWithoutConnecting() throws IOException {
        List<String> arguments = List.of("-server", server.connectString(), "--help");
        assertEquals(0, runWithArguments(arguments, NO_TERMINAL));
        assertTrue(lines(out).get(0).startsWith("Usage: "), lines(out).get(0));
    }

    @Test
    void onlyAnInterruptedWriteWarnsOfAChange() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Shell shell = new Shell(
                        ClientOptions.of("any"),
                        NO_TERMINAL,
                        InputStream.nullInputStream(),
                        printer(out),
                        printer(err))) {
            shell.connect("127.0.0.1:" + silent.getLocalPort());
            for (String line : List.of("ls /", "tree /", "set /a x")) {
                Thread.currentThread().interrupt();
                assertEquals(Main.EXIT_FAILED, shell.executeLine(line));
                assertTrue(Thread.interrupted());
            }
        }
        assertStderr("Interrupted.", "Interrupted.", "Interrupted.", ErrorMessages.MAY_HAVE_HAPPENED);
    }

    /** Otherwise the data would be stored without its non-ASCII characters. */
    @Test
    void aCommandWithUndecodableCharactersIsRefused() throws IOException {
        List<String> arguments = List.of("-server", server.connectString(), "create", "/a", "gr\uFFFD\uFFFDe");

        assertEquals(Main.EXIT_FAILED, runWithArguments(arguments, NO_TERMINAL));
        assertTrue(lines(err).get(0).contains("LC_ALL"), err.toString(StandardCharsets.UTF_8));
        assertEquals(Main.EXIT_FAILED, run("create /a gr\uFFFDe"));
        assertEquals(Main.EXIT_FAILED, run("get /a"));
    }

    /** The order and the watches match those of Apache ZooKeeper's command line. */
    @Test
    void aTreeIsListedWithAllChildrenOfAZnodeTogether() throws IOException {
        run(
                "create /t",
                "create /t/b",
                "create /t/a",
                "create /t/a/x",
                "create /t/b/y",
                "ls -R -w /t",
                "delete /t/b/y");
        List<String> printed = lines(out);
        int first = printed.indexOf("/t");
        assertEquals(List.of("/t", "/t/a", "/t/b", "/t/a/x", "/t/b/y"), printed.subList(first, first + 5));
        assertTrue(printed.stream().anyMatch(line -> line.contains("type:NodeChildrenChanged path:/t/b ")));
    }

    @Test
    void secondArgumentAfterAPathSetsAWatch() throws IOException {
        run("create /old x", "get /old true", "set /old y");
        assertEquals(
                "'get path [watch]' has been deprecated. Please use 'get [-s] [-w] path' instead.",
                lines(err).get(1));
        assertTrue(lines(out).stream().anyMatch(line -> line.contains("type:NodeDataChanged path:/old ")));
    }

    @Test
    void aChangeIsPrintedOnceForAllItsWatches() throws IOException {
        run("create /once x", "get -w /once", "stat -w /once", "addWatch /once", "set /once y");
        assertEquals(
                1,
                lines(out).stream()
                        .filter(line -> line.contains("type:NodeDataChanged path:/once "))
                        .count());
    }

    /** Otherwise a script would wait forever for events that no server sends. */
    @Test
    void watchingEndsWithTheSession() throws Exception {
        CountDownLatch watching = new CountDownLatch(1);
        PrintStream printer = new PrintStream(err, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                super.println(line);
                watching.countDown();
            }
        };
        ClientOptions options = ClientOptions.of(server.connectString());
        try (Shell shell = new Shell(options, NO_TERMINAL, InputStream.nullInputStream(), printer(out), printer)) {
            shell.connect(options.servers());
            FutureTask<Integer> command = new FutureTask<>(() -> shell.execute(List.of("watch", "/")));
            new Thread(command).start();
            watching.await();
            // The server closes the session of a client that uses an unknown scheme.
            var unused = shell.client().authenticate("nonsense", new byte[0]);
            assertEquals(Main.EXIT_FAILED, command.get());
        }
    }

    @Test
    void aTrailingIdeographicSpaceIsData() throws IOException {
        run("create /a x\u3000\r", "get /a");
        assertTrue(lines(out).contains("x\u3000"), lines(out)::toString);
    }

    @Test
    void anAclMayEndWithAComma() throws IOException {
        assertEquals(0, run("create /a x ip:127.0.0.1:cdrwa,world:anyone:r,"));
    }

    @Test
    void aMistypedCommandAtATerminalGetsOneLine() throws IOException {
        List<String> arguments = List.of("-server", server.connectString(), "lss");
        Settings terminal = new Settings(true, "vi", null, "");
        assertEquals(Main.EXIT_UNKNOWN_COMMAND, runWithArguments(arguments, terminal));
        assertStderr("Command not found: lss. Run help to list the commands.");
    }

    @Test
    void aQuotaIsProtectedLikeTheQuotaDirectory() throws IOException {
        String restrictQuotas = "setAcl /zookeeper/quota auth::cdrw,world:anyone:r";
        assertEquals(0, run("addauth digest ann:secret", "create /a", restrictQuotas, "setquota -n 5 /a"));
        assertEquals(Main.EXIT_FAILED, run("setquota -n 500 /a"));
        assertEquals(Main.EXIT_FAILED, run("delete /zookeeper/quota/a/zookeeper_limits"));
        assertEquals(0, run("addauth digest ann:secret", "delquota /a"));
    }
}
