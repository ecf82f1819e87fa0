package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the data of standalone servers of earlier releases, and their backups and exports. Each server was killed, leaving snapshots and a later
 * log. All archives hold the same znodes. A name ends with the commit of the release, unless the first release has written the archive.
 * {@code -Dzookit.recordRelease=true} creates the missing archives of the previous release.
 */
class EarlierDataIT {
    static final int ZNODES = 30;
    static final int DELETED = 7;
    static final String TTL = "extendedTypesEnabled=true";
    static final String KEY = "A".repeat(43) + "=";

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void recordThePreviousRelease(@TempDir Path work) throws Exception {
        if (Boolean.getBoolean("zookit.recordRelease")) {
            new EarlierDataRecorder(Release.previous(), work).recordMissingArchives();
        }
    }

    /** The {@code converted} directory still holds its source, because {@code convert} of 1.1.0 left it there. */
    @ParameterizedTest
    @CsvSource({
        "mapdb, mapdb",
        "files, files",
        "converted-497b76f, mapdb",
        "encrypted-7470459, encrypted+mapdb",
        "encrypted-78449f0, encrypted+mapdb",
        "encrypted-d76f43f, encrypted+mapdb",
        "journal-497b76f, journal",
        "journal-78449f0, journal",
        "journal-d76f43f, journal"
    })
    void dataIsServedCompletelyAndRemainsWritable(String archive, String storage) throws Exception {
        DataArchive.unpack(Path.of("src/test/data/storage-" + archive + ".zip"), directory.resolve("data"));
        List<String> lines = new ArrayList<>(List.of("plugin.storage=" + storage, TTL));
        Distribution kit = Distribution.built();
        if (storage.equals("journal")) {
            kit = kit.copyTo(directory.resolve("kit"));
            PluginCompiler.build(
                    directory,
                    kit,
                    Maven.source().resolve("templates/storage-plugin"),
                    kit.plugins().resolve("storage-journal"));
        } else if (storage.startsWith("encrypted")) {
            kit = kit.copyTo(directory.resolve("kit"));
            Distribution.copy(
                    Maven.optionalPlugin("storage-encrypted"), kit.plugins().resolve("storage-encrypted"));
            lines.add("storage.encrypted.keyFile=" + Files.writeString(directory.resolve("keys"), KEY));
        }
        try (Member server = Member.standalone(kit, directory, lines.toArray(String[]::new))) {
            try (Client client = Client.connect(server)) {
                assertWhole(client.zk());
                client.zk().create("/app/later", Client.bytes("new"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            server.process().kill();
            server.restart();
            try (Client client = Client.connect(server)) {
                assertArrayEquals(Client.bytes("new"), client.zk().getData("/app/later", false, null));
                client.zk().delete("/app/later", -1);
                assertWhole(client.zk());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"497b76f", "78449f0", "d76f43f"})
    void backupsAndExportsAreRestored(String release) throws Exception {
        DataArchive.unpack(Path.of("src/test/data/copies-" + release + ".zip"), directory);
        Map<String, String> superuser = Map.of("ZK_AUTH", "digest:super:test");
        try (Member server = Member.standalone(
                        Distribution.built(), directory.resolve("server"), TTL, ProductionSecurity.SUPERUSER_LINE);
                Client client = Client.connect(server)) {
            ToolRun.tool(directory, superuser, "restore", "backup.zkb", "--server", server.connectString())
                    .expect(0);
            assertContents(client.zk(), "/app");
            String shell =
                    Distribution.built().directory().resolve("bin/zkCli.sh").toString();
            ToolRun.of(
                            directory,
                            Map.of(),
                            List.of(shell, "-server", server.connectString(), "cp", "file:export.txt", "/imported"))
                    .expect(0);
            assertContents(client.zk(), "/imported");
        }
        Path offline = directory.resolve("offline");
        Files.writeString(directory.resolve("offline.cfg"), "dataDir=" + offline.resolve("data") + "\n" + TTL);
        ToolRun.tool(directory, Map.of(), "restore", "backup.zkb", "--data", "offline.cfg")
                .expect(0);
        try (Member server = Member.standalone(Distribution.built(), offline, TTL);
                Client client = Client.connect(server)) {
            assertContents(client.zk(), "/app");
        }
    }

    /** The archive holds the same data with snapshots in format 2. */
    @Test
    void blockSnapshotsLoadAndFallBackWhenCorrupt() throws Exception {
        Path data = directory.resolve("data");
        Path newest = data.resolve("mapdb-1/snapshot.000000000000001c");
        DataArchive.unpack(Path.of("src/test/data/storage-mapdb-blocks.zip"), data);
        assertRecoversFrom("0x1c");

        byte[] corrupt = Files.readAllBytes(newest);
        corrupt[500] ^= 1;
        Files.write(newest, corrupt);
        assertRecoversFrom("0x9");
    }

    private void assertRecoversFrom(String snapshot) throws Exception {
        // A new snapshot would take the place of those from the archive.
        try (Member server = Member.standalone(Distribution.built(), directory, TTL, "snapshot.afterRestart=false")) {
            assertTrue(
                    server.process().text().contains("(snapshot " + snapshot + ","),
                    server.process().text());
            try (Client client = Client.connect(server)) {
                assertWhole(client.zk());
            }
            server.process().kill();
        }
    }

    private static void assertWhole(ZooKeeper client) throws Exception {
        assertContents(client, "/app");
        assertEquals(1, client.exists("/app/config", false).getVersion());
    }

    private static void assertContents(ZooKeeper client, String root) throws Exception {
        Set<String> names = new TreeSet<>(List.of("config", "box", "ttl", "closed", "seq-0000000031"));
        IntStream.rangeClosed(1, ZNODES).filter(i -> i != DELETED).forEach(i -> names.add("n" + i));
        assertEquals(names, new TreeSet<>(client.getChildren(root, false)));
        for (String name : names) {
            if (name.startsWith("n")) {
                String value = "v" + name.substring(1);
                assertArrayEquals(Client.bytes(value), client.getData(root + "/" + name, false, null), name);
            }
        }
        assertArrayEquals(Client.bytes("x=2"), client.getData(root + "/config", false, null));
        assertThrows(KeeperException.NoAuthException.class, () -> client.getData(root + "/closed", false, null));
    }
}
