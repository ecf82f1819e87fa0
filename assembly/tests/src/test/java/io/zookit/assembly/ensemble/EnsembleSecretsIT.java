package io.zookit.assembly.ensemble;

import static io.zookit.assembly.fixture.Client.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.Znodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Session passwords in an ensemble, where a session can resume on any member. */
class EnsembleSecretsIT {
    /** Longer than any restart takes. */
    private static final int LONG_MILLIS = 60_000;

    /** Longer than an election takes. The preparation of a rollback lasts as long. */
    private static final int ROLLBACK_MILLIS = 20_000;

    @TempDir
    Path directory = Path.of("");

    /** Returns the password that anyone can derive from a session id. */
    private static byte[] compatible(long sessionId) {
        byte[] password = new byte[16];
        new Random(sessionId ^ 0xB341_5C00L).nextBytes(password);
        return password;
    }

    private Path secret(String text) throws Exception {
        return Files.write(directory.resolve("secret"), text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void withASecretSessionsMoveBetweenMembersButCannotBeResumedByIdAlone() throws Exception {
        Path secret = secret("a secret of more than sixteen bytes\n");
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                .with("session.secretFile=" + secret)
                .startAll()) {
            Client first = Client.connect(ensemble.member(1).connectString());
            first.zk().create("/mine", bytes("x"), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            long session = first.zk().getSessionId();
            byte[] password = first.zk().getSessionPasswd();
            assertFalse(Arrays.equals(compatible(session), password));

            try (Client thief = Client.attach(ensemble.member(2).connectString(), session, compatible(session))) {
                thief.await(KeeperState.Expired);
            }
            try (Client moved = Client.attach(ensemble.member(2).connectString(), session, password)) {
                moved.await(KeeperState.SyncConnected);
                assertEquals(session, moved.zk().exists("/mine", false).getEphemeralOwner());
            }
            first.close();
        }
    }

    @Test
    void theFirstSessionIsProtectedAndSessionsSurviveARollback() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).with("plugin.storage=files")) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.awaitServes(1);
            ensemble.awaitServes(2);
            try (Client early = Client.connect(ensemble.connectString(), ROLLBACK_MILLIS)) {
                assertFalse(hasPublicPassword(early));
                ensemble.start(3);
                awaitPasswords(ensemble, "secret");
                try (GatewayProcess gateway = new GatewayProcess(
                                directory, ensemble.connectString(), List.of(), "--allow-plain-proxy");
                        Client direct = Client.connect(ensemble.connectString(), ROLLBACK_MILLIS);
                        Client relayed = Client.connect(gateway.connectString(), ROLLBACK_MILLIS)) {
                    long session = direct.zk().getSessionId();
                    try (Client thief = Client.attach(ensemble.member(3), session, compatible(session))) {
                        thief.await(KeeperState.Expired);
                    }
                    assertFalse(hasPublicPassword(relayed));
                    String report = ensemble.member(1)
                            .runTool(
                                    "check-config",
                                    ensemble.member(1).configuration().toString())
                            .text();
                    assertTrue(report.contains("session.secretUse=accept"), report);
                    rollBack(ensemble, List.of(early, direct, relayed));
                }
            }
        }
    }

    /** Restarts each member with the setting for a rollback, and then as Apache ZooKeeper. */
    private static void rollBack(Ensemble ensemble, List<Client> clients) throws Exception {
        for (Member.Kind kind : List.of(Member.Kind.OURS, Member.Kind.APACHE)) {
            for (Member member : ensemble.members()) {
                member.end();
                member.becomes(kind);
                ensemble.start(member.id(), "session.secretUse=accept");
                ensemble.awaitAll();
                for (Client client : clients) {
                    awaitAnswer(client.zk());
                }
            }
            if (kind == Member.Kind.OURS) {
                awaitPasswords(ensemble, "public");
                assertTrue(clients.stream().allMatch(EnsembleSecretsIT::hasPublicPassword));
            }
        }
    }

    private static boolean hasPublicPassword(Client client) {
        return Arrays.equals(compatible(client.zk().getSessionId()), client.zk().getSessionPasswd());
    }

    private static void awaitPasswords(Ensemble ensemble, String kind) throws Exception {
        ensemble.awaitAll();
        Waiting.until(
                () -> ensemble.members().stream()
                        .allMatch(member -> member.word("memb").contains("session_passwords=" + kind)),
                () -> "all members report " + kind + " passwords");
    }

    @Test
    void noSessionIsLostWhileRollingOutASecret() throws Exception {
        Path secret = secret("another secret of more than sixteen bytes");
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll()) {
            try (Client client = Client.connect(ensemble.connectString(), LONG_MILLIS)) {
                long session = client.zk().getSessionId();
                Znodes.protect(client.zk());
                for (String use : List.of("accept", "issue", "require")) {
                    for (Member restarted : ensemble.members()) {
                        restarted.end();
                        ensemble.start(restarted.id(), "session.secretFile=" + secret, "session.secretUse=" + use);
                        ensemble.awaitAll();
                        awaitAnswer(client.zk());
                        assertEquals(session, client.zk().getSessionId());
                    }
                }
                assertFalse(Arrays.equals(compatible(session), client.zk().getSessionPasswd()));
            }
        }
    }

    /** Waits until a client is served again, whether or not its member has been restarted yet. */
    private static void awaitAnswer(ZooKeeper zk) throws Exception {
        Waiting.until(
                () -> {
                    try {
                        return zk.exists("/", false) != null;
                    } catch (KeeperException.ConnectionLossException moving) {
                        return false;
                    }
                },
                () -> zk + " goes on");
    }

    @Test
    void aFileWithoutASecretFailsTheStartup() throws Exception {
        Path secret = secret("too short\n");
        try (Running refused =
                Member.refused(Distribution.built(), directory.resolve("alone"), "session.secretFile=" + secret)) {
            assertEquals(2, refused.exitCode());
            assertTrue(
                    refused.text()
                            .contains(
                                    "session.secretFile: " + secret + " holds 9 bytes, and a secret needs at least 16"),
                    refused.text());
        }
        Path missing = directory.resolve("missing");
        try (Running refused =
                Member.refused(Distribution.built(), directory.resolve("alone"), "session.secretFile=" + missing)) {
            assertEquals(2, refused.exitCode());
            assertTrue(refused.text().contains(missing + " cannot be read"), refused.text());
        }
    }
}
