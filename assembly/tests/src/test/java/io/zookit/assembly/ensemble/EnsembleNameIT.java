package io.zookit.assembly.ensemble;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apache's client specifies the name of the ensemble that it expects. */
@Tag("premerge")
class EnsembleNameIT {
    /** The server sends no response, so that the client tries the next server in its connect string. */
    @Test
    void clientExpectingAnotherEnsembleIsDisconnected(@TempDir Path directory) throws Exception {
        try (Member server = Member.standalone(
                        Distribution.built(),
                        directory,
                        "ensembleAuthName=orders",
                        "authProvider.1=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider");
                Client right = Client.connect(server);
                Client wrong = Client.connect(server)) {
            right.zk().addAuthInfo("ensemble", Client.bytes("orders"));
            right.zk().create("/order", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            wrong.zk().addAuthInfo("ensemble", Client.bytes("payments"));
            wrong.await(KeeperState.Disconnected);
            server.process().awaitLine("denied by scheme ensemble: the client expects an ensemble other than orders");
            assertTrue(wrong.zk().getState().isAlive());
        }
    }
}
