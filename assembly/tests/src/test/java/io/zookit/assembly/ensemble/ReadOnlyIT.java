package io.zookit.assembly.ensemble;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.SlowDisk;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Read-only clients of a member that has lost its quorum. */
class ReadOnlyIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void memberWithoutQuorumServesReadOnlyClientsUntilQuorumReturns() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with("readonlymode.enabled=true", "4lw.commands.whitelist=srvr,stat,mntr")
                .startAll()) {
            try (Client client = Client.connect(ensemble.connectString())) {
                client.zk().create("/a", bytes("old"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.zk().sync("/a", null, null);
            }
            Member left = ensemble.member(1);
            try (Client client = Client.connect(left.connectString())) {
                // Waits until the member that will survive has the znode.
                Waiting.until(() -> client.zk().exists("/a", false) != null, () -> "server 1 has it");
            }
            ensemble.member(2).kill();
            ensemble.member(3).kill();
            Waiting.until(() -> left.mode().equals("read-only"), () -> "server 1 serves readers: " + left.text());
            assertTrue(left.word("stat").contains("READ-ONLY mode; serving only read-only clients\nClients:"));
            assertTrue(left.word("mntr").contains("zk_server_state\tread-only\n"));
            assertEquals("ro", left.word("isro"), "clients ask this word, so no whitelist has to allow it");

            try (Client reader = Client.connectReadOnly(left.connectString())) {
                assertEquals(ZooKeeper.States.CONNECTEDREADONLY, reader.zk().getState());
                reads(reader.zk());
                refusesWrites(reader.zk());
                long session = reader.zk().getSessionId();
                ensemble.start(2);
                ensemble.start(3);
                ensemble.awaitAll();
                reader.await(KeeperState.SyncConnected);
                assertNotEquals(session, reader.zk().getSessionId(), "the session was that server's alone");
                reader.zk().setData("/a", bytes("new"), -1);
                assertEquals("new", text(reader.zk().getData("/a", false, null)));
            }
            assertEquals("rw", left.word("isro"));
        }
    }

    @Test
    void emptyMemberServesNoReadsWhileItSynchronizes() throws Exception {
        assumeTrue(SlowDisk.isAvailable(), SlowDisk.MISSING);
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).observer(3).with("readonlymode.enabled=true", "initLimit=1000")) {
            SlowDisk disk = SlowDisk.install(directory, ensemble.members());
            Member empty = ensemble.member(3);
            ensemble.start(3);
            Waiting.until(() -> empty.mode().equals("read-only"), ensemble::text);
            disk.setSyncMillis(empty, SlowDisk.STALLED_MILLIS);

            ensemble.start(1);
            ensemble.start(2);
            Waiting.until(() -> empty.word("isro").equals("null"), ensemble::text);

            ensemble.member(1).kill();
            ensemble.member(2).kill();
            disk.setSyncMillis(empty, SlowDisk.NORMAL_MILLIS);
            Waiting.until(() -> empty.word("isro").equals("ro"), ensemble::text);
        }
    }

    private static void reads(ZooKeeper zk) throws Exception {
        assertEquals("old", text(zk.getData("/a", true, null)));
        assertEquals(
                List.of("a", "zookeeper"),
                zk.getChildren("/", true).stream().sorted().toList());
        assertEquals(null, zk.exists("/nothing", true));
    }

    private static void refusesWrites(ZooKeeper zk) throws Exception {
        assertThrows(KeeperException.NotReadOnlyException.class, () -> zk.setData("/a", bytes("x"), -1));
        assertThrows(
                KeeperException.NotReadOnlyException.class,
                () -> zk.create("/b", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
        assertThrows(KeeperException.NotReadOnlyException.class, () -> zk.delete("/a", -1));
        assertThrows(KeeperException.NotReadOnlyException.class, () -> zk.setACL("/a", Ids.READ_ACL_UNSAFE, -1));
        assertThrows(
                KeeperException.NotReadOnlyException.class, () -> zk.multi(List.of(Op.setData("/a", bytes("x"), -1))));
        CompletableFuture<Integer> synced = new CompletableFuture<>();
        zk.sync("/a", (code, path, context) -> synced.complete(code), null);
        assertEquals(Code.NOTREADONLY.intValue(), synced.get(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS));
        assertEquals("old", text(zk.getData("/a", false, null)));
    }

    @Test
    void memberWithoutQuorumServesNoClientsUnlessReadOnlyModeIsEnabled() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll()) {
            ensemble.awaitLeader();
            ensemble.member(2).kill();
            ensemble.member(3).kill();
            Member left = ensemble.member(1);
            Waiting.until(
                    () -> left.word("srvr").contains("not currently serving"), () -> "server 1 has lost its leader");
            assertEquals("null", left.word("isro"));
            assertEquals("imok", left.word("ruok"));
        }
    }
}
