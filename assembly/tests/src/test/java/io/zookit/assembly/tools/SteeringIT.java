package io.zookit.assembly.tools;

import static io.zookit.assembly.fixture.ToolRun.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.Znodes;
import io.zookit.client.ClientOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands {@code move-leader}, {@code drain} and {@code member} of {@code zkTool.sh}, under write load. */
@Timeout(600)
class SteeringIT {
    private static final String SUPER = "super:secret";

    /** Three transfers make each member the leader once. The soak profile repeats them. */
    private static final int TRANSFERS = Boolean.getBoolean("zookit.sweep.all") ? 20 : 3;

    @TempDir
    Path directory = Path.of("");

    private Ensemble ensemble(int size) throws Exception {
        return Ensemble.ofOurs(directory, size)
                .with("DigestAuthenticationProvider.superDigest=" + DigestAuthenticationProvider.generateDigest(SUPER));
    }

    private ToolRun tool(String... arguments) throws Exception {
        return ToolRun.tool(directory, Map.of("ZK_AUTH", "digest:" + SUPER), arguments);
    }

    /** Runs the tool while the clients keep writing. */
    private ToolRun underLoad(Ledger ledger, Ensemble ensemble, String... arguments) throws Exception {
        FutureTask<ToolRun> run = new FutureTask<>(() -> tool(arguments));
        new Thread(run, "tool").start();
        do {
            ledger.awaitMore(50, ensemble);
        } while (!run.isDone());
        return run.get();
    }

    @Test
    void movingTheLeaderLosesNoSessionAndNoWrite() throws Exception {
        try (Ensemble ensemble = ensemble(3).startAll();
                Ledger ledger = Ledger.start(ensemble.connectString(), 3)) {
            String server = ensemble.member(1).connectString();
            for (int move = 0; move < TRANSFERS; move++) {
                Member target = ensemble.member(ensemble.awaitLeader().id() % 3 + 1);
                if (move % 10 == 0) {
                    underLoad(ledger, ensemble, "move-leader", "--server", server, Integer.toString(target.id()))
                            .expect(0, "to server " + target.id());
                } else {
                    transferInProcess(ledger, ensemble, target);
                }
                assertEquals("leader", target.mode(), ensemble::text);
            }
            ledger.stop(ensemble);
            ensemble.assertHolds(ledger, "after " + TRANSFERS + " transfers");
        }
    }

    /** Sends the same request as the tool, without the cost of starting a JVM. */
    private static void transferInProcess(Ledger ledger, Ensemble ensemble, Member target) throws Exception {
        try (var admin = io.zookit.client.Client.connect(
                ClientOptions.of(ensemble.awaitLeader().connectString()))) {
            admin.authenticate("digest", Client.bytes(SUPER)).get();
            // The clients continue with up to 1,000 more writes after this call returns.
            ledger.awaitMore(50, ensemble);
            CompletableFuture<Boolean> accepted = admin.transferLeadership(target.id());
            Waiting.until(() -> target.mode().equals("leader"), () -> accepted + "\n" + ensemble.text());
            ensemble.awaitAll();
        }
    }

    @Test
    void drainingTheLeaderMovesItsClientsAndNeedsPermission() throws Exception {
        try (Ensemble ensemble = ensemble(3).startAll();
                Ledger ledger = Ledger.start(ensemble.connectString(), 6)) {
            String servers = ensemble.connectString();
            Member drained = ensemble.awaitLeader();
            String id = Integer.toString(drained.id());
            String other = Integer.toString(drained.id() % 3 + 1);
            ToolRun.tool(directory, Map.of(), "move-leader", "--server", servers)
                    .expect(1, "Permission denied");
            tool("drain", "--server", servers, other, "--auth", "digest:super:wrong")
                    .expect(1, "Permission denied");
            tool("member", "remove", "--server", servers, other).expect(1, "reconfigEnabled=true");
            assertEquals("leader", drained.mode());

            underLoad(ledger, ensemble, "drain", "--server", servers, id)
                    .expect(0, "Moved the leadership", "is drained");
            ledger.awaitMore(200, ensemble);
            Map<String, Object> status =
                    tool("status", "--server", servers, "--json").expect(1).json();
            assertNotEquals(drained.id(), status.get("leader"));
            assertEquals(0, column(status, "clients").get(drained.id() - 1));
            tool("drain", "--server", servers, other).expect(1, "would not form a quorum");

            tool("drain", "--undo", "--server", servers, id).expect(0, "accepts clients again");
            ledger.stop(ensemble);
            ensemble.assertHolds(ledger, "after draining");
        }
    }

    @Test
    void aSecondVoterJoinsWithACertificateForItsOwnHost() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        try (Ensemble ensemble = ensemble(2)
                .atSeparateAddresses()
                .with("reconfigEnabled=true", "standaloneEnabled=false", "sslQuorum=true")) {
            Member first = ensemble.member(1);
            List<String> lines = new ArrayList<>(ensemble.lines(first));
            String second = "server.2=127.0.0.2:%d:%d;127.0.0.1:%d"
                    .formatted(
                            ensemble.member(2).quorumPort(),
                            ensemble.member(2).electionPort(),
                            ensemble.member(2).clientPort());
            lines.removeIf(line -> line.startsWith("server.2"));
            lines.addAll(List.of(keys.linesForMembers(keys.issueFor("first", "127.0.0.1"))));
            first.start(lines);
            ensemble.awaitServes(1);
            ensemble.start(2, keys.linesForMembers(keys.issueFor("second", "127.0.0.2")));
            tool("member", "add", "--server", first.connectString(), second)
                    .expect(0, "weight 0", "2 of 2 voters are serving");
            assertFalse(first.word("conf").contains("group."), () -> first.word("conf"));
        }
    }

    @Test
    void aNewVoterJoinsAsAnObserverAndTheQuorumIsProtected() throws Exception {
        try (Ensemble ensemble = ensemble(4).with("reconfigEnabled=true")) {
            for (int id = 1; id <= 3; id++) {
                start(ensemble, id, 3);
            }
            ensemble.awaitAll();
            Member fourth = ensemble.member(4);
            String servers = ensemble.connectStringWithout(fourth);
            try (Ledger ledger = Ledger.start(servers, 3)) {
                String line = fourth.line("participant", fourth.clientPort());
                ToolRun.tool(directory, Map.of(), "member", "add", "--server", servers, line)
                        .expect(1, "Permission denied");
                tool("member", "add", "--server", servers, line.replaceFirst(";.*", ""))
                        .expect(2, "because of the semicolon");
                tool("member", "add", "--server", servers, line, "--timeout", "1")
                        .expect(1, "remains an observer");
                start(ensemble, 4, 4);
                underLoad(ledger, ensemble, "member", "promote", "--server", servers, "4")
                        .expect(0, "Promoted server 4");
                assertTrue(fourth.word("conf").contains(line), () -> fourth.word("conf"));
                tool("member", "add", "--server", servers, line.replace("server.4", "server.1"))
                        .expect(1, "--replace");

                ensemble.member(1).kill();
                ledger.awaitMore(50, ensemble);
                tool("member", "remove", "--server", servers, "2").expect(0, "2 of 3 voters are serving");
                ensemble.member(2).kill();
                tool("member", "remove", "--server", servers, "3").expect(1, "would not form a quorum", "--force");
                tool("member", "remove", "--server", servers, "3", "--force")
                        .expect(1, "The leader rejected the change");
                ledger.stop(ensemble);
                ensemble.assertHolds(ledger, "after the changes");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatHasNotCaughtUpReplacesADeadVoter(boolean isObserver) throws Exception {
        try (Ensemble ensemble = ensemble(4).with("reconfigEnabled=true")) {
            for (int id = 1; id <= 3; id++) {
                start(ensemble, id, 3);
            }
            ensemble.awaitAll();
            Member fourth = ensemble.member(4);
            String servers = ensemble.connectStringWithout(fourth);
            String line = fourth.line("participant", fourth.clientPort());
            try (Client client = ensemble.member(1).connect()) {
                Znodes.protect(client.zk());
            }
            if (isObserver) {
                tool("member", "add", "--server", servers, line, "--timeout", "1")
                        .expect(1, "remains an observer");
            }
            ensemble.member(1).kill();
            ensemble.awaitAll();
            if (!isObserver) {
                tool("member", "add", "--server", servers, line, "--timeout", "1")
                        .expect(1, "is not a member");
            }
            start(ensemble, 4, 4);
            tool("member", "add", "--server", servers, line)
                    .expect(0, "Added server 4 as a voter", "3 of 4 voters are serving");
            tool("member", "remove", "--server", servers, "1").expect(0, "3 of 3 voters are serving");
        }
    }

    /** Starts a member whose configuration has the first {@code size} servers, with their client ports. */
    private static void start(Ensemble ensemble, int id, int size) throws Exception {
        List<String> lines = new ArrayList<>(ensemble.lines(ensemble.member(id)));
        lines.removeIf(line -> line.startsWith("server."));
        for (Member member : ensemble.members().subList(0, size)) {
            lines.add(member.line(member.id() == 4 ? "observer" : "participant", member.clientPort()));
        }
        ensemble.member(id).start(lines);
    }
}
