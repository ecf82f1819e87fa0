package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The first released build wrote the data in {@code src/test/data} and was killed, leaving snapshots and a later log.
 * Every later build must load all of it.
 */
class EarlierDataIT {
    private static final int ZNODES = 30;
    private static final int DELETED = 7;
    private static final String TTL = "extendedTypesEnabled=true";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"mapdb", "files"})
    void dataOfTheFirstReleaseIsServedCompletelyAndRemainsWritable(String storage) throws Exception {
        DataArchive.unpack(Path.of("src/test/data/storage-" + storage + ".zip"), directory.resolve("data"));
        try (Member server = Member.standalone(Distribution.built(), directory, "plugin.storage=" + storage, TTL)) {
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

    /** The archive holds the same data with snapshots in format 2. */
    @Test
    void blockSnapshotsLoadConvertAndFallBackWhenCorrupt() throws Exception {
        Path data = directory.resolve("data");
        Path newest = data.resolve("mapdb-1/snapshot.000000000000001c");
        DataArchive.unpack(Path.of("src/test/data/storage-mapdb-blocks.zip"), data);
        assertRecoversFrom("0x1c");

        FileTime written = Files.getLastModifiedTime(newest);
        for (String format : List.of("records", "table", "blocks")) {
            convert(format, data).expect(0, "converted " + newest);
            assertEquals(
                    format.equals("blocks"),
                    Files.readString(newest, StandardCharsets.ISO_8859_1).contains("ZKBLOCKS"));
            assertTrue(Files.readString(data.resolve("mapdb-1/value.snapshotFormat"))
                    .endsWith(format));
            assertEquals(written.toMillis(), Files.getLastModifiedTime(newest).toMillis());
        }

        byte[] corrupt = Files.readAllBytes(newest);
        corrupt[500] ^= 1;
        Files.write(newest, corrupt);
        assertRecoversFrom("0x9");
        convert("records", directory.resolve("zoo.cfg")).expect(2, "would undo the conversion");
        convert("records", data).expect(1, "skipped " + newest, "fails the checksum", "converted ");
    }

    private ToolRun convert(String format, Path location) throws Exception {
        return ToolRun.tool(directory, Map.of(), "convert", "--snapshot-format", format, location.toString());
    }

    private void assertRecoversFrom(String snapshot) throws Exception {
        try (Member server =
                Member.standalone(Distribution.built(), directory, TTL, "storage.mapdb.snapshotFormat=blocks")) {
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
        Set<String> names = new TreeSet<>(List.of("config", "box", "ttl", "closed", "seq-0000000031"));
        IntStream.rangeClosed(1, ZNODES).filter(i -> i != DELETED).forEach(i -> names.add("n" + i));
        assertEquals(names, new TreeSet<>(client.getChildren("/app", false)));
        for (String name : names) {
            if (name.startsWith("n")) {
                String value = "v" + name.substring(1);
                assertArrayEquals(Client.bytes(value), client.getData("/app/" + name, false, null), name);
            }
        }
        Stat stat = new Stat();
        assertArrayEquals(Client.bytes("x=2"), client.getData("/app/config", false, stat));
        assertEquals(1, stat.getVersion());
        assertThrows(KeeperException.NoAuthException.class, () -> client.getData("/app/closed", false, null));
    }
}
