package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what a restart does to the files: the snapshot after the replay, and the modes. */
@Tag("slow")
class RestartTest {
    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();

    @Test
    void theNewestSnapshotAloneRestoresTheDataFromBeforeARestart() throws IOException {
        try (Server server = new Server(directory.resolve("old"), Layout.MAPDB).set("snapshot.afterRestart", null);
                Server restored = new Server(directory.resolve("new"), Layout.MAPDB)) {
            znodes.write(server.start(), 5);
            restartAndAwaitSnapshot(server);
            server.stop();

            String newest = server.image().numbered("snapshot").getLast();
            Files.createDirectories(restored.dataDir.resolve(newest).getParent());
            Files.copy(server.dataDir.resolve(newest), restored.dataDir.resolve(newest));
            znodes.assertComplete(restored.start());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "ENCRYPTED"})
    void aPurgeKeepsTheWholeLogButFewOfTheSnapshotsOfManyRestarts(Layout layout) throws IOException {
        try (Server server = new Server(directory, layout)) {
            server.set("snapshot.afterRestart", null)
                    .set("autopurge.purgeInterval", 1)
                    .start();
            znodes.write(server, 1);
            String firstLog = server.image().numbered("log").getFirst();
            for (int restart = 0; restart < 7; restart++) {
                restartAndAwaitSnapshot(server);
                znodes.write(server, 1);
            }

            Server.await("the purge", () -> snapshots(server).size() == 4);
            assertEquals(firstLog, server.image().numbered("log").getFirst());
        }
    }

    @Test
    void theDataOfAMemberGetsNoSnapshotWhenItRunsStandalone() throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.MAPDB, 1)) {
            Server server = ensemble.server(1).set("snapshot.afterRestart", null);
            znodes.write(server.start(), 1);
            server.stop();
            DirectoryImage before = server.image();

            server.set("server.1", null).set("standaloneEnabled", null).set("reconfigEnabled", null);
            znodes.assertComplete(server.start());
            server.stop();
            // A snapshot would have started a log file, even if the stop had interrupted it.
            assertEquals(before.numbered("log"), server.image().numbered("log"));
            assertEquals(before.numbered("snapshot"), server.image().numbered("snapshot"));
        }
    }

    @DisabledOnOs(OS.WINDOWS)
    @ParameterizedTest
    @EnumSource
    void otherUsersLoseTheirAccessToTheFilesOfAnEarlierRelease(Layout layout) throws IOException {
        try (Server server = new Server(directory, layout)) {
            znodes.write(server.start(), 1);
            server.takeSnapshot();
            znodes.write(server, 1);
            server.stop();
            try (Stream<Path> paths = Files.walk(server.dataDir)) {
                for (Path path : paths.toList()) {
                    Files.setPosixFilePermissions(
                            path, PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
                }
            }

            znodes.write(server.start(), 1);
            for (String prefix : List.of("log", "snapshot")) {
                List<String> names = server.image().numbered(prefix);
                assertFalse(names.isEmpty());
                for (String name : names) {
                    assertFalse(isOpenToOthers(server, server.dataDir.resolve(name)), name);
                }
            }
            assertTrue(isOpenToOthers(server, server.dataDir));
        }
    }

    private static boolean isOpenToOthers(Server server, Path path) throws IOException {
        return Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ)
                && (path.equals(server.dataDir) || isOpenToOthers(server, path.getParent()));
    }

    private static void restartAndAwaitSnapshot(Server server) {
        server.stop();
        List<String> before = snapshots(server);
        server.start();
        Server.await("a snapshot", () -> !before.containsAll(snapshots(server)));
    }

    private static List<String> snapshots(Server server) {
        try {
            return server.image().numbered("snapshot");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
