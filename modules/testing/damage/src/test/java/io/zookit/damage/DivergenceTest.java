package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.ports.Ports;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.layout.SetAsideDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Server 3 has a wrong value in files with valid checksums. It wins an election among equal logs. */
@Tag("slow")
class DivergenceTest {
    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();
    private Ensemble ensemble;
    private Server diverged;

    @BeforeEach
    void writeEqualDataAndStop() throws IOException {
        ensemble = new Ensemble(directory, Layout.MAPDB, 3);
        diverged = ensemble.server(3);
        ensemble.start(1, 2, 3);
        znodes.write(diverged, 10);
        ensemble.awaitStored();
        for (int id = 1; id <= 3; id++) {
            Server server = ensemble.server(id);
            long zxid = diverged.zxid();
            Server.await("equal logs", () -> server.zxid() == zxid);
            Server.await("a confirmed copy", () -> !server.command("memb").contains("unconfirmed"));
        }
        diverged.takeSnapshot();
        // Stopping the leader first would let the others start a later epoch.
        List<Server> followers = IntStream.rangeClosed(1, 3)
                .mapToObj(ensemble::server)
                .filter(server -> server.role() != Role.LEADING)
                .toList();
        followers.forEach(Server::stop);
        ensemble.stop();
    }

    @AfterEach
    void stop() {
        ensemble.stop();
    }

    /** Changes a transaction, so that recovery finds a digest mismatch. */
    private static void alterLog(Server server) {
        try (Storage storage = server.storage()) {
            storage.open();
            Map<Long, String> records = new TreeMap<>();
            try (LogReader reader = storage.log().read(0)) {
                while (reader.next()) {
                    records.put(
                            reader.zxid(),
                            StandardCharsets.ISO_8859_1.decode(reader.record()).toString());
                }
            }
            storage.snapshots().deleteAfter(0);
            storage.log().truncateAfter(0);
            records.forEach((zxid, record) -> storage.log()
                    .append(zxid, record.replace("value 5", "wrong 5").getBytes(StandardCharsets.ISO_8859_1)));
            storage.log().sync();
        }
    }

    /** Changes the snapshot, which leaves no trace on the server itself. */
    private void alterSnapshot() {
        rewriteSnapshot(diverged, "/n5", null);
    }

    /** Rewrites the newest snapshot with another value of one znode, and with a given digest. */
    private static void rewriteSnapshot(Server server, String changed, @Nullable Long digest) {
        try (Storage storage = server.storage()) {
            storage.open();
            long zxid = storage.snapshots().zxids().get(0);
            try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
                storage.snapshots().read(zxid, new SnapshotSink() {
                    @Override
                    public void session(long id, int timeoutMillis) {
                        writer.session(id, timeoutMillis);
                    }

                    @Override
                    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                        writer.node(path, path.equals(changed) ? ByteBuffer.allocate(1) : data, acl, stat);
                    }

                    @Override
                    public void end(@Nullable Long recorded) {
                        writer.end(digest);
                    }
                });
            }
        }
    }

    /** Leaves a server with only a snapshot, whose content does not match its digest. */
    private static void keepOnlyAMismatchingSnapshot(Server server, String changed) {
        rewriteSnapshot(server, changed, 1L);
        try (Storage storage = server.storage()) {
            storage.open();
            long zxid = storage.snapshots().zxids().get(0);
            storage.log().retire(zxid, zxid);
        }
    }

    private void assertOnlyTheWrongServerIsRepaired() throws IOException {
        Server.await("the repair", () -> diverged.hasMetric("data_repair_count", 1));
        for (int id = 1; id <= 3; id++) {
            znodes.assertComplete(ensemble.server(id));
            assertEquals(id == 3 ? 1 : 0, ensemble.server(id).setAside().size());
        }
    }

    @Test
    void mismatchFromRecoveryIsDecidedWithoutAWrite() throws IOException {
        alterLog(diverged);
        diverged.tool("verify").expect(1, "does not match the last digest");
        ensemble.start(1, 2);
        diverged.start();
        assertOnlyTheWrongServerIsRepaired();
    }

    @Test
    void snapshotThatDoesNotMatchItsDigestIsOutvoted() throws IOException {
        keepOnlyAMismatchingSnapshot(diverged, "/n5");
        diverged.tool("verify").expect(1, "A server would start");
        ensemble.start(1, 2);
        diverged.start();
        assertOnlyTheWrongServerIsRepaired();
    }

    @Test
    void wrongDigestsInTheSnapshotsOfAQuorumDoNotStopTheEnsemble() throws IOException {
        Server other = ensemble.server(1);
        ensemble.start(1, 3);
        znodes.write(diverged, 1);
        Server.await("equal logs", () -> other.zxid() == diverged.zxid());
        other.takeSnapshot();
        diverged.takeSnapshot();
        ensemble.stop();
        // No znode has this path, so only the digests are wrong.
        keepOnlyAMismatchingSnapshot(other, "none");
        keepOnlyAMismatchingSnapshot(diverged, "none");

        ensemble.start(1, 3);
        znodes.write(diverged, 1);
        ensemble.start(2);
        for (int id = 1; id <= 3; id++) {
            znodes.assertComplete(ensemble.server(id));
            assertEquals(List.of(), ensemble.server(id).setAside());
        }
    }

    @Test
    void wrongLeaderIsOutvotedOnceAQuorumAgrees() throws IOException {
        alterSnapshot();
        ensemble.start(3, 1);
        assertEquals(Role.LEADING, diverged.role());
        znodes.write(ensemble.server(1), 3);
        ensemble.server(1).awaitStatus("digest=mismatch");
        znodes.write(diverged, 3);
        ensemble.server(2).start();
        assertOnlyTheWrongServerIsRepaired();
    }

    @Test
    void leaderWithAMismatchHandsOverWhileNoQuorumAgrees() throws IOException {
        alterLog(diverged);
        diverged.start();
        ensemble.server(1).start().awaitStatus("role=leader");
        znodes.write(ensemble.server(1), 3);
        diverged.awaitStatus("digest=mismatch");
        assertEquals(List.of(), diverged.setAside());
        ensemble.start(2);
        assertOnlyTheWrongServerIsRepaired();
    }

    @Test
    void copyOfTheWrongLeaderDoesNotOutvoteTheLastGoodCopy() throws IOException {
        alterSnapshot();
        Server good = ensemble.server(1);
        Server copy = ensemble.server(2);
        Files.move(copy.dataDir.resolve("version-2"), directory.resolve("lost"));
        ensemble.start(3, 1);
        for (int start = 0; start < 2; start++) {
            copy.stop();
            znodes.write(copy.start(), 20);
            good.awaitStatus("digest=mismatch");
            ToolRun.of("status", "--server", ensemble.addresses()).expect(1, "it is unknown which copy is correct");
            znodes.assertComplete(good);
        }
        good.stop();
        assertEquals(List.of(), good.setAside());
        good.tool("resync", "--server", ensemble.addresses()).expect(0, "does not prove that it is correct");
    }

    @Test
    void divergedStateSurvivesARestart() throws IOException {
        alterLog(diverged);
        ensemble.start(1, 2);
        diverged.set("repair.auto", false).start().awaitStatus("integrity=diverged");
        ensemble.stop();
        assertTrue(diverged.set("repair.auto", true).start().command("memb").contains("integrity=diverged"));
        ensemble.start(1, 2);
        assertOnlyTheWrongServerIsRepaired();
    }

    @Test
    void observerBehindAnObserverMasterIsRepaired() throws IOException {
        alterLog(diverged);
        int masterPort = Ports.free();
        String line = diverged.config().text("server.3").orElseThrow() + ":observer";
        for (int id = 1; id <= 3; id++) {
            ensemble.server(id).set("reconfigEnabled", false).set("server.3", line);
        }
        ensemble.server(1).set("observerMasterPort", masterPort);
        ensemble.start(1, 2);
        diverged.set("observerMasterPort", masterPort).start();
        assertOnlyTheWrongServerIsRepaired();
        assertTrue(diverged.hasMetric("observer_master_id", 1));
    }

    @Test
    void laggingMemberThatIsKilledAfterCatchingUpFromTheWrongLeaderIsNoEvidence() throws IOException {
        Server good = ensemble.server(1);
        Server lagging = ensemble.server(2);
        alterLog(diverged);
        // This is what the kill leaves: the wrong transaction, and no record of where it came from.
        alterLog(lagging);
        ensemble.start(2, 3);
        good.start().awaitStatus("role=leader");
        znodes.write(good, 20);
        lagging.awaitStatus("digest=mismatch");
        diverged.awaitStatus("digest=mismatch");

        ToolRun status = ToolRun.of("status", "--server", ensemble.addresses());
        status.expect(1, "it is unknown which copy is correct");
        assertFalse(status.output().contains("Server 1 has a digest mismatch"), status::output);
        znodes.assertComplete(good);
    }

    @Test
    void divergedMemberServesNobodyAtTheRepairLimit() throws IOException {
        alterLog(diverged);
        Path earlierRepair = Files.createDirectory(
                diverged.dataDir.resolve("data" + SetAsideDirectories.suffix(System.currentTimeMillis())));
        ensemble.start(1, 2);
        diverged.set("repair.maxPerDay", 1).start().awaitStatus("repair_obstacle=repair.maxPerDay");
        Files.delete(earlierRepair);
        assertOnlyTheWrongServerIsRepaired();
    }
}
