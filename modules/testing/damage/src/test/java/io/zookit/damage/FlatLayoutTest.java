package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.model.Zxid;
import io.zookit.server.DataDirectoryException;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.MapdbLayout;
import io.zookit.storagehost.layout.RollbackMarker;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of {@code mapdb} directly in {@code version-2}, and the move to that layout. The log has a directory of its own. */
@Tag("slow")
class FlatLayoutTest {
    private static final String DATA_NAME = "(.*/)?(log|snapshot)\\.\\p{XDigit}{16}";

    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();

    private Server server(String name, Layout layout) throws IOException {
        return new Server(directory.resolve(name), layout);
    }

    /** Leaves a snapshot and a later log. */
    private Server filled(Server server, Znodes written) throws IOException {
        try (server) {
            written.write(server.start(), 3);
            server.takeSnapshot();
            written.write(server, 2);
        }
        return server.set("plugin.storage", null);
    }

    private Server filledIn(MapdbLayout layout) throws IOException {
        Server server = server("server", Layout.MAPDB_SPLIT);
        Files.createDirectories(layout.folder(server.dataDir));
        return filled(server, znodes);
    }

    private void assertServesEverything(Server server) {
        server.tool("check-config").expect(0, "would start");
        try (server) {
            znodes.assertComplete(server.start());
        }
    }

    private static DirectoryImage filesOf(Server server, String names) throws IOException {
        DirectoryImage image = server.image();
        image.files().keySet().removeIf(name -> !name.matches(names));
        return image;
    }

    private static void unpack(DirectoryImage image, Server server) throws IOException {
        for (Map.Entry<String, byte[]> file : image.files().entrySet()) {
            Path path = server.dataDir.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }

    private static void delete(Server server, String names) throws IOException {
        for (String name : filesOf(server, names).files().keySet()) {
            Files.delete(server.dataDir.resolve(name));
        }
    }

    @Test
    void aNewDirectoryHasOnlyZooKeepersNamesAndRestoresFromThem() throws IOException {
        Server server = filled(server("server", Layout.MAPDB_SPLIT), znodes);
        DirectoryImage backup = filesOf(server, "(txn/)?version-2/(log|snapshot)\\..*");
        assertTrue(
                backup.files().keySet().stream().allMatch(name -> name.matches(DATA_NAME)),
                backup.files().keySet()::toString);
        assertFalse(server.tool("check-config").output().contains("version-2"));

        backup.restore(server.dataDir);
        server.tool("verify").expect(0, "state: valid");
        assertServesEverything(server);
        assertTrue(Files.exists(server.dataDir.resolve("version-2/value.layout")));
    }

    @Test
    void aPlaceholderPrecedesTheFirstSnapshotButHoldsNoState() throws IOException {
        Server server = server("server", Layout.MAPDB_SPLIT).set("plugin.storage", null);
        try (server) {
            znodes.write(server.start(), 3);
        }
        DirectoryImage snapshots = filesOf(server, "version-2/snapshot\\..*");
        DirectoryImage backup = filesOf(server, DATA_NAME);
        assertEquals(
                Set.of("version-2/snapshot.0000000000000000"), snapshots.files().keySet());
        server.tool("summary").expect(0, "snapshots: 0");
        server.tool("purge").expect(0, "left: snapshots [], log from 0x1");

        delete(server, "txn/.*");
        assertThrows(StorageException.class, server::start);

        snapshots.restore(server.dataDir);
        server.tool("check-config").expect(2, "Restore the files log.* too");
        assertThrows(DataDirectoryException.class, server::start);

        backup.restore(server.dataDir);
        compress(server.dataDir.resolve("version-2/snapshot.0000000000000000"));
        assertServesEverything(server);

        backup.restore(server.dataDir);
        assertServesEverything(server);
        filled(server, znodes);
        assertFalse(Files.exists(server.dataDir.resolve("version-2/snapshot.0000000000000000")));
    }

    @Test
    void aPlaceholderIsReportedIfItIsRestoredToAServerThatHasStartedEmpty() throws IOException {
        Server source = server("source", Layout.MAPDB_SPLIT);
        try (source) {
            znodes.write(source.start(), 3);
        }
        String finding = "is a placeholder without data";
        assertFalse(source.tool("check-config").output().contains(finding));
        ToolRun.of("snapshot", source.dataDir.resolve("version-2/snapshot.0000000000000000"))
                .expect(1, finding);

        Server server = server("server", Layout.MAPDB_SPLIT).set("plugin.storage", null);
        server.start().stop();
        unpack(filesOf(source, "version-2/snapshot\\..*"), server);
        server.tool("check-config").expect(0, finding);
        server.tool("verify").expect(3, finding);

        unpack(filesOf(source, DATA_NAME), server);
        assertServesEverything(server);
    }

    @ParameterizedTest
    @EnumSource(names = {"INNER", "BESIDE"})
    void aDirectoryWithoutWritesMovesWithItsValues(MapdbLayout layout) throws IOException {
        Server server = server("server", Layout.MAPDB_SPLIT).set("plugin.storage", null);
        Files.createDirectories(layout.folder(server.dataDir));
        server.start().stop();
        byte[] secret = Files.readAllBytes(layout.folder(server.dataDir).resolve("value.sessionSecret"));

        server.tool("convert", "--flatten").expect(0, "compared");

        assertFalse(Files.exists(layout.folder(server.dataDir)));
        assertEquals(Optional.empty(), RollbackMarker.find(server.dataDir.resolve("version-2")));
        assertArrayEquals(secret, Files.readAllBytes(server.dataDir.resolve("version-2/value.sessionSecret")));
        assertServesEverything(filled(server, znodes));
    }

    @Test
    void aRestoreBesideNewerValuesIsRefusedUntilItIsAccepted() throws IOException {
        Server server = filledIn(MapdbLayout.FLAT);
        DirectoryImage backup = filesOf(server, DATA_NAME);
        filled(server, znodes.copy());
        delete(server, DATA_NAME);
        unpack(backup, server);

        server.tool("check-config").expect(2, "salvage --restored");
        assertThrows(CorruptStorageException.class, server::start);
        server.tool("salvage", "--restored", "--yes").expect(0, "Start the server");
        assertServesEverything(server);
    }

    /** From the epoch 2^28 on, both storages have the same file names. */
    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "FILES"})
    void theHeaderDecidesIfTheNamesCannot(Layout layout) throws IOException {
        Server server = filled(server("server", layout), znodes);
        delete(server, ".*/log\\..*");
        server.tool("salvage", "--yes", "--epoch-margin", Integer.toString(1 << 28))
                .expect(0, "The old data is kept");
        try (server) {
            server.start().awaitServing();
            assertEquals(1 << 28, Zxid.epoch(server.zxid()));
            assertEquals(3, Znodes.countOn(server));
        }
        DirectoryImage backup = filesOf(server, "(txn/)?version-2/(log|snapshot)\\.1\\p{XDigit}{15}");
        backup.restore(server.dataDir);

        assertEquals(layout.storage, server.directory().resolved().storage());
        try (server) {
            assertEquals(3, Znodes.countOn(server.start()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothFormatsAreRefusedUntilOneIsRemoved(boolean keepsMapdb) throws IOException {
        Server mapdb = filled(server("mapdb", Layout.MAPDB_SPLIT), keepsMapdb ? znodes : new Znodes());
        Server files = filled(server("files", Layout.FILES), keepsMapdb ? new Znodes() : znodes);
        unpack(filesOf(files, ".*/(log|snapshot)\\..*"), mapdb);

        DirectoryImage before = mapdb.image();
        mapdb.tool("check-config").expect(2, "fewer than 16 digits");
        assertThrows(DataDirectoryException.class, mapdb::start);
        mapdb.convertFrom("files", "--set-aside").expect(3, "check-config");
        for (String storage : List.of("mapdb", "files")) {
            ToolRun.of("summary", storage + ":" + mapdb.configFile()).expect(0, "znodes");
        }
        before.assertUnchanged(mapdb.dataDir);

        delete(
                mapdb,
                keepsMapdb
                        ? ".*/(log|snapshot)\\.\\p{XDigit}{1,15}"
                        : DATA_NAME + "|.*/(value\\..*|history\\..*|dataLogDir)");
        assertServesEverything(mapdb);
    }

    /** The converted data has no log yet, but the restored marker records the log of the old files. */
    @Test
    void theRemedyForOldFilesBesideAConversionIncludesTheirMarker() throws IOException {
        Server server = filled(server("server", Layout.FILES), znodes).set("plugin.storage", "mapdb");
        String oldNames = "(txn/)?version-2/((log|snapshot)\\.\\p{XDigit}{1,15}|dataLogDir)";
        DirectoryImage old = filesOf(server, oldNames);
        server.convertFrom("files", "--set-aside").expect(0, "compared: ");
        unpack(old, server);

        server.tool("check-config").expect(2, "To keep mapdb, move acceptedEpoch, currentEpoch, dataLogDir, and");
        delete(server, oldNames);
        assertServesEverything(server);
    }

    @Test
    void aCompressedSnapshotIsIgnoredOnlyBesideANewerOne() throws IOException {
        Server server = filled(filledIn(MapdbLayout.FLAT), znodes);
        List<Path> snapshots = StoredData.files(server.dataDir.resolve("version-2"));
        compress(snapshots.get(0));
        assertServesEverything(server);

        compress(snapshots.get(1));
        assertThrows(DataDirectoryException.class, server::start);
    }

    private static void compress(Path file) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(Path.of(file + ".gz")))) {
            Files.copy(file, out);
        }
        Files.delete(file);
    }

    @Test
    void zooKeepersFilesCanBeCopiedToAServerThatHasStartedEmpty() throws IOException {
        Server server = server("server", Layout.MAPDB_SPLIT).set("plugin.storage", null);
        server.start().stop();
        unpack(filesOf(filled(server("files", Layout.FILES), znodes), ".*/(log|snapshot)\\..*"), server);
        assertServesEverything(server);
        assertFalse(Files.exists(server.dataDir.resolve("version-2/value.layout")));
    }

    @ParameterizedTest
    @EnumSource(names = {"INNER", "BESIDE"})
    void anArchiveOfAnOlderLayoutIsRefusedBesideTheData(MapdbLayout layout) throws IOException {
        Server old = filledIn(layout);
        Server server = filled(server("flat", Layout.MAPDB_SPLIT), new Znodes());
        unpack(old.image(), server);
        server.tool("check-config").expect(2, "in two layouts");
        server.tool("salvage", "--yes").expect(3, "in two layouts");

        delete(server, "(txn/)?version-2/[^/]*");
        assertServesEverything(server);
    }

    @ParameterizedTest
    @EnumSource(names = {"INNER", "BESIDE"})
    void anExistingDirectoryMovesOnlyByTheCommand(MapdbLayout layout) throws IOException {
        Server server = filledIn(layout);
        assertServesEverything(server);
        server.tool("check-config").expect(0, "convert --flatten");
        try (server) {
            server.start().tool("convert", "--flatten").expect(3, "is in use");
        }

        server.tool("convert", "--flatten").expect(0, "compared");

        for (Path root : server.directory().roots()) {
            assertFalse(Files.exists(layout.folder(root)));
            assertEquals(Optional.empty(), RollbackMarker.find(root.resolve("version-2")));
        }
        assertTrue(Files.isDirectory(layout.folder(server.setAside().get(0))));
        assertFalse(server.tool("check-config").output().contains("--flatten"));
        server.tool("convert", "--flatten").expect(0, "already");
        assertServesEverything(server);
    }

    @Test
    void aLinkedFolderOrAnotherStorageIsNotMoved() throws IOException {
        Server server = filledIn(MapdbLayout.INNER);
        Clutter.LINKS.addTo(server, server.image());
        DirectoryImage before = server.image();
        server.tool("convert", "--flatten").expect(3, "is a mount point or a symbolic link");
        before.assertUnchanged(server.dataDir);
        filled(server("files", Layout.FILES), new Znodes())
                .tool("convert", "--flatten")
                .expect(2, "only to mapdb");
        server("encrypted", Layout.ENCRYPTED).tool("convert", "--flatten").expect(2, "only to mapdb");
    }

    @Test
    void theMarkerExistsUntilARepairedMemberHasData() throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.MAPDB_SPLIT, 3)) {
            ensemble.start(1, 2, 3);
            Server member = ensemble.server(1);
            znodes.write(member, 3);
            ensemble.awaitStored();
            member.stop();
            ensemble.server(2).awaitServing();
            ensemble.server(3).awaitServing();
            member.tool("resync", "--server", ensemble.addresses()).expect(0, "Start the server");
            ensemble.stop();
            Path marker = RollbackMarker.in(member.dataDir);
            member.start().stop();
            assertTrue(Files.exists(marker));

            ensemble.start(2, 3, 1);
            znodes.assertComplete(member);
            Server.await("the marker to be deleted", () -> Files.notExists(marker));
            assertEquals(MapdbLayout.FLAT, MapdbLayout.of(member.config()));
        }
    }
}
