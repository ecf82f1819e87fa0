package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.client.ClientOptions;
import io.zookit.model.CreateMode;
import java.io.File;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares zkCli.sh with Apache ZooKeeper's command line on every documented command and nearly every option. Each runs
 * on its own server, so that even the zxids are equal.
 */
class CommandLineIT {
    /** The required minimum number of steps. */
    private static final int STEPS_MIN = 91;

    /** Placeholders for values that differ between runs. */
    private static final Map<String, String> MASKS = Map.of(
            "127\\.0\\.0\\.1:[0-9]+", "SERVER",
            "^([cm]time) = .*", "$1 = TIME",
            "^ZooKeeper CLI version: .*", "ZooKeeper CLI version");

    @TempDir
    Path directory = Path.of("");

    private record Output(List<String> answers, List<String> events) {}

    @Test
    void theSameSessionGivesTheSameOutputOnThisServer() throws Exception {
        try (Member one = startOurs("one");
                Member other = startOurs("other")) {
            assertSame(play(apaches(one.connectString())), play(ours(other.connectString())));
        }
    }

    @Test
    void theSameSessionGivesTheSameOutputOnApachesServer() throws Exception {
        try (ApacheProcess one = ApacheProcess.start(directory.resolve("one"));
                ApacheProcess other = ApacheProcess.start(directory.resolve("other"))) {
            assertSame(play(apaches(one.connectString())), play(ours(other.connectString())));
        }
    }

    private Member startOurs(String name) throws Exception {
        return Member.standalone(Distribution.built(), directory.resolve(name), "extendedTypesEnabled=true");
    }

    private static void assertSame(Output apaches, Output ours) {
        assertEquals(String.join("\n", apaches.answers()), String.join("\n", ours.answers()));
        assertEquals(String.join("\n", apaches.events()), String.join("\n", ours.events()));
    }

    /**
     * Another thread prints the events, so they are compared separately. That thread also delivers the response to
     * {@code sync}, so the session sends one before it disables the printing of events.
     */
    private Output play(List<String> command) throws Exception {
        try (Running commandLine = Running.start(directory, Map.of(), command)) {
            commandLine.writeInput(session(command.get(command.size() - 1)));
            assertEquals(0, commandLine.exitCode(), commandLine.text());
            List<String> answers = new ArrayList<>();
            List<String> events = new ArrayList<>();
            for (String line : commandLine.text().lines().toList()) {
                String masked = line;
                for (Map.Entry<String, String> mask : MASKS.entrySet()) {
                    masked = masked.replaceAll(mask.getKey(), mask.getValue());
                }
                if (masked.startsWith("WatchedEvent")) {
                    events.add(masked);
                } else if (isAnswer(masked)) {
                    answers.add(masked);
                }
            }
            return new Output(answers, events);
        }
    }

    private static boolean isAnswer(String line) {
        return !line.isBlank()
                && !line.startsWith("JLine support")
                && !line.startsWith("WATCHER::")
                && !line.startsWith("SLF4J");
    }

    private static String session(String server) throws Exception {
        try (InputStream lines = CommandLineIT.class.getResourceAsStream("command-line-session.txt")) {
            String text = new String(lines.readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(text.lines().count() >= STEPS_MIN, "the session has become shorter");
            return text.replace("SERVER", server);
        }
    }

    @Test
    void oneCommandHasTheExitCodeOfApachesCommandLine() throws Exception {
        try (Member server = startOurs("server")) {
            for (String line : List.of("create /NAME x", "get /NAME", "get /missing", "get", "nonsense")) {
                Running apaches = run(apaches(server.connectString()), words(line.replace("NAME", "apaches")));
                Running ours = run(ours(server.connectString()), words(line.replace("NAME", "ours")));
                assertEquals(apaches.exitCode(), ours.exitCode(), () -> line + ":\n" + ours.text());
            }
        }
    }

    private static List<String> words(String line) {
        return Arrays.asList(line.split(" "));
    }

    /**
     * cron starts commands without a locale, and a login may select one that is not installed. The shell generates the
     * non-ASCII characters, because this process may be unable to encode them.
     */
    @Test
    void nonAsciiTextIsPreservedInAnyLocale() throws Exception {
        byte[] word = "gr\u00f6\u00dfe".getBytes(StandardCharsets.UTF_8);
        Path bin = Distribution.built().directory().resolve("bin");
        try (Member server = startOurs("server");
                io.zookit.client.Client client =
                        io.zookit.client.Client.connect(ClientOptions.of(server.connectString()))) {
            client.blocking().create("/a", null, CreateMode.PERSISTENT);
            for (Map<String, String> locale :
                    List.of(Map.<String, String>of(), Map.of("LC_ALL", "C"), Map.of("LANG", "xx_XX.UTF-8"))) {
                String line =
                        "word=$(printf 'gr\\303\\266\\303\\237e') && \"$0/zkCli.sh\" -server \"$1\" set /a \"$word\""
                                + " && echo dataDir=data > \"$word\" && \"$0/zkTool.sh\" check-config \"$word\"";
                List<String> command = List.of("sh", "-c", line, bin.toString(), server.connectString());
                try (Running run = Running.start(directory, locale, command)) {
                    assertEquals(0, run.exitCode(), run.text());
                }
                assertArrayEquals(word, client.blocking().get("/a").bytes(), locale.toString());
                client.blocking().set("/a", null, -1);
            }
        }
    }

    @Test
    void dataRoundTripsUnchanged() throws Exception {
        byte[] bytes = new byte[256];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) i;
        }
        Path in = Files.write(directory.resolve("in"), bytes);
        Path out = directory.resolve("out");
        try (Member server = startOurs("server")) {
            List<String> zkCli = ours(server.connectString());
            assertEquals(
                    0,
                    run(zkCli, List.of("create", "-i", in.toString(), "/binary"))
                            .exitCode());
            assertEquals(
                    0,
                    run(zkCli, List.of("get", "-o", out.toString(), "/binary")).exitCode());
            assertEquals(-1, Files.mismatch(in, out));

            try (Running piped =
                    Running.start(directory, Map.of(), with(zkCli, List.of("set", "/binary", "-i", "-")))) {
                piped.writeInput("from a pipe\n");
                assertEquals(0, piped.exitCode(), piped.text());
            }
            assertEquals(
                    "from a pipe\n",
                    run(zkCli, List.of("get", "-o", "-", "/binary")).text() + "\n");
            String json = run(zkCli, List.of("get", "--json", "/binary")).text();
            assertTrue(json.startsWith("{\"path\":\"/binary\",\"data\":\"from a pipe\\n\",\"stat\":{"), json);
            assertFalse(json.contains("Connecting"), json);
        }
    }

    @Test
    void subtreesAreShownSearchedComparedAndCopied() throws Exception {
        try (Member server = startOurs("server");
                ApacheProcess other = ApacheProcess.start(directory.resolve("other"))) {
            List<String> zkCli = ours(server.connectString());
            try (Running prepared = Running.start(directory, Map.of(), zkCli)) {
                prepared.writeInput(
                        "create /app\ncreate /app/db host=one\ncreate /app/db/pool size=5\ncreate /app/web port=80\n"
                                + "create -e /app/gone\nquit\n");
                assertEquals(0, prepared.exitCode(), prepared.text());
            }
            assertPrints(0, zkCli, "tree /app", "/app", "├─ db", "│  └─ pool", "└─ web");
            assertPrints(0, zkCli, "find -n p*l /app", "/app/db/pool");
            assertPrints(0, zkCli, "grep o.e /app", "/app/db: host=one");
            assertPrints(1, zkCli, "grep nothing /app");
            assertPrints(0, zkCli, "du -d 0 /app", "          21 bytes         4 znodes  /app");
            String elsewhere = other.connectString() + "/copy";
            assertPrints(1, zkCli, "diff /app " + elsewhere, "+ /", "+ /db", "+ /db/pool", "+ /web");
            assertPrints(0, zkCli, "cp /app " + elsewhere, "4 created, 0 changed, 0 deleted");
            assertPrints(0, zkCli, "diff /app " + elsewhere);
            assertPrints(0, zkCli, "cp /app file:saved", "4 znodes written");
            assertPrints(0, zkCli, "deleteall /app/db");
            assertPrints(0, zkCli, "set /app/web port=81");
            assertPrints(1, zkCli, "diff file:saved /app", "+ /db", "+ /db/pool", "~ /web");
            assertPrints(0, zkCli, "mirror /app " + elsewhere, "0 created, 1 changed, 2 deleted");
            assertPrints(0, zkCli, "mirror file:saved /app", "2 created, 1 changed, 0 deleted");
            assertPrints(0, zkCli, "diff file:saved /app");
        }
    }

    private void assertPrints(int exitCode, List<String> zkCli, String line, String... expected) throws Exception {
        Running run = run(zkCli, words(line));
        String answers = String.join(
                "\n",
                run.text()
                        .lines()
                        .filter(each ->
                                isAnswer(each) && !each.startsWith("WatchedEvent") && !each.startsWith("Connecting to"))
                        .toList());
        assertEquals(String.join("\n", expected), answers);
        assertEquals(exitCode, run.exitCode(), line);
    }

    private Running run(List<String> zkCli, List<String> words) throws Exception {
        try (Running run = Running.start(directory, Map.of(), with(zkCli, words))) {
            run.exitCode();
            return run;
        }
    }

    private static List<String> with(List<String> zkCli, List<String> words) {
        List<String> command = new ArrayList<>(zkCli);
        command.addAll(words);
        return command;
    }

    private static List<String> ours(String servers) {
        return List.of(Distribution.built().directory().resolve("bin/zkCli.sh").toString(), "-server", servers);
    }

    private static List<String> apaches(String servers) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                withoutJline(),
                "org.apache.zookeeper.ZooKeeperMain",
                "-server",
                servers);
    }

    /** Apache's command line uses JLine if it is present, and then prints prompts even without a terminal. */
    private static String withoutJline() {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).getFileName().toString().startsWith("jline"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
