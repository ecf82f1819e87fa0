package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sessions through a gateway during the outages and procedures that a single move cannot hide. */
class GatewayOutagesIT {
    private static final int TIMEOUT_MILLIS = 60_000;

    @TempDir
    Path directory = Path.of("");

    @Test
    void aSessionSurvivesTheLossOfTheQuorumAndOfAllMembers() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll();
                GatewayProcess gateway = gateway(Distribution.built(), ensemble);
                Client client = lockHolder(gateway, "/lock")) {
            for (List<Member> killed : List.of(ensemble.members().subList(0, 2), ensemble.members())) {
                for (Member member : killed) {
                    member.kill();
                }
                gateway.awaitMetric("members_available", 0);
                for (Member member : killed) {
                    member.startAgain();
                }
                ensemble.awaitAll();
                assertHolds(client, "/lock");
            }
        }
    }

    @Test
    void aSessionBehindALoadBalancerLeavesAFrozenMember() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with("maxSessionTimeout=" + TIMEOUT_MILLIS)
                .startAll()) {
            Member follower = ensemble.awaitFollower();
            try (Link balancer = Link.to(follower.clientPort());
                    GatewayProcess gateway =
                            new GatewayProcess(directory, balancer.connectString(), List.of(), "--no-discovery");
                    Client client = lockHolder(gateway, "/lock")) {
                balancer.redirect(ensemble.awaitLeader().clientPort());
                follower.pause();
                assertHolds(client, "/lock");
                follower.resume();

                assertEquals(List.of(), client.arrivedSessionEvents());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("io.zookit.assembly.fixture.Release#supported")
    void oldAndNewGatewaysKeepTheirSessionsInARollingUpgrade(Release release) throws Exception {
        Distribution previous = release.distribution();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            ensemble.members().forEach(member -> member.runs(previous));
            ensemble.startAll();
            try (GatewayProcess oldGateway = gateway(previous, ensemble);
                    GatewayProcess newGateway = gateway(Distribution.built(), ensemble);
                    Client ofOld = lockHolder(oldGateway, "/old");
                    Client ofNew = lockHolder(newGateway, "/new")) {
                for (Member member : ensemble.members()) {
                    member.end();
                    member.runs(Distribution.built());
                    member.startAgain();
                    ensemble.awaitAll();
                    assertHolds(ofOld, "/old");
                    assertHolds(ofNew, "/new");
                }
                assertTrue(oldGateway.metric("moves_total") > 0, oldGateway.process()::text);
                assertTrue(newGateway.metric("moves_total") > 0, newGateway.process()::text);
            }
        }
    }

    @Test
    void aClientGetsTheNewPasswordWhenASessionSecretIsIntroduced() throws Exception {
        Path secret =
                Files.writeString(directory.resolve("secret"), UUID.randomUUID().toString());
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).with("session.secretFile=" + secret)) {
            for (Member member : ensemble.members()) {
                ensemble.start(member.id(), "session.secretUse=accept");
            }
            ensemble.awaitAll();
            try (GatewayProcess gateway = gateway(Distribution.built(), ensemble);
                    Client client = lockHolder(gateway, "/lock")) {
                byte[] before = client.zk().getSessionPasswd().clone();
                for (Member member : ensemble.members()) {
                    member.end();
                    ensemble.start(member.id(), "session.secretUse=issue");
                    ensemble.awaitAll();
                    assertHolds(client, "/lock");
                }
                assertFalse(Arrays.equals(before, client.zk().getSessionPasswd()));
            }
        }
    }

    @Test
    void localSessionsAreUpgradedAndReadOnlyModeIsServed() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                        .with("localSessionsEnabled=true", "localSessionsUpgradingEnabled=true")
                        .started("-Dreadonlymode.enabled=true")
                        .startAll();
                GatewayProcess gateway = gateway(Distribution.built(), ensemble)) {
            try (Client client = Client.connect(gateway.connectString(), TIMEOUT_MILLIS)) {
                client.zk().create("/kept", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                gateway.awaitMetric("unmovable_sessions", 1);
                client.zk().create("/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                gateway.awaitMetric("unmovable_sessions", 0);
            }
            ensemble.assertConsistent("Before the outage");
            ensemble.member(1).kill();
            ensemble.member(2).kill();
            Waiting.until(() -> ensemble.member(3).word("isro").equals("ro"), () -> "server 3 is read-only");
            try (Client reader = Client.connectReadOnly(gateway.connectString())) {
                assertEquals(ZooKeeper.States.CONNECTEDREADONLY, reader.zk().getState());
                assertEquals(0, reader.zk().exists("/kept", false).getVersion());
                assertThrows(
                        KeeperException.NotReadOnlyException.class,
                        () -> reader.zk().delete("/kept", -1));
            }
        }
    }

    @Test
    void sessionsWhoseWatchesDoNotFitStayConnected() throws Exception {
        try (Member server = Member.standalone(Distribution.built(), directory);
                GatewayProcess gateway = new GatewayProcess(directory, server.connectString(), List.of());
                Client first = Client.connect(gateway.connectString(), TIMEOUT_MILLIS);
                Client second = Client.connect(gateway.connectString(), TIMEOUT_MILLIS)) {
            // The copies take 14 MB each, and the gateway has 24 MB for everything.
            String prefix = "/" + "x".repeat(1_000);
            for (Client client : List.of(first, second)) {
                Semaphore window = new Semaphore(100);
                for (int i = 0; i < 6_700; i++) {
                    window.acquire();
                    client.zk().exists(prefix + i, true, (code, path, context, stat) -> window.release(), null);
                }
                window.acquire(100);
            }
            gateway.process().awaitLine("can no longer be moved");
            second.zk().create(prefix + 0, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertEquals(prefix + 0, first.nextNodeEvent().getPath());
            assertEquals(0, gateway.metric("disconnects_total"), gateway.process()::text);
        }
    }

    private GatewayProcess gateway(Distribution distribution, Ensemble ensemble) {
        return new GatewayProcess(distribution, directory, Map.of(), ensemble.connectString(), List.of());
    }

    private static Client lockHolder(GatewayProcess gateway, String path) throws Exception {
        Client client = Client.connect(gateway.connectString(), TIMEOUT_MILLIS);
        client.zk().create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        return client;
    }

    /** Waits until the client is served, and checks that it still has its ephemeral znode. */
    private static void assertHolds(Client client, String path) throws Exception {
        Waiting.until(
                Running.PATIENCE,
                () -> {
                    try {
                        assertEquals(
                                client.zk().getSessionId(),
                                client.zk().setData(path, null, -1).getEphemeralOwner());
                        return true;
                    } catch (KeeperException.ConnectionLossException reconnecting) {
                        return false;
                    }
                },
                () -> "the owner of " + path + " is served");
    }
}
