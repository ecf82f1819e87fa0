package io.zookit.assembly.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Trees;
import io.zookit.ports.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that cannot start, or must not participate, logs one line with the cause and the remedy. */
@Timeout(600)
class EnsembleStartIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void missingOrWrongServerIdIsReported() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            Path myid = ensemble.member(1).data().resolve("myid");
            ensemble.member(1).startAs("", ensemble.lines(ensemble.member(1)));
            assertRefused(ensemble, 2, "write this server's id to the file", myid.toString());
            ensemble.member(1).startAs("one", ensemble.lines(ensemble.member(1)));
            assertRefused(ensemble, 2, "myid", "one", myid.toString());
            ensemble.member(1).startAs("7", ensemble.lines(ensemble.member(1)));
            assertRefused(ensemble, 2, "server.7", "7");
        }
    }

    @Test
    void portInUseIsReported() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3);
                ServerSocket taken =
                        new ServerSocket(ensemble.member(1).electionPort(), 1, InetAddress.getLoopbackAddress())) {
            ensemble.start(1, "electionPortBindRetry=1");
            assertRefused(ensemble, 1, "election port", Integer.toString(taken.getLocalPort()));
        }
    }

    @Test
    void unresolvableHostIsReportedAndOtherMembersContinue() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 2)
                .with("server.3=no-such-host.invalid:" + Ports.free() + ":" + Ports.free())
                .startAll()) {
            ensemble.member(1).process().awaitLine("Cannot resolve the host name of server 3: no-such-host\\.invalid");
        }
    }

    @Test
    void membershipMismatchIsLoggedOnBothSides() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            String stranger = "127.0.0.1:" + Ports.free() + ":" + Ports.free();
            ensemble.start(1, "server.4=" + stranger);
            ensemble.start(2);
            ensemble.member(1)
                    .process()
                    .awaitLine("Membership configuration of server 2 differs from this server's: server\\.4 is "
                            + stranger
                            + " here and missing there\\. Give all servers the same");
            ensemble.member(2)
                    .process()
                    .awaitLine("Membership configuration of server 1 differs from this server's: server\\.4 is missing"
                            + " here and " + stranger + " there\\. Give all servers the same");
        }
    }

    @Test
    void duplicateServerIdIsReported() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.awaitServes(1);
            ensemble.member(3).startAs("2", ensemble.lines(ensemble.member(3)));
            assertTrue(ensemble.member(3).process().exitCode() != 0, ensemble.text());
            assertTrue(ensemble.member(3).text().contains("in use"), ensemble.text());
        }
    }

    /**
     * Server 3 has lost its data, 1 lags, and 2, which has the missing writes, is down. Although 1 and 3 are a
     * majority, they must not form a quorum.
     */
    @Test
    void aWipedMemberFormsNoQuorumWithALaggingOne() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll()) {
            try (Client client = ensemble.client()) {
                client.zk().create("/old", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            ensemble.member(1).kill();
            try (Client client = ensemble.clientWithout(ensemble.member(1))) {
                client.zk().create("/new", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            ensemble.member(2).kill();
            ensemble.member(3).kill();
            ensemble.member(3).wipe();

            ensemble.start(1);
            ensemble.start(3);
            String line = ensemble.member(3).process().awaitLine("Not voting in leader elections");
            assertTrue(line.contains("the servers [1] report data") && line.contains("zkTool.sh status"), line);
            assertTrue(line.contains("server 2 (127.0.0.1:" + ensemble.member(2).electionPort() + ")"), line);
            assertTrue(ensemble.leader().isEmpty(), ensemble.text());
            // No member leads until the one with all writes returns, so nothing is lost.
            ensemble.start(2);
            ensemble.awaitAll();
            assertEquals(
                    2,
                    Trees.assertEqual(ensemble).keySet().stream()
                            .filter(path -> List.of("/old", "/new").contains(path))
                            .count());
        }
    }

    @Test
    void withoutAutocreateAnEmptyEnsembleNeedsTheMarkerFile() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).with("db.autocreate=false")) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.member(1).process().awaitLine("ready");
            ensemble.member(2).process().awaitLine("ready");
            assertTrue(ensemble.leader().isEmpty(), ensemble.text());
            for (int id = 1; id <= 2; id++) {
                ensemble.member(id).end();
                // zkServer-initialize.sh writes this word. An operator's file is empty.
                Files.writeString(ensemble.member(id).data().resolve("initialize"), id == 1 ? "new\n" : "");
                ensemble.start(id);
            }
            ensemble.awaitAll();
            ensemble.start(3);
            ensemble.awaitAll();
            assertTrue(Files.notExists(ensemble.member(1).data().resolve("initialize")), "the marker is gone");
        }
    }

    private static void assertRefused(Ensemble ensemble, int code, String... words) throws Exception {
        Running process = ensemble.member(1).process();
        assertEquals(code, process.exitCode(), process.text());
        assertTrue(
                process.text().lines().anyMatch(line -> List.of(words).stream().allMatch(line::contains)),
                () -> "a line with all of " + List.of(words) + ":\n" + process.text());
        assertTrue(!process.text().contains("\tat "), process.text());
    }
}
