package io.zookit.pipeline.member.session;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.session.Session;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Moving a session between connections and members. */
class SessionMovesTest {
    private static final long LEARNER = 7;
    private static final long SESSION = 0x200_0000_0000_0001L;
    private static final Txn MOVED = new Txn.Rejected(ErrorCode.SESSION_MOVED.code());

    private final MemberFixture fixture = new MemberFixture();

    private void become(Role role, boolean fencing) {
        fixture.role.become(role, 1, fencing);
        fixture.state.sessions().add(SESSION, TIMEOUT_MILLIS);
    }

    private Client attachedAtFollower() {
        become(Role.FOLLOWING, true);
        Client client = fixture.resume(SESSION);
        fixture.commitMove();
        return client;
    }

    @Test
    void aFollowerAttachesTheConnectionWhenItAppliesItsOwnMove() {
        become(Role.FOLLOWING, true);
        Client client = fixture.resume(SESSION);
        assertEquals(List.of("forward MOVE 0x200000000000001"), fixture.consensus.drainCalls());

        fixture.commitFromLeader(SESSION, MoveRecords.token(2, 0), MOVED);
        assertNull(client.connection.session(), "that was the move of another member");

        fixture.commitMove();
        assertTrue(fixture.owns(client.connection));
        assertEquals(0, fixture.sessions.pendingConnects());
    }

    @Test
    void aMoveToAnotherMemberClosesTheConnection() {
        Client client = attachedAtFollower();

        fixture.commitFromLeader(SESSION, MoveRecords.token(2, 0), MOVED);

        assertTrue(client.transport.isClosed());
        assertFalse(fixture.owns(client.connection));
    }

    /** Clients such as kazoo number their requests from 1 on each connection. */
    @Test
    void aWriteAtTheNewMemberIsNotMistakenForAPendingOneWithTheSameXid() {
        Client client = attachedAtFollower();
        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        InFlight pending = client.connection.waiting().element();

        fixture.logFromLeader(SESSION, MoveRecords.token(2, 0), MOVED);
        fixture.logFromLeader(SESSION, 1, new Txn.Rejected(ErrorCode.NO_NODE.code()));
        fixture.commit();
        fixture.commitFromLeader(SESSION, 1, new Txn.Rejected(ErrorCode.NO_NODE.code()));

        assertTrue(pending.isUndecided());
        assertEquals(0, client.connection.waitingCount());
    }

    @Test
    void withoutFencingAWriteAtAnotherMemberIsNotMistakenForAPendingOne() {
        become(Role.FOLLOWING, false);
        Client client = fixture.resume(SESSION);
        fixture.sessions.revalidated(SESSION, true);
        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        int cxid = fixture.consensus.lastForwarded().cxid();
        InFlight pending = client.connection.waiting().element();

        fixture.commitFromLeader(SESSION, pending.request().xid(), new Txn.Rejected(ErrorCode.NO_NODE.code()));
        assertTrue(pending.isUndecided(), "a write with the same xid");
        fixture.commitFromLeader(SESSION, cxid, new Txn.Multi(List.of()));
        assertTrue(pending.isUndecided(), "a write of another type whose xid equals the cxid");
        fixture.commitFromLeader(SESSION, cxid, MOVED);
        assertTrue(client.transport.isClosed());
    }

    /** An Apache ZooKeeper observer master matches each response with its oldest request only. */
    @Test
    void revalidationsCompleteInOrderAcrossSessions() {
        become(Role.LEADING, true);
        fixture.leader.revalidate(LEARNER, SESSION, TIMEOUT_MILLIS);
        fixture.leader.revalidate(LEARNER, SESSION + 1, TIMEOUT_MILLIS);
        assertEquals(List.of("propose Rejected 0x200000000000001"), fixture.consensus.drainCalls());
        fixture.commit();
        fixture.leader.processQueued();
        assertEquals(
                List.of("revalidated 0x200000000000001 true", "revalidated 0x200000000000002 false"),
                fixture.consensus.drainCalls());
    }

    @Test
    void aLongerTimeoutIsLoggedOnceBeforeTheClientIsConnected() {
        fixture.role.become(Role.LEADING, 1, true);
        Session<ClientConnection> session = fixture.state.sessions().add(SESSION, TIMEOUT_MILLIS / 2);
        Client client = fixture.resume(SESSION);
        assertEquals(2, fixture.proposals.queue().size());
        fixture.commit();
        assertTrue(fixture.owns(client.connection));
        assertSame(session, client.connection.session());
        assertEquals(TIMEOUT_MILLIS, session.loggedTimeoutMillis());
        fixture.resume(SESSION);
        assertEquals(1, fixture.proposals.queue().size());
    }

    @Test
    void aLateReportOfTheFormerServerDoesNotShortenTheTimeout() {
        become(Role.LEADING, true);
        fixture.resume(SESSION);
        fixture.commit();
        fixture.channel.requestReceived(LEARNER, LeaseMessages.request(List.of(new TouchedSession(SESSION, 1))));
        fixture.pass(TIMEOUT_MILLIS - 1);
        assertFalse(fixture.state.sessions().find(SESSION).isClosing());
    }

    @Test
    void aNewLeaderGrantsTheTimeoutThatWasNegotiatedWithAnotherMember() {
        become(Role.FOLLOWING, true);
        fixture.commitFromLeader(SESSION, 0, new Txn.CreateSession(10 * TIMEOUT_MILLIS));
        fixture.role.become(Role.LEADING, 2, true);
        fixture.tracker.begin(fixture.clock.monotonicMillis());
        fixture.pass(10 * TIMEOUT_MILLIS - 1);
        assertFalse(fixture.state.sessions().find(SESSION).isClosing());
        fixture.pass(2);
        assertTrue(fixture.state.sessions().find(SESSION).isClosing());
    }

    @Test
    void aRejectedWriteOfAnEarlierConnectionIsNotAMove() {
        Client client = attachedAtFollower();

        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        fixture.commitFromLeader(SESSION, fixture.consensus.lastForwarded().cxid(), MOVED);
        assertTrue(client.connection.waiting().element().isUndecided(), "only the xid is the same");

        assertTrue(fixture.owns(client.connection));
    }

    @Test
    void queuedRequestsOfAClosedConnectionAreDroppedOnceTheClientHasReconnected() {
        Client first = attachedAtFollower();
        fixture.lose(first);
        assertTrue(fixture.owns(first.connection));

        Client second = fixture.resume(SESSION);
        assertFalse(fixture.owns(first.connection), "before the move is forwarded");
        fixture.commitMove();
        fixture.lose(second);

        assertFalse(fixture.owns(first.connection));
    }

    @Test
    void onlyTheNewestOfTwoConnectRequestsGetsTheSession() {
        become(Role.FOLLOWING, true);
        Client first = fixture.resume(SESSION);
        int firstToken = fixture.consensus.lastForwarded().cxid();
        Client second = fixture.resume(SESSION);

        fixture.commitFromLeader(SESSION, firstToken, MOVED);
        assertNull(first.connection.session());
        assertTrue(first.transport.isClosed());

        fixture.commitMove();
        assertTrue(fixture.owns(second.connection));
    }

    @Test
    void theLeaderDoesNotAttachAConnectionWhoseSessionIsAlreadyMovingOn() {
        become(Role.LEADING, true);
        Client client = fixture.resume(SESSION);
        fixture.leader.revalidate(LEARNER, SESSION, TIMEOUT_MILLIS);

        fixture.commit();

        assertNull(client.connection.session());
        assertTrue(client.transport.isClosed());
    }

    @Test
    void theLeaderLogsTheMoveOfALearnerWithoutFencingBeforeItResponds() {
        become(Role.LEADING, true);

        fixture.leader.revalidate(LEARNER, SESSION, TIMEOUT_MILLIS);
        assertEquals(List.of("propose Rejected 0x200000000000001"), fixture.consensus.drainCalls());

        fixture.commit();
        fixture.leader.processQueued();
        assertEquals(List.of("revalidated 0x200000000000001 true"), fixture.consensus.drainCalls());
    }

    /** A replaced leader lacks the sessions of later epochs. It cannot commit, so it cannot report one as expired. */
    @Test
    void anUnknownSessionIsRefusedOnlyAfterACommit() {
        become(Role.LEADING, true);
        Client client = fixture.resume(SESSION + 1);
        assertFalse(client.transport.isClosed());

        fixture.commit();

        assertTrue(client.transport.isClosed());
        assertNull(client.connection.session());
    }

    @Test
    void withoutFencingANewConnectionWaitsForTheWritesOfTheOldOne() {
        become(Role.LEADING, false);
        Client first = fixture.resume(SESSION);
        fixture.write(first, OpCode.CREATE, Requests.create("/a", false));

        Client second = fixture.resume(SESSION);
        fixture.responses.respondOrQueue(second.connection, fixture.receive(OpCode.EXISTS), 0);
        assertEquals(2, second.connection.waitingCount(), "the barrier and the read");

        fixture.commit();
        assertEquals(0, second.connection.waitingCount());
    }

    @Test
    void aTokenIsNeverAClientXidOrAReservedOne() {
        for (int serverByte : new int[] {0, 1, 255}) {
            for (int counter : new int[] {0, -1, Integer.MAX_VALUE}) {
                assertTrue(MoveRecords.token(serverByte, counter) < -1_000);
            }
        }
    }
}
