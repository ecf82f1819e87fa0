package io.zookit.assembly.ensemble;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static io.zookit.assembly.fixture.Member.Kind.OURS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Znodes;
import io.zookit.ports.Ports;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Synchronizes empty learners of each kind from members that store their snapshots as blocks. */
@Timeout(300)
class BlockTransferIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void everyLearnerReceivesAFormatThatItSupports() throws Exception {
        String masterPort = "observerMasterPort=" + Ports.free();
        try (Ensemble ensemble = Ensemble.of(directory, OURS, OURS, OURS, OURS, APACHE)
                .observer(4)
                .observer(5)
                .with("quorum.verifyMembers=false")) {
            ensemble.start(1, "plugin.storage=files");
            ensemble.start(2, "snapCount=100");
            ensemble.awaitAll();
            assertEquals(2, ensemble.awaitLeader().id());
            try (Client client = Client.connect(ensemble.member(2).connectString(), Ledger.SESSION_TIMEOUT_MILLIS)) {
                client.zk()
                        .multi(IntStream.range(0, 1_500)
                                .mapToObj(i -> Op.create(
                                        "/leaf" + i, new byte[100], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                                .toList());
                client.zk().create("/large", new byte[900_000], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                Znodes.authenticate(client.zk());
                Znodes.fill(client.zk(), "/mixed", 150, 1);
                ensemble.member(2).process().awaitLine(".*snapshot of zxid .* written.*");

                ensemble.start(5);
                ensemble.start(3, masterPort);
                ensemble.awaitServes(3);
                // Server 4 stores records, and receives its snapshot from server 3.
                ensemble.start(4, masterPort, "plugin.storage=files");
                ensemble.assertConsistent("After the transfers");
                assertTrue(ensemble.member(3).word("mntr").contains("zk_synced_observers\t1\n"), ensemble::text);
                assertTrue(ensemble.member(3).text().contains(" as blocks"), ensemble::text);
                assertTrue(ensemble.member(4).text().contains(" as blocks"), ensemble::text);
                assertTrue(ensemble.member(2).text().split("Sending snapshot", -1).length > 2, ensemble::text);
            }
        }
    }
}
