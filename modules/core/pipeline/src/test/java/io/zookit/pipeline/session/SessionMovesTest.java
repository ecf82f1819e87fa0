package io.zookit.pipeline.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.pipeline.PipelineFixture;
import io.zookit.pipeline.PipelineFixture.Client;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.state.MoveRecords;
import io.zookit.session.Session;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Moving a session between connections and members. */
class SessionMovesTest {
    private static final long LEARNER = 7;
    private static final long SESSION = 0x200_0000_0000_0001L;
    private static final Txn MOVED = new Txn.Rejected(ErrorCode.SESSION_MOVED.code());

    private final PipelineFixture fixture = new PipelineFixture();

    private void become(Role role, boolean fencing) {
        fixture.role.become(role, 1, fencing);
        fixture.state.sessions().add(SESSION, PipelineFixture.TIMEOUT_MILLIS);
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
        assertEquals(0, fixture.pendingConnects.size());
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
    void aWriteAtTheNewMemberIsNotTakenForAPendingOneWithTheSameXid() {
        Client client = attachedAtFollower();
        fixture.write(client, OpCode.CREATE, PipelineFixture.create("/a", false));
        InFlight pending = client.connection.waiting().element();

        fixture.logFromLeader(SESSION, MoveRecords.token(2, 0), MOVED);
        fixture.logFromLeader(SESSION, 1, new Txn.Rejected(ErrorCode.NO_NODE.code()));
        fixture.commit();
        fixture.commitFromLeader(SESSION, 1, new Txn.Rejected(ErrorCode.NO_NODE.code()));

        assertTrue(pending.isUndecided());
        assertEquals(0, client.connection.waitingCount());
    }

    @Test
    void withoutFencingAWriteAtAnotherMemberIsNotTakenForAPendingOne() {
        become(Role.FOLLOWING, false);
        Client client = fixture.resume(SESSION);
        fixture.sessions.revalidated(SESSION, true);
        fixture.write(client, OpCode.CREATE, PipelineFixture.create("/a", false));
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
    void revalidationsAreAnsweredInOrderAcrossSessions() {
        become(Role.LEADING, true);
        fixture.leader.revalidate(LEARNER, SESSION, PipelineFixture.TIMEOUT_MILLIS);
        fixture.leader.revalidate(LEARNER, SESSION + 1, PipelineFixture.TIMEOUT_MILLIS);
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
        Session<ClientConnection> session = fixture.state.sessions().add(SESSION, PipelineFixture.TIMEOUT_MILLIS / 2);
        Client client = fixture.resume(SESSION);
        assertEquals(3, fixture.proposals.queue().size());
        fixture.commit();
        assertTrue(fixture.owns(client.connection));
        assertSame(session, client.connection.session());
        assertEquals(PipelineFixture.TIMEOUT_MILLIS, session.loggedTimeoutMillis());
        fixture.resume(SESSION);
        assertEquals(1, fixture.proposals.queue().size());
    }

    @Test
    void aLateReportOfTheFormerServerDoesNotShortenTheTimeout() {
        become(Role.LEADING, true);
        fixture.resume(SESSION);
        fixture.commit();
        fixture.channel.requestReceived(LEARNER, LeaseMessages.request(List.of(new TouchedSession(SESSION, 1))));
        fixture.pass(PipelineFixture.TIMEOUT_MILLIS - 1);
        assertFalse(fixture.state.sessions().find(SESSION).isClosing());
    }

    @Test
    void aNewLeaderGrantsTheTimeoutThatWasNegotiatedWithAnotherMember() {
        become(Role.FOLLOWING, true);
        fixture.commitFromLeader(SESSION, 0, new Txn.CreateSession(10 * PipelineFixture.TIMEOUT_MILLIS));
        fixture.role.become(Role.LEADING, 2, true);
        fixture.sessions.lead(fixture.clock.monotonicMillis());
        fixture.pass(10 * PipelineFixture.TIMEOUT_MILLIS - 1);
        assertFalse(fixture.state.sessions().find(SESSION).isClosing());
        fixture.pass(2);
        assertTrue(fixture.state.sessions().find(SESSION).isClosing());
    }

    @Test
    void aRejectedWriteOfAnEarlierConnectionIsNotAMove() {
        Client client = attachedAtFollower();

        fixture.write(client, OpCode.CREATE, PipelineFixture.create("/a", false));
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
        fixture.leader.revalidate(LEARNER, SESSION, PipelineFixture.TIMEOUT_MILLIS);

        fixture.commit();

        assertNull(client.connection.session());
        assertTrue(client.transport.isClosed());
    }

    @Test
    void theLeaderLogsTheMoveOfALearnerWithoutFencingBeforeItResponds() {
        become(Role.LEADING, true);

        fixture.leader.revalidate(LEARNER, SESSION, PipelineFixture.TIMEOUT_MILLIS);
        assertEquals(List.of("propose Rejected 0x200000000000001"), fixture.consensus.drainCalls());

        fixture.commit();
        fixture.leader.processQueued();
        assertEquals(List.of("revalidated 0x200000000000001 true"), fixture.consensus.drainCalls());
    }

    /** A replaced leader does not know the sessions of later epochs. It cannot commit, so it cannot report one as expired. */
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
        fixture.write(first, OpCode.CREATE, PipelineFixture.create("/a", false));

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

    @Test
    void theLeaderRefusesAConditionalMoveBehindAReconnectThatIsOnlyProposed() {
        become(Role.LEADING, true);
        int timeout = PipelineFixture.TIMEOUT_MILLIS;
        fixture.owners.moveIfLatest(LEARNER, SESSION, timeout, MoveRecords.conditionalToken(2, 1), 0);
        fixture.owners.moveIfLatest(LEARNER, SESSION, timeout, MoveRecords.conditionalToken(2, 2), 0);
        fixture.owners.move(LEARNER + 1, SESSION, timeout, MoveRecords.token(3, 1));
        fixture.owners.moveIfLatest(LEARNER, SESSION, timeout, MoveRecords.conditionalToken(2, 3), 0);

        assertEquals(
                List.of(MOVED, MOVED, MOVED, MoveRecords.SUPERSEDED),
                fixture.proposals.queue().stream().map(InFlight::txn).toList());
        assertFalse(fixture.owners.claim(LEARNER, SESSION));
    }

    @Test
    void theLeaderRefusesAConditionalMoveFromBeforeItsHistory() {
        become(Role.LEADING, true);
        fixture.state.history().moves().unknownUpTo(5);
        fixture.owners.moveIfLatest(
                LEARNER, SESSION, PipelineFixture.TIMEOUT_MILLIS, MoveRecords.conditionalToken(2, 1), 4);

        assertEquals(MoveRecords.UNVERIFIED, fixture.proposals.queue().element().txn());
    }

    @Test
    void aRelayTriesOtherMembersOnlyIfTheLeaderSupportsMoves() {
        become(Role.FOLLOWING, true);
        Client first = fixture.move(SESSION);
        fixture.commitFromLeader(SESSION, fixture.consensus.lastForwarded().cxid(), MoveRecords.UNVERIFIED);
        assertEquals(RelayNotice.Kind.LEAVE, notice(first));
        Client second = fixture.move(SESSION);
        fixture.commitFromLeader(
                SESSION, fixture.consensus.lastForwarded().cxid(), new Txn.Rejected(ErrorCode.UNIMPLEMENTED.code()));
        assertEquals(RelayNotice.Kind.CLOSE, notice(second));
    }

    @Test
    void aRefusalForMissingHistoryIsPermanentAndProposesNothing() {
        become(Role.FOLLOWING, true);
        fixture.state.history().moves().unknownUpTo(5);

        Client relay = fixture.move(SESSION);

        assertTrue(lastNotice(relay).has(RelayNotice.PERMANENT));
        assertEquals(List.of(), fixture.consensus.drainCalls());
    }

    @Test
    void aRelayMayMoveAgainOnlyAfterAConditionalMoveHasFencedIt() {
        become(Role.FOLLOWING, true);
        Client first = fixture.move(SESSION);
        fixture.commitMove();
        fixture.commitFromLeader(SESSION, MoveRecords.conditionalToken(2, 1), MOVED);
        assertEquals(RelayNotice.Kind.LEAVE, notice(first));

        fixture.state.sessions().add(SESSION + 1, PipelineFixture.TIMEOUT_MILLIS);
        Client second = fixture.move(SESSION + 1);
        fixture.commitMove();
        fixture.commitFromLeader(SESSION + 1, MoveRecords.token(2, 1), MOVED);
        assertEquals(RelayNotice.Kind.CLOSE, notice(second));
    }

    @Test
    void theRequestsOfAnUnfinishedReplayAreNeverExecuted() {
        become(Role.FOLLOWING, true);
        Client relay = fixture.move(SESSION);
        fixture.commitMove();
        assertTrue(fixture.owns(relay.connection));

        fixture.replies.close(relay.connection);

        assertFalse(fixture.owns(relay.connection));
    }

    @Test
    void withoutFencingARelayGivesUpAtOnce() {
        become(Role.FOLLOWING, false);
        assertEquals(RelayNotice.Kind.CLOSE, notice(fixture.move(SESSION)));
    }

    @Test
    void aRelayThatIsClosedToFreeMemoryIsToldNotToMove() {
        become(Role.FOLLOWING, true);
        Client relay = fixture.move(SESSION);
        fixture.commitMove();
        fixture.replies.flush();

        fixture.replies.unread().abort(relay.connection);

        assertEquals(RelayNotice.Kind.CLOSE, notice(relay));
        assertTrue(relay.transport.isClosed());
    }

    @Test
    void noNoticeIsQueuedBehindUnreadOutputThatMustBeFreed() {
        become(Role.FOLLOWING, true);
        Client relay = fixture.move(SESSION);
        fixture.commitMove();
        fixture.replies.notice(relay.connection, RelayNotice.Kind.HEARTBEAT, new byte[100_000]);
        fixture.replies.flush();

        fixture.replies.unread().abort(relay.connection);

        assertEquals(RelayNotice.Kind.HEARTBEAT, notice(relay));
        assertTrue(relay.transport.isClosed());
        assertEquals(0, fixture.memory.clientBytes());
    }

    @Test
    void aRecoveredWriteIsAudited() {
        become(Role.FOLLOWING, true);
        fixture.commitFromLeader(SESSION, RelayConnect.cxid(5), new Txn.Rejected(ErrorCode.NO_AUTH.code()));
        Client relay = fixture.move(SESSION);
        fixture.commitMove();

        assertTrue(fixture.responses.replay(
                relay.connection, PipelineFixture.request(OpCode.CREATE, 5, PipelineFixture.create("/a", false))));

        assertEquals(
                List.of(
                        "session=0x200000000000001\tip=127.0.0.1\toperation=create\tznode=/a\tznode_type=persistent\tresult=failure"),
                fixture.audited);
    }

    private static RelayNotice.Kind notice(Client relay) {
        return lastNotice(relay).kind();
    }

    private static RelayNotice lastNotice(Client relay) {
        List<ByteBuffer> frames = relay.transport.frames();
        return RelayNotice.read(new JuteReader(frames.get(frames.size() - 1)));
    }
}
