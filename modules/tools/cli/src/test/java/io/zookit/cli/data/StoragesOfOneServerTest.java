package io.zookit.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolContext;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.StoredExtent;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Converts one server's data between storages and back. Only the newest copy is ever served. */
@Tag("slow")
final class StoragesOfOneServerTest {
    private static final long MINUTE = 60_000;

    @TempDir
    Path directory = Path.of("");

    private final ToolContext tools = TestTools.context();

    private String file = "";

    private String argument(String storage) {
        return storage + ":" + directory.resolve(file);
    }

    private DataLocation location(String storage) {
        return DataLocation.parse(argument(storage), tools);
    }

    private String convertSettingAside(int exitCode, String from, String to) {
        return run(exitCode, "convert", "--set-aside", argument(from), argument(to));
    }

    private String run(int exitCode, String... arguments) {
        StringWriter text = new StringWriter();
        CommandLine line = TestTools.commandLine(Map.of());
        line.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        assertEquals(exitCode, line.execute(arguments), text.toString());
        return text.toString();
    }

    /** Writes to a storage as a server would. */
    private void writeLog(String storage, long first, long last, long atMillis) {
        try (Storage open =
                Plugins.loadStorage(location(storage).config(), tools.pluginSource(), Surroundings.ofMachine("test"))) {
            open.open();
            for (long zxid = first; zxid <= last; zxid++) {
                TxnHeader header = new TxnHeader(zxid, 1, zxid, atMillis);
                JuteWriter record = new JuteWriter(100);
                TxnCodec.write(record, header, new Txn.CreateSession(10_000), null);
                open.log().append(zxid, record.toByteArray());
                open.log().sync();
            }
        }
    }

    /** Returns the findings of the comparison for two formats: empty if this storage is the newest. */
    private List<String> refusals(String storage) {
        try {
            location(storage).directory().check(tools.pluginSource(), false, IllegalArgumentException::new);
            return List.of();
        } catch (IllegalArgumentException refusal) {
            return refusal.getMessage().lines().toList();
        }
    }

    /** Leaves both formats and no record, as release 1.1.0 does. */
    private void convertLikeAnEarlierRelease() {
        writeLog("files", 1, 5, MINUTE);
        writeLog("mapdb", 1, 5, MINUTE);
        try (OpenData source = location("files").open()) {
            source.storage().values().put(StoredExtent.GIVEN_TO, "mapdb".getBytes(StandardCharsets.UTF_8));
        }
    }

    private void assertOnlyStorage(String storage) throws IOException {
        DataLocation location = DataLocation.parse(directory.toString(), tools);
        assertEquals(storage, location.storage());
        assertEquals(List.of(storage), location.directory().scan().withData());
        assertEquals(Optional.of(storage), location.directory().ownership().exclusiveOwner());
    }

    private void assertOnlyServedBy(String newest, String older) {
        assertEquals(List.of(), refusals(newest));
        List<String> refusals = refusals(older);
        assertEquals(1, refusals.size(), refusals::toString);
        String text = refusals.get(0);
        assertTrue(text.contains("plugin.storage=" + newest), text);
        assertTrue(text.contains("convert --set-aside " + argument(newest) + " " + argument(older)), text);
        assertTrue(text.contains("to another directory"), text);
    }

    private List<String> folders() throws IOException {
        try (Stream<Path> folders = Files.list(directory)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void theSourceOfAnEarlierConversionIsOutdated() {
        convertLikeAnEarlierRelease();
        assertOnlyServedBy("mapdb", "files");
        writeLog("mapdb", 6, 9, 2 * MINUTE);
        assertOnlyServedBy("mapdb", "files");
    }

    @Test
    void convertsInBothDirectionsTwice() throws IOException {
        convertLikeAnEarlierRelease();
        writeLog("mapdb", 6, 9, 2 * MINUTE);
        assertTrue(run(3, "convert", argument("mapdb"), argument("files")).contains("--set-aside"));
        for (long last = 9; last < 17; last += 8) {
            convertSettingAside(0, "mapdb", "files");
            writeLog("files", last + 1, last + 4, last * MINUTE);
            assertOnlyStorage("files");
            convertSettingAside(0, "files", "mapdb");
            writeLog("mapdb", last + 5, last + 8, last * MINUTE);
            assertOnlyStorage("mapdb");
        }
        List<String> folders = folders();
        assertEquals(
                2,
                folders.stream().filter(name -> name.startsWith("data.until-")).count(),
                folders::toString);
        assertTrue(Files.exists(directory.resolve("version-2/value.layout")), folders::toString);
    }

    @Test
    void theWrittenZnodesIncludeThoseInTheCopiedLog() {
        long zxid = (1L << 32) + 2;
        writeLog("mapdb", zxid - 1, zxid - 1, MINUTE);
        try (OpenData opened = location("mapdb").open()) {
            Txn create = new Txn.Create(OpCode.CREATE2, "/late", new byte[0], Acl.OPEN_UNSAFE, false, 0, 1);
            JuteWriter record = new JuteWriter(100);
            TxnCodec.write(record, new TxnHeader(zxid - 1, 2, zxid, MINUTE), create, null);
            opened.storage().log().append(zxid, record.toByteArray());
            opened.storage().log().sync();
        }

        String output = run(0, "convert", argument("mapdb"), argument("files"));
        assertTrue(output.contains("5 znodes written") && output.contains("compared: 5 znodes"), output);
    }

    @Test
    void proposalsThatMayBeUncommittedStayInTheLog() {
        long epoch = 1L << 32;
        writeLog("files", epoch + 1, epoch + 5, MINUTE);
        run(0, "convert", argument("files"), argument("mapdb"));
        try (OpenData opened = location("mapdb").open()) {
            assertEquals(List.of(0L), opened.storage().snapshots().zxids());
            opened.storage().values().put("committed", "100000003 0".getBytes(StandardCharsets.US_ASCII));
        }

        assertTrue(convertSettingAside(0, "mapdb", "files").contains("5 sessions"));
        try (OpenData opened = location("files").read()) {
            assertEquals(List.of(epoch + 3), opened.storage().snapshots().zxids());
            assertEquals(epoch + 3, opened.storage().log().firstZxid());
            assertEquals(epoch + 5, opened.storage().log().lastZxid());
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLogThatAnotherProcessWritesIsNotConverted() throws IOException, InterruptedException {
        writeLog("files", 1, 5, MINUTE);
        Process writer = new ProcessBuilder("cat")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("version-2/log.1").toFile()))
                .start();
        try {
            assertTrue(run(3, "convert", argument("files"), argument("mapdb")).contains("process " + writer.pid()));
        } finally {
            writer.destroyForcibly().waitFor();
        }
        run(0, "convert", argument("files"), argument("mapdb"));
    }

    @Test
    void aRepeatedConversionKeepsTheCurrentData() throws IOException {
        convertLikeAnEarlierRelease();
        List<String> before = folders();
        assertTrue(convertSettingAside(3, "files", "mapdb").contains("nothing was changed"));
        writeLog("mapdb", 6, 9, 2 * MINUTE);
        convertSettingAside(3, "files", "mapdb");
        assertEquals(before, folders());

        assertTrue(convertSettingAside(0, "mapdb", "files").contains("9 sessions"));
        writeLog("files", 10, 12, 3 * MINUTE);
        convertSettingAside(3, "mapdb", "files");
        assertOnlyStorage("files");
    }

    /** ZooKeeper was started on the converted source, so the target is newer but may lack writes. */
    @Test
    void newerDataOfUnknownOriginIsNeitherReplacedNorAccepted() throws IOException {
        convertLikeAnEarlierRelease();
        writeLog("mapdb", 6, 7, 2 * MINUTE);
        writeLog("files", 6, 9, 3 * MINUTE);
        List<String> before = folders();
        assertTrue(convertSettingAside(3, "mapdb", "files").contains("has newer data"));
        writeLog("mapdb", 8, 20, 4 * MINUTE);
        assertTrue(convertSettingAside(3, "files", "mapdb").contains("has newer data"));
        assertEquals(before, folders());
    }

    /** Each has writes that the other lacks, so only an operator can choose. */
    @Test
    void divergedStoragesAreBothRefused() {
        writeLog("files", 1, 20, 10 * MINUTE);
        writeLog("mapdb", 1, 15, 60 * MINUTE);
        assertEquals(1, refusals("files").size());
        assertEquals(1, refusals("mapdb").size());
        assertTrue(convertSettingAside(0, "mapdb", "files").contains("15 sessions"));
    }

    @Test
    void laterAcceptedEpochInTheOtherStorageBlocksStartup() {
        convertLikeAnEarlierRelease();
        try (OpenData opened = location("files").open()) {
            opened.storage().values().put("acceptedEpoch", "7".getBytes(StandardCharsets.US_ASCII));
        }
        assertEquals(1, refusals("mapdb").size());
    }

    /** The older data is no longer needed. */
    @Test
    void damagedOlderDataDoesNotStopTheNewer() throws IOException {
        convertLikeAnEarlierRelease();
        writeLog("mapdb", 6, 9, 2 * MINUTE);
        Path log = directory.resolve("version-2/log.1");
        byte[] bytes = Files.readAllBytes(log);
        bytes[40] ^= 0x55;
        Files.write(log, bytes);
        assertEquals(List.of(), refusals("mapdb"));
    }

    @Test
    void failedConversionRestoresTheOldData() throws IOException {
        convertLikeAnEarlierRelease();
        List<String> before = folders();
        Path snapshots = directory.resolve("version-2");
        byte[] bytes = Files.readAllBytes(snapshots.resolve("log.1"));
        bytes[40] ^= 0x55;
        Files.write(snapshots.resolve("log.1"), bytes);
        convertSettingAside(3, "files", "mapdb");
        assertEquals(before, folders());
    }

    @Test
    void unreadableDirectoryIsNotTreatedAsData() throws IOException {
        Path lost = Files.createDirectory(directory.resolve("lost+found"));
        Files.writeString(lost.resolve("log.ff"), "x");
        // Root can still read the directory, and finds no storage name in it.
        assertTrue(lost.toFile().setReadable(false, false) && lost.toFile().setExecutable(false, false));
        writeLog("files", 1, 5, MINUTE);
        run(0, "convert", argument("files"), argument("mapdb"));
        assertEquals(List.of(), refusals("mapdb"));
        assertTrue(lost.toFile().setReadable(true, true) && lost.toFile().setExecutable(true, true));
    }

    @Test
    void aConfigurationFileSuppliesTheLogDirectoryOfBothStorages() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Path log = Files.createDirectory(directory.resolve("log"));
        file = "zoo.cfg";
        Files.write(directory.resolve(file), List.of("dataDir=" + data, "dataLogDir=" + log, "clientPort=0"));
        convertLikeAnEarlierRelease();
        writeLog("mapdb", 6, 9, 2 * MINUTE);

        String refusal = run(3, "convert", "--set-aside", "mapdb:" + data, "files:" + data);
        assertTrue(refusal.contains("Specify mapdb:PATH/zoo.cfg"), refusal);
        assertTrue(convertSettingAside(0, "mapdb", "files").contains("9 sessions"));
        assertTrue(Files.notExists(log.resolve("version-2/log.1")), "the outdated log is set aside");
        assertEquals(List.of(), refusals("files"));
    }
}
