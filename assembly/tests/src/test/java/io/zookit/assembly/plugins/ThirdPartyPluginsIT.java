package io.zookit.assembly.plugins;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds the storage guide's SQLite plugin from the release archives alone, and runs three members with it and a policy file. */
@Timeout(900)
class ThirdPartyPluginsIT {
    private static final String ALICE = "alice:secret";
    private static final byte[] DATA = Client.bytes("confidential");

    @TempDir
    Path directory = Path.of("");

    private Distribution kit = Distribution.built();

    private ToolRun tool(String... arguments) throws Exception {
        return ToolRun.tool(kit, directory, Map.of("ZK_AUTH", "digest:" + ALICE), arguments);
    }

    private static void insertBefore(Path file, String anchor, String text) throws IOException {
        String content = Files.readString(file);
        int at = content.lastIndexOf(anchor);
        Files.writeString(file, content.substring(0, at) + text + content.substring(at));
    }

    private void buildStorage(Maven maven) throws Exception {
        tool("plugin", "new", "storage", "sqlite").expect(0);
        Path project = directory.resolve("storage-sqlite");
        Path example = Maven.source().resolve("docs/examples/storage-sqlite/src");
        try (Stream<Path> files = Files.walk(example)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, project.resolve("src").resolve(example.relativize(file)), REPLACE_EXISTING);
            }
        }
        Files.delete(project.resolve("src/main/java/com/example/zookit/sqlite/FileBlobs.java"));
        Page guide = Page.of("docs/extend/writing-a-storage-plugin.md");
        insertBefore(
                project.resolve("pom.xml"),
                "</dependencies>",
                guide.linesFrom("<dependency>").get(0));
        String built = maven.run(0, project, "verify");
        assertTrue(built.contains("NOT TESTED: power loss of the storage sqlite"), built);
        tool("plugin", "install", project.toString()).expect(0);
    }

    @Test
    void aServedContractShowsWhyTheServerStopped() throws Exception {
        tool("plugin", "new", "storage", "failing").expect(0);
        Path project = directory.resolve("storage-failing");
        Path blobs = project.resolve("src/main/java/com/example/zookit/failing/FileBlobs.java");
        Files.writeString(
                blobs,
                Files.readString(blobs)
                        .replaceFirst(
                                "void append.*", "$0 if (offset > 1000) throw new IOException(\"engine fault\");"));
        String output = Maven.withOurs(directory.resolve("repository"))
                .run(1, project, "verify", "-Dtest=*#aMissingBlob*", "-Dit.test=ServedIT#aServerServes*");
        assertTrue(output.matches("(?s).*The server had stopped:.*engine fault.*"), output);
    }

    private static Client alice(Member member) throws Exception {
        Client client = member.connect();
        client.zk().addAuthInfo("digest", Client.bytes(ALICE));
        return client;
    }

    private static void assertOnlyAliceReads(Member member) throws Exception {
        try (Client alice = alice(member);
                Client other = member.connect()) {
            alice.zk().create("/a/barrier-", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            assertArrayEquals(DATA, alice.zk().getData("/a/b", false, null));
            assertThrows(NoAuthException.class, () -> other.zk().getData("/a/b", false, null));
            assertThrows(NoAuthException.class, () -> other.zk().delete("/a/b", -1));
        }
    }

    @Test
    void threeMembersRunThemThroughALeaderKillAPurgeAnUndeleteAndALostDatabase() throws Exception {
        kit = Distribution.built().copyTo(directory.resolve("kit"));
        Maven maven = Maven.withOurs(directory.resolve("repository"));
        buildStorage(maven);
        tool("plugin", "install", Maven.optionalPlugin("authorization-file").toString())
                .expect(0);
        Path policy = Files.writeString(
                directory.resolve("policy.txt"),
                "/ cdrwa world:anyone\n/a cdrwa digest:" + DigestAuthenticationProvider.generateDigest(ALICE) + "\n");

        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with(
                        "plugin.storage=sqlite",
                        "plugin.authorization=file",
                        "authorization.file.location=" + policy,
                        "snapCount=200")) {
            ensemble.members().forEach(member -> member.runs(kit));
            Member killed = ensemble.startAll().awaitLeader();
            try (Client alice = alice(killed)) {
                alice.zk().create("/a", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                alice.zk().create("/a/b", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            try (Ledger ledger = Ledger.start(ensemble.connectString(), 2)) {
                ledger.awaitMore(1_000, ensemble);
                killed.kill();
                ledger.awaitMore(1_000, ensemble);
                killed.startAgain();
                ensemble.awaitAll();
                ledger.stop(ensemble);
                for (Member member : ensemble.members()) {
                    try (Client client = member.connect()) {
                        ledger.verify(client.zk(), "member " + member.id());
                    }
                }
            }

            Member follower = ensemble.awaitFollower();
            String config = follower.configuration().toString();
            assertTrue(tool("purge", config).expect(0).text().matches("(?s).*left: snapshots \\[\\w+, \\w+, \\w+].*"));
            assertTrue(tool("purge", config, "--reclaim").expect(0).text().matches("(?s).*left: snapshots \\[\\w+].*"));
            try (Client alice = alice(follower)) {
                alice.zk().delete("/a/b", -1);
            }
            tool("undelete", "/a/b", "--data", config, "--yes").expect(0, "1 znode");
            // The engine keeps the file open, so its writes still succeed.
            try (Stream<Path> files = Files.find(
                    follower.configuration().getParent(), 4, (file, attributes) -> file.endsWith("transactions.db"))) {
                Files.delete(files.findFirst().orElseThrow());
            }
            alice(ensemble.awaitLeader()).close();
            follower.process().awaitLine("Copied the data to");
            follower.kill();
            follower.startAgain();
            ensemble.awaitAll();
            for (Member member : ensemble.members()) {
                assertOnlyAliceReads(member);
            }
        }
    }
}
