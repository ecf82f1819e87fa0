package io.zookit.assembly.upgrades;

import static org.apache.zookeeper.CreateMode.CONTAINER;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT_WITH_TTL;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.EphemeralType;

/** Runs a release to create the archives that {@link EarlierDataIT} opens. */
record EarlierDataRecorder(Release release, Path work) {
    void recordMissingArchives() throws Exception {
        Distribution original = release.distribution();
        Distribution kit = original.copyTo(work.resolve("kit"));
        ToolRun.tool(original, work, Map.of(), "plugin", "new", "storage", "journal")
                .expect(0);
        for (Path project :
                List.of(work.resolve("storage-journal"), original.directory().resolve("examples/storage-encrypted"))) {
            String name = project.getFileName().toString();
            PluginCompiler.build(
                    work.resolve("build-" + name), kit, project, kit.plugins().resolve(name));
        }
        recordData(kit, "storage-journal", "plugin.storage=journal");
        recordData(
                kit,
                "storage-encrypted",
                "plugin.storage=encrypted+mapdb",
                "storage.encrypted.keyFile=" + Files.writeString(work.resolve("keys"), EarlierDataIT.KEY));
        recordCopies(kit);
    }

    private void recordData(Distribution kit, String name, String... lines) throws Exception {
        try (Member server = filledServer(kit, name, lines)) {
            server.kill();
            pack(server.data(), name);
        }
    }

    private void recordCopies(Distribution kit) throws Exception {
        Path copies = Files.createDirectory(work.resolve("copies"));
        Map<String, String> superuser = Map.of("ZK_AUTH", "digest:" + ProductionSecurity.SUPERUSER);
        try (Member server = filledServer(kit, "copies", ProductionSecurity.SUPERUSER_LINE)) {
            String address = server.connectString();
            ToolRun.tool(kit, copies, superuser, "backup", "backup.zkb", "--server", address)
                    .expect(0);
            String shell = kit.directory().resolve("bin/zkCli.sh").toString();
            ToolRun.of(copies, superuser, List.of(shell, "-server", address, "cp", "/app", "file:export.txt"))
                    .expect(0);
        }
        pack(copies, "copies");
    }

    private void pack(Path directory, String name) throws Exception {
        Path archive = Path.of("src/test/data/" + name + "-" + release.commit() + ".zip");
        if (Files.notExists(archive)) {
            DataArchive.pack(directory, archive);
        }
    }

    private Member filledServer(Distribution kit, String name, String... lines) throws Exception {
        String[] all = Stream.concat(Stream.of(EarlierDataIT.TTL, "snapCount=15", "preAllocSize=64"), Stream.of(lines))
                .toArray(String[]::new);
        Member server = Member.standalone(kit, work.resolve("server-" + name), all);
        try (Client client = Client.connect(server)) {
            fill(client.zk());
            return server;
        } catch (Exception failure) {
            server.close();
            throw failure;
        }
    }

    private static void fill(ZooKeeper client) throws Exception {
        client.addAuthInfo("digest", Client.bytes("owner:secret"));
        client.create("/app", null, OPEN_ACL_UNSAFE, PERSISTENT);
        client.create("/app/config", Client.bytes("x=1"), OPEN_ACL_UNSAFE, PERSISTENT);
        for (int i = 1; i <= EarlierDataIT.ZNODES; i++) {
            client.create("/app/n" + i, Client.bytes("v" + i), OPEN_ACL_UNSAFE, PERSISTENT);
        }
        client.create("/app/seq-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL);
        client.create("/app/box", null, OPEN_ACL_UNSAFE, CONTAINER);
        client.create("/app/box/item", null, OPEN_ACL_UNSAFE, PERSISTENT);
        client.create("/app/ttl", null, OPEN_ACL_UNSAFE, PERSISTENT_WITH_TTL, null, EphemeralType.TTL.maxValue());
        client.create("/app/closed", Client.bytes("hidden"), CREATOR_ALL_ACL, PERSISTENT);
        client.setData("/app/config", Client.bytes("x=2"), 0);
        client.delete("/app/n" + EarlierDataIT.DELETED, 0);
    }
}
