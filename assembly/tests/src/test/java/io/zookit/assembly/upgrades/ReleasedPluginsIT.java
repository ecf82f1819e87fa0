package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs plugins that were compiled against 1.0.0, the first release with a stable SPI. */
@Timeout(900)
class ReleasedPluginsIT {
    private static final byte[] DATA = Client.bytes("kept");

    @TempDir
    Path directory = Path.of("");

    private Distribution withPluginsOf(Distribution release, String... names) throws IOException {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        for (String name : names) {
            Distribution.delete(kit.plugins().resolve(name));
            Distribution.copy(release.plugins().resolve(name), kit.plugins().resolve(name));
        }
        return kit;
    }

    private static void assertSurvivesAKill(Member server) throws Exception {
        try (Client client = Client.connect(server)) {
            client.zk().addAuthInfo("digest", Client.bytes("alice:secret"));
            client.zk().create("/private", DATA, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            client.zk().create("/a", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        server.process().kill();
        server.restart();
        try (Client client = Client.connect(server)) {
            assertThrows(NoAuthException.class, () -> client.zk().getData("/private", false, null));
            assertArrayEquals(DATA, client.zk().getData("/a", false, null));
        }
    }

    @Test
    void theStandardPluginsOfTheReleaseServeClients() throws Exception {
        Distribution kit = withPluginsOf(
                Release.BUILD_5.distribution(),
                "storage-mapdb",
                "auth-digest",
                "auth-world",
                "session-buckets",
                "consensus-single",
                "transport-netty");
        try (Member server = Member.standalone(kit, directory.resolve("server"))) {
            assertSurvivesAKill(server);
        }
    }

    @Test
    void theStorageThatTheReleaseGeneratesIsReadAndPurgedByItsServer() throws Exception {
        Distribution release = Release.BUILD_5.distribution();
        ToolRun.tool(release, directory, Map.of(), "plugin", "new", "storage", "journal")
                .expect(0);
        Distribution kit = withPluginsOf(release);
        PluginCompiler.build(
                directory,
                release,
                directory.resolve("storage-journal"),
                kit.plugins().resolve("storage-journal"));
        // The path of the socket exceeds the limit of the operating system.
        Path home = directory.resolve("server-" + "x".repeat(100));
        String config = home.resolve("zoo.cfg").toString();
        try (Member server = Member.standalone(kit, home, "plugin.storage=journal")) {
            assertSurvivesAKill(server);
            ToolRun.tool(kit, directory, Map.of(), "history", "/a", "--data", config)
                    .expect(0, "kept");
            ToolRun.tool(kit, directory, Map.of(), "purge", config).expect(0, "left: snapshots");
            server.process().awaitLine(".*Purged for an operator.*");
            server.process().kill();
            ToolRun.tool(kit, directory, Map.of(), "history", "/a", "--data", config)
                    .expect(0, "kept");
        }
    }
}
