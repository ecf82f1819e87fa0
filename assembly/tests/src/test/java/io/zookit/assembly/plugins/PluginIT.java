package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a third-party plugin outside the source tree and runs it, including common mistakes. */
class PluginIT {
    private static final Path AUTH = Path.of("../../plugins/example-auth-token");
    private static final Path STORAGE = Path.of("../../templates/storage-plugin");

    @TempDir
    Path directory = Path.of("");

    @Test
    void anAuthPluginIsBuiltSeparatelyInstalledAndUsed() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        PluginCompiler.build(directory, kit, AUTH, kit.plugins().resolve("auth-token"));
        assertTokensWork(kit);
    }

    /** The server itself starts without most modules of lib/. */
    @Test
    void aPluginCanUseTheJavaClientOfTheDistribution() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        Path project = directory.resolve("project");
        Distribution.copy(AUTH.resolve("src"), project.resolve("src"));
        Path descriptor = project.resolve("src/main/java/module-info.java");
        Files.writeString(
                descriptor,
                Files.readString(descriptor)
                        .replace("requires io.zookit.spi;", "requires io.zookit.spi; requires io.zookit.client;"));
        PluginCompiler.build(directory, kit, project, kit.plugins().resolve("auth-token"));
        assertTokensWork(kit);
    }

    private void assertTokensWork(Distribution kit) throws Exception {
        Path tokens = Files.writeString(directory.resolve("tokens"), "s3cret=alice\n");
        try (Member server = Member.standalone(
                kit,
                directory.resolve("server"),
                "plugin.auth=world,ip,digest,super,token",
                "auth.token.file=" + tokens)) {
            try (Client alice = Client.connect(server);
                    Client stranger = Client.connect(server)) {
                alice.zk().addAuthInfo("token", Client.bytes("s3cret"));
                alice.zk().create("/a", Client.bytes("mine"), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                List<ACL> acl = alice.zk().getACL("/a", new Stat());
                assertEquals("token", acl.get(0).getId().getScheme());
                assertEquals("alice", acl.get(0).getId().getId());
                assertThrows(
                        KeeperException.NoAuthException.class,
                        () -> stranger.zk().getData("/a", false, null));
            }
        }
    }

    @Test
    void separatelyBuiltStoragePluginKeepsDataAcrossAKill() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        PluginCompiler.build(directory, kit, STORAGE, kit.plugins().resolve("storage-journal"));
        try (Member server = Member.standalone(kit, directory.resolve("server"), "plugin.storage=journal")) {
            try (Client client = Client.connect(server)) {
                client.zk().create("/a", Client.bytes("kept"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            server.process().kill();
            server.restart();
            try (Client client = Client.connect(server)) {
                assertArrayEquals(Client.bytes("kept"), client.zk().getData("/a", false, null));
            }
        }
    }

    @Test
    void pluginListShowsInstalledAndSelectedPlugins() throws Exception {
        Path configuration = ZooCfg.write(directory, Ports.free());
        Distribution kit = Distribution.built();
        try (Running list = Running.start(
                directory,
                Map.of(),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Dzookit.plugins=" + kit.plugins(),
                        "--module-path",
                        kit.lib().toString(),
                        "--add-modules",
                        "ALL-DEFAULT",
                        "-m",
                        "io.zookit.server/io.zookit.server.Main",
                        "--list-plugins",
                        configuration.toString()))) {
            assertEquals(0, list.exitCode(), list.text());
            for (String part : List.of("storage", "mapdb", "memory", "netty", "digest", "io.zookit.storage.mapdb@")) {
                assertTrue(list.text().contains(part), () -> part + " is not in:\n" + list.text());
            }
        }
    }

    @Test
    void aMissingJarIsNamedWithTheDirectoryItShouldBeIn() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        Path storage = kit.plugins().resolve("storage-mapdb");
        for (Path jar : Distribution.list(storage)) {
            if (jar.getFileName().toString().startsWith("kotlin")) {
                Files.delete(jar);
            }
        }
        assertRefused(kit, storage.getFileName().toString(), "kotlin.stdlib");
    }

    private void assertRefused(Distribution kit, String... parts) throws Exception {
        try (Running server = Member.refused(kit, directory.resolve("server"))) {
            assertEquals(2, server.exitCode(), server.text());
            for (String part : parts) {
                assertTrue(server.text().contains(part), () -> part + " is not in:\n" + server.text());
            }
        }
    }
}
