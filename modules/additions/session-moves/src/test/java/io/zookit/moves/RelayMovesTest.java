package io.zookit.moves;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.moves.RelayFixture.Relay;
import io.zookit.operation.MultiReadLimits;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.WatchLimits;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.member.state.SessionMove;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditional moves, at the leader and at the member that receives the session. */
@Tag("slow")
class RelayMovesTest {
    private static final long LEARNER = 7;
    private static final long SESSION = 0x200_0000_0000_0001L;
    private static final Txn MOVED = new Txn.Rejected(ErrorCode.SESSION_MOVED.code());

    private final RelayFixture fixture = new RelayFixture();

    private void become(Role role, boolean fencing) {
        fixture.member.role.become(role, 1, fencing);
        fixture.core.server.state().sessions().add(SESSION, TIMEOUT_MILLIS);
    }

    @Test
    void theLeaderRefusesAConditionalMoveBehindAReconnectThatIsOnlyProposed() {
        become(Role.LEADING, /* fencing= */ true);
        int timeout = TIMEOUT_MILLIS;
        fixture.core
                .owners()
                .move(
                        LEARNER,
                        new SessionMove(SESSION, MoveRecords.conditionalToken(2, 1), timeout, OptionalLong.of(0)));
        fixture.core
                .owners()
                .move(
                        LEARNER,
                        new SessionMove(SESSION, MoveRecords.conditionalToken(2, 2), timeout, OptionalLong.of(0)));
        fixture.core.owners().move(LEARNER + 1, new SessionMove(SESSION, MoveRecords.token(3, 1), timeout));
        fixture.core
                .owners()
                .move(
                        LEARNER,
                        new SessionMove(SESSION, MoveRecords.conditionalToken(2, 3), timeout, OptionalLong.of(0)));

        assertEquals(
                List.of(MOVED, MOVED, MOVED, MoveRecords.SUPERSEDED),
                fixture.core.proposals.queue().stream().map(PendingTxn::txn).toList());
        assertFalse(fixture.core.owners().claim(LEARNER, SESSION));
    }

    @Test
    void theLeaderRefusesAConditionalMoveFromBeforeItsHistory() {
        become(Role.LEADING, /* fencing= */ true);
        fixture.history.unloggedUpTo(5);
        fixture.core
                .owners()
                .move(
                        LEARNER,
                        new SessionMove(
                                SESSION, MoveRecords.conditionalToken(2, 1), TIMEOUT_MILLIS, OptionalLong.of(4)));

        assertEquals(
                MoveRecords.UNVERIFIED, fixture.core.proposals.queue().element().txn());
    }

    @Test
    void aRelayTriesOtherMembersOnlyIfTheLeaderSupportsMoves() {
        become(Role.FOLLOWING, /* fencing= */ true);
        Relay first = fixture.move(SESSION);
        fixture.commitFromLeader(SESSION, fixture.consensus.lastForwarded().cxid(), MoveRecords.UNVERIFIED);
        assertEquals(RelayNotice.Kind.LEAVE, lastNoticeKind(first));
        Relay second = fixture.move(SESSION);
        fixture.commitFromLeader(
                SESSION, fixture.consensus.lastForwarded().cxid(), new Txn.Rejected(ErrorCode.UNIMPLEMENTED.code()));
        assertEquals(RelayNotice.Kind.CLOSE, lastNoticeKind(second));
    }

    @Test
    void aRefusalForMissingHistoryIsPermanentAndProposesNothing() {
        become(Role.FOLLOWING, /* fencing= */ true);
        fixture.history.unloggedUpTo(5);

        Relay relay = fixture.move(SESSION);

        assertTrue(lastNotice(relay).has(RelayNotice.PERMANENT));
        assertEquals(List.of(), fixture.consensus.drainCalls());
    }

    @Test
    void aRelayMayMoveAgainOnlyAfterAConditionalMoveHasFencedIt() {
        become(Role.FOLLOWING, /* fencing= */ true);
        Relay first = fixture.move(SESSION);
        fixture.commitMove();
        fixture.commitFromLeader(SESSION, MoveRecords.conditionalToken(2, 1), MOVED);
        assertEquals(RelayNotice.Kind.LEAVE, lastNoticeKind(first));

        fixture.core.server.state().sessions().add(SESSION + 1, TIMEOUT_MILLIS);
        Relay second = fixture.move(SESSION + 1);
        fixture.commitMove();
        fixture.commitFromLeader(SESSION + 1, MoveRecords.token(2, 1), MOVED);
        assertEquals(RelayNotice.Kind.CLOSE, lastNoticeKind(second));
    }

    @Test
    void theRequestsOfAnUnfinishedReplayAreNeverExecuted() {
        become(Role.FOLLOWING, /* fencing= */ true);
        Relay relay = fixture.move(SESSION);
        fixture.commitMove();
        assertTrue(fixture.owns(relay.connection()));

        fixture.core.replies.close(relay.connection());

        assertFalse(fixture.owns(relay.connection()));
    }

    @Test
    void underALeaderWithoutMovesARelayIsNotMovableAndProposesNothing() {
        become(Role.FOLLOWING, /* fencing= */ true);
        MemberAttributes leader = new MemberAttributes(published -> {});
        StatusAttributes.publishLeadership(leader, 1);
        StatusAttributes.publishRefusesMoves(leader);
        Relay relay = fixture.move(SESSION);
        fixture.commitMove();
        fixture.core.replies.flush();
        assertTrue(lastNotice(relay).has(RelayNotice.MOVABLE));

        fixture.core.attributes().reported(List.of(new MemberReport(2, true, true, leader.own())));
        fixture.consensus.drainCalls();
        fixture.runTimers(1_000, relay);
        fixture.core.replies.flush();
        assertFalse(lastNotice(relay).has(RelayNotice.MOVABLE));
        assertEquals(RelayNotice.Kind.CLOSE, lastNoticeKind(fixture.move(SESSION)));
        assertEquals(List.of(), fixture.consensus.drainCalls());
    }

    @Test
    void aDrainingMemberRedirectsARelay() {
        become(Role.FOLLOWING, /* fencing= */ true);
        fixture.member.role.draining(true);

        RelayNotice notice = lastNotice(fixture.move(SESSION));

        assertEquals(RelayNotice.Kind.LEAVE, notice.kind());
        assertFalse(notice.has(RelayNotice.PERMANENT));
    }

    @Test
    void withoutFencingARelayGivesUpAtOnce() {
        become(Role.FOLLOWING, /* fencing= */ false);
        assertEquals(RelayNotice.Kind.CLOSE, lastNoticeKind(fixture.move(SESSION)));
    }

    @Test
    void aRelayThatIsClosedToFreeMemoryIsToldNotToMove() {
        become(Role.FOLLOWING, /* fencing= */ true);
        Relay relay = fixture.move(SESSION);
        fixture.commitMove();
        fixture.core.replies.flush();

        fixture.core.replies.unread().abort(relay.connection());

        assertEquals(RelayNotice.Kind.CLOSE, lastNoticeKind(relay));
        assertTrue(relay.transport().isClosed());
    }

    @Test
    void noNoticeIsQueuedBehindUnreadOutputThatMustBeFreed() {
        become(Role.FOLLOWING, /* fencing= */ true);
        Relay relay = fixture.move(SESSION);
        fixture.commitMove();
        ((RelayConnection) relay.connection().protocol()).notice(RelayNotice.Kind.HEARTBEAT, 0, new byte[100_000]);
        fixture.core.replies.flush();

        fixture.core.replies.unread().abort(relay.connection());

        assertEquals(RelayNotice.Kind.HEARTBEAT, lastNoticeKind(relay));
        assertTrue(relay.transport().isClosed());
        assertEquals(0, fixture.core.memory.clientBytes());
    }

    @Test
    void aWaitingRelayGetsAHeartbeatOnlyAfterAQuorumHasConfirmedTheLeader() {
        become(Role.FOLLOWING, /* fencing= */ true);
        Relay relay = fixture.move(SESSION);
        fixture.runTimers(0, relay);
        fixture.runTimers(5_000, relay);
        fixture.core.replies.flush();
        assertEquals(List.of(), relay.transport().frames());

        fixture.member.replica().handle(new ReplicaEvent.ResponseReceived(LeaseMessages.response(List.of())));
        fixture.core.tasks.drain();
        fixture.core.replies.flush();

        assertEquals(RelayNotice.Kind.HEARTBEAT, lastNoticeKind(relay));
    }

    @Test
    void aRecoveredWriteIsAudited() {
        become(Role.FOLLOWING, /* fencing= */ true);
        fixture.commitFromLeader(SESSION, RelayConnect.cxid(5), new Txn.Rejected(ErrorCode.NO_AUTH.code()));
        Relay relay = fixture.move(SESSION);
        fixture.commitMove();

        assertTrue(relay.connection()
                .protocol()
                .intercept(Requests.request(OpCode.CREATE, 5, Requests.create("/a", false))));

        assertEquals(
                List.of(
                        "session=0x200000000000001\tip=127.0.0.1\toperation=create\tznode=/a\tznode_type=persistent\tresult=failure"),
                fixture.audited);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplayMayTakeAThirdOfTheFreeMemoryAndReleasesIt(boolean finishes) {
        become(Role.FOLLOWING, /* fencing= */ true);
        Relay relay = fixture.move(SESSION);
        fixture.commitMove();
        MemoryAccount memory = fixture.core.memory;
        memory.update(memory.budget().poolBytes(), 0);
        long idleBytes = memory.accountedBytes();

        int watches = (int) (memory.freeBytes() / (finishes ? 5 : 2) / 1_000);
        for (int i = 0; i < watches; i++) {
            setWatches(relay, Xid.RELAY_WATCHES, List.of("/" + i + "n".repeat(900)));
        }
        setWatches(relay, Xid.RELAY_RESUME, List.of());

        assertEquals(
                finishes ? watches : 0, fixture.core.server.state().watches().watchCount());
        assertEquals(idleBytes, memory.accountedBytes() - memory.outputBytes());
    }

    private static void setWatches(Relay relay, int xid, List<String> paths) {
        JuteWriter body = new JuteWriter(64);
        body.writeLong(0);
        body.writeInt(paths.size());
        paths.forEach(body::writeString);
        body.writeRaw(new byte[16], 0, 16);
        var unused =
                relay.connection().protocol().intercept(Requests.request(OpCode.SET_WATCHES2, xid, body.toByteArray()));
    }

    private static RelayNotice.Kind lastNoticeKind(Relay relay) {
        return lastNotice(relay).kind();
    }

    private static RelayNotice lastNotice(Relay relay) {
        List<ByteBuffer> frames = relay.transport().frames();
        return RelayNotice.read(new JuteReader(frames.get(frames.size() - 1)));
    }

    @ParameterizedTest
    @CsvSource({"900, 0, 0", "0, 100000, 0", "0, 0, 300000"})
    void aVoluntaryMoveBeyondAWatchLimitFencesNothing(int count, long connectionBytes, long totalBytes) {
        become(Role.FOLLOWING, /* fencing= */ true);
        fixture.core.reads.limits(new RequestLimits(
                count,
                0,
                false,
                new WatchLimits(connectionBytes, totalBytes),
                MultiReadLimits.UNLIMITED,
                fixture.core.violations));

        assertTrue(lastNotice(moveWatches(SESSION, RelayConnect.Move.VOLUNTARY, 1_000))
                .has(RelayNotice.PERMANENT));
        assertEquals(List.of(), fixture.consensus.drainCalls());

        Relay smaller = moveWatches(SESSION, RelayConnect.Move.VOLUNTARY, 500);
        fixture.commitMove();
        assertTrue(fixture.owns(smaller.connection()));
    }

    @Test
    void movesTakeTurnsForTheMemoryOfTheirWatches() {
        become(Role.FOLLOWING, /* fencing= */ true);
        fixture.core.server.state().sessions().add(SESSION + 1, TIMEOUT_MILLIS);
        fixture.core.memory.limits(new MemoryLimits(MemoryBudget.of(64 << 20), 1 << 20, 1, 1 << 20, true));
        Relay first = moveWatches(SESSION, 0, 100_000);
        fixture.consensus.drainCalls();

        RelayNotice refusal = lastNotice(moveWatches(SESSION + 1, 0, 100_000));
        assertEquals(RelayNotice.Kind.LEAVE, refusal.kind());
        assertFalse(refusal.has(RelayNotice.PERMANENT));
        assertTrue(lastNotice(moveWatches(SESSION + 1, 0, 1_000_000)).has(RelayNotice.PERMANENT));
        assertEquals(List.of(), fixture.consensus.drainCalls());

        first.connection().markClosed();
        first.connection().releaseIdentitiesIfUnused(fixture.core.memory);
        assertEquals(0, fixture.core.memory.pluginBytes());
        Relay second = moveWatches(SESSION + 1, 0, 100_000);
        fixture.commitMove();
        assertTrue(fixture.owns(second.connection()));
    }

    private Relay moveWatches(long sessionId, int flags, int count) {
        return fixture.move(
                sessionId,
                new RelayConnect.Move(
                        0, 1, flags, false, false, new RelayConnect.WatchTotals(count, count, 20 * count)));
    }
}
