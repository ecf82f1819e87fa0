package io.zookit.cli.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import io.zookit.cli.common.DataLocation;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The commands that inspect one file, as the scripts with Apache ZooKeeper's names call them. */
@Tag("slow")
final class FileToolsTest {
    private static final int HEADER_BYTES = 16;

    @TempDir
    Path directory = Path.of("");

    private record Run(int exitCode, String text) {
        boolean has(String line) {
            return text.lines().anyMatch(line::equals);
        }
    }

    private static Run run(Object... arguments) {
        StringWriter text = new StringWriter();
        CommandLine line = TestTools.commandLine(Map.of());
        line.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        String[] words = Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
        return new Run(line.execute(words), text.toString());
    }

    /** Four transactions: a session, /a with five bytes, /a/b with one, and /c; then any others. */
    private Path log(String storageId, Txn... more) throws IOException {
        Path data = directory.resolve(storageId);
        try (Storage storage = Plugins.loadStorage(
                DataLocation.parse(storageId + ":" + data, TestTools.context()).config(),
                PluginSource.services(FileToolsTest.class.getClassLoader()),
                Surroundings.ofMachine("test"))) {
            storage.open();
            write(storage, 1, new Txn.CreateSession(10_000));
            write(storage, 2, create("/a", "hello", 1));
            write(storage, 3, create("/a/b", "1", 1));
            write(storage, 4, create("/c", "", 2));
            for (int i = 0; i < more.length; i++) {
                write(storage, 5 + i, more[i]);
            }
        }
        return only(data, "log.");
    }

    private static Txn create(String path, String data, int cversion) {
        byte[] bytes = data.getBytes(StandardCharsets.UTF_8);
        return new Txn.Create(OpCode.CREATE, path, bytes, Acl.OPEN_UNSAFE, false, 0, cversion);
    }

    private static void write(Storage storage, long zxid, Txn txn) {
        JuteWriter record = new JuteWriter(100);
        TxnCodec.write(record, new TxnHeader(0x12, (int) zxid, zxid, 1_000 * zxid), txn, null);
        storage.log().append(zxid, record.toByteArray());
        storage.log().sync();
    }

    /** Writes the state after the log as the only snapshot in another directory. */
    private Path snapshot(String storageId) throws IOException {
        if (!Files.exists(directory.resolve("files"))) {
            log("files");
        }
        Path target = directory.resolve("converted-" + storageId);
        Run converted = run("convert", "files:" + directory.resolve("files"), storageId + ":" + target);
        assertEquals(0, converted.exitCode(), converted.text());
        return only(target, "snapshot.");
    }

    private static Path only(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            List<Path> found = files.filter(
                            file -> file.getFileName().toString().startsWith(prefix) && Files.isRegularFile(file))
                    .toList();
            assertEquals(1, found.size(), found::toString);
            return found.get(0);
        }
    }

    /** Corrupts the checksum of the second entry. */
    private static void damage(Path log) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        int first = ByteBuffer.wrap(bytes).getInt(HEADER_BYTES + Long.BYTES);
        bytes[HEADER_BYTES + Long.BYTES + Integer.BYTES + first + Long.BYTES] ^= 1;
        Files.write(log, bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"files", "mapdb"})
    void aLogIsPrintedAsItsScriptAlwaysDid(String storage) throws IOException {
        Path log = log(storage);
        byte[] before = Files.readAllBytes(log);
        Run dump = run("log", "-d", log);
        assertEquals(0, dump.exitCode(), dump.text());
        assertTrue(dump.text().contains(" session 0x12 cxid 0x1 zxid 0x1 createSession 10000\n"), dump.text());
        assertTrue(dump.text().contains("zxid 0x2 create /a,hello,[31,s{'world,'anyone}],false,1\n"), dump.text());
        assertTrue(dump.has("EOF reached after 4 txns."), dump.text());
        assertEquals(-1, dump.text().indexOf('\u202f'), "awk does not split columns at this space");
        assertArrayEquals(before, Files.readAllBytes(log));
    }

    @Test
    void aWrongChecksumIsNamedAndRepairedInANewFile() throws IOException {
        Path log = log("files");
        byte[] sound = Files.readAllBytes(log);
        damage(log);
        assertTrue(run("log", log).text().contains("CRC ERROR - "), "a dump goes on behind it");
        Run repaired = run("log", "-r", "-y", log);
        assertEquals(0, repaired.exitCode(), repaired.text());
        Path fixed = Path.of(log + ".fixed");
        assertTrue(
                repaired.has("Recovery file " + fixed + " has been written with 1 fixed CRC error(s)"),
                repaired.text());
        byte[] written = Files.readAllBytes(fixed);
        assertArrayEquals(Arrays.copyOf(sound, written.length), written, "the same as before the damage");
        assertEquals(1, run("log", "-r", "-y", log).exitCode(), "an older result is not written over");
    }

    @Test
    void anAclIdCannotForgeOutputLines() throws IOException {
        Acl forging = new Acl(Permissions.READ, new Id("digest", "user\nFORGED" + (char) 0x1b + "[2J:hash"));
        Path log = log("files", new Txn.SetAcl("/c", List.of(forging), 1));
        snapshot("mapdb");
        for (Run printed : List.of(
                run("log", log),
                run("dump", "files:" + directory.resolve("files")),
                run("dump", "mapdb:" + directory.resolve("converted-mapdb"), "--snapshot"))) {
            assertTrue(printed.text().contains("user\\u000aFORGED\\u001b[2J"), printed.text());
        }
    }

    @Test
    void aCopyOfALogIsNotMoreReadableThanTheOriginal() throws IOException {
        Path log = log("files");
        Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-------"));
        assertEquals(0, run("log", "-c", "-z", "0x2", log).exitCode());
        assertEquals(Files.getPosixFilePermissions(log), Files.getPosixFilePermissions(Path.of(log + ".chopped2")));
    }

    @Test
    void comparedZnodesArePrintedInTheOrderOfTheirPaths() throws IOException {
        Path before = only(
                log("files", create("/a!", "", 3), create("/a!/x", "12", 1)).resolveSibling(""), "snapshot.");
        Run compared = run("compare", "-l", before, "-r", snapshot("mapdb"), "-b", "0", "-n", "0");
        assertEquals(
                List.of("/", "/a", "/a!", "/a!/x", "/a/b"),
                compared.text()
                        .lines()
                        .filter(line -> line.startsWith("Node /"))
                        .map(line -> line.split(" ", -1)[1])
                        .toList());
        assertTrue(compared.has("Count of nodes at depth 2: 4"), compared.text());
    }

    @Test
    void aLogIsTruncatedAfterAZxid() throws IOException {
        Path log = log("files");
        Run cut = run("log", "-c", "-z", "0x2", log);
        assertEquals(0, cut.exitCode(), cut.text());
        assertTrue(cut.has("Chopping at 2 new log has 2 records"), cut.text());
        assertTrue(run("log", log + ".chopped2").has("EOF reached after 2 txns."));
        Run nothing = run("log", "-c", "-z", "4", log);
        assertEquals(1, nothing.exitCode(), nothing.text());
        assertFalse(Files.exists(Path.of(log + ".chopped4")));
        assertEquals(1, run("log", "-c", "-z", "2", log("mapdb")).exitCode(), "only for Apache's format");
    }

    @ParameterizedTest
    @ValueSource(strings = {"files", "mapdb"})
    void aSnapshotIsPrintedInFullOrAsSizes(String storage) throws IOException {
        Path snapshot = snapshot(storage);
        Run text = run("snapshot", "-d", snapshot);
        assertEquals(0, text.exitCode(), text.text());
        int printed = text.text().split("\n----\n/", -1).length - 1;
        assertTrue(text.has("ZNode Details (count=" + (printed + 1) + "):"), text.text());
        assertTrue(text.text().contains("----\n/a\n  cZxid = 0x00000000000002\n"), text.text());
        assertTrue(text.has("  data = aGVsbG8="), text.text());
        assertTrue(text.has("0x12, 10000, 0"), text.text());
        assertTrue(text.has("Last zxid: 0x4"), text.text());
        String json = run("snapshot", "-json", snapshot).text();
        assertTrue(
                json.contains("[{\"name\":\"a\",\"asize\":5,\"dsize\":5,\"dev\":0,\"ino\":1002},"
                        + "{\"name\":\"b\",\"asize\":1,\"dsize\":1,\"dev\":0,\"ino\":1003}],"
                        + "{\"name\":\"c\",\"asize\":0"),
                json);
        assertEquals(
                json.chars().filter(letter -> letter == '[').count(),
                json.chars().filter(letter -> letter == ']').count());
        Path copy = Files.copy(snapshot, snapshot.resolveSibling("copy of " + snapshot.getFileName() + ".bak"));
        assertEquals(0, run("snapshot", copy).exitCode(), "a copy may have any name");
    }

    /** Each flush of standard output is a system call. */
    @Test
    void longListingsAreNotFlushedLineByLine() throws IOException {
        Txn[] creates = IntStream.range(0, 20)
                .mapToObj(i -> create("/c/" + i, "", i + 1))
                .toArray(Txn[]::new);
        Path log = log("files", creates);
        Path snapshot = snapshot("mapdb");
        for (List<String> command : List.of(
                List.of("log", log.toString()),
                List.of("snapshot", snapshot.toString()),
                List.of("dump", "files:" + directory.resolve("files")),
                List.of("dump", "mapdb:" + directory.resolve("converted-mapdb"), "--snapshot"))) {
            AtomicInteger flushes = new AtomicInteger();
            StringBuilder flushed = new StringBuilder();
            StringWriter buffer = new StringWriter() {
                @Override
                public void flush() {
                    flushes.incrementAndGet();
                    flushed.append(getBuffer());
                    getBuffer().setLength(0);
                }
            };
            CommandLine line = TestTools.commandLine(Map.of()).setOut(new PrintWriter(buffer, true));
            assertEquals(0, line.execute(command.toArray(String[]::new)), command::toString);
            assertTrue(flushed.toString().contains("/c/19"), command::toString);
            assertEquals("", buffer.toString());
            assertTrue(flushes.get() < creates.length / 2, command + " has flushed " + flushes + " times");
        }
    }

    @Test
    void znodesAndBytesAreCountedBelowEachZnode() throws IOException {
        Path snapshot = snapshot("files");
        Run all = run("subtree", snapshot, "/", "1");
        assertEquals(0, all.exitCode(), all.text());
        assertTrue(all.text().contains("\n   data: 6\n-- /a\n--   children: 1\n--   data: 6\n"), all.text());
        Run one = run("subtree", snapshot, "/a/b", "0");
        assertEquals(" /a/b\n   children: 0\n   data: 1\n\n", one.text());
        assertEquals(1, run("subtree", snapshot, "/nowhere", "0").exitCode());
        assertEquals(2, run("subtree").exitCode());
    }

    @Test
    void twoSnapshotsAreComparedLevelByLevel() throws IOException {
        Path before = only(log("files").resolveSibling(""), "snapshot.");
        Path after = snapshot("mapdb");
        Run compared = run("compare", "-l", before, "-r", after, "-b", "1", "-n", "1");
        assertEquals(0, compared.exitCode(), compared.text());
        assertTrue(compared.has("Node / found in both trees. Delta: 6 bytes, 3 descendants"), compared.text());
        assertTrue(
                compared.has("Node /a found only in right tree. Descendant size: 6. Descendant count: 1"),
                compared.text());
        assertFalse(compared.text().contains("/a/b"), "one byte is not more than one: " + compared.text());
        assertEquals(2, run("compare", "-l", before).exitCode());
        assertEquals(
                1,
                run("compare", "-l", "none", "-r", after, "-b", "1", "-n", "1").exitCode());
    }

    @Test
    void invalidFilesAreRejectedWithCompatibleExitCodes() throws IOException {
        Path text = Files.writeString(directory.resolve("notes.txt"), "nothing of this kind");
        assertEquals(1, run("log", directory.resolve("none")).exitCode());
        assertEquals(1, run("log").exitCode());
        assertEquals(2, run("log", text).exitCode());
        assertEquals(2, run("snapshot", directory.resolve("none")).exitCode());
        assertEquals(2, run("snapshot", text).exitCode());
        Path snapshot = snapshot("files");
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);
        Run damaged = run("snapshot", snapshot);
        assertEquals(1, damaged.exitCode(), damaged.text());
        assertTrue(damaged.text().startsWith(snapshot + ": "), damaged.text());
    }

    @Test
    void aDirectoryArgumentSelectsItsNewestData() throws IOException {
        log("files");
        Run summary = run("summary", directory.resolve("files"));
        assertEquals(0, summary.exitCode(), summary.text());
        assertTrue(summary.has("last zxid: 0x4"), summary.text());
    }
}
