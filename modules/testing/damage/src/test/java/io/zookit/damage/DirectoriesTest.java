package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.server.DataDirectoryException;
import io.zookit.server.ZookitServer;
import io.zookit.server.data.DataReset;
import io.zookit.server.data.DirectoryStorageLocation;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.transport.TransportException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.LostLog;
import io.zookit.storagehost.layout.MapdbLayout;
import io.zookit.storagehost.layout.RollbackMarker;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which storage a server selects, and how it handles the data of another storage. After each step, the check must
 * agree with the startup. A null value removes a key. "The record" is the {@link StorageOwnership} file.
 */
@Tag("slow")
class DirectoriesTest {
    private static final String STORAGE_KEY = "plugin.storage";
    private static final String INNER = "version-2/mapdb-1";
    private static final String NO_LOG = "has no transaction log";

    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();

    /** With {@code MAPDB}, the folder is beside {@code version-2}, as release 1.2.0 has created it. */
    private Server serverWithData(Layout layout) throws IOException {
        return serverWithData(layout, layout == Layout.MAPDB ? MapdbLayout.FOLDER : "");
    }

    /** @param folder is created first, and so selects the layout of {@code mapdb} */
    private Server serverWithData(Layout layout, String folder) throws IOException {
        Server server = new Server(directory, layout);
        Files.createDirectories(server.dataDir.resolve(folder));
        verifyAndWrite(server);
        return server;
    }

    /** Asserts that the server starts with all acknowledged znodes, then adds three and stops it. */
    private void verifyAndWrite(Server server) {
        server.tool("check-config").expect(0, "would start");
        try (server) {
            znodes.assertComplete(server.start());
            znodes.write(server, 3);
        }
    }

    private static void assertStartupRefused(Server server, String reason) throws IOException {
        DirectoryImage before = server.image();
        server.tool("check-config").expect(2, reason);
        try (server) {
            String message = assertThrows(RuntimeException.class, server::start).getMessage();
            assertTrue(message.contains(reason), message);
        }
        before.assertUnchanged(server.dataDir);
        assertEquals(before.files().keySet(), server.image().files().keySet());
    }

    private static int znodesReadByApache(Server server) throws IOException {
        ZKDatabase database =
                new ZKDatabase(new FileTxnSnapLog(server.config().dataLogDir().toFile(), server.dataDir.toFile()));
        try {
            database.loadDataBase();
            return database.getNode("/").getChildren().size() - 1; // Without /zookeeper.

        } finally {
            database.close();
        }
    }

    private static void assertApacheRefusesTheData(Server server) {
        assertThrows(IOException.class, () -> znodesReadByApache(server));
    }

    private static void rename(Server server, String from, String to) throws IOException {
        for (Path root : Directories.of(server.config())) {
            Files.move(root.resolve(from), root.resolve(to));
        }
    }

    @Test
    void theDataSelectsTheStorageAndTheRecordKeepsIt() throws IOException {
        Server server = serverWithData(Layout.FILES);
        Files.delete(server.dataDir.resolve(StorageOwnership.FILE));
        for (String other : List.of("mapdb", "encrypted+mapdb", FileEngine.ID)) {
            assertStartupRefused(server.set(STORAGE_KEY, other), "plugin.storage=files");
        }
        verifyAndWrite(server.set(STORAGE_KEY, null));
        assertEquals(znodes.count(), znodesReadByApache(server));

        rename(server, "version-2", "backup-1");
        server.start().stop();
        assertEquals("files", server.directory().resolved().storage());
    }

    @Test
    void theFilesOfARunningZooKeeperStayUnchanged() throws IOException {
        Server server = serverWithData(Layout.FILES).set(STORAGE_KEY, null);
        Files.delete(server.dataDir.resolve(StorageOwnership.FILE));
        DirectoryImage before = server.image();
        // An occupied client port stands for the running ZooKeeper.
        try (ServerSocket zookeeper = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThrows(TransportException.class, server.set("clientPort", zookeeper.getLocalPort())::start);
            server.convertFrom("files").expect(3, "is in use");
            server.tool("force-quorum", "--yes").expect(3, "is in use");
            server.tool("salvage", "--yes").expect(3, "is in use");
            server.tool("resync").expect(3, "is in use");
            assertTrue(server.tool("salvage", "--dry-run").output().contains("The data is complete"));
            assertThrows(StorageException.class, () -> DataReset.run(server.directory(), true));
        }
        before.assertUnchanged(server.dataDir);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "ENCRYPTED", "ENGINE"})
    void zooKeeperFailsUntilTheDataIsConverted(Layout layout) throws IOException {
        Server server = serverWithData(layout);
        assertApacheRefusesTheData(server);
        server.set(STORAGE_KEY, "files").convertFrom(layout.storage).expect(0, "the old data is kept in");
        assertEquals(znodes.count(), znodesReadByApache(server));
        verifyAndWrite(server.set(STORAGE_KEY, null));
        server.set(STORAGE_KEY, layout.storage)
                .convertFrom("files", "--set-aside")
                .expect(0, "the old data is kept in");
        assertApacheRefusesTheData(server);
        verifyAndWrite(server);
    }

    @Test
    void aStorageThatIsNotSelectedGetsItsSettingsFromTheFile() throws IOException {
        Server server = serverWithData(Layout.ENCRYPTED).set(STORAGE_KEY, "files");
        Path file = server.configFile();
        ToolRun.with(StoragePlugins.on(server.disk), "convert", Layout.ENCRYPTED.storage + ":" + file, file)
                .expect(0, "the old data is kept in");
        assertEquals(znodes.count(), znodesReadByApache(server));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapdb-1", "version-2/mapdb-1"})
    void restoredFilesStopTheStartupWhateverTheirZxids(String folder) throws IOException {
        Server server = serverWithData(Layout.FILES);
        rename(server, "version-2", "backup-1");
        Files.createDirectories(server.dataDir.resolve(INNER));
        try (server) {
            new Znodes().write(server.set(STORAGE_KEY, "mapdb").start(), 10);
        }
        rename(server, "version-2", "current");
        rename(server, "backup-1", "version-2");
        rename(server, "current/mapdb-1", folder);
        RollbackMarker.writeGuards(server.config());

        for (String storage : Arrays.asList("files", "mapdb", null)) {
            assertStartupRefused(server.set(STORAGE_KEY, storage), "several storage engines have data");
        }
        server.convertFrom("files", "--set-aside").expect(3, "has newer data");
        rename(server, folder, "unwanted-1");
        verifyAndWrite(server);
        assertEquals(znodes.count(), znodesReadByApache(server));
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "FILES"})
    void theSourceOfAnEarlierConversionNeedsTheKey(Layout layout) throws IOException {
        Server server = serverWithData(layout);
        Files.delete(server.dataDir.resolve(StorageOwnership.FILE));
        try (Storage storage = server.storage()) {
            storage.open();
            storage.values()
                    .put(
                            StoredExtent.GIVEN_TO,
                            (layout == Layout.FILES ? "mapdb" : "files").getBytes(StandardCharsets.UTF_8));
        }
        assertStartupRefused(server.set(STORAGE_KEY, null), "has been converted");
        verifyAndWrite(server.set(STORAGE_KEY, layout.storage));
        verifyAndWrite(server.set(STORAGE_KEY, null));
    }

    @Test
    void theRecordAndTheMarkerAreNotMistakenForData() throws IOException {
        Server server = serverWithData(Layout.MAPDB);
        Directories.delete(server.dataDir.resolve("mapdb-1"));
        assertStartupRefused(server.set("datadir.autocreate", false), "may not be mounted");
    }

    /** A directory in the place of the marker's temporary file makes the last step fail. */
    @Test
    void anInterruptedConversionStopsTheStartupUntilItIsRepeated() throws IOException {
        Server server = serverWithData(Layout.MAPDB);
        Path marker = RollbackMarker.in(server.dataDir);
        Files.delete(marker);
        Path obstacle = Files.createDirectories(Path.of(marker + ".tmp", "obstacle"));
        server.set(STORAGE_KEY, FileEngine.ID).convertFrom("mapdb").expect(3, "repeat the command");
        assertStartupRefused(server, "was interrupted");
        server.tool("salvage", "--yes").expect(3, "convert was interrupted");
        Files.delete(obstacle);
        server.convertFrom("mapdb").expect(0, "Completed");
        verifyAndWrite(server);
    }

    @Test
    void aDirectoryThatCannotBeRenamedIsConvertedInBothDirections() throws IOException {
        Server server = serverWithData(Layout.FILES);
        Clutter.LINKS.addTo(server, server.image());
        server.set(STORAGE_KEY, null).convertFrom("files").expect(0, "version-2/data.until-");
        assertApacheRefusesTheData(server);
        verifyAndWrite(server);
        server.set(STORAGE_KEY, "files").convertFrom("mapdb").expect(0, "compared");
        assertEquals(znodes.count(), znodesReadByApache(server));
        assertTrue(Files.isSymbolicLink(server.dataDir.resolve("version-2")));
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "FILES", "ENCRYPTED", "ENGINE"})
    void snapshotsWithoutTheirLogCanBeAcceptedElsewhere(Layout layout) throws IOException {
        Server server = new Server(directory, layout).set("dataLogDir", directory.resolve("lost"));
        try (server) {
            znodes.write(server.start(), 3);
            server.takeSnapshot();
            znodes.copy().write(server, 1);
        }
        Directories.delete(directory.resolve("lost"));
        server.set("dataLogDir", Files.createDirectory(directory.resolve("new")));
        assertThrows(StorageException.class, server::start);
        server.tool("salvage", "--restored", "--dry-run").expect(0, "The copy has");
        assertThrows(StorageException.class, server::start);
        server.tool("salvage", "--restored", "--yes").expect(0, "Start the server");
        verifyAndWrite(server);
    }

    @Test
    void aRepairKeepsTheStorageAndItsLinks() throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.FILES, 3)) {
            ensemble.server(3).set(STORAGE_KEY, null);
            ensemble.start(1, 2, 3);
            Server member = ensemble.server(1);
            String status =
                    ToolRun.of("status", "--server", ensemble.addresses()).output();
            assertTrue(status.contains("files on server 1, server 2; mapdb on server 3"), status);
            znodes.write(member, 3);
            member.awaitStored(member.zxid());
            member.stop();
            Clutter.LINKS.addTo(member, member.image());
            member.start().awaitServing().stop();
            for (String log : member.image().numbered("log")) {
                Files.delete(member.dataDir.resolve(log));
            }
            Files.delete(member.dataDir.resolve(StorageOwnership.FILE));
            znodes.assertComplete(member.set(STORAGE_KEY, null).start());
            member.stop();
            assertTrue(Files.isSymbolicLink(member.dataDir.resolve("version-2")));
            assertEquals(
                    Optional.of("files"), StorageOwnership.read(member.config()).exclusiveOwner());

            Directories.delete(member.config().dataLogDir().resolve("version-2").toRealPath());
            Files.delete(member.config().dataLogDir().resolve("version-2"));
            ensemble.server(2).awaitServing();
            ensemble.server(3).awaitServing();
            member.tool("resync", "--server", ensemble.addresses()).expect(0, "Start the server");
            znodes.assertComplete(member.start());
            assertEquals("files", member.directory().resolved().storage());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "FILES"})
    void aMemberWhoseOnlySnapshotIsDamagedLeadsAnEmptyOne(Layout layout) throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, layout, 3)) {
            ensemble.start(1, 2, 3);
            ensemble.stop();
            ensemble.start(1, 2);
            Server member = ensemble.server(1);
            znodes.write(member, 3);
            member.takeSnapshot();
            ensemble.stop();
            Path snapshot = member.dataDir.resolve(member.image().newest("snapshot"));
            Files.write(snapshot, Arrays.copyOf(Files.readAllBytes(snapshot), 100));

            ensemble.start(1, 3);
            znodes.assertComplete(ensemble.server(3));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "FILES", "ENGINE"})
    void aDamagedLastWriteStaysUnchangedBehindAWrapper(Layout layout) throws IOException {
        Server server = serverWithData(layout).set("plugin.storageWrappers", "forwarding");
        verifyAndWrite(server);
        Path log = server.dataDir.resolve(server.image().newest("log"));
        byte[] bytes = Files.readAllBytes(log);
        Arrays.fill(
                bytes, new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("value "), bytes.length, (byte) 0);
        Files.write(log, bytes);
        DirectoryImage before = server.image();

        assertThrows(CorruptStorageException.class, server::start);
        server.tool("salvage", "--dry-run").expect(0, "may be lost");
        before.assertUnchanged(server.dataDir);
    }

    @Test
    void theSourceOfAConversionIsNeverHidden() throws IOException {
        Server server = serverWithData(Layout.FILES).set(STORAGE_KEY, null);
        server.convertFrom("files").expect(0, "compared");
        rename(server, server.setAside().get(0).getFileName().toString(), "data.until-20200101-000000");
        assertStartupRefused(server, "has writes from after its conversion");
    }

    @Test
    void aDamagedRecordOrMarkerIsRewritten() throws IOException {
        Server server = serverWithData(Layout.MAPDB).set(STORAGE_KEY, null);
        for (String damaged : List.of("", "exclusive=mapdb\nowner=map")) {
            Files.writeString(server.dataDir.resolve(StorageOwnership.FILE), damaged);
            Files.writeString(RollbackMarker.in(server.dataDir), damaged);
            verifyAndWrite(server);
            assertEquals(
                    Optional.of("mapdb"), StorageOwnership.read(server.config()).exclusiveOwner());
            assertApacheRefusesTheData(server);
        }
    }

    @Test
    void anEmptyServerUsesTheVolumeThatWasPreparedForZooKeeper() throws IOException {
        Server server = new Server(directory, Layout.FILES).set(STORAGE_KEY, null);
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Files.createSymbolicLink(Files.createDirectories(server.dataDir).resolve("version-2"), volume);
        verifyAndWrite(server);
        assertEquals("files", server.directory().resolved().storage());
        assertEquals(znodes.count(), znodesReadByApache(server));
        server.convertFrom("files").expect(0, "compared");
        verifyAndWrite(server);
        assertTrue(MapdbLayout.hasFlatFiles(volume));
        server.set(STORAGE_KEY, FileEngine.ID).convertFrom("mapdb").expect(0, "the converted data is outside it");
        verifyAndWrite(server);
    }

    /** Returns a server with an initial and a current snapshot and a log, but none of the files that only Zookit writes. */
    private Server serverWithDataOfZooKeeper() throws IOException {
        Server server = new Server(directory, Layout.FILES);
        try (server) {
            znodes.write(server.start(), 3);
            server.takeSnapshot();
        }
        deleteFilesExcept(server, "(snapshot|log)\\..*");
        Files.delete(server.dataDir.resolve(StorageOwnership.FILE));
        assertFalse(server.tool("check-config").output().contains(NO_LOG));
        return server;
    }

    @Test
    void aSingleRestoredSnapshotStartsWithAWarning() throws IOException {
        Server server = serverWithDataOfZooKeeper();
        deleteFilesExcept(server, "snapshot\\.[^0].*");
        server.tool("check-config").expect(0, NO_LOG);
        verifyAndWrite(server);
        assertFalse(server.tool("check-config").output().contains(NO_LOG));
    }

    @Test
    void snapshotsOfZooKeeperWithoutItsLogStartOnlyAfterTheyAreAccepted() throws IOException {
        Server server = serverWithDataOfZooKeeper();
        Directories.delete(server.config().dataLogDir().resolve("version-2"));
        assertStartupRefused(server, "--restored");
        server.tool("verify").expect(1, NO_LOG);
        server.tool("convert", "mapdb:" + server.configFile()).expect(3, NO_LOG);
        server.tool("salvage", "--restored", "--dry-run").expect(0, NO_LOG);
        assertStartupRefused(server, NO_LOG);
        server.tool("salvage", "--restored", "--yes").expect(0, "Start the server");
        verifyAndWrite(server);
    }

    @Test
    void aMemberRepairsTheLostLogOfZooKeeperOnceItIsRecorded() throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.FILES, 3)) {
            ensemble.start(1, 2, 3);
            Server member = ensemble.server(1);
            for (int snapshots = 0; snapshots < 2; snapshots++) {
                znodes.write(member, 3);
                member.takeSnapshot();
            }
            znodes.write(member, 3);
            member.stop();
            deleteFilesExcept(member, "snapshot\\..*|.*Epoch");
            Files.delete(member.dataDir.resolve(StorageOwnership.FILE));
            member.tool("check-config").expect(2, "zkTool.sh resync");

            new LostLog(member.config()).recordLogOfApache();
            ensemble.start(1);
            assertTrue(member.servesZnodes(znodes.count()));
            assertEquals(1, member.setAside().size());
        }
    }

    @Test
    void theInitialSnapshotOfZooKeeperNeedsTheFolderOfItsLog() throws IOException {
        Server server = serverWithDataOfZooKeeper();
        deleteFilesExcept(server, "snapshot\\.0");
        server.tool("check-config").expect(0, "would start");
        Directories.delete(server.config().dataLogDir().resolve("version-2"));
        assertStartupRefused(server, "delete snapshot.0");
        Files.delete(server.dataDir.resolve("version-2/snapshot.0"));
        server.tool("check-config").expect(0, "would start");
    }

    @Test
    void onlyAConversionThatCanRunIsRecommended() throws IOException {
        Server server = serverWithData(Layout.MAPDB).set(STORAGE_KEY, "files");
        assertStartupRefused(server, "zkTool.sh convert mapdb:");
        server.set("txnLogSizeLimitInKb", null);
        assertStartupRefused(server.without("mapdb"), "The plugin mapdb must be installed");
        assertFalse(server.tool("check-config").output().contains("convert"));
    }

    @Test
    void aCommandRejectsALocationThatDoesNotExist() {
        for (String command : List.of("verify", "summary")) {
            ToolRun.of(command, directory.resolve("nightly.zkb")).expect(2, "nightly.zkb does not exist");
        }
    }

    private static void deleteFilesExcept(Server server, String names) throws IOException {
        for (Path root : Directories.of(server.config())) {
            for (Path file : Directories.list(root.resolve("version-2"))) {
                if (!file.getFileName().toString().matches(names)) {
                    Files.delete(file);
                }
            }
        }
    }

    @Test
    void aMemberWithoutItsConvertedDataIsNotAdvisedToUseTheSource() throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.FILES, 3)) {
            ensemble.start(1, 2, 3);
            Server member = ensemble.server(1);
            znodes.write(member, 3);
            member.awaitStored(member.zxid());
            member.stop();
            // The guard selects the layout of release 1.4.0.
            Files.createDirectory(member.dataDir.resolve("version-2/log.00"));
            member.set(STORAGE_KEY, null).convertFrom("files").expect(0, "compared");
            rename(member, "version-2/mapdb-1", "lost");
            assertStartupRefused(member, "To copy the data from the other members");
            Directories.delete(member.dataDir.resolve("version-2/log.00"));
            znodes.assertComplete(member.start());
        }
    }

    @Test
    void anOlderLayoutCanBeChangedInBothDirections() throws IOException {
        Server server = serverWithData(Layout.MAPDB_SPLIT, INNER).set(STORAGE_KEY, null);
        Path logs = server.config().dataLogDir();
        Files.move(MapdbLayout.INNER.folder(logs), logs.resolve("mapdb-1"));
        assertStartupRefused(server, "in two layouts");
        server.tool("salvage", "--yes").expect(3, "in two layouts");
        Files.move(MapdbLayout.INNER.folder(server.dataDir), server.dataDir.resolve("mapdb-1"));
        verifyAndWrite(server);
        server.tool("check-config").expect(0, "saves nothing");
        assertEquals(List.of(RollbackMarker.in(server.dataDir)), Directories.list(server.dataDir.resolve("version-2")));

        rename(server, "mapdb-1", "version-2/mapdb-1");
        verifyAndWrite(server);
        assertTrue(Files.notExists(RollbackMarker.in(server.dataDir)));
        assertApacheRefusesTheData(server);
    }

    @ParameterizedTest
    @CsvSource({"MAPDB, mapdb-1", "MAPDB_SPLIT, version-2/mapdb-1", "MAPDB_SPLIT, version-2"})
    void settingTheDataAsideKeepsTheLayoutAndStopsZooKeeper(Layout layout, String folder) throws IOException {
        Server server = serverWithData(layout, folder);
        Files.createDirectories(server.dataDir.resolve("data.until-20200101-000000/mapdb-1"));
        new DirectoryStorageLocation(server.directory(), ServerClock.system(), server::storage)
                .setAside(Map.of("unsynced", new byte[1]));
        assertEquals(List.of(), server.directory().files());
        assertApacheRefusesTheData(server);
        assertEquals(
                server.dataDir.resolve(folder), MapdbLayout.of(server.config()).folder(server.dataDir));
    }

    @ParameterizedTest
    @CsvSource({"MAPDB, mapdb-1", "MAPDB_SPLIT, version-2/mapdb-1", "MAPDB_SPLIT, version-2"})
    void aSalvageKeepsTheLayout(Layout layout, String folder) throws IOException {
        Server server = serverWithData(layout, folder);
        try (server) {
            server.start().awaitServing().takeSnapshot();
            znodes.copy().write(server, 1);
        }
        for (String log : server.image().numbered("log")) {
            Files.delete(server.dataDir.resolve(log));
        }
        server.tool("salvage", "--yes").expect(0, "The old data is kept");
        assertTrue(Files.isDirectory(server.setAside().get(0).resolve(folder)));
        assertTrue(server.image().newest("snapshot").startsWith(folder + "/snapshot"));
        assertApacheRefusesTheData(server);
        verifyAndWrite(server);
    }

    @ParameterizedTest
    @ValueSource(strings = {MapdbLayout.FOLDER, INNER})
    void aCleanStopRestoresADeletedMarker(String folder) throws IOException {
        Server server = serverWithData(Layout.MAPDB_SPLIT, folder);
        try (server) {
            server.start();
            for (Path root : Directories.of(server.config())) {
                RollbackMarker.deleteIn(root.resolve("version-2"));
            }
        }
        assertApacheRefusesTheData(server);
    }

    @Test
    void aPluginThatDelegatesToMapdbNeedsTheFolderBesideVersion2() throws IOException {
        Server server = serverWithData(Layout.MAPDB_SPLIT);
        PluginSource plugins = PluginSource.several(
                StoragePlugins.on(server.disk), new PluginSource.Instances(List.of(new Delegating())));
        Config config = server.set(STORAGE_KEY, "delegating").config();
        String refusal = assertThrows(DataDirectoryException.class, () -> ZookitServer.start(config, plugins))
                .getMessage();
        assertTrue(refusal.contains("Set plugin.storage=mapdb"), refusal);
        verifyAndWrite(server.set(STORAGE_KEY, "mapdb"));
        rename(server, "version-2", "mapdb-1");
        try (ZookitServer running = ZookitServer.start(config, plugins)) {
            assertFalse(running.isStopped());
            assertTrue(server.hasMetric("znode_count", znodes.count() + 5), () -> server.command("mntr"));
        }
    }

    private record Delegating(String id, StorageProvider mapdb) implements StorageProvider {
        Delegating() {
            this(
                    "delegating",
                    ServiceLoader.load(StorageProvider.class).stream()
                            .map(ServiceLoader.Provider::get)
                            .filter(provider -> provider.id().equals("mapdb"))
                            .findFirst()
                            .orElseThrow());
        }

        @Override
        public List<Setting> settings() {
            return mapdb.settings();
        }

        @Override
        public Storage create(PluginContext context) {
            return mapdb.create(context);
        }
    }

    @Test
    void aMigratedServerReportsWhatANewDiskChanges() throws IOException {
        Server server = serverWithData(Layout.FILES);
        assertFalse(server.tool("check-config").output().contains("a server that starts empty"));
        server.set(STORAGE_KEY, null).tool("check-config").expect(0, "a server that starts empty");
    }

    @Test
    void dataThatIsSetAsideStaysPrivate() throws IOException {
        Server server = serverWithData(Layout.FILES).set(STORAGE_KEY, null);
        var mode = PosixFilePermissions.fromString("rwx------");
        Files.setPosixFilePermissions(server.dataDir.resolve("version-2"), mode);
        server.convertFrom("files").expect(0, "compared");
        for (Path parent : List.of(server.dataDir, server.setAside().get(0))) {
            assertEquals(mode, Files.getPosixFilePermissions(parent.resolve("version-2")));
        }
    }

    @Test
    void resettingAServerWithoutWritesNeedsForce() throws IOException {
        Server server = new Server(directory, Layout.MAPDB_SPLIT);
        server.start().stop();
        assertThrows(StorageException.class, () -> DataReset.run(server.directory(), false));
        DataReset.run(server.directory(), true);
        assertTrue(Files.notExists(server.dataDir.resolve("version-2")));
    }
}
