package io.zookit.damage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.client.Client;
import io.zookit.model.CreateMode;
import io.zookit.spi.consensus.Role;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A running server deletes its whole log, for an operator or because its disk is nearly full. */
@Tag("slow")
class ReclaimTest {
    private static final String SECRET = "a value that was deleted";

    private final Znodes znodes = new Znodes();

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void anIdleServerDeletesItsLogWithoutAWrite(Layout layout) throws IOException {
        try (Server server = new Server(directory, layout).start()) {
            try (Client client = server.connect()) {
                client.blocking().create("/secret", SECRET.getBytes(ISO_8859_1), CreateMode.PERSISTENT);
                client.blocking().delete("/secret", -1);
            }
            znodes.write(server, 40);
            long zxid = server.zxid();

            assertReclaims(server, "no log");

            assertEquals(zxid, server.zxid());
            try (Stream<Path> files = Files.list(server.dataDir)) {
                assertFalse(files.anyMatch(file -> file.toString().contains("snapshot-request")));
            }
            server.stop();
            assertFalse(hasSecret(server));
            znodes.write(server.start(), 5);
            server.stop();
            znodes.assertComplete(server.start());
            assertTrue(server.hasMetric("data_damage_count", 0));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "FILES", "ENGINE"})
    void aBusyServerLosesNothing(Layout layout) throws IOException {
        try (Server server = new Server(directory, layout).start()) {
            znodes.write(server, 40);
            CompletableFuture<Void> purge = CompletableFuture.runAsync(() -> assertReclaims(server, "left: snapshots"));
            while (!purge.isDone()) {
                znodes.write(server, 5);
            }
            purge.join();
            server.stop();
            znodes.assertComplete(server.start());
        }
    }

    @Test
    void anOldEncryptionKeyIsNotNeededAfterAReclaimWithoutAWrite() throws IOException {
        try (Server server = new Server(directory, Layout.ENCRYPTED).start()) {
            znodes.write(server, 5);
            assertReclaims(server, "no log");
            server.stop();
            Path keys = directory.resolve("keys");
            String newKey = Base64.getEncoder().encodeToString("k".repeat(32).getBytes(ISO_8859_1));
            Files.writeString(keys, newKey + "\n" + Files.readString(keys));

            assertReclaims(server.start().awaitServing(), "no log");

            server.stop();
            Files.writeString(keys, newKey);
            server.tool("verify").expect(0, "valid");
            znodes.assertComplete(server.start());
        }
    }

    /** Excludes the placeholder at zxid 0. */
    private static boolean isSnapshot(String name) {
        return name.matches("snapshot\\.0*[1-9a-f].*");
    }

    @Test
    void aBusyServerNeedsSpaceForOnlyOneMoreSnapshot() throws IOException {
        try (Server server = new Server(directory, Layout.MAPDB_SPLIT)) {
            List<Long> olderSnapshots = new CopyOnWriteArrayList<>();
            server.on(new FailingDisk() {
                @Override
                public void rename(Path from, Path to) throws IOException {
                    if (isSnapshot(to.getFileName().toString())) {
                        olderSnapshots.add(list(to.getParent()).stream()
                                .filter(ReclaimTest::isSnapshot)
                                .count());
                        znodes.write(server, 1);
                    }
                    super.rename(from, to);
                }
            });
            znodes.write(server.start(), 5);

            assertReclaims(server, "left: snapshots");
            assertReclaims(server, "left: snapshots");

            assertEquals(List.of(0L, 1L, 1L, 1L), olderSnapshots, "snapshots on disk as each new one is renamed");
            znodes.assertComplete(server);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "FILES", "ENGINE"})
    void aMemberCatchesUpWithALeaderThatHasNoLog(Layout layout) throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, layout, 3)) {
            ensemble.start(1, 2, 3);
            znodes.write(ensemble.server(1), 10);
            ensemble.awaitStored();
            ensemble.stop();
            ensemble.start(1, 2);
            List<Server> running = List.of(ensemble.server(1), ensemble.server(2));
            Server leader = running.get(running.get(0).role() == Role.LEADING ? 0 : 1);
            znodes.write(leader, 40);
            running.forEach(member -> assertReclaims(member, "left: snapshots"));

            ensemble.start(3);
            znodes.assertComplete(ensemble.server(3));

            running.forEach(member -> assertReclaims(member, "left: snapshots"));
            ensemble.stop();
            ensemble.start(1, 2, 3);
            znodes.write(leader, 5);
            ensemble.awaitStored();
            for (int id = 1; id <= 3; id++) {
                znodes.assertComplete(ensemble.server(id));
                assertEquals(List.of(), ensemble.server(id).setAside());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "FILES", "ENCRYPTED"})
    void aNearlyFullDiskFreesTheCurrentLogFileWithoutAWrite(Layout layout) throws IOException {
        SingleDirectoryVolume disk = new SingleDirectoryVolume(directory);
        try (Server server = new Server(directory, layout).on(disk)) {
            server.set("autopurge.purgeInterval", 1)
                    .set("limits.freeSpaceFloorBytes", 4 << 20)
                    .set("txnLogSizeLimitInKb", 65_536)
                    .start();
            znodes.write(server, 5);
            try (Client client = server.connect()) {
                for (int i = 0; i < 40; i++) {
                    client.blocking().set("/", new byte[200_000], -1);
                }
            }
            long zxid = server.zxid();

            disk.leaveFree(3 << 20);

            Server.await("the log to be deleted", () -> disk.usableBytes(directory) > 8 << 20);
            assertEquals(zxid, server.zxid());
            server.stop();
            znodes.write(server.start(), 5);
            znodes.assertComplete(server);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "FILES"})
    void failedSnapshotsLeaveThreeLogFilesThatANearlyFullDiskStillFrees(Layout layout) throws IOException {
        SingleDirectoryVolume disk = new SingleDirectoryVolume(directory);
        try (Server server = new Server(directory, layout).on(disk)) {
            server.set("autopurge.purgeInterval", 1)
                    .set("limits.freeSpaceFloorBytes", 4 << 20)
                    .set("txnLogSizeLimitInKb", null)
                    .set("snapshot.afterRestart", true)
                    .set("snapCount", 40)
                    .start();
            znodes.write(server, 1);
            disk.failsSnapshots = true;
            try (Client client = server.connect()) {
                while (disk.failedSnapshots.get() < 4) {
                    client.blocking().set("/", new byte[1], -1);
                }
                for (int i = 0; i < 60; i++) {
                    client.blocking().set("/", new byte[200_000], -1);
                }
                assertEquals(3, server.image().numbered("log").size());

                List<String> before = server.image().numbered("snapshot");
                disk.failsSnapshots = false;
                while (server.image().numbered("snapshot").equals(before)) {
                    client.blocking().set("/", new byte[1], -1);
                }
            }

            // The snapshot has started no file, and the end of the session follows it in the large one.
            disk.leaveFree(3 << 20);

            Server.await("the log to be deleted", () -> disk.usableBytes(directory) > 10 << 20);
            server.stop();
            znodes.assertComplete(server.start());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "FILES"})
    void aRetiredLogFileWithoutItsSnapshotIsDeletedWithoutAutopurge(Layout layout) throws IOException {
        try (Server server = new Server(directory, layout).start()) {
            znodes.write(server, 5);
            server.stop();
            Path log = server.dataDir.resolve(server.image().numbered("log").get(0));
            Path retired = Files.copy(log, log.resolveSibling("history.1-5-99"));

            server.start();

            Server.await("the retired file to be deleted", () -> Files.notExists(retired));
            znodes.assertComplete(server);
        }
    }

    /** After a restart, ZooKeeper too needs a new file for its first transaction, and then has only the last block of that file. */
    @ParameterizedTest
    @CsvSource({
        "MAPDB, false",
        "MAPDB_SPLIT, false",
        "FILES, false",
        "ENCRYPTED, false",
        "MAPDB_SPLIT, true",
        "FILES, true"
    })
    void newSessionsReadIfTheDiskFillsAfterAReclaim(Layout layout, boolean restarts) throws IOException {
        FullDisk disk = new FullDisk();
        try (Server server = new Server(directory, layout).on(disk).start()) {
            znodes.write(server, 5);
            assertReclaims(server, "no log");
            if (restarts) {
                server.stop();
                disk.fill();
                server.start().awaitServing();
                disk.free();
                znodes.assertComplete(server);
            }

            disk.fill();

            for (int session = 0; session < 5; session++) {
                znodes.assertComplete(server);
            }
            disk.free();
            server.stop();
            znodes.write(server.start(), 5);
            znodes.assertComplete(server);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "ENCRYPTED"})
    void newSessionsReadIfAnotherProgramTakesAllSpaceThatBecomesFree(Layout layout) throws IOException {
        FullDisk disk = new FullDisk();
        try (Server server = new Server(directory, layout).on(disk).start()) {
            znodes.write(server, 5);
            assertReclaims(server, "no log");

            // One block holds about 20 sessions.
            for (int session = 0; session < 50; session++) {
                disk.fill();
                znodes.assertComplete(server);
            }
        }
    }

    /** Reports the free space of a volume that holds only one directory. */
    private static final class SingleDirectoryVolume extends FailingDisk {
        private final Path root;
        private final AtomicInteger failedSnapshots = new AtomicInteger();
        private volatile long capacityBytes = 1L << 40;
        private volatile boolean failsSnapshots;

        SingleDirectoryVolume(Path root) {
            this.root = root;
        }

        void leaveFree(long bytes) {
            capacityBytes = size(root.toFile()) + bytes;
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            if (failsSnapshots && isSnapshot(to.getFileName().toString())) {
                failedSnapshots.incrementAndGet();
                throw new IOException("Input/output error");
            }
            super.rename(from, to);
        }

        @Override
        public long usableBytes(Path directory) {
            return Math.max(0, capacityBytes - size(root.toFile()));
        }

        private static long size(File file) {
            File[] children = file.listFiles();
            return children == null
                    ? file.length()
                    : Stream.of(children).mapToLong(SingleDirectoryVolume::size).sum();
        }
    }

    private static void assertReclaims(Server server, String output) {
        ToolRun run = server.tool("purge", "--reclaim");
        assertTrue(run.exitCode() == 0 && run.output().contains(output), run::toString);
    }

    private static boolean hasSecret(Server server) throws IOException {
        try (Stream<Path> files = Files.walk(server.dataDir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(SECRET)) {
                    return true;
                }
            }
        }
        return false;
    }
}
