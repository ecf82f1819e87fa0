package io.zookit.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The initial znodes of an ensemble in which clients have already written. */
@Tag("slow")
class InitializeCommandTest {
    private static final String OPEN = "world:anyone:cdrwa";
    private static final String READ = "world:anyone:r";
    private static final String OTHER_HOST = "ip:192.0.2.1:cdrwa";

    @TempDir
    Path directory = Path.of("");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private LocalServer server;
    private Shell shell;
    private BlockingClient znodes;

    @BeforeEach
    void start() {
        server = new LocalServer(directory.resolve("data"));
        ClientOptions options = ClientOptions.of(server.connectString());
        PrintStream out = new PrintStream(output, true, UTF_8);
        shell = new Shell(options, new Settings(false, "true", null, ""), InputStream.nullInputStream(), out, out);
        shell.connect(options.servers());
        znodes = shell.client().blocking();
    }

    @AfterEach
    void stop() {
        shell.close();
        server.close();
    }

    private static String znode(String path, String data, String acl) {
        return "{\"path\":\"%s\",\"data\":\"%s\",\"acl\":[\"%s\"]}\n".formatted(path, data, acl);
    }

    private int initialize(String... records) throws IOException {
        Path file = Files.writeString(
                directory.resolve("znodes.jsonl"), String.join("", records) + "{\"zookit\":\"end of export\"}\n");
        output.reset();
        return shell.execute(List.of("initialize", "file:" + file, "/", "0"));
    }

    private void run(String... lines) {
        for (String line : lines) {
            assertEquals(Main.EXIT_DONE, shell.executeLine(line), this::text);
        }
    }

    private String text() {
        return output.toString(UTF_8);
    }

    @Test
    void aChrootThatAClientHasCreatedGetsItsAclAndValue() throws IOException {
        run("create /queue", "create /same first " + READ);
        int exitCode = initialize(
                znode("/", "root", READ),
                znode("/queue", "first", READ),
                znode("/queue/child", "", OPEN),
                znode("/same", "first", READ),
                znode("/unreadable", "", OTHER_HOST));
        assertEquals(Main.EXIT_DONE, exitCode, this::text);
        assertTrue(text().contains("Applied the initial znodes"), this::text);
        for (String path : List.of("/", "/queue")) {
            assertEquals(Acl.READ_UNSAFE, znodes.accessList(path).entries(), path);
        }
        assertArrayEquals("first".getBytes(UTF_8), znodes.get("/queue").bytes());
        assertArrayEquals("root".getBytes(UTF_8), znodes.get("/").bytes());
        assertEquals(List.of("child"), znodes.children("/queue"));
    }

    @Test
    void whatAClientHasSetStaysAndIsNamed() throws IOException {
        run(
                "create /app",
                "create /app/acl x world:anyone:ra",
                "create /app/hidden x " + OTHER_HOST,
                "create /app/reopened",
                "setAcl /app/reopened " + OPEN,
                "create /app/value mine");
        znodes.create("/app/ephemeral", null, CreateMode.EPHEMERAL);
        String records = Stream.of("acl", "ephemeral", "hidden", "new", "reopened", "value")
                .map(name -> znode("/app/" + name, "x", READ))
                .collect(Collectors.joining());
        String parents = znode("/", "", OPEN) + znode("/app", "", OPEN);

        assertEquals(InitializeCommand.EXIT_DIFFERENT, initialize(parents, records), this::text);
        assertEquals(
                List.of(
                        "/app/acl has another ACL",
                        "/app/ephemeral is an ephemeral znode of a client",
                        "/app/hidden existed already, and this user lacks the permission to compare it",
                        "/app/reopened has another ACL",
                        "/app/value has another value"),
                text().lines().filter(line -> line.startsWith("/")).toList());
        assertArrayEquals("mine".getBytes(UTF_8), znodes.get("/app/value").bytes());
        assertEquals(Acl.READ_UNSAFE, znodes.accessList("/app/value").entries());

        assertEquals(Main.EXIT_DONE, initialize(parents, records), this::text);
        assertTrue(text().contains("skipping"), this::text);
    }

    @Test
    void theZnodesOfAMemberThatIsStillWritingAreNoDifference() throws IOException {
        String records = znode("/", "", OPEN)
                + znode("/app", "", OPEN)
                + znode("/app/hidden", "x", OTHER_HOST)
                + znode("/app/later", "", OPEN);
        run("create -e " + InitializeCommand.LOCK, "create /app", "create /app/hidden x " + OTHER_HOST);
        assertEquals(Main.EXIT_FAILED, initialize(records), this::text);
        assertTrue(text().contains("Another member is applying them"), this::text);
        assertEquals(List.of("hidden"), znodes.children("/app"));

        run("create /zookeeper/initial-znodes", "delete " + InitializeCommand.LOCK);
        assertEquals(Main.EXIT_DONE, initialize(records), this::text);
        assertTrue(text().contains("skipping"), this::text);
    }

    @Test
    void theOpenRootOfAFileDoesNotContradictAClosedRoot() throws IOException {
        run("setAcl / world:anyone:cr");
        assertEquals(Main.EXIT_DONE, initialize(znode("/", "", OPEN), znode("/kafka", "", OPEN)), this::text);
    }
}
