package io.zookit.shell;

import static io.zookit.model.CreateMode.PERSISTENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that list a znode in pages. Without ClickHouse Keeper's operations, a few pages of children suffice for that. */
@Tag("slow")
class WideZnodeTest {
    private static final int CHILDREN = 10_000;
    private static final int ZNODES = 1 + CHILDREN + 1;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();
    private final LocalServer server;
    private final Shell shell;
    private final BlockingClient znodes;

    WideZnodeTest(@TempDir Path directory) {
        server = new LocalServer(
                directory, Map.of("plugin.storage", "files", "forceSync", "no", "protocol.keeper.enabled", "false"));
        PrintStream out = new PrintStream(output, true, UTF_8);
        shell = new Shell(
                ClientOptions.of(server.connectString()),
                new Settings(false, "true", null, "", new PrintStream(progress, true, UTF_8)),
                InputStream.nullInputStream(),
                out,
                out);
        shell.printEvents(false);
        shell.connect(server.connectString());
        znodes = shell.client().blocking();
        znodes.create("/queue", null, PERSISTENT);
        for (int from = 0; from < CHILDREN; from += 500) {
            znodes.multi(IntStream.range(from, from + 500)
                    .<Change>mapToObj(n -> new Change.Create(child(n), new byte[2], PERSISTENT, Acl.OPEN_UNSAFE, 0))
                    .toList());
        }
        znodes.create(child(7) + "/below", new byte[5], PERSISTENT);
    }

    @AfterEach
    void close() {
        shell.close();
        server.close();
    }

    private static String child(int number) {
        return "/queue/" + "n".repeat(40) + number;
    }

    private String run(String line) {
        output.reset();
        return shell.execute(Arguments.split(line)) + " "
                + output.toString(UTF_8).strip();
    }

    private int children() {
        return znodes.stat("/queue", null).orElseThrow().numChildren();
    }

    @Test
    void duCountsAndDeleteallRemovesEveryZnode() {
        assertEquals("0 20005 bytes     10002 znodes  /queue", run("du -d 0 /queue"));
        assertEquals("", progress.toString(UTF_8));
        assertEquals("0 ", run("deleteall /queue -b 100"));
        assertFalse(znodes.stat("/queue", null).isPresent());
        String shown = progress.toString(UTF_8);
        assertTrue(shown.contains("\rListed 10") && shown.contains("\rDeleted 0 of 10"), shown);
        assertTrue(shown.endsWith(" \r"), "the line is erased");
    }

    @Test
    void duOmitsTheSmallestSubtreesIfItsHeapIsShort() {
        DiskUsageCommand du = new DiskUsageCommand();
        du.path = "/queue";
        du.heapBytesMax = 10_000;
        String message =
                assertThrows(CommandException.class, () -> du.run(shell)).getMessage();

        List<String> lines = output.toString(UTF_8).lines().map(String::strip).toList();
        assertEquals("7 bytes         2 znodes  " + child(7), lines.getFirst());
        assertEquals("20005 bytes     10002 znodes  /queue", lines.getLast());
        assertTrue(lines.size() < 100, lines::toString);
        assertTrue(message.startsWith("The list omits " + (1 + CHILDREN - lines.size()) + " small subtrees"), message);
    }

    @Test
    void deleteallStopsAtAnUnreadableZnodeAndSparesWhatItHasNotCounted() {
        znodes.create("/queue/secret", null, PERSISTENT, List.of(new Acl(Permissions.CREATE, Id.ANYONE)), 0);
        assertEquals("1 Insufficient permission : /queue/secret", run("deleteall /queue"));
        assertEquals(CHILDREN + 1, children());

        znodes.delete("/queue/secret", -1);
        shell.onConfirmation(
                _ -> !znodes.create("/queue/late", null, PERSISTENT).isEmpty());
        assertEquals("1 Node not empty: /queue", run("deleteall /queue"));
        assertEquals(List.of("late"), znodes.children("/queue"));
    }

    /** ZooKeeper's file format does not store the salt, so the restarted server refuses the cursor. */
    @Test
    void aListingStartsAgainAfterItsCursorIsRefused() {
        List<List<String>> attempts = new ArrayList<>();
        SubtreeWalk.unordered(shell, "/queue", walk -> {
            attempts.add(new ArrayList<>());
            if (attempts.size() == 1) {
                server.set("clientPort", server.port()).stop();
                server.start().awaitServing();
            }
            walk.forEachRemaining(node -> attempts.getLast().add(node.readable().path()));
        });
        assertEquals(2, attempts.size());
        assertEquals(ZNODES, attempts.getLast().size());
        assertEquals(ZNODES, Set.copyOf(attempts.getLast()).size());
    }
}
