package io.zookit.assembly.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Trees;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The order of requests and the choice of a history, as Apache's client sees them on real processes. */
@Timeout(600)
class EnsembleOrderIT {
    private static final int ROUNDS = 300;

    @TempDir
    Path directory = Path.of("");

    @Test
    void aReadBehindASyncNeverSeesALaterWriteOfItsSession() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll()) {
            for (Member member : List.of(ensemble.awaitLeader(), ensemble.awaitFollower())) {
                try (Client client = Client.connect(member.connectString());
                        Client other = Client.connect(member.connectString())) {
                    String path = client.zk().create("/x", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                    for (int version = 0; version < ROUNDS; version++) {
                        // A sync that arrives during the quorum round of another one has to wait for the next round.
                        other.zk().sync("/", (code, at, context) -> {}, null);
                        assertEquals(version, syncReadAndWrite(client.zk(), path), "at " + member.mode());
                    }
                }
            }
        }
    }

    /** Sends the three requests without waiting in between, and returns the version that the read saw. */
    private static int syncReadAndWrite(ZooKeeper zk, String path) throws Exception {
        CompletableFuture<Integer> read = new CompletableFuture<>();
        zk.sync(path, (code, at, context) -> {}, null);
        zk.getData(
                path,
                false,
                (code, at, context, data, stat) -> read.complete(stat == null ? code : stat.getVersion()),
                null);
        zk.setData(path, null, -1);
        return read.get();
    }

    @Test
    void aStandaloneServerKeepsItsDataWhenEmptyMembersHaveServedReaders() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            Member first = ensemble.member(1);
            first.start(List.of("admin.enableServer=false"));
            Waiting.until(() -> first.mode().equals("standalone"), first::text);
            try (Client client = Client.connect(first.connectString())) {
                client.zk().create("/kept", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            first.end();
            ensemble.start(2);
            ensemble.start(3);
            ensemble.awaitServes(2);
            try (Client reader = Client.connect(ensemble.member(2).connectString())) {
                assertNull(reader.zk().exists("/kept", false));
            }

            ensemble.start(1);
            ensemble.awaitServes(1);
            ensemble.awaitAll();

            assertTrue(Trees.assertEqual(ensemble).containsKey("/kept"), ensemble.text());
        }
    }
}
