package io.zookit.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.cli.TestTools;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolContext;
import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.FileOwner;
import io.zookit.server.data.OpenData;
import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the tools' command lines on data of both file-based storages. */
@Tag("slow")
final class ToolsTest {
    private static final long SESSION = 0x1234;
    private static final int TRANSACTIONS = 120;

    @TempDir
    Path directory = Path.of("");

    private final DataTree expected = new DataTree(new TreeOptions(true, true));
    private String source = "";

    private record Run(int exitCode, String text) {}

    private static Run run(String... arguments) {
        StringWriter text = new StringWriter();
        CommandLine line = TestTools.commandLine(Map.of());
        line.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        return new Run(line.execute(arguments), text.toString());
    }

    private String place(String storage, String name) {
        return storage + ":" + directory.resolve(name);
    }

    @BeforeEach
    void writeSomeData() {
        source = place("files", "source");
        ToolContext tools = TestTools.context();
        try (Storage storage = Plugins.loadStorage(
                DataLocation.parse(source, tools).config(),
                PluginSource.services(ToolsTest.class.getClassLoader()),
                Surroundings.ofMachine("test"))) {
            storage.open();
            storage.values().put("currentEpoch", "3".getBytes(StandardCharsets.US_ASCII));
            write(storage, 1, new Txn.CreateSession(10_000));
            for (int i = 2; i <= TRANSACTIONS; i++) {
                byte[] data = ("data " + i).getBytes(StandardCharsets.UTF_8);
                boolean ephemeral = i % 10 == 0;
                write(
                        storage,
                        i,
                        new Txn.Create(OpCode.CREATE2, "/node" + i, data, Acl.OPEN_UNSAFE, ephemeral, 0, i - 1));
            }
        }
    }

    private void write(Storage storage, long zxid, Txn txn) {
        TxnHeader header = new TxnHeader(SESSION, (int) zxid, zxid, 1_000 * zxid);
        expected.apply(header, txn, TreeListener.NONE);
        JuteWriter record = new JuteWriter(100);
        TxnCodec.write(record, header, txn, expected.digest());
        storage.log().append(zxid, record.toByteArray());
        storage.log().sync();
    }

    /** Every file below a directory, with its bytes. */
    private static Map<String, String> content(Path directory) throws IOException {
        Map<String, String> content = new TreeMap<>();
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList()) {
                    boolean isFile = Files.isRegularFile(file);
                    content.put(
                            directory.relativize(file).toString(),
                            isFile ? new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1) : "");
                }
            }
        }
        return content;
    }

    private Path onlyFile(String name, String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(name))) {
            List<Path> found = files.filter(
                            file -> file.getFileName().toString().startsWith(prefix))
                    .toList();
            assertEquals(1, found.size(), found::toString);
            return found.get(0);
        }
    }

    private static void flip(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 0x55;
        Files.write(file, bytes);
    }

    /** The data of a reconfigured ensemble is copied to other hosts, and gets its new membership from a zoo.cfg. */
    @Test
    void storedMembersAreComparedAndReplaced() throws IOException {
        Path data = directory.resolve("source");
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"),
                "plugin.storage=files\ndataDir=" + data
                        + "\nclientPort=2181\ninitLimit=5\nsyncLimit=2\nreconfigEnabled=true\n"
                        + "server.1=new1:2888:3888\nserver.2=new2:2888:3888:observer\nserver.3=new3:2888:3888\n");
        Files.writeString(data.resolve("myid"), "1");
        Run before = run("stored-membership", config.toString());
        assertEquals(ExitCodes.NORMAL, before.exitCode(), before.text());
        assertTrue(before.text().contains("stored with the data: none"), before.text());

        Run replaced = run("stored-membership", "--replace", config.toString());
        assertEquals(ExitCodes.NORMAL, replaced.exitCode(), replaced.text());
        Run again = run("stored-membership", "--replace", config.toString());
        assertEquals(ExitCodes.FINDINGS, again.exitCode(), again.text());
        assertTrue(again.text().contains("force-quorum"), again.text());
        Run after = run("stored-membership", config.toString());
        assertEquals(ExitCodes.NORMAL, after.exitCode(), after.text());
        // The data is in epoch 0, so the membership takes effect at the start of epoch 1.
        assertTrue(after.text().contains("    version=100000000"), after.text());

        Files.writeString(config, Files.readString(config).replace("new3", "other"));
        Run different = run("stored-membership", config.toString());
        assertEquals(ExitCodes.FINDINGS, different.exitCode(), different.text());
        assertTrue(different.text().contains("--replace"), different.text());

        Files.writeString(config, Files.readString(config).replace("other:2888:3888", "other"));
        assertEquals(
                ExitCodes.INVALID,
                run("stored-membership", "--replace", config.toString()).exitCode(),
                "a line without ports");
        assertEquals(
                ExitCodes.INVALID,
                run("stored-membership", "--replace", source).exitCode(),
                "a place without members has none to give");
    }

    @Test
    void dataGoesToAnotherStorageAndBackWithTheSameDigest() throws IOException {
        Map<String, String> before = content(directory.resolve("source"));
        Run there = run("convert", source, place("mapdb", "there"));
        assertEquals(0, there.exitCode(), there.text());
        Run back = run("convert", place("mapdb", "there"), place("files", "back"));
        assertEquals(0, back.exitCode(), back.text());
        String digest = "digest " + expected.digest();
        assertTrue(there.text().contains(digest) && back.text().contains(digest), there.text() + back.text());
        assertEquals("3", Files.readString(directory.resolve("back/version-2/currentEpoch")));
        assertEquals(before, content(directory.resolve("source")), "the source is not changed");
    }

    @Test
    void missingTargetIsCreatedWithItsParents() {
        Run there = run("convert", "--set-aside", source, place("mapdb", "there/deeper/still"));
        assertEquals(0, there.exitCode(), there.text());
        assertEquals(0, run("verify", place("mapdb", "there/deeper/still")).exitCode());
    }

    /** The server that uses the data does not run as root. */
    @Test
    void filesWrittenByRootBelongToTheDirectoryOwner() throws IOException {
        assumeTrue(FileOwner.of(directory).filter(FileOwner::isRoot).isPresent(), "only root may give files away");
        UserPrincipalLookupService users = directory.getFileSystem().getUserPrincipalLookupService();
        FileOwner server =
                new FileOwner(users.lookupPrincipalByName("12345"), users.lookupPrincipalByGroupName("12346"));
        for (String data : List.of("source", "there", "logs")) {
            for (Path file : below(Files.createDirectories(directory.resolve(data)))) {
                assertTrue(server.take(file));
            }
        }
        Run aside = run("convert", source, place("mapdb", "there") + "," + directory.resolve("logs"));
        assertEquals(0, aside.exitCode(), aside.text());
        assertFalse(aside.text().contains("chown"), aside.text());
        Run beside = run("convert", source, place("mapdb", "source"));
        assertEquals(0, beside.exitCode(), beside.text());
        assertEquals(0, run("stored-membership", place("mapdb", "source")).exitCode());
        for (String data : List.of("source", "there", "logs")) {
            for (Path file : below(directory.resolve(data))) {
                assertEquals(Optional.of(server), FileOwner.of(file), file::toString);
            }
        }
        // The tool cannot determine the intended owner of a directory that it creates.
        Run made = run("convert", place("mapdb", "source"), place("mapdb", "made"));
        assertTrue(made.text().contains("chown -R 12345:12346 \"" + directory.resolve("made") + "\""), made.text());
    }

    private static List<Path> below(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.toList();
        }
    }

    @Test
    void targetContainingDataIsRejected() throws IOException {
        assertEquals(0, run("convert", source, place("mapdb", "there")).exitCode());
        Map<String, String> before = content(directory);
        Run refused = run("convert", source, place("mapdb", "there"));
        assertEquals(3, refused.exitCode(), refused.text());
        assertTrue(refused.text().contains("already contains data"), refused.text());
        assertEquals(before, content(directory));
    }

    @Test
    void damagedDataIsRefusedAndNothingIsLeftBehind() throws IOException {
        flip(onlyFile("source", "log."), 200);
        Map<String, String> before = content(directory);
        for (String[] tool : List.of(
                new String[] {"convert", source, place("mapdb", "there/deeper")},
                new String[] {"summary", source},
                new String[] {"dump", source})) {
            Run refused = run(tool);
            assertEquals(3, refused.exitCode(), refused.text());
            assertTrue(refused.text().contains("log.1") && refused.text().contains("is corrupt"), refused.text());
        }
        assertEquals(before, content(directory));
    }

    /** A signal ends the command without any cleanup. */
    @Test
    void salvageLeavesTheOldDataInPlaceUntilTheNewDataIsComplete() throws IOException {
        Path data = directory.resolve("source");
        Path log = onlyFile("source", "log.");
        flip(log, 2_000);
        Path leftover = Files.createDirectories(data.resolve("unfinished.rebuild/version-2"));
        Files.copy(log, leftover.resolve("log.1"));
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"), "plugin.storage=files\nclientPort=2181\ndataDir=" + data);
        List<Boolean> wasInPlace = new ArrayList<>();
        StringWriter text = new StringWriter() {
            @Override
            public void write(String line, int offset, int length) {
                if (line.contains("znodes written")) {
                    wasInPlace.add(Files.exists(log));
                }
                super.write(line, offset, length);
            }
        };
        CommandLine tool =
                TestTools.commandLine(Map.of()).setOut(new PrintWriter(text)).setErr(new PrintWriter(text));

        assertEquals(0, tool.execute("salvage", config.toString(), "--yes"), text::toString);
        assertEquals(List.of(true), wasInPlace);
        assertFalse(Files.exists(data.resolve("unfinished.rebuild")));
        assertEquals(0, run("verify", config.toString()).exitCode());
    }

    private record Forwarding(Storage wrapped) implements ForwardingStorage {}

    /** Keeps the snapshots in {@code split} and the log in {@code wal}, and declares neither. */
    private static final class SplitProvider implements StorageProvider {
        @Override
        public String id() {
            return "split";
        }

        @Override
        public Storage create(PluginContext context) {
            assertTrue(Files.isDirectory(context.dataDirectory()), "the server would have created the directory");
            Config files = Config.builder()
                    .set("plugin.storage", "files")
                    .dataDir(context.dataDirectory().resolve("split"))
                    .set("dataLogDir", context.dataDirectory().resolve("wal"))
                    .build();
            return new Forwarding(new DataDirectory(files, TestTools.context().pluginSource()).load());
        }
    }

    /** Records the data directories of the storages that it has wrapped. */
    private record RecordingWrapper(List<Path> directories) implements StorageWrapperProvider {
        @Override
        public String id() {
            return "recording";
        }

        @Override
        public Storage wrap(Storage wrapped, PluginContext context) {
            directories.add(context.dataDirectory());
            return new Forwarding(wrapped);
        }
    }

    private Run salvageWith(StorageProvider plugin, String settings) throws IOException {
        flip(onlyFile("source", "log."), 2_000);
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"), settings + "\nclientPort=2181\ndataDir=" + directory.resolve("source"));
        StringWriter text = new StringWriter();
        CommandLine tool = TestTools.commandLine(PluginSource.several(
                PluginSource.services(ToolsTest.class.getClassLoader()), PluginSource.instances(plugin)));
        tool.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        return new Run(tool.execute("salvage", config.toString(), "--yes"), text.toString());
    }

    @Test
    void salvageFailsIfItWouldLeavePartOfTheOldDataInPlace() throws IOException {
        Path data = directory.resolve("source");
        Path log = onlyFile("source", "log.");
        Files.move(log, Files.createDirectories(data.resolve("wal/version-2")).resolve(log.getFileName()));
        Path snapshots = Files.createDirectory(data.resolve("split")).resolve("version-2");
        Files.move(data.resolve("version-2"), snapshots);

        Run salvage = salvageWith(new SplitProvider(), "plugin.storage=split");

        assertTrue(
                salvage.exitCode() != 0 && salvage.text().contains("cannot be moved to data.until-TIME"),
                salvage.text());
        assertTrue(Files.exists(snapshots.resolve("snapshot.0")));
    }

    @Test
    void salvageOpensNoWrapper() throws IOException {
        RecordingWrapper wrapper = new RecordingWrapper(new ArrayList<>());

        Run salvage = salvageWith(wrapper, "plugin.storage=files\nplugin.storageWrappers=recording");

        assertEquals(0, salvage.exitCode(), salvage.text());
        assertEquals(List.of(), wrapper.directories());
    }

    @Test
    void wrongDirectoryIsReportedAndLeftUnchanged() throws IOException {
        Map<String, String> before = content(directory);
        Run other = run("summary", place("mapdb", "source"));
        assertEquals(3, other.exitCode(), other.text());
        assertTrue(other.text().contains("no data of this storage"), other.text());
        Run nowhere = run("summary", place("files", "nowhere"));
        assertEquals(3, nowhere.exitCode(), nowhere.text());
        Run unknown = run("summary", place("rocks", "source"));
        assertEquals(2, unknown.exitCode(), unknown.text());
        assertTrue(unknown.text().contains("rocks") && unknown.text().contains("mapdb"), unknown.text());
        assertEquals(before, content(directory));
    }

    @Test
    void aToolAndAServerNeverShareData() {
        ToolContext tools = TestTools.context();
        try (OpenData inUse = DataLocation.parse(source, tools).open()) {
            assertFalse(inUse.discardIfEmpty());
            Run refused = run("summary", source);
            assertEquals(3, refused.exitCode(), refused.text());
            assertTrue(refused.text().contains("in use"), refused.text());
        }
    }

    @Test
    void everythingIsVerified() throws IOException {
        Run sound = run("verify", source);
        assertEquals(0, sound.exitCode(), sound.text());
        assertTrue(sound.text().contains("log: valid, " + TRANSACTIONS + " transactions"), sound.text());
        assertTrue(sound.text().contains("digest " + expected.digest()), sound.text());

        flip(onlyFile("source", "snapshot."), 100);
        Run damaged = run("verify", source);
        assertEquals(1, damaged.exitCode(), damaged.text());
        assertTrue(damaged.text().contains("snapshot of 0x0: INVALID"), damaged.text());
        assertTrue(damaged.text().contains("state: valid"), "the log begins at the beginning: " + damaged.text());
    }

    @Test
    void unreadableSnapshotIsSkippedAsByTheServer() throws IOException {
        Path snapshot = onlyFile("source", "snapshot.");
        Files.delete(snapshot);
        // Every access to the file fails.
        Files.createSymbolicLink(snapshot, snapshot.getFileName());
        Run unreadable = run("verify", source);
        assertEquals(1, unreadable.exitCode(), unreadable.text());
        assertTrue(unreadable.text().contains("snapshot of 0x0: INVALID: cannot "), unreadable.text());
        assertTrue(unreadable.text().contains("state: valid"), unreadable.text());
    }

    @Test
    void theLogIsShownAsText() {
        Run all = run("dump", source);
        assertEquals(TRANSACTIONS, all.text().lines().count(), all.text());
        assertTrue(all.text().contains("create2 /node10 ephemeral acl world:anyone:rwcda data 7 bytes"), all.text());
        Run some = run("dump", source, "--from", "0x10", "--to", "13", "--data");
        assertEquals(4, some.text().lines().count(), some.text());
        assertTrue(some.text().contains("data 7 bytes 64617461203136"), some.text());
        assertEquals(1, run("dump", source, "--path", "/node7").text().lines().count());
        assertEquals("", run("dump", source, "--session", "0x99").text());
        Run wrong = run("dump", source, "--from", "zxid");
        assertTrue(wrong.exitCode() != 0 && wrong.text().contains("zxid"), wrong.text());
    }

    @Test
    void aSnapshotIsShownAsText() {
        assertEquals(0, run("convert", source, place("mapdb", "there")).exitCode());
        Run all = run("dump", place("mapdb", "there"), "--snapshot");
        assertEquals(0, all.exitCode(), all.text());
        assertTrue(all.text().contains("session 0x1234 timeout 10000 ms"), all.text());
        assertTrue(all.text().contains("/node10 czxid 0xa"), all.text());
        assertTrue(all.text().contains("snapshot of 0x78 is whole"), all.text());
        Run one = run("dump", place("mapdb", "there"), "--snapshot", "0x78", "--path", "/node10");
        assertEquals(3, one.text().lines().count(), one.text());
    }

    @Test
    void theSummaryShowsCounts() {
        Run summary = run("summary", source, "--top", "1");
        assertEquals(0, summary.exitCode(), summary.text());
        assertTrue(summary.text().contains("znodes: " + expected.nodeCount()), summary.text());
        assertTrue(summary.text().contains("  ephemeral: 12"), summary.text());
        assertTrue(summary.text().contains("sessions: 1"), summary.text());
        assertTrue(summary.text().contains("most children:\n  120 /\n"), summary.text());
        assertEquals(3, run("summary", source, "--top", "-1").exitCode());
    }

    @Test
    void aPurgeKeepsThree() {
        Run purged = run("purge", source, "-n", "3");
        assertEquals(0, purged.exitCode(), purged.text());
        assertTrue(purged.text().contains("log from 0x1"), "one snapshot is not three: " + purged.text());
        assertEquals(3, run("purge", source, "-n", "2").exitCode());
    }

    /** The nightly job may run beside a new server that has opened its storage, but has no log file yet. */
    @Test
    void purgeWithNothingToDeleteSucceeds() {
        ToolContext tools = TestTools.context();
        for (String storage : List.of("mapdb", "files")) {
            try (OpenData inUse = DataLocation.parse(place(storage, "fresh-" + storage), tools)
                    .directory()
                    .open(OpenData.Access.WRITABLE)) {
                assertEquals(0, inUse.storage().log().lastZxid());
                Run purged = run("purge", "--quiet", place(storage, "fresh-" + storage));
                assertEquals(0, purged.exitCode(), purged.text());
            }
        }
    }

    @Test
    void helpNamesTheOptionsOfACommand() {
        Run all = run("help");
        assertEquals(0, all.exitCode(), all.text());
        assertTrue(all.text().contains("check-config") && all.text().contains("takeover"), all.text());
        Run one = run("help", "dump");
        assertEquals(0, one.exitCode(), one.text());
        assertTrue(one.text().startsWith("Usage: zkTool.sh dump"), one.text());
        Run below = run("plugin", "help", "new");
        assertEquals(0, below.exitCode(), below.text());
        assertTrue(below.text().startsWith("Usage: zkTool.sh plugin new"), below.text());
        assertEquals(2, run("help", "dmp").exitCode());
    }

    @Test
    void withoutACommandThereIsHelp() {
        Run nothing = run();
        assertEquals(2, nothing.exitCode());
        assertTrue(nothing.text().contains("--help"), nothing.text());
        assertEquals(2, run("convrt").exitCode());
    }
}
