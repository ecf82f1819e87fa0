package io.zookit.assembly.ensemble;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Admin;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a new ensemble on other hosts from the data of a reconfigured ensemble. */
@Timeout(600)
class CopiedEnsembleIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final int MEMBERS = 3;
    private static final byte[] VALUE = "value".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory = Path.of("");

    private Ensemble ensemble(String name) {
        return Ensemble.ofOurs(directory.resolve(name), MEMBERS).with("reconfigEnabled=true", "skipACL=yes");
    }

    /** Writes a znode, makes the last member an observer, and stops all members. */
    private static void reconfigureAndEnd(Ensemble ensemble) throws Exception {
        Member last = ensemble.member(MEMBERS);
        String observer = last.line("observer", last.clientPort());
        try (Client client = ensemble.client();
                Admin admin = new Admin(ensemble.connectString())) {
            client.zk().create("/kept", VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            admin.zk().reconfigure(observer, null, null, -1, new Stat());
        }
        ensemble.awaitAll();
        for (Member member : ensemble.members()) {
            member.end();
        }
    }

    @Test
    void copiesUseTheirNewLinesWhileTheOriginalRuns() throws Exception {
        try (Ensemble old = ensemble("old").startAll();
                Ensemble copies = ensemble("copies").at("127.0.0.2")) {
            reconfigureAndEnd(old);
            for (Member copy : copies.members()) {
                Distribution.copy(old.member(copy.id()).data(), copy.data());
                old.member(copy.id()).startAgain();
            }
            old.awaitAll();
            copies.startAll();

            try (Client client = copies.client()) {
                assertArrayEquals(VALUE, client.zk().getData("/kept", false, null));
                client.zk().create("/new", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                String config = new String(client.zk().getConfig(false, new Stat()), StandardCharsets.UTF_8);
                assertTrue(config.contains("server.3=127.0.0.2:"), config);
                assertFalse(config.contains("=127.0.0.1:"), config);
            }
        }
    }
}
