package io.zookit.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.localserver.LocalServer;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.wire.ChangesRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client and the backup against a simulated ClickHouse Keeper. */
@Tag("slow")
class KeeperSourceTest {

    @TempDir
    Path directory = Path.of("");

    @Test
    void aBackupFallsBackToKeepersHandshake() throws IOException {
        try (LocalServer server = new LocalServer(directory.resolve("data"));
                FakeKeeperProxy keeper = FakeKeeperProxy.keeper(server);
                Client client = Client.connect(ClientOptions.of(server.connectString()))) {
            client.blocking().createWithParents("/clickhouse/tables/t", new byte[3], CreateMode.PERSISTENT);
            BackupSummary taken = new Backup(
                            new ConnectionSettings(keeper.connectString(), List.of(), Map.of(), null),
                            Clock.systemUTC(),
                            RestoreTest.SILENT)
                    .take("/clickhouse", directory.resolve("backup"));
            assertEquals(3, taken.znodes());
            assertEquals(Set.of(0), Set.copyOf(keeper.accepted));
        }
    }

    @Test
    void aSessionThatKeeperReplacesHasExpired() throws IOException, InterruptedException {
        CountDownLatch expired = new CountDownLatch(1);
        try (LocalServer server = new LocalServer(directory);
                FakeKeeperProxy keeper = FakeKeeperProxy.keeper(server);
                Client client =
                        Client.connect(ClientOptions.of(keeper.connectString()).withStateListener(state -> {
                            if (state == SessionState.EXPIRED) {
                                expired.countDown();
                            }
                        }))) {
            assertEquals(
                    ErrorCode.NO_NODE,
                    client.blocking()
                            .getTogether(List.of("/none", "/"))
                            .parts()
                            .get(0)
                            .error());
            keeper.cutConnections();
            assertTrue(expired.await(60, TimeUnit.SECONDS));
        }
    }

    @Test
    void anotherServerGetsTheFullHandshakeAgain() throws IOException {
        try (LocalServer server = new LocalServer(directory);
                FakeKeeperProxy late = FakeKeeperProxy.late(server, 2);
                Client client = Client.connect(ClientOptions.of(late.connectString()))) {
            assertEquals(List.of("zookeeper"), client.blocking().children("/"));
            assertEquals(List.of(0, ChangesRequest.ABILITY), late.accepted);
        }
    }
}
