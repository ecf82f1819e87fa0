package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.server.RawClient.Frame;
import io.zookit.wire.ConnectResponse;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Local sessions in an ensemble of three, as their clients see them. */
@Tag("slow")
class LocalSessionsTest {
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;
    private static final int ERROR = -1;
    private static final int CREATE_RESULT = 1;

    @TempDir
    Path directory;

    private TestEnsemble start(boolean upgrading) {
        return start(upgrading, "memory");
    }

    private TestEnsemble start(boolean upgrading, String storage) {
        TestEnsemble ensemble = TestEnsemble.start(
                directory,
                3,
                "plugin.storage",
                storage,
                "localSessionsEnabled",
                "true",
                "localSessionsUpgradingEnabled",
                Boolean.toString(upgrading));
        try (RawClient first = RawClient.open(ensemble.address(0))) {
            // The first zxid of an epoch is not adjacent to the previous zxid, so this write comes first.
            assertEquals(0, first.create("/first", "", PERSISTENT).error());
            close(first);
        }
        ensemble.awaitAnswer(0, "mntr", "zk_local_sessions\t0\n");
        return ensemble;
    }

    private static Frame sync(RawClient client) {
        return client.call(OpCode.SYNC, writer -> writer.writeString("/"));
    }

    /** The newest zxid that a member has. */
    private static long syncedZxid(RawClient client) {
        sync(client);
        return client.exists("/", false).zxid();
    }

    private static void assertAbsent(RawClient client, String path) {
        assertEquals(ErrorCode.NO_NODE.code(), client.exists(path, false).error());
    }

    private static Frame close(RawClient client) {
        return client.call(OpCode.CLOSE_SESSION, body -> {});
    }

    private static void create(JuteWriter body, String path, int flags) {
        body.writeString(path);
        body.writeBuffer(new byte[0]);
        body.writeAcls(Acl.OPEN_UNSAFE);
        body.writeInt(flags);
    }

    private static void header(JuteWriter body, int type, boolean done, int error) {
        body.writeInt(type);
        body.writeBoolean(done);
        body.writeInt(error);
    }

    /** Creates three znodes in one multi. Only the second one is ephemeral. */
    private static Frame multiWithEphemeral(RawClient client, String path) {
        return client.call(OpCode.MULTI, body -> {
            for (int part = 0; part < 3; part++) {
                header(body, OpCode.CREATE.code(), false, -1);
                create(body, path + "-" + part, part == 1 ? EPHEMERAL : PERSISTENT);
            }
            header(body, -1, true, -1);
        });
    }

    private static ConnectResponse resume(RawClient client, ConnectResponse session) {
        return client.handshake(0, 10_000, session.sessionId(), session.password());
    }

    @Test
    void openingReadingAndClosingLogNoTransaction() {
        try (TestEnsemble ensemble = start(false);
                RawClient reader = RawClient.open(ensemble.address(0))) {
            long before = syncedZxid(reader);
            for (int member = 0; member < 3; member++) {
                try (RawClient client = RawClient.open(ensemble.address(member))) {
                    assertEquals(0, client.exists("/", true).error());
                    assertEquals(0, client.getData("/", false).error());
                    String mntr = ensemble.sendCommand(member, "mntr");
                    assertTrue(mntr.contains("zk_local_sessions\t" + (member == 0 ? 2 : 1) + "\n"), mntr);
                    assertTrue(mntr.contains("zk_global_sessions\t0\n"), mntr);
                    assertEquals(before, syncedZxid(client));
                    assertEquals(0, close(client).error());
                    assertTrue(client.isClosedByServer());
                }
                ensemble.awaitAnswer(member, "mntr", "zk_local_sessions\t" + (member == 0 ? 1 : 0) + "\n");
            }
            assertEquals(before, syncedZxid(reader));
        }
    }

    @Test
    void aWriteIsATransactionLikeAnyOther() {
        try (TestEnsemble ensemble = start(false);
                RawClient reader = RawClient.open(ensemble.address(0))) {
            for (int member = 0; member < 3; member++) {
                try (RawClient client = RawClient.open(ensemble.address(member))) {
                    long before = syncedZxid(reader);
                    assertEquals(
                            0, client.create("/by-" + member, "", PERSISTENT).error());
                    assertEquals(0, client.setData("/by-" + member, "x", 0).error());
                    assertEquals(before + 2, syncedZxid(reader));
                    assertEquals(0, reader.exists("/by-" + member, false).error());
                }
            }
        }
    }

    @Test
    void requestsBeforeCloseSessionCompleteInOrder() {
        try (TestEnsemble ensemble = start(false)) {
            for (int member = 0; member < 3; member++) {
                try (RawClient client = RawClient.open(ensemble.address(member))) {
                    int rounds = 50;
                    for (int round = 0; round < rounds; round++) {
                        String path = "/" + member + "-" + round;
                        client.request(OpCode.CREATE, body -> create(body, path, PERSISTENT));
                        client.request(OpCode.EXISTS, body -> {
                            body.writeString(path);
                            body.writeBoolean(false);
                        });
                    }
                    int closeXid = client.request(OpCode.CLOSE_SESSION, body -> {});
                    for (int round = 0; round < 2 * rounds; round++) {
                        assertEquals(0, client.read().error());
                    }
                    Frame end = client.read();
                    assertEquals(closeXid, end.xid());
                    assertEquals(0, end.error());
                    assertTrue(client.isClosedByServer());
                }
            }
        }
    }

    @Test
    void anEphemeralIsRefusedAtEveryServerWhenSessionsStayLocal() {
        int refused = ErrorCode.EPHEMERAL_ON_LOCAL_SESSION.code();
        try (TestEnsemble ensemble = start(false);
                RawClient reader = RawClient.open(ensemble.address(0))) {
            long before = syncedZxid(reader);
            for (int member = 0; member < 3; member++) {
                try (RawClient client = RawClient.open(ensemble.address(member))) {
                    assertEquals(refused, client.create("/e", "", EPHEMERAL).error());
                    assertEquals(
                            refused,
                            client.call(OpCode.CREATE2, body -> create(body, "/e", EPHEMERAL))
                                    .error());
                    Frame multiResponse = multiWithEphemeral(client, "/several");
                    assertEquals(0, multiResponse.error());
                    JuteReader results = multiResponse.reader();
                    int[] expected = {0, refused, ErrorCode.RUNTIME_INCONSISTENCY.code()};
                    for (int error : expected) {
                        assertEquals(ERROR, results.readInt());
                        assertTrue(!results.readBoolean());
                        assertEquals(error, results.readInt());
                        assertEquals(error, results.readInt());
                    }
                    results.readInt();
                    assertTrue(results.readBoolean(), "the multi has no more results");
                    assertEquals(before, syncedZxid(client), "a refused request logs no transaction");
                }
            }
        }
    }

    @Test
    void firstEphemeralUpgradesTheSession() {
        try (TestEnsemble ensemble = start(true)) {
            int leader = ensemble.leader();
            for (int member = 0; member < 3; member++) {
                String path = "/e" + member;
                try (RawClient first = RawClient.open(ensemble.address(member));
                        RawClient second = RawClient.connect(ensemble.address((member + 1) % 3));
                        RawClient other = RawClient.open(ensemble.address((member + 2) % 3))) {
                    long before = syncedZxid(first);
                    assertEquals(0, first.create(path, "", EPHEMERAL).error());
                    assertEquals(before + 2, syncedZxid(first), "createSession, then create");
                    assertEquals(0, first.create(path + "-more", "", EPHEMERAL).error());
                    assertEquals(before + 3, syncedZxid(first));
                    String mntr = ensemble.sendCommand(member, "mntr");
                    assertTrue(mntr.contains("zk_global_sessions\t1\n"), mntr);
                    String dump = ensemble.sendCommand(member, "dump");
                    String globalSessions =
                            member == leader ? "\nGlobal Session Sets (1)/(1):\n" : "\nGlobal Sessions(1):\n0x";
                    assertTrue(dump.contains("\nLocal Session Sets (") && dump.contains(globalSessions), dump);
                    sync(other);
                    assertEquals(0, other.exists(path, false).error());
                    ConnectResponse session = first.session();
                    ConnectResponse moved = resume(second, session);
                    assertEquals(session.sessionId(), moved.sessionId());
                    if (member == leader) {
                        assertTrue(first.isClosedByServer(), "a leader closes the old connection at once");
                    } else {
                        first.request(OpCode.DELETE, body -> {
                            body.writeString(path);
                            body.writeInt(-1);
                        });
                        assertTrue(first.isClosedByServer(), "a follower closes it on the next write");
                    }
                    assertEquals(
                            0, second.create(path + "-second", "", EPHEMERAL).error());
                    assertEquals(0, close(second).error());
                    sync(other);
                    assertAbsent(other, path);
                    assertAbsent(other, path + "-second");
                }
            }
        }
    }

    @Test
    void ephemeralInAMultiUpgradesTheSession() {
        try (TestEnsemble ensemble = start(true)) {
            for (int member = 0; member < 3; member++) {
                try (RawClient client = RawClient.open(ensemble.address(member))) {
                    Frame reply = multiWithEphemeral(client, "/several-" + member);
                    assertEquals(CREATE_RESULT, reply.reader().readInt());
                    String mntr = ensemble.sendCommand(member, "mntr");
                    assertTrue(mntr.contains("zk_local_sessions\t0\n"), mntr);
                    assertEquals(
                            0, client.exists("/several-" + member + "-1", false).error());
                    close(client);
                }
            }
        }
    }

    @Test
    void sessionClosedDuringItsUpgradeLeavesNoEphemerals() {
        try (TestEnsemble ensemble = start(true)) {
            for (int round = 0; round < 30; round++) {
                int member = round % 3;
                String path = "/brief-" + round;
                try (RawClient client = RawClient.open(ensemble.address(member));
                        RawClient reader = RawClient.open(ensemble.address((member + 1) % 3))) {
                    client.request(OpCode.CREATE, body -> create(body, path, EPHEMERAL));
                    client.request(OpCode.CREATE, body -> create(body, path + "-second", EPHEMERAL));
                    client.request(OpCode.CLOSE_SESSION, body -> {});
                    for (int reply = 0; reply < 3; reply++) {
                        assertEquals(0, client.read().error());
                    }
                    assertTrue(client.isClosedByServer());
                    sync(reader);
                    assertAbsent(reader, path);
                    assertAbsent(reader, path + "-second");
                    String mntr = ensemble.sendCommand(member, "mntr");
                    assertTrue(mntr.contains("zk_global_sessions\t0\n"), mntr);
                }
            }
        }
    }

    @Test
    void clientDisconnectedDuringAnUpgradeResumesOnTheSameServer() {
        try (TestEnsemble ensemble = start(true)) {
            for (int round = 0; round < 30; round++) {
                int member = round % 3;
                String path = "/lost-" + round;
                RawClient lost = RawClient.open(ensemble.address(member));
                lost.request(OpCode.CREATE, body -> create(body, path, EPHEMERAL));
                ConnectResponse session = lost.session();
                try (RawClient resumed = RawClient.connect(ensemble.address(member))) {
                    if (round % 2 == 0) {
                        lost.close();
                    }
                    assertEquals(session.sessionId(), resume(resumed, session).sessionId());
                    assertEquals(
                            0, resumed.create(path + "-again", "", EPHEMERAL).error());
                    assertEquals(0, close(resumed).error());
                } finally {
                    lost.close();
                }
                try (RawClient reader = RawClient.open(ensemble.address(member))) {
                    sync(reader);
                    assertAbsent(reader, path);
                }
            }
        }
    }

    @Test
    void localSessionResumesOnlyOnItsOwnServer() {
        try (TestEnsemble ensemble = start(true)) {
            for (int member = 0; member < 3; member++) {
                ConnectResponse session;
                try (RawClient client = RawClient.open(ensemble.address(member))) {
                    session = client.session();
                }
                try (RawClient resumed = RawClient.connect(ensemble.address(member));
                        RawClient wrongPassword = RawClient.connect(ensemble.address(member))) {
                    assertEquals(
                            0,
                            wrongPassword
                                    .handshake(0, 10_000, session.sessionId(), new byte[16])
                                    .timeoutMillis());
                    assertEquals(session.sessionId(), resume(resumed, session).sessionId());
                    assertEquals(
                            0, resumed.create("/back-" + member, "", PERSISTENT).error());
                    for (int step = 1; step < 3; step++) {
                        try (RawClient elsewhere = RawClient.connect(ensemble.address((member + step) % 3))) {
                            assertEquals(0, resume(elsewhere, session).timeoutMillis(), "refused");
                            assertTrue(elsewhere.isClosedByServer());
                        }
                    }
                    assertEquals(0, resumed.exists("/back-" + member, false).error());
                }
            }
        }
    }

    @Test
    void aSilentSessionIsExpiredLocally() {
        try (TestEnsemble ensemble = start(true);
                RawClient reader = RawClient.open(ensemble.address(0))) {
            long before = syncedZxid(reader);
            for (int member = 0; member < 3; member++) {
                try (RawClient silent = RawClient.connect(ensemble.address(member));
                        RawClient resumed = RawClient.connect(ensemble.address(member))) {
                    ConnectResponse session = silent.handshake(0, 300, 0, new byte[16]);
                    assertTrue(silent.isClosedByServer());
                    assertEquals(0, resume(resumed, session).timeoutMillis(), "expired");
                }
            }
            assertEquals(before, syncedZxid(reader));
        }
    }

    @Test
    void upgradedSessionIsExpiredByTheLeaderWithItsEphemerals() {
        try (TestEnsemble ensemble = start(true);
                RawClient reader = RawClient.open(ensemble.address(0))) {
            for (int member = 0; member < 3; member++) {
                try (RawClient silent = RawClient.connect(ensemble.address(member))) {
                    silent.handshake(0, 1_000, 0, new byte[16]);
                    String path = "/silent-" + member;
                    assertEquals(0, silent.create(path, "", EPHEMERAL).error());
                    assertTrue(silent.isClosedByServer());
                    sync(reader);
                    assertAbsent(reader, path);
                }
            }
        }
    }

    @Test
    void localAndUpgradedSessionsSurviveALeaderChange() {
        try (TestEnsemble ensemble = start(true)) {
            int follower = ensemble.follower();
            try (RawClient local = RawClient.open(ensemble.address(follower));
                    RawClient upgraded = RawClient.open(ensemble.address(follower))) {
                assertEquals(0, upgraded.create("/kept", "", EPHEMERAL).error());
                ensemble.stop(ensemble.leader());
                ensemble.awaitServing();
                try (RawClient resumed = RawClient.connect(ensemble.address(follower));
                        RawClient resumedLocal = RawClient.connect(ensemble.address(follower))) {
                    assertEquals(
                            upgraded.session().sessionId(),
                            resume(resumed, upgraded.session()).sessionId());
                    assertEquals(0, resumed.exists("/kept", false).error());
                    assertEquals(
                            local.session().sessionId(),
                            resume(resumedLocal, local.session()).sessionId());
                    assertEquals(0, resumedLocal.create("/local", "", 0).error());
                }
            }
        }
    }

    @Test
    void leaderLossDuringAnUpgradeLeavesNoSessionState() {
        try (TestEnsemble ensemble = start(true, "mapdb")) {
            for (int round = 0; round < 3; round++) {
                List<RawClient> clients = new ArrayList<>();
                for (int number = 0; number < 30; number++) {
                    RawClient client = RawClient.connect(ensemble.address(number % 3));
                    client.handshake(0, 300, 0, new byte[16]);
                    clients.add(client);
                }
                for (RawClient client : clients) {
                    String path = "/of-" + client.session().sessionId();
                    client.request(OpCode.CREATE, body -> create(body, path, EPHEMERAL));
                }
                int leader = ensemble.leader();
                ensemble.stop(leader);
                clients.forEach(RawClient::close);
                ensemble.start(leader);
                ensemble.awaitServing();
                for (int member = 0; member < 3; member++) {
                    ensemble.awaitAnswer(member, "mntr", "zk_global_sessions\t0\n");
                    ensemble.awaitAnswer(member, "mntr", "zk_ephemerals_count\t0\n");
                    ensemble.awaitAnswer(member, "mntr", "zk_local_sessions\t0\n");
                }
            }
        }
    }

    @Test
    void aStandaloneServerHasNoLocalSessions() {
        try (TestServer server = TestServer.start(directory, "localSessionsEnabled", "true");
                RawClient client = RawClient.open(server.address())) {
            assertEquals(0, client.create("/e", "", EPHEMERAL).error());
        }
    }
}
