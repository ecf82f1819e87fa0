package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.server.RawClient.Frame;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.MapdbLayout;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.wire.JuteWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Acknowledged writes survive a restart on every recovery path. */
class DurabilityTest {
    @TempDir
    Path directory;

    @Test
    void allDataSurvivesARestart() {
        byte[] before;
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            client.create("/a", "1", 0);
            client.create("/a/b", "2", 0);
            client.setData("/a", "3", 0);
            client.setData("/a", "4", 1);
            assertEquals(
                    ErrorCode.BAD_VERSION.code(), client.setData("/a", "5", 7).error());
            client.create("/gone", "", 0);
            client.call(OpCode.DELETE, writer -> {
                writer.writeString("/gone");
                writer.writeInt(-1);
            });
            before = client.getData("/a", false).body();
        }
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            assertSameBytes(before, client.getData("/a", false).body());
            assertEquals(ErrorCode.NO_NODE.code(), client.exists("/gone", false).error());
        }
    }

    /** Without dataLogDir, the server would search for its log beside the snapshots, and start with an empty tree. */
    @Test
    void aServerThatDoesNotFindItsLogDoesNotStart() {
        Path data = directory.resolve("data");
        String log = directory.resolve("log").toString();
        try (TestServer server = TestServer.start(data, "dataLogDir", log);
                RawClient client = RawClient.open(server.address())) {
            assertEquals(0, client.create("/a", "1", 0).error());
        }
        StorageException refused = assertThrows(StorageException.class, () -> TestServer.start(data));
        assertTrue(refused.getMessage().contains("dataLogDir="), refused.getMessage());
        try (TestServer server = TestServer.start(data, "dataLogDir", log);
                RawClient client = RawClient.open(server.address())) {
            assertEquals(0, client.exists("/a", false).error());
        }
    }

    @Test
    void aSessionAndItsEphemeralsSurviveARestart() {
        long session;
        byte[] password;
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            client.create("/eph", "x", 1);
            session = client.session().sessionId();
            password = client.session().password();
        }
        try (TestServer server = TestServer.start(directory);
                RawClient again = RawClient.connect(server.address())) {
            assertEquals(session, again.handshake(0, 10_000, session, password).sessionId());
            assertEquals(0, again.exists("/eph", false).error());
            assertEquals(0, again.call(OpCode.CLOSE_SESSION, writer -> {}).error());
            try (RawClient other = RawClient.open(server.address())) {
                assertEquals(
                        ErrorCode.NO_NODE.code(), other.exists("/eph", false).error());
            }
        }
    }

    @Test
    void snapshotsDuringWritesRestoreTheSameState() throws IOException {
        int writes = 3_000;
        try (TestServer server = start("snapCount", "500");
                RawClient client = RawClient.open(server.address())) {
            client.create("/n", "", 0);
            for (int i = 0; i < writes; i++) {
                client.request(OpCode.CREATE, creating("/n/" + i));
            }
            for (int i = 0; i < writes; i++) {
                assertEquals(0, client.read().error());
            }
            awaitSnapshots(client, 1);
        }
        try (TestServer server = start("snapCount", "500");
                RawClient client = RawClient.open(server.address())) {
            for (int i = 0; i < writes; i += 97) {
                assertEquals(0, client.exists("/n/" + i, false).error(), "/n/" + i);
            }
            Frame children = client.call(OpCode.GET_CHILDREN, writer -> {
                writer.writeString("/n");
                writer.writeBoolean(false);
            });
            assertEquals(writes, children.reader().readInt());
        }
    }

    @Test
    void aDamagedNewestSnapshotFallsBackToAnOlderOneAndTheLog() throws IOException {
        assertRecoversWithoutNewestSnapshot(DurabilityTest::corrupt);
    }

    @Test
    void aNewestSnapshotThatCannotBeReadFallsBackToAnOlderOneAndTheLog() throws IOException {
        assertRecoversWithoutNewestSnapshot(DurabilityTest::makeUnreadable);
    }

    private interface Fault {
        void inject(Path file) throws IOException;
    }

    private void assertRecoversWithoutNewestSnapshot(Fault fault) throws IOException {
        for (int round = 0; round < 3; round++) {
            try (TestServer server = start("snapCount", "100");
                    RawClient client = RawClient.open(server.address())) {
                for (int i = 0; i < 400; i++) {
                    client.create("/" + round + "-" + i, "x", 0);
                }
                awaitSnapshots(client, round + 1);
            }
        }
        fault.inject(newestFile("snapshot\\."));
        try (TestServer server = start("snapCount", "100");
                RawClient client = RawClient.open(server.address())) {
            for (int round = 0; round < 3; round++) {
                assertEquals(0, client.exists("/" + round + "-399", false).error());
            }
        }
    }

    @Test
    void anOlderSnapshotDoesNotReplaceADamagedOneWhenTheLogEndsBeforeIt() throws IOException {
        writeUntilASnapshot("first");
        copy(directory.resolve("version-2"), directory.resolve("before"));
        writeUntilASnapshot("second");
        Path newest = newestFile("snapshot\\.");
        corrupt(newest);
        Files.move(newest, directory.resolve("before").resolve(newest.getFileName()));
        Files.move(directory.resolve("version-2"), directory.resolve("after"));
        Files.move(directory.resolve("before"), directory.resolve("version-2"));
        CorruptStorageException refusal = assertThrows(
                CorruptStorageException.class, () -> start("snapCount", "100").close());
        assertTrue(refusal.getMessage().contains("skips that transaction"), refusal.getMessage());
    }

    @Test
    void anOlderSnapshotDoesNotReplaceAnUnreadableOneWhenTheLogEndsBeforeIt() throws IOException {
        writeUntilASnapshot("first");
        copy(directory.resolve("version-2"), directory.resolve("before"));
        writeUntilASnapshot("second");
        Path newest = newestFile("snapshot\\.");
        Files.move(directory.resolve("version-2"), directory.resolve("after"));
        Files.move(directory.resolve("before"), directory.resolve("version-2"));
        makeUnreadable(newest);
        StorageException refusal = assertThrows(
                StorageException.class, () -> start("snapCount", "100").close());
        // The remedy is to make the file readable, not to restore a backup.
        assertTrue(refusal.getMessage().contains(newest.toString()), refusal.getMessage());
        assertFalse(refusal.getMessage().contains("estore"), refusal.getMessage()); // Restore or restore.
    }

    /** Makes every access to the file fail, as on a faulty disk. */
    private static void makeUnreadable(Path file) throws IOException {
        Files.deleteIfExists(file);
        Files.createSymbolicLink(file, file.getFileName()); // A link to itself.
    }

    private void writeUntilASnapshot(String name) throws IOException {
        int snapshots = Files.exists(directory.resolve("version-2")) ? (int) countFiles("snapshot\\.(?!0{16})") : 0;
        // The snapshot after a restart would have none of these writes.
        try (TestServer server = start("snapCount", "100", "snapshot.afterRestart", "false");
                RawClient client = RawClient.open(server.address())) {
            for (int i = 0; i < 400; i++) {
                client.create("/" + name + i, "x", 0);
            }
            awaitSnapshots(client, snapshots + 1);
        }
    }

    private static void copy(Path source, Path target) throws IOException {
        Files.createDirectories(target);
        try (Stream<Path> files = Files.list(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(file.getFileName()));
            }
        }
    }

    private static void corrupt(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        // Most of a small snapshot is padding, which no checksum covers.
        byte[] znode = "/zookeeper".getBytes(StandardCharsets.US_ASCII);
        int at = 0;
        while (!Arrays.equals(bytes, at, at + znode.length, znode, 0, znode.length)) {
            at++;
        }
        bytes[at + 1] ^= 0x55;
        Files.write(file, bytes);
    }

    @Test
    void directoryWithOnlyApacheDataIsRejectedByAnotherStorage() throws IOException {
        Path apacheData = Files.createDirectories(directory.resolve("version-2"));
        Files.writeString(apacheData.resolve("log.1"), "ZKLG", StandardCharsets.US_ASCII);
        DataDirectoryException refusal = assertThrows(
                DataDirectoryException.class,
                () -> start("plugin.storage", "mapdb").close());
        assertTrue(refusal.getMessage().contains(apacheData.toAbsolutePath().toString()), refusal.getMessage());
    }

    @Test
    void dataThatIsNewerInAnotherStorageIsNotServedStale() throws IOException {
        Files.createDirectory(directory.resolve("mapdb-1"));
        writeUntilASnapshot("some");
        Path apacheData = Files.createDirectories(directory.resolve("version-2"));
        // Earlier releases wrote no ownership file.
        Files.delete(directory.resolve(StorageOwnership.FILE));
        // If the log is corrupt, or no plugin can read it, its file names are compared.
        String content = "not what a log begins with";
        Files.writeString(apacheData.resolve("log.5"), content, StandardCharsets.US_ASCII);
        start().close();
        Files.writeString(apacheData.resolve("log.ffff"), content, StandardCharsets.US_ASCII);
        DataDirectoryException refusal = assertThrows(
                DataDirectoryException.class, () -> TestServer.start(directory).close());
        assertTrue(refusal.getMessage().contains("plugin.storage=files"), refusal.getMessage());
        Files.move(apacheData, directory.resolve("version-2.old"));
        start().close();
    }

    private TestServer start(String... keysAndValues) {
        return TestServer.start(directory, keysAndValues);
    }

    private static Consumer<JuteWriter> creating(String path) {
        return writer -> {
            writer.writeString(path);
            writer.writeBuffer(new byte[10]);
            writer.writeAcls(Acl.OPEN_UNSAFE);
            writer.writeInt(0);
        };
    }

    /** Snapshots are written in the background, so this pings until they exist. */
    private void awaitSnapshots(RawClient client, int count) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (countFiles("snapshot\\.(?!0{16})") < count) {
            assertTrue(System.nanoTime() < deadline, "a snapshot was written");
            client.call(OpCode.PING, writer -> {});
        }
    }

    /** Lists only the names. Files.walk would stat each file, and files may be deleted at any time. */
    private long countFiles(String prefix) throws IOException {
        try (Stream<Path> files = Files.list(
                MapdbLayout.of(Config.builder().dataDir(directory).build()).folder(directory))) {
            return files.filter(file -> file.getFileName().toString().matches(prefix + "[0-9a-f]{16}"))
                    .count();
        }
    }

    private Path newestFile(String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(prefix + "[0-9a-f]{16}"))
                    .max(Comparator.comparing(file -> file.getFileName().toString()))
                    .orElseThrow();
        }
    }

    private static void assertSameBytes(byte[] expected, byte[] actual) {
        assertEquals(HexFormat.of().formatHex(expected), HexFormat.of().formatHex(actual));
    }
}
