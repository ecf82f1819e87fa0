package io.zookit.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ZnodePath;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits, reorders and truncates exports at random. Each command must give the result that the file describes, or change nothing and name a line. */
@Tag("slow")
class EditedExportsTest {
    private static final int SEEDS = 300;
    private static final List<String> NAMES = List.of("db", "db-old", "db!", "a b", "ä", "Z", "#", "zookit");
    private static final List<byte[]> VALUES =
            Arrays.asList(null, new byte[0], new byte[] {0, -1}, "a=\"ü\"\r\n".getBytes(UTF_8));
    private static final String OPEN = "\"world:anyone:cdrwa\"";

    /** A line of the file. {@code content} is what a znode's line describes; other lines have an empty path. */
    private record Line(String text, String path, String content) {
        boolean isClosing() {
            return text.startsWith("{\"zookit\"");
        }
    }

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

    @Test
    void aCommandAppliesTheFileOrChangesNothing() throws IOException {
        int applied = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                applied += check(new Random(seed * 0x9e3779b97f4a7c15L), "/seed-" + seed) ? 1 : 0;
            } catch (AssertionError failure) {
                throw new AssertionError("seed " + seed + ": " + output.toString(UTF_8), failure);
            }
        }
        assertTrue(applied > SEEDS / 4 && applied < SEEDS * 3 / 4, "applied: " + applied);
    }

    /** Returns whether the file was accepted. */
    private boolean check(Random random, String top) throws IOException {
        createTree(random, top, 0);
        Map<String, String> before = tree(top);
        Path file = directory.resolve("export.jsonl");
        assertEquals(Main.EXIT_DONE, shell.execute(List.of("cp", top, "file:" + file)));
        List<Line> lines = new ArrayList<>();
        for (String text : Files.readAllLines(file)) {
            String path = text.startsWith("{\"path\"") ? text.split("\"", -1)[3] : "";
            lines.add(new Line(text, path, before.getOrDefault(path, "")));
        }
        Set<String> exported = paths(lines);
        boolean edited = false;
        for (int i = random.nextInt(4); i > 0; i--) {
            edit(random, lines);
            edited = true;
        }
        reorder(random, lines);
        Set<String> intended = paths(lines);
        boolean cut = write(random, lines, file);

        List<Line> records = lines.stream()
                .filter(line -> line.isClosing() || !line.path().isEmpty())
                .toList();
        boolean closedLast =
                !records.isEmpty() && records.get(records.size() - 1).isClosing();
        Map<String, String> described = new TreeMap<>();
        records.stream().filter(line -> !line.isClosing()).forEach(line -> described.put(line.path(), line.content()));
        boolean valid = described.size() == records.size() - 1
                && described.containsKey("/")
                && described.keySet().stream()
                        .allMatch(path -> path.equals("/") || described.containsKey(ZnodePath.parent(path)))
                && !described.containsValue("mistyped");

        List<String> command =
                new ArrayList<>(pick(random, List.of(List.of("mirror"), List.of("cp", "-f"), List.of("diff"))));
        command.addAll(List.of("file:" + file, top));
        output.reset();
        int exitCode = shell.execute(command);
        if (Pattern.compile("export.jsonl: line \\d+ ")
                .matcher(output.toString(UTF_8))
                .find()) {
            assertEquals(Main.EXIT_FAILED, exitCode);
            assertEquals(before, tree(top));
            assertFalse(valid && !cut && (closedLast || !edited), "a complete and valid file was refused");
            return false;
        }
        assertTrue(valid, "an invalid file was accepted");
        // A cut is invisible only directly after the closing record, or if it spares all exported znodes.
        assertTrue(closedLast
                || described.keySet().equals(intended)
                || described.keySet().containsAll(exported));
        assertResult(command.get(0), exitCode, before, described, tree(top));
        return true;
    }

    private void assertResult(
            String command,
            int exitCode,
            Map<String, String> before,
            Map<String, String> described,
            Map<String, String> after) {
        Map<String, String> merged = new TreeMap<>(before);
        merged.putAll(described);
        if (!command.equals("diff")) {
            assertEquals(Main.EXIT_DONE, exitCode);
            assertEquals(command.equals("mirror") ? described : merged, after);
            return;
        }
        Set<String> differences = new TreeSet<>();
        merged.forEach((path, content) -> {
            if (!described.containsKey(path)) {
                differences.add("- " + path);
            } else if (!content.equals(before.get(path))) {
                differences.add((before.containsKey(path) ? "~ " : "+ ") + path);
            }
        });
        assertEquals(differences, output.toString(UTF_8).lines().collect(Collectors.toSet()));
        assertEquals(differences.isEmpty() ? Main.EXIT_DONE : Main.EXIT_FAILED, exitCode);
        assertEquals(before, after);
    }

    private static void edit(Random random, List<Line> lines) {
        int at = random.nextInt(lines.size());
        Line line = lines.get(at);
        String path = line.path().isEmpty() ? "/" : line.path();
        switch (random.nextInt(line.path().isEmpty() ? 3 : 10)) {
            case 0 -> lines.add(at, new Line(pick(random, List.of("", "  ", "# note")), "", ""));
            case 1 -> lines.add(at, znode(random, ZnodePath.child(path, "new" + random.nextInt(100))));
            case 2 -> lines.add(random.nextInt(lines.size() + 1), znode(random, ZnodePath.child(path, "zz")));
            case 3, 4, 5 -> lines.set(at, znode(random, path));
            case 6, 7 ->
                lines.removeIf(each -> each.path().equals(path) || each.path().startsWith(path + "/"));
            case 8 -> lines.remove(at);
            default -> lines.set(at, new Line(line.text().replace("\"acl\"", "\"acls\""), path, "mistyped"));
        }
    }

    private static Line znode(Random random, String path) {
        String value = "v" + random.nextInt(100);
        return new Line(
                "{ \"acl\": [" + OPEN + "], \"data\": \"" + value + "\", \"path\": \"" + path + "\" }",
                path,
                content(value.getBytes(UTF_8), Acl.OPEN_UNSAFE));
    }

    private static void reorder(Random random, List<Line> lines) {
        switch (random.nextInt(4)) {
            case 0 -> lines.sort(Comparator.comparing(Line::text));
            case 1 -> Collections.shuffle(lines, random);
            case 2 -> Collections.shuffle(lines.subList(0, lines.size() - 1), random);
            default -> {}
        }
    }

    /** Writes the file, and sometimes truncates it and the list. Returns whether it did. */
    private static boolean write(Random random, List<Line> lines, Path file) throws IOException {
        if (random.nextInt(4) == 0) {
            int kept = random.nextInt(lines.size());
            String text = lines.get(kept).text();
            String rest = text.startsWith("{") && random.nextBoolean()
                    ? text.substring(0, random.nextInt(text.length()))
                    : "";
            lines.subList(kept, lines.size()).clear();
            Files.writeString(file, join(lines, "\n") + rest);
            return true;
        }
        Files.writeString(file, join(lines, pick(random, List.of("\n", "\r\n"))));
        return false;
    }

    private static String join(List<Line> lines, String terminator) {
        return lines.stream().map(line -> line.text() + terminator).collect(Collectors.joining());
    }

    private static Set<String> paths(List<Line> lines) {
        return lines.stream().map(Line::path).filter(path -> !path.isEmpty()).collect(Collectors.toSet());
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void createTree(Random random, String path, int depth) {
        List<Acl> acl =
                random.nextBoolean() ? Acl.OPEN_UNSAFE : List.of(Acl.OPEN_UNSAFE.get(0), Acl.of(1, "ip", "10.0.0.0/8"));
        znodes.create(path, pick(random, VALUES), CreateMode.PERSISTENT, acl, 0);
        for (String name : NAMES) {
            if (depth < 3 && random.nextInt(2 + 4 * depth) == 0) {
                createTree(random, path + "/" + name, depth + 1);
            }
        }
    }

    /** Reads the content of each znode by its relative path, without the code under test. */
    private Map<String, String> tree(String top) {
        Map<String, String> tree = new TreeMap<>();
        List<String> paths = new ArrayList<>(List.of(top));
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            tree.put(
                    i == 0 ? "/" : path.substring(top.length()),
                    content(
                            znodes.get(path).bytes(),
                            Client.await(shell.client().accessList(path)).entries()));
            znodes.children(path).forEach(name -> paths.add(path + "/" + name));
        }
        return tree;
    }

    private static String content(byte @Nullable [] data, List<Acl> acl) {
        return (data == null ? "null" : HexFormat.of().formatHex(data)) + " " + acl;
    }

    @Test
    void anAclThatCannotBeWrittenIsRefusedBeforeTheFirstWrite() throws IOException {
        Path file = directory.resolve("export.jsonl");
        for (String acl : List.of("", "\"wrold:anyone:r\"", "\"ip:nowhere:r\"", "\"digest:bob:x:r\"")) {
            Files.writeString(
                    file,
                    "{\"path\":\"/\",\"data\":null,\"acl\":[" + OPEN + "]}\n{\"path\":\"/a\",\"data\":null,\"acl\":["
                            + acl + "]}\n{\"zookit\":\"end of export\"}\n");
            output.reset();
            assertEquals(Main.EXIT_FAILED, shell.execute(List.of("mirror", "file:" + file, "/to")));
            assertTrue(output.toString(UTF_8).contains(": line 2 has "), output::toString);
            assertEquals(List.of("zookeeper"), znodes.children("/"));
        }
        assertEquals(Main.EXIT_DONE, shell.execute(List.of("mirror", "--no-acl", "file:" + file, "/to")));
        assertEquals(List.of("a"), znodes.children("/to"));
    }

    @Test
    void aValueThatIsTooLargeIsRefusedBeforeTheFirstWrite() throws IOException {
        Path file = directory.resolve("export.jsonl");
        List<String> command = List.of("mirror", "--no-acl", "file:" + file, "/to");
        String start = "{\"path\":\"/\",\"data\":null}\n{\"path\":\"/a\",\"data\":\"";
        String end = "\"}\n{\"zookit\":\"end of export\"}\n";

        Files.writeString(file, start + "x".repeat(1_200_000) + end);
        assertEquals(Main.EXIT_FAILED, shell.execute(command));
        assertTrue(output.toString(UTF_8).contains(": line 2 has 1200000 bytes"), output::toString);
        assertEquals(List.of("zookeeper"), znodes.children("/"));

        Files.writeString(file, start + "x".repeat(1_000_000) + end);
        assertEquals(Main.EXIT_DONE, shell.execute(command));
        assertEquals(List.of("a"), znodes.children("/to"));
    }

    @Test
    void aFileThatIsTruncatedDuringTheConfirmationDeletesNothing() throws IOException {
        Path file = directory.resolve("export.jsonl");
        znodes.createWithParents("/app/a", null, CreateMode.PERSISTENT);
        assertEquals(Main.EXIT_DONE, shell.execute(List.of("cp", "/app", "file:" + file)));
        znodes.create("/app/b", null, CreateMode.PERSISTENT);
        List<String> firstLine = Files.readAllLines(file).subList(0, 1);
        shell.onConfirmation(question -> assertDoesNotThrow(() -> Files.write(file, firstLine)) != null);

        assertEquals(Main.EXIT_FAILED, shell.execute(List.of("mirror", "file:" + file, "/app")));

        assertTrue(output.toString(UTF_8).contains("has changed while"), output::toString);
        assertEquals(2, znodes.children("/app").size());
    }
}
