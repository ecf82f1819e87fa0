package io.zookit.assembly.faults;

import static io.zookit.assembly.faults.FaultSchedule.Software.APACHE;
import static io.zookit.assembly.faults.FaultSchedule.Software.BUILD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.faults.Fault.Kind;
import io.zookit.assembly.faults.Fault.Target;
import io.zookit.assembly.faults.FaultSchedule.MemberPlan;
import io.zookit.assembly.faults.FaultSchedule.Option;
import io.zookit.assembly.faults.FaultSchedule.Software;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Trees;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios of the fault suite for ensembles of Zookit and Apache ZooKeeper. Every scenario ends with all the checks of {@link FaultRun}. */
@Timeout(900)
class MixedScenariosIT {
    private static final int LEDGER_CLIENTS = 3;
    private static final int LEADERS_MAX = 12;
    private static final int SYNC_ROUNDS = 300;

    @ParameterizedTest
    @CsvSource({"BUILD, APACHE", "APACHE, BUILD"})
    void apacheAndZookitLeadAndFollowWithoutDataLoss(Software majority, Software minority, TestInfo test)
            throws Exception {
        FaultSuite.runScenario(test, FaultSchedule.of(majority, majority, minority), run -> {
            run.ensemble().with("quorum.verifyMembers=false");
            run.startMembers();
            Ensemble ensemble = run.ensemble().filled("/everything", 100);
            run.startClients();
            run.addLedger(ensemble.connectString(), LEDGER_CLIENTS);
            Set<Member.Kind> led = EnumSet.noneOf(Member.Kind.class);
            for (int i = 0; i < LEADERS_MAX && led.size() < 2; i++) {
                led.add(ensemble.awaitLeader().kind());
                run.execute(FaultStep.untilProgress(new Fault(Kind.KILL, Target.LEADER)));
            }
            assertEquals(EnumSet.allOf(Member.Kind.class), led, "The kinds of servers that have led");
            // Once server 3 follows, there is one follower of each kind.
            ensemble.awaitFollowerOf(ensemble.member(3).kind());
            for (int follower = 0; follower < 2; follower++) {
                run.execute(FaultStep.untilProgress(new Fault(Kind.WIPE, Target.FOLLOWER, follower)));
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"BUILD, APACHE", "APACHE, BUILD"})
    void uncommittedWritesOfADeadLeaderAreTruncated(Software majority, Software minority, TestInfo test)
            throws Exception {
        FaultSuite.runScenario(
                test, FaultSchedule.of(majority, majority, minority).with(Option.LINKS), run -> {
                    // Without load all logs are equal, so server 2 leads first, and server 3, of the other kind,
                    // succeeds it.
                    run.startMembers(1, 2);
                    Ensemble ensemble = run.ensemble();
                    Member leader = ensemble.awaitLeader();
                    assertEquals(2, leader.id());
                    killWithUncommittedWrites(ensemble, leader);
                    try (Client client = ensemble.client()) {
                        create(client, "/after", CreateMode.PERSISTENT);
                    }
                    leader.startAgain();
                    ensemble.awaitAll();
                    var tree = Trees.assertEqual(ensemble);
                    assertTrue(tree.containsKey("/kept") && tree.containsKey("/after"), tree::toString);
                    assertFalse(tree.containsKey("/never-0"), tree::toString);
                    run.startClients();
                });
    }

    /** Apache ZooKeeper also writes such a snapshot when it wins an election and then fails to lead. */
    @Test
    void anApacheVoterThatCompletesTheQuorumDropsTheUncommittedWritesInItsSnapshot(TestInfo test) throws Exception {
        FaultSuite.runScenario(test, FaultSchedule.of(BUILD, APACHE, BUILD).with(Option.LINKS), run -> {
            run.startMembers(1, 2);
            Ensemble ensemble = run.ensemble();
            Member apache = ensemble.awaitLeader();
            assertEquals(2, apache.id());
            killWithUncommittedWrites(ensemble, apache);
            snapshotWholeLog(apache);
            try (Client client = ensemble.client()) {
                create(client, "/after", CreateMode.PERSISTENT);
            }
            ensemble.member(3).kill();
            Waiting.until(() -> !ensemble.member(1).serves(), () -> "server 1 has no quorum");

            apache.startAgain();
            ensemble.awaitAll();
            ensemble.member(3).startAgain();
            ensemble.awaitAll();

            assertEquals(Set.of("/zookeeper", "/kept", "/after"), topLevel(ensemble));
            run.startClients();
        });
    }

    private static void snapshotWholeLog(Member apache) throws IOException {
        FileTxnSnapLog files =
                new FileTxnSnapLog(apache.data().toFile(), apache.data().toFile());
        try {
            DataTree tree = new DataTree();
            ConcurrentHashMap<Long, Integer> sessions = new ConcurrentHashMap<>();
            files.restore(tree, sessions, (header, txn, digest) -> {});
            assertNotNull(tree.getNode("/never-0"));
            files.save(tree, sessions, true);
        } finally {
            files.close();
        }
    }

    private static void killWithUncommittedWrites(Ensemble ensemble, Member leader) throws Exception {
        List<Member> followers =
                ensemble.members().stream().filter(member -> member != leader).toList();
        try (Client client = Client.connect(leader.connectString())) {
            create(client, "/kept", CreateMode.PERSISTENT);
            followers.forEach(follower -> ensemble.silence(leader.id(), follower.id()));
            for (int i = 0; i < 5; i++) {
                client.zk()
                        .create(
                                "/never-" + i,
                                null,
                                Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT,
                                (code, path, context, name) -> {},
                                null);
            }
            leader.awaitStored("/never-4");
            leader.kill();
            followers.forEach(follower -> ensemble.cut(leader.id(), follower.id()));
        }
        ensemble.heal();
    }

    @Test
    void aSessionMovesBetweenTheKindsAndKeepsItsEphemerals(TestInfo test) throws Exception {
        FaultSuite.runScenario(test, FaultSchedule.of(BUILD, APACHE, BUILD), run -> {
            run.start();
            Ensemble ensemble = run.ensemble();
            Client at = Client.connect(ensemble.member(1).connectString());
            long session = at.zk().getSessionId();
            byte[] password = at.zk().getSessionPasswd();
            try (Client watcher = Client.connect(ensemble.member(3).connectString())) {
                create(at, "/alive", CreateMode.EPHEMERAL);
                for (int id : List.of(1, 2, 3, 2, 1, 3)) {
                    // Ends the old client without closing the session, so that it does not take the session back.
                    at.zk().getTestable().injectSessionExpiration();
                    at = Client.attach(ensemble.member(id).connectString(), session, password);
                    at.await(KeeperState.SyncConnected);
                    assertEquals(session, at.zk().getSessionId());
                    create(at, "/at-" + id, CreateMode.EPHEMERAL_SEQUENTIAL);
                    assertEquals(session, at.zk().exists("/alive", false).getEphemeralOwner());
                }
                assertNotNull(watcher.zk().exists("/alive", true));
                at.zk().close();
                assertEquals("/alive", watcher.nextNodeEvent().getPath());
            } finally {
                at.close();
            }
        });
    }

    /** The transaction is too small for a list of the znodes, so every member must find them itself, also when it replays its log. */
    @Test
    void theEndOfASessionWithManyEphemeralsIsTheSameForBothKinds(TestInfo test) throws Exception {
        FaultSuite.runScenario(test, FaultSchedule.of(BUILD, APACHE, BUILD), run -> {
            run.startMembers();
            Ensemble ensemble = run.ensemble();
            Member apache = ensemble.member(2);
            try (Client owner = Client.connect(apache.connectString())) {
                for (int i = 0; i < 200; i++) {
                    create(owner, "/" + "e".repeat(3_000) + i, CreateMode.EPHEMERAL);
                }
            }
            assertEquals(Set.of("/zookeeper"), topLevel(ensemble));
            apache.kill();
            apache.startAgain();
            ensemble.awaitAll();
            assertEquals(Set.of("/zookeeper"), topLevel(ensemble));
            run.startClients();
        });
    }

    private static Set<String> topLevel(Ensemble ensemble) throws Exception {
        return Trees.assertEqual(ensemble).keySet().stream()
                .filter(path -> path.length() > 1 && path.lastIndexOf('/') == 0)
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource({"BUILD, APACHE", "APACHE, BUILD"})
    void anObserverOfTheOtherKindServesReadsAndWrites(Software voters, Software observer, TestInfo test)
            throws Exception {
        List<MemberPlan> members =
                List.of(MemberPlan.voter(voters), MemberPlan.voter(voters), MemberPlan.observer(observer));
        FaultSuite.runScenario(test, FaultSchedule.of(members), run -> {
            run.start();
            Member third = run.ensemble().member(3);
            assertEquals("observer", third.mode());
            run.addLedger(third.connectString(), 1);
            run.execute(FaultStep.untilProgress(new Fault(Kind.KILL, Target.OBSERVER)));
        });
    }

    /** An Apache member hangs if a commit overtakes the response to an earlier sync. */
    @Test
    void apacheLearnersCompleteSyncsBetweenPipelinedWrites(TestInfo test) throws Exception {
        List<MemberPlan> members = List.of(
                MemberPlan.voter(BUILD),
                MemberPlan.voter(BUILD),
                MemberPlan.voter(APACHE),
                MemberPlan.observer(APACHE));
        FaultSuite.runScenario(test, FaultSchedule.of(members), run -> {
            run.startMembers(1, 2);
            for (int id : List.of(3, 4)) {
                try (Client client = Client.connect(run.ensemble().member(id).connectString())) {
                    String path = "/synced-at-" + id;
                    create(client, path, CreateMode.PERSISTENT);
                    for (int round = 0; round < SYNC_ROUNDS; round++) {
                        client.zk().setData(path, null, 2 * round, (code, at, context, stat) -> {}, null);
                        client.zk().sync(path, (code, at, context) -> {}, null);
                        assertEquals(
                                2 * round + 2,
                                client.zk().setData(path, null, -1).getVersion());
                    }
                }
            }
            run.startClients();
        });
    }

    private static void create(Client client, String path, CreateMode mode) throws Exception {
        client.zk().create(path, null, Ids.OPEN_ACL_UNSAFE, mode);
    }
}
