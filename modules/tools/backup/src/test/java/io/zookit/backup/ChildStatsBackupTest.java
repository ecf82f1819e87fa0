package io.zookit.backup;

import static io.zookit.model.CreateMode.PERSISTENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup has the same content whether or not the server can list children with their stats. */
@Tag("slow")
class ChildStatsBackupTest {
    private static final int EPHEMERALS = 200;

    @TempDir
    Path directory = Path.of("");

    private record Result(Map<String, String> znodes, long requests) {}

    @Test
    void ephemeralZnodesNeedNoRequests() throws IOException {
        Result with = backUp(true);
        Result without = backUp(false);
        assertEquals(6, without.znodes().size());
        assertEquals(without.znodes(), with.znodes());
        assertTrue(without.requests() > EPHEMERALS && with.requests() < 40, with + " " + without);
    }

    @Test
    void aWideZnodeIsReadInPages() throws IOException {
        try (LocalServer server =
                        new LocalServer(directory.resolve("data"), Map.of("protocol.keeper.enabled", "false"));
                Client client = Client.connect(ClientOptions.of(server.connectString()))) {
            List<String> paths = IntStream.range(0, 1_500)
                    .mapToObj(i -> "/queue/" + "n".repeat(300) + i)
                    .toList();
            client.blocking().create("/queue", null, PERSISTENT);
            paths.stream()
                    .map(path -> client.create(path, null, PERSISTENT))
                    .toList()
                    .forEach(Client::await);
            new Backup(
                            new ConnectionSettings(server.connectString(), List.of(), Map.of(), null),
                            Clock.systemUTC(),
                            RestoreTest.SILENT)
                    .take("/queue", directory.resolve("backup"));
            assertEquals(
                    1 + paths.size(),
                    BackupReader.verify(directory.resolve("backup")).znodes());
            assertTrue(read(directory.resolve("backup")).keySet().containsAll(paths));
        }
    }

    private Result backUp(boolean withPlugin) throws IOException {
        Path home = Files.createTempDirectory(directory, "server");
        try (LocalServer server = new LocalServer(
                        home.resolve("data"),
                        Map.of(
                                "enforceQuota",
                                "true",
                                "extendedTypesEnabled",
                                "true",
                                "protocol.keeper.enabled",
                                Boolean.toString(withPlugin)));
                Client client = Client.connect(ClientOptions.of(server.connectString() + "/team"))) {
            BlockingClient znodes = client.blocking();
            znodes.createWithParents("/app/null", null, PERSISTENT);
            znodes.create("/app/empty", new byte[0], PERSISTENT);
            znodes.create("/app/container", new byte[1], CreateMode.CONTAINER);
            znodes.create("/app/ttl", new byte[2], CreateMode.PERSISTENT_WITH_TTL, Acl.OPEN_UNSAFE, 3_600_000);
            znodes.create("/app/acl", new byte[3], PERSISTENT, List.of(new Acl(Permissions.READ, Id.ANYONE)), 0);
            znodes.multi(IntStream.range(0, EPHEMERALS)
                    .<Change>mapToObj(
                            i -> new Change.Create("/app/e" + i, null, CreateMode.EPHEMERAL, Acl.OPEN_UNSAFE, 0))
                    .toList());
            Backup backup = new Backup(
                    new ConnectionSettings(server.connectString() + "/team", List.of(), Map.of(), null),
                    Clock.systemUTC(),
                    RestoreTest.SILENT);
            long before = server.requests();
            backup.take("/app", home.resolve("backup"));
            Result result = new Result(read(home.resolve("backup")), server.requests() - before);

            znodes.create("/app/secret", null, PERSISTENT, List.of(new Acl(Permissions.CREATE, Id.ANYONE)), 0);
            BackupException denied = assertThrows(BackupException.class, () -> backup.take("/app", home.resolve("no")));
            assertTrue(denied.getMessage().startsWith("/app/secret: permission denied"), denied::getMessage);
            return result;
        }
    }

    private static Map<String, String> read(Path file) throws IOException {
        Map<String, String> znodes = new TreeMap<>();
        try (BackupReader reader = BackupReader.open(file)) {
            for (SavedZnode each = reader.next(); each != null; each = reader.next()) {
                znodes.put(each.path(), HexFormat.of().formatHex(BackupFormat.encode(each)));
            }
        }
        return znodes;
    }
}
