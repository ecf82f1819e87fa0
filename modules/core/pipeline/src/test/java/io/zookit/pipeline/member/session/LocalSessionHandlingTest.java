package io.zookit.pipeline.member.session;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static io.zookit.fixtures.Requests.create;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.operation.Request;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalSessionHandlingTest {
    private static final long LEARNER = 9;
    /** A session id of another server, server 2. */
    private static final long ELSEWHERE = 0x0200_0000_0000_0001L;

    private final MemberFixture fixture = new MemberFixture(SessionScope.LOCAL_UNTIL_EPHEMERAL);

    private static String of(Client client) {
        return " 0x" + Long.toHexString(client.sessionId());
    }

    private void lead(MemberFixture which) {
        which.role.become(Role.LEADING, 1);
    }

    private void follow() {
        fixture.role.become(Role.FOLLOWING, 1);
    }

    /** Delivers the leader's transaction for a forwarded request. */
    private void arrives(int counter, long sessionId, int cxid, Txn txn) {
        JuteWriter record = new JuteWriter(64);
        long zxid = Zxid.of(1, counter);
        TxnCodec.write(record, new TxnHeader(sessionId, cxid, zxid, 1), txn, null);
        fixture.forwarder.logged(zxid, record.toByteArray());
        fixture.apply.applyUpTo(zxid);
    }

    @Test
    void newLocalSessionDoesNotInvolveTheConsensus() {
        for (Role role : List.of(Role.LEADING, Role.FOLLOWING, Role.OBSERVING)) {
            MemberFixture server = new MemberFixture(SessionScope.LOCAL);
            server.role.become(role, 1);
            Client client = server.open();
            assertNotEquals(0, client.sessionId());
            server.clock.forward(TIMEOUT_MILLIS / 2);
            server.touch(client);
            assertTrue(server.write(client, OpCode.CLOSE_SESSION, new byte[0]));
            assertTrue(client.transport.isClosed());
            server.lose(client);
            assertEquals(0, server.state.localSessions().size());
            assertEquals(List.of(), server.consensus.drainCalls(), "as " + role);
        }
    }

    @Test
    void standaloneServerHasNoLocalSessions() {
        assertFalse(new MemberFixture(SessionScope.GLOBAL).sessions.opensLocal());
    }

    @Test
    void idleLocalSessionExpiresLocally() {
        lead(fixture);
        Client client = fixture.open();
        fixture.pass(TIMEOUT_MILLIS - 1);
        fixture.touch(client);
        fixture.pass(TIMEOUT_MILLIS - 1);
        assertFalse(client.transport.isClosed());
        fixture.pass(1);
        assertTrue(client.transport.isClosed());
        assertEquals(0, fixture.state.localSessions().size());
        Client late = fixture.resume(client.sessionId());
        assertTrue(late.transport.isClosed());
        assertEquals(List.of(), fixture.consensus.drainCalls());
    }

    @Test
    void requestsAfterSessionCloseAreIgnored() {
        follow();
        Client client = fixture.open();
        assertTrue(fixture.owns(client.connection));
        fixture.pass(TIMEOUT_MILLIS);
        assertFalse(fixture.owns(client.connection));
    }

    @Test
    void localSessionResumesLocallyAndOthersAreRevalidatedByTheLeader() {
        follow();
        Client first = fixture.open();
        fixture.lose(first);
        Client second = fixture.resume(first.sessionId());
        assertEquals(first.sessionId(), second.sessionId());
        Client wrong = fixture.connect(first.sessionId(), new byte[16]);
        assertTrue(wrong.transport.isClosed());
        assertEquals(List.of(), fixture.consensus.drainCalls());
        fixture.resume(ELSEWHERE);
        assertEquals(List.of("revalidate 0x" + Long.toHexString(ELSEWHERE)), fixture.consensus.drainCalls());
    }

    @Test
    void aWriteIsForwarded() {
        follow();
        Client client = fixture.open();
        assertFalse(fixture.write(client, OpCode.CREATE, create("/a", false)));
        assertEquals(List.of("forward CREATE" + of(client)), fixture.consensus.drainCalls());
        assertTrue(client.connection.session().isLocal());
    }

    @Test
    void aLearnerUpgradesTheSessionBeforeItsFirstEphemeral() {
        follow();
        Client client = fixture.open();
        var session = client.connection.session();
        fixture.write(client, OpCode.CREATE, create("/a", true));
        fixture.write(client, OpCode.CREATE, create("/b", true));
        assertEquals(
                List.of(
                        "forward CREATE_SESSION" + of(client),
                        "forward CREATE" + of(client),
                        "forward CREATE" + of(client)),
                fixture.consensus.drainCalls());
        fixture.pass(10 * TIMEOUT_MILLIS);
        assertFalse(client.transport.isClosed(), "its silence is the leader's business now");
        fixture.touch(client);
        assertEquals(List.of("touched" + of(client)), fixture.consensus.drainCalls());
        arrives(1, client.sessionId(), 0, new Txn.CreateSession(TIMEOUT_MILLIS));
        assertSame(session, fixture.state.sessions().find(client.sessionId()));
        assertSame(client.connection, session.connection());
        assertEquals(0, fixture.state.localSessions().size());
    }

    @Test
    void clientReconnectingDuringAnUpgradeWaitsWithoutRevalidation() {
        follow();
        Client client = fixture.open();
        fixture.write(client, OpCode.CREATE, create("/a", true));
        fixture.consensus.drainCalls();
        fixture.lose(client);
        Client again = fixture.resume(client.sessionId());
        assertNull(again.connection.session());
        arrives(1, client.sessionId(), 0, new Txn.CreateSession(TIMEOUT_MILLIS));
        assertEquals(client.sessionId(), again.sessionId());
        // The sync orders the new connection after the create, which is still at the leader.
        assertEquals(List.of("touched" + of(again), "forward SYNC" + of(again)), fixture.consensus.drainCalls());
    }

    @Test
    void sessionUpgradeDoesNotCompleteAPendingWrite() {
        follow();
        Client client = fixture.open();
        fixture.write(client, OpCode.CREATE, create("/a", true));
        arrives(1, client.sessionId(), 0, new Txn.CreateSession(TIMEOUT_MILLIS));
        assertEquals(1, client.connection.forwardedWrites().size());
    }

    @Test
    void aLeaderProposesTheSessionBeforeItsFirstEphemeral() {
        lead(fixture);
        Client client = fixture.open();
        fixture.write(client, OpCode.CREATE, create("/a", true));
        assertEquals(
                List.of("propose CreateSession" + of(client), "propose Create" + of(client)),
                fixture.consensus.drainCalls());
        assertTrue(fixture.owners.isOpening(client.sessionId()));
        fixture.commit();
        assertFalse(fixture.owners.isOpening(client.sessionId()));
        assertNotNull(fixture.state.sessions().find(client.sessionId()));
        assertEquals(1, fixture.state.tree().ephemeralCount());
        fixture.pass(TIMEOUT_MILLIS);
        assertEquals(List.of("propose CloseSession" + of(client)), fixture.consensus.drainCalls());
        fixture.commit();
        assertEquals(0, fixture.state.tree().ephemeralCount());
        assertTrue(client.transport.isClosed());
    }

    @Test
    void sessionExpiringDuringItsUpgradeLosesItsEphemerals() {
        lead(fixture);
        Client client = fixture.open();
        fixture.write(client, OpCode.CREATE, create("/a", true));
        fixture.pass(TIMEOUT_MILLIS);
        fixture.write(client, OpCode.CREATE, create("/too-late", true));
        assertEquals(
                List.of(
                        "propose CreateSession" + of(client),
                        "propose Create" + of(client),
                        "propose CloseSession" + of(client),
                        "propose Rejected" + of(client)),
                fixture.consensus.drainCalls());
        fixture.commit();
        assertEquals(0, fixture.state.tree().ephemeralCount());
        assertNull(fixture.state.findSession(client.sessionId()));
        assertTrue(client.transport.isClosed());
    }

    @Test
    void leadersSessionCanMoveDuringItsUpgrade() {
        lead(fixture);
        Client client = fixture.open();
        fixture.leader.revalidate(LEARNER, client.sessionId(), TIMEOUT_MILLIS);
        fixture.write(client, OpCode.CREATE, create("/a", true));
        fixture.consensus.drainCalls();
        fixture.leader.revalidate(LEARNER, client.sessionId(), TIMEOUT_MILLIS);
        assertFalse(fixture.owns(client.connection));
        assertEquals(List.of(), fixture.consensus.drainCalls(), "its last write comes first");
        fixture.commit();
        fixture.leader.processQueued();
        assertEquals(List.of("revalidated" + of(client) + " true"), fixture.consensus.drainCalls());
    }

    @Test
    void localSessionCannotResumeOnAnotherServer() {
        lead(fixture);
        Client client = fixture.open();
        fixture.leader.revalidate(LEARNER, client.sessionId(), TIMEOUT_MILLIS);
        assertEquals(List.of("revalidated" + of(client) + " false"), fixture.consensus.drainCalls());
        assertTrue(fixture.owns(client.connection));
    }

    @Test
    void withoutUpgradesAnEphemeralIsRejectedLocally() {
        for (Role role : List.of(Role.LEADING, Role.FOLLOWING)) {
            MemberFixture server = new MemberFixture(SessionScope.LOCAL);
            server.role.become(role, 1);
            Client client = server.open();
            assertTrue(server.write(client, OpCode.CREATE, create("/a", true)));
            assertTrue(server.write(client, OpCode.CREATE2, create("/a", true)));
            assertEquals(List.of(), server.consensus.drainCalls());
            assertTrue(client.connection.session().isLocal());
        }
    }

    private String proposedTxnType(MemberFixture leading, long sessionId, boolean ephemeral) {
        leading.leader.requested(
                LEARNER,
                new ForwardedRequest(sessionId, 1, OpCode.CREATE.code(), create("/by-other", ephemeral), List.of()));
        leading.leader.processQueued();
        return leading.consensus.drainCalls().get(0).split(" ")[1];
    }

    @Test
    void leaderTrustsLocalSessionsOfOtherServersButNotUnknownOnesOfItsOwn() {
        lead(fixture);
        assertEquals("Create", proposedTxnType(fixture, ELSEWHERE, false));
        assertEquals("Rejected", proposedTxnType(fixture, ELSEWHERE, true), "ephemerals need a session that all know");
        assertEquals("Rejected", proposedTxnType(fixture, 0x0100_0000_0000_0001L, false), "it would know");
        assertEquals("Rejected", proposedTxnType(fixture, 0, false));
        MemberFixture without = new MemberFixture(SessionScope.GLOBAL);
        lead(without);
        assertEquals("Rejected", proposedTxnType(without, ELSEWHERE, false));
    }

    @Test
    void untrackedLearnerSessionMayArriveOverAnotherLink() {
        lead(fixture);
        proposedTxnType(fixture, ELSEWHERE, false);
        fixture.leader.requested(
                LEARNER + 1,
                new ForwardedRequest(ELSEWHERE, 2, OpCode.CREATE.code(), create("/again", false), List.of()));
        fixture.leader.processQueued();
        assertEquals(List.of("propose Create 0x" + Long.toHexString(ELSEWHERE)), fixture.consensus.drainCalls());
        fixture.owners.touched(List.of(new TouchedSession(ELSEWHERE, TIMEOUT_MILLIS)));
        fixture.pass(TIMEOUT_MILLIS);
        assertEquals(List.of(), fixture.consensus.drainCalls(), "nothing is kept of it");
    }

    @Test
    void localSessionsEndWithTheRole() {
        follow();
        Client client = fixture.open();
        fixture.sessions.endLocalSessions(session -> true);
        assertEquals(0, fixture.state.localSessions().size());
        fixture.role.become(Role.LEADING, 2);
        assertTrue(fixture.resume(client.sessionId()).transport.isClosed());
    }

    @Test
    void withoutALeaderEverySessionIsLocalAndOthersAreSentElsewhere() {
        MemberFixture server = new MemberFixture(SessionScope.GLOBAL);
        server.role.readOnly(true);
        Client client = server.open();
        assertNotEquals(0, client.sessionId());
        assertTrue(server.resume(42).transport.isClosed());
        assertTrue(server.connect(client.sessionId(), new byte[16]).transport.isClosed());
        assertFalse(client.transport.isClosed());
        Client again = server.resume(client.sessionId());
        assertFalse(again.transport.isClosed());
        assertTrue(client.transport.isClosed(), "the newer connection has it");
        Request ephemeral = Requests.request(OpCode.CREATE, 1, create("/a", true));
        assertSame(
                ephemeral, server.sessions.filter(again.connection, ephemeral), "the route refuses it like any write");
        server.pass(TIMEOUT_MILLIS);
        assertTrue(again.transport.isClosed());
        assertEquals(0, server.state.localSessions().size());
    }
}
