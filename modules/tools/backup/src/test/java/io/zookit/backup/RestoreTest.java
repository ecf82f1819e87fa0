package io.zookit.backup;

import static io.zookit.backup.RestoreOptions.VERSION_MARGIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of one server, restored to another one. */
class RestoreTest {
    static final BackupProgress SILENT = new BackupProgress() {
        @Override
        public void read(long znodes) {}

        @Override
        public void beginsAgain(String why) {}
    };

    @TempDir
    Path directory = Path.of("");

    /** Sequence counters are restored by creating and deleting children, which an exhausted quota does not permit. */
    @Test
    void queueAtItsQuotaIsRestoredWithItsSequenceNumbers() throws Exception {
        Path file = directory.resolve("backup");
        try (LocalServer from = new LocalServer(directory.resolve("from"), Map.of("enforceQuota", "true"));
                Client client = Client.connect(ClientOptions.of(from.connectString()))) {
            BlockingClient znodes = client.blocking();
            znodes.create("/queue", null, CreateMode.PERSISTENT);
            for (int i = 0; i < 5; i++) {
                znodes.delete(
                        znodes.create("/queue/item-", null, CreateMode.PERSISTENT_SEQUENTIAL), Client.ANY_VERSION);
            }
            znodes.create("/queue/item-", null, CreateMode.PERSISTENT_SEQUENTIAL);
            znodes.create("/zookeeper/quota/queue", null, CreateMode.PERSISTENT);
            znodes.create(
                    "/zookeeper/quota/queue/zookeeper_limits",
                    bytes("count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=2"),
                    CreateMode.PERSISTENT);
            znodes.create("/zookeeper/quota/queue/zookeeper_stats", bytes("count=0,bytes=0"), CreateMode.PERSISTENT);
            new Backup(
                            new ConnectionSettings(from.connectString(), List.of(), Map.of(), null),
                            Clock.systemUTC(),
                            SILENT)
                    .take("/", file);
        }
        try (LocalServer to = new LocalServer(directory.resolve("to"), Map.of("enforceQuota", "true"));
                Client client = Client.connect(ClientOptions.of(to.connectString()))) {
            RestoreSummary summary = new Restore(
                            new ConnectionSettings(to.connectString(), List.of(), Map.of(), null), SILENT)
                    .run(file, new RestoreOptions(null, null, true, false, 1_000, null, VERSION_MARGIN, 100));
            assertEquals(List.of(), summary.notes());

            BlockingClient znodes = client.blocking();
            assertEquals(List.of("item-0000000005"), znodes.children("/queue"));
            ClientException full = assertThrows(
                    ClientException.class, () -> znodes.create("/queue/item-", null, CreateMode.PERSISTENT_SEQUENTIAL));
            assertEquals(ErrorCode.QUOTA_EXCEEDED, full.code());
            znodes.delete("/queue/item-0000000005", Client.ANY_VERSION);
            assertEquals(
                    "/queue/item-0000000106", znodes.create("/queue/item-", null, CreateMode.PERSISTENT_SEQUENTIAL));
        }
    }

    /** No event reports the znode, because this client may not read it. */
    @Test
    void anUnreadableZnodeIsNotSilentlyOmitted() throws Exception {
        try (LocalServer from = new LocalServer(directory.resolve("from"), Map.of("enforceQuota", "true"));
                Client client = Client.connect(ClientOptions.of(from.connectString()))) {
            client.blocking().create("/a", null, CreateMode.PERSISTENT);
            client.blocking().create("/a/b", null, CreateMode.PERSISTENT);
            BackupProgress creating = new BackupProgress() {
                @Override
                public void read(long znodes) {
                    // The children of the first znode have been listed by now.
                    if (znodes == 2) {
                        Acl other = new Acl(Permissions.ALL, new Id("digest", "other:hash"));
                        client.blocking().create("/a/hidden", null, CreateMode.PERSISTENT, List.of(other), 0);
                    }
                }

                @Override
                public void beginsAgain(String why) {}
            };
            Backup backup = new Backup(
                    new ConnectionSettings(from.connectString(), List.of(), Map.of(), null),
                    Clock.systemUTC(),
                    creating);
            Path file = directory.resolve("backup");
            BackupException gap = assertThrows(BackupException.class, () -> backup.take("/a", file));
            assertTrue(String.valueOf(gap.getMessage()).startsWith("/a/hidden: "), gap::toString);
        }
    }

    /** Simulates backups on another disk. The target is first missing, and then replaced. */
    @Test
    void symbolicLinkToTheFileIsFollowed() throws Exception {
        Path disk = Files.createDirectories(directory.resolve("disk"));
        Path link = Files.createSymbolicLink(directory.resolve("nightly.zkb"), Path.of("disk/nightly.zkb"));
        try (LocalServer from = new LocalServer(directory.resolve("from"), Map.of("enforceQuota", "true"))) {
            Backup backup = new Backup(
                    new ConnectionSettings(from.connectString(), List.of(), Map.of(), null), Clock.systemUTC(), SILENT);
            for (int night = 0; night < 2; night++) {
                BackupSummary taken = backup.take("/", link);
                assertTrue(Files.isSymbolicLink(link));
                assertEquals(taken, BackupReader.verify(disk.resolve("nightly.zkb")));
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
