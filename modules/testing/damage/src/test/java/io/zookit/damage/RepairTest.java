package io.zookit.damage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.integrity.DataRepair;
import io.zookit.integrity.StoredValues;
import io.zookit.ports.Ports;
import io.zookit.server.data.DirectoryStorageLocation;
import io.zookit.server.data.IntegritySettings;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.wire.StoredValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a member repairs itself, when it waits, and which data it keeps. */
@Tag("slow")
class RepairTest {
    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();

    private Ensemble filled(Layout layout, int size) throws IOException {
        Ensemble ensemble = new Ensemble(directory, layout, size);
        ensemble.start(IntStream.rangeClosed(1, size).toArray());
        znodes.write(ensemble.server(1), 10);
        ensemble.awaitStored();
        ensemble.stop();
        return ensemble;
    }

    private static String damage(Server server) throws IOException {
        String log = server.image().newest("log");
        DiskFault.FLIP_AT_START.apply(server, log, new byte[0]);
        return log;
    }

    @Test
    void memberKeepsItsFilesUntilTheOthersHaveALeader() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3)) {
            Server member = ensemble.server(1).set("readonlymode.enabled", true);
            String log = damage(member);
            byte[] damaged = Files.readAllBytes(member.dataDir.resolve(log));
            Files.createFile(member.dataDir.resolve("initialize"));
            member.tool("check-config").expect(0, "it moves its data to data.until-TIME");
            member.tool("salvage", "--yes").expect(1, "member of an ensemble");
            member.start();
            // The intact server shows that the time before read-only mode has passed, and that no quorum has formed.
            Server intact = ensemble.server(2).set("readonlymode.enabled", true).start();
            Server.await("read-only mode", () -> intact.command("isro").equals("ro"));
            assertEquals("null", member.command("isro"));
            assertTrue(ToolRun.of("status", "--server", ensemble.addresses())
                    .output()
                    .contains("Server 1 has corrupt data"));
            assertEquals(List.of(), member.setAside());

            ensemble.start(3);
            znodes.assertComplete(member);
            assertTrue(member.hasMetric("data_repair_count", 1) && member.hasMetric("data_untrusted", 0));
            assertArrayEquals(
                    damaged, Files.readAllBytes(member.setAside().get(0).resolve(log)));
        }
    }

    @Test
    void restoredFileEndsTheWait() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3)) {
            Server member = ensemble.server(1);
            damage(member);
            member.start().awaitStatus("integrity=damaged");
            ensemble.server(2).start();
            // The second flip restores the bit.
            damage(member);
            znodes.assertComplete(member);
            assertEquals(List.of(), member.setAside());
        }
    }

    /** That leader was elected with an empty log, and still reports zxid 0. */
    @ParameterizedTest
    @ValueSource(strings = {"value.committed", "value.acceptedEpoch"})
    void memberIsRepairedByTheFirstLeaderOfTheEnsemble(String value) throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.MAPDB, 3)) {
            ensemble.start(2, 3);
            Server member = ensemble.server(1).start();
            znodes.write(member, 10);
            member.awaitStored(member.zxid());
            member.stop();
            DiskFault.FLIP_AT_START.apply(member, "version-2/" + value, new byte[0]);
            znodes.assertComplete(member.start());
            assertEquals(1, member.setAside().size());
        }
    }

    @Test
    void memberKeepsItsDataIfTheOthersHaveStartedAnotherHistory() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3)) {
            Server member = ensemble.server(1);
            damage(member);
            for (int id = 2; id <= 3; id++) {
                Files.move(ensemble.server(id).dataDir.resolve("version-2"), directory.resolve("lost" + id));
            }
            ensemble.start(2, 3);
            new Znodes().write(ensemble.server(2), 20);
            member.start().awaitStatus("has another history");
            assertEquals(List.of(), member.setAside());
        }
    }

    @Test
    void statusShowsHowFarTheDamagedDataReaches() throws IOException {
        try (Ensemble ensemble = filled(Layout.FILES, 3)) {
            Server member = ensemble.server(1);
            DiskFault.FLIP_IN_MIDDLE.apply(member, member.image().newest("log"), new byte[0]);
            String readable =
                    member.tool("force-quorum", "--dry-run").output().replaceFirst("(?s).*up to zxid (0x\\w+).*", "$1");
            member.start().awaitStatus("readable_zxid");
            assertTrue(ToolRun.of("status", "--server", member.connectString())
                    .output()
                    .contains("readable up to zxid " + readable + ","));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneOfTwoVotersIsRepairedBecauseTheOtherHasEveryCommit(boolean autocreate) throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 2)) {
            damage(ensemble.server(1).set("db.autocreate", autocreate).set("preAllocSize", null));
            ensemble.start(1, 2);
            znodes.assertComplete(ensemble.server(1));
        }
    }

    @Test
    void onlyVoterDoesNotStartUntilTheLossIsAccepted() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 1)) {
            Server member = ensemble.server(1);
            damage(member);
            assertTrue(assertThrows(CorruptStorageException.class, member::start)
                    .getMessage()
                    .contains("force-quorum"));
            member.set("server.2", "127.0.0.1:" + Ports.free() + ":" + Ports.free() + ":observer")
                    .tool("check-config")
                    .expect(2, "force-quorum");
            member.tool("force-quorum", "--yes").expect(0, "is corrupt");
            member.start().awaitServing();
        }
    }

    @Test
    void repairsStopAtTheLimitUntilOldDataIsRemoved() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3)) {
            Server member = ensemble.server(1).set("repair.maxPerDay", 1);
            damage(member);
            ensemble.start(1, 2, 3);
            znodes.write(member, 10);
            member.awaitStored(member.zxid());
            member.stop();
            damage(member);
            member.start().awaitStatus("repair_obstacle=repair.maxPerDay");
            Files.move(member.setAside().get(0), directory.resolve("kept"));
            znodes.assertComplete(member);
        }
    }

    @Test
    void resyncKeepsAMembershipThatTheConfigurationLacks() throws IOException {
        try (Ensemble ensemble = filled(Layout.ENCRYPTED, 3)) {
            Server member = withOutdatedLines(ensemble.server(1)).set("repair.auto", false);
            damage(member);
            ensemble.start(2, 3);
            member.start().awaitStatus("repair_obstacle=repair.auto");
            member.tool("resync", "--server", ensemble.addresses()).expect(3, member.dataDir.toString());
            member.stop();
            member.tool("resync").expect(1, "specify their addresses with --server");
            member.tool("resync", "--server", ensemble.addresses()).expect(0, "The old data is kept");
            znodes.assertComplete(member.start());
            assertEquals(Role.FOLLOWING, member.role());
        }
    }

    @Test
    void resyncTrustsTheEnvironmentOnlyIfItNamesTheOwnEnsemble() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3);
                Ensemble unrelated = new Ensemble(directory.resolve("unrelated"), Layout.MAPDB, 1)) {
            unrelated.start(1);
            Server member = withOutdatedLines(ensemble.server(1));
            ToolRun.withServers(unrelated.addresses(), "resync", member.configFile())
                    .expect(1, "no member in common");
            assertEquals(List.of(), member.setAside());

            ensemble.start(2, 3);
            ToolRun.withServers(ensemble.addresses(), "resync", member.configFile())
                    .expect(0, "The old data is kept");
        }
    }

    @Test
    void resyncNamesTheServersThatReportNoDigest() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3)) {
            ensemble.server(2).set("digest.enabled", false);
            ensemble.start(2, 3);
            ensemble.server(1)
                    .tool("resync", "--server", ensemble.addresses())
                    .expect(1, "server 2 needs digest.enabled=true");
            assertEquals(List.of(), ensemble.server(1).setAside());
        }
    }

    @Test
    void secondCopyReplacesADeletedMembership() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3)) {
            Server member = withOutdatedLines(ensemble.server(1));
            Files.delete(member.dataDir.resolve("version-2/value.membership"));
            ensemble.start(2, 3);
            assertEquals(Role.FOLLOWING, member.start().awaitServing().role());
        }
    }

    @Test
    void repairThatIsInterruptedBetweenTwoVolumesIsResumed() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB_SPLIT, 3)) {
            Server member = withOutdatedLines(ensemble.server(1));
            long epoch = StoredValues.read(StoredValues.withoutOpening(member.storage()), "")
                    .highestEpoch();
            DirectoryStorageLocation crashing =
                    new DirectoryStorageLocation(member.directory(), ServerClock.system(), () -> {
                        throw new CancellationException();
                    });
            try (DataRepair repair =
                    new DataRepair(member.storage(), crashing, IntegritySettings.of(member.config()))) {
                repair.open();
                assertThrows(CancellationException.class, repair::setAside);
            }
            Path logs = member.dataDir.resolve("txn");
            Files.move(
                    logs.resolve(member.setAside().get(0).getFileName()).resolve("version-2"),
                    logs.resolve("version-2"));

            member.tool("force-quorum", "--yes").expect(3, "a repair was interrupted");
            member.tool("check-config").expect(0, "a repair was interrupted");
            member.start().awaitStatus("integrity=copying");
            assertEquals(
                    epoch,
                    StoredValues.read(StoredValues.withoutOpening(member.storage()), "")
                            .highestEpoch());
            ensemble.start(2, 3);
            znodes.assertComplete(member);
            assertEquals(1, member.setAside().size());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FILES", "MAPDB_SPLIT"})
    void movingTheFilesBackUndoesAnInterruptedRepair(Layout layout) throws IOException {
        try (Ensemble ensemble = filled(layout, 3)) {
            Server member = ensemble.server(1);
            new DirectoryStorageLocation(member.directory(), ServerClock.system(), member::storage)
                    .setAside(Map.of(StoredValue.UNSYNCED.key(), new byte[1]));
            for (Path root : Directories.of(member.config())) {
                Path folder = Files.createDirectories(root.resolve("version-2"));
                for (Path file : Directories.list(
                        root.resolve(member.setAside().get(0).getFileName()).resolve("version-2"))) {
                    Files.move(file, folder.resolve(file.getFileName()));
                }
            }

            member.start().awaitStatus("integrity=ok");
            assertFalse(Files.exists(member.dataDir.resolve("repair-journal")));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wrongKeyStopsTheStartup(boolean alsoDamaged) throws IOException {
        try (Ensemble ensemble = filled(Layout.ENCRYPTED, 3)) {
            Server member = ensemble.server(1);
            if (alsoDamaged) {
                damage(member);
            }
            Files.writeString(
                    member.dataDir.resolveSibling("keys"),
                    Base64.getEncoder().encodeToString("k".repeat(32).getBytes(UTF_8)));
            assertTrue(assertThrows(StorageException.class, member::start)
                    .getMessage()
                    .contains("Add the missing key"));
        }
    }

    @Test
    void logThatIsNotSyncedMayLoseItsEnd() throws IOException {
        try (Server server = new Server(directory, Layout.FILES)) {
            znodes.write(server.set("forceSync", "no").start(), 10);
            server.stop();
            znodes.copy().write(server.start(), 10);
            server.stop();
            Files.delete(server.dataDir.resolve(server.image().newest("log")));
            znodes.assertComplete(server.start());
        }
    }

    @ParameterizedTest
    @EnumSource
    void busyLeaderReplacesItsDamagedLog(Layout layout) throws IOException {
        try (Ensemble ensemble = filled(layout, 2)) {
            List<Server> members = List.of(ensemble.server(1), ensemble.server(2));
            members.forEach(member -> member.set("repair.checkIntervalSeconds", 1)
                    .set("preAllocSize", 4_096)
                    .set("txnLogSizeLimitInKb", 4_096));
            ensemble.start(1, 2);
            Server leader = members.get(members.get(0).role() == Role.LEADING ? 0 : 1);
            znodes.write(leader, 50);
            Files.delete(leader.dataDir.resolve(leader.image().newest("log")));
            Server.await("a new snapshot", () -> {
                znodes.write(leader, 5);
                return !leader.hasMetric("data_damage_count", 0) && leader.hasMetric("data_at_risk", 0);
            });
            assertTrue(members.stream().anyMatch(member -> member.hasMetric("data_damage_count", 0)));
            ensemble.stop();
            ensemble.start(1, 2);
            znodes.assertComplete(leader);
            assertEquals(List.of(), leader.setAside());
        }
    }

    @Test
    void memberWaitsUntilItWouldHaveSpaceForWrites() throws IOException {
        try (Ensemble ensemble = filled(Layout.MAPDB, 3)) {
            Server member = ensemble.server(1).set("limits.freeSpaceFloorBytes", 1L << 50);
            damage(member);
            ensemble.start(2, 3);
            member.start().awaitStatus("repair_obstacle=dataDir needs");
            assertEquals(List.of(), member.setAside());
        }
    }

    @Test
    void runningServerStopsIfItsDirectoryIsReplaced() throws IOException {
        try (Server server = new Server(directory, Layout.MAPDB)) {
            znodes.write(server.set("repair.checkIntervalSeconds", 1).start(), 10);
            Path volume = Files.move(server.dataDir, directory.resolve("unmounted"));
            Files.createDirectory(server.dataDir);
            Server.await("the server to stop", server::hasFailed);
            Files.delete(server.dataDir);
            Files.move(volume, server.dataDir);
            znodes.assertComplete(server.start());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine", "txn/engine-log"})
    void memberIsRepairedWhicheverStoreOfItsEngineIsDamaged(String store) throws IOException {
        try (Ensemble ensemble = filled(Layout.ENGINE, 3)) {
            Server member = ensemble.server(1);
            Files.createFile(member.dataDir.resolve(store).resolve(FileEngine.FAILS_TO_OPEN));
            ensemble.start(1, 2, 3);
            znodes.assertComplete(member);
            member.awaitStored(member.zxid());

            Files.createFile(member.dataDir.resolve(store).resolve(FileEngine.FAILS_TO_WRITE));
            Server leader = ensemble.server(ensemble.server(2).role() == Role.LEADING ? 2 : 3);
            znodes.write(leader, 1);
            Server.await("the member to stop", member::hasFailed);
            member.tool("check-config").expect(0, "corrupt during a write");
            znodes.assertComplete(member.start());
            assertEquals(2, member.setAside().size());
        }
    }

    @Test
    void salvageKeepsTheSnapshotsOfAnEngineWhoseLogCannotBeOpened() throws IOException {
        try (Server server = new Server(directory, Layout.ENGINE)) {
            znodes.write(server.start(), 10);
            server.takeSnapshot();
            server.stop();
            Files.createFile(server.dataDir.resolve("txn/engine-log").resolve(FileEngine.FAILS_TO_OPEN));
            assertThrows(CorruptStorageException.class, server::start);
            server.tool("salvage", "--yes").expect(0, "The old data is kept");
            znodes.assertComplete(server.start());
        }
    }

    @Test
    void refusedStartupLeavesTheDamagedLastWriteOfAnEngine() throws IOException {
        try (Server server = new Server(directory, Layout.ENGINE)) {
            znodes.write(server.start(), 10);
            DirectoryImage killed = server.crashImage();
            server.stop();
            killed.restore(server.dataDir);
            DiskFault.FLIP_AT_END.apply(server, killed.newest("log"), new byte[0]);
            DirectoryImage damaged = server.image();

            assertThrows(CorruptStorageException.class, server::start);
            server.tool("salvage", "--dry-run").expect(0, "was durable");
            server.tool("convert", "files:" + directory.resolve("copy")).expect(3, "was durable");
            damaged.assertUnchanged(server.dataDir);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FLIP_IN_MIDDLE", "TRUNCATION", "DELETION"})
    void idleServerKeepsTheHistoryOfAnEngineWhenItLeavesADamagedSegment(DiskFault damage) throws IOException {
        try (Server server = new Server(directory, Layout.ENGINE)) {
            znodes.write(server.set("repair.checkIntervalSeconds", 1).start(), 10);
            server.takeSnapshot();
            znodes.write(server, 10);
            List<String> logs = server.image().numbered("log");
            damage.apply(server, logs.get(logs.size() - 1), new byte[0]);
            Server.await(
                    "a new snapshot",
                    () -> !server.hasMetric("data_damage_count", 0) && server.hasMetric("data_at_risk", 0));

            for (int run = 0; run < 2; run++) {
                server.stop();
                znodes.assertComplete(server.start());
            }
            assertEquals(logs.get(0), server.image().numbered("log").get(0));
        }
    }

    @Test
    void runningServerRebuildsItsDeletedDirectory() throws IOException {
        try (Server server = new Server(directory, Layout.ENCRYPTED)) {
            znodes.write(server.set("repair.checkIntervalSeconds", 1).start(), 10);
            Files.move(server.dataDir.resolve("encrypted+mapdb"), directory.resolve("lost"));
            Server.await(
                    "a new snapshot",
                    () -> Files.exists(server.dataDir.resolve("encrypted+mapdb/mapdb-1"))
                            && !server.storage()
                                    .archive()
                                    .orElseThrow()
                                    .snapshots()
                                    .zxids()
                                    .isEmpty()
                            && server.hasMetric("data_at_risk", 0));
            server.stop();
            znodes.assertComplete(server.start());
        }
    }

    /** Gives server 1 the dynamic file of a time when it was the only member. Lines without a version would be an edit. */
    private Server withOutdatedLines(Server first) throws IOException {
        List<String> own = first.config().entries().stream()
                .filter(entry -> entry.key().equals("server.1"))
                .map(entry -> "server.1=" + entry.value())
                .toList();
        Path dynamic = Files.write(directory.resolve("zoo.cfg.dynamic.1"), own);
        return first.set("server.1", null)
                .set("server.2", null)
                .set("server.3", null)
                .set("dynamicConfigFile", dynamic);
    }
}
