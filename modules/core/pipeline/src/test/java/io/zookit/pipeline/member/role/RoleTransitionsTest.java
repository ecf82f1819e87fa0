package io.zookit.pipeline.member.role;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.pipeline.member.session.ConnectionRetention;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.spi.consensus.Role;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The state of connections and requests after a role ends. */
class RoleTransitionsTest {

    private static final int DATA_BYTES = 1 << 15;
    private static final int BRIEF_WAIT_MILLIS = 20;

    private final MemberFixture fixture = new MemberFixture();
    private final Set<ClientConnection> connections = new HashSet<>();
    private final ConnectionRetention retention = retention(fixture, connections);
    private final RoleTransitions transitions = transitions(fixture, retention);

    static ConnectionRetention retention(MemberFixture fixture, Set<ClientConnection> connections) {
        return retention(fixture, connections, EnsembleOptions.DEFAULT);
    }

    private static ConnectionRetention retention(
            MemberFixture fixture, Set<ClientConnection> connections, EnsembleOptions options) {
        return new ConnectionRetention(
                fixture.server,
                options,
                connections,
                fixture.sessions,
                fixture.forwarder,
                fixture.proposals,
                fixture.responses,
                fixture.runQueue,
                fixture.replies,
                MoveLog.NONE);
    }

    static RoleTransitions transitions(MemberFixture fixture, ConnectionRetention retention) {
        return transitions(fixture, retention, new ReadOnlyMode(fixture.role, EnsembleOptions.NEVER));
    }

    private static RoleTransitions transitions(
            MemberFixture fixture, ConnectionRetention retention, ReadOnlyMode readOnly) {
        return new RoleTransitions(
                fixture.server,
                fixture.apply,
                fixture.proposals,
                fixture.forwarder,
                fixture.leader,
                fixture.channel,
                fixture.sessions,
                retention,
                fixture.core.reaper,
                readOnly);
    }

    /** Starts a role with session fencing, in the epoch directly after the previous one. */
    private void startRole(Role role, long epoch, long committedZxid) {
        transitions.begin(role, epoch, committedZxid, OptionalLong.of(epoch - 1));
    }

    @BeforeEach
    void lead() {
        startRole(Role.LEADING, 1, 0);
    }

    private Client open() {
        Client client = fixture.open();
        fixture.commit();
        connections.add(client.connection);
        return client;
    }

    private void write(Client client, int dataBytes) {
        byte[] body = Requests.create("/a" + fixture.proposals.lastZxid(), false, dataBytes);
        fixture.memory.chargeRequest(
                client.connection.memory(),
                Requests.request(OpCode.CREATE, 1, body).heapBytes());
        fixture.write(client, OpCode.CREATE, body);
    }

    private void endRoleCommittedAt(long zxid) {
        transitions.end(zxid, zxid);
        transitions.awaitLeader();
    }

    /** Ends the role while the logged transactions may still be committed or truncated. */
    private void endRole() {
        transitions.end(0, fixture.proposals.lastZxid());
        transitions.awaitLeader();
    }

    @Test
    void capacityOfAlreadyDisconnectedClientsIsReleased() {
        Client disconnected = open();
        Client connected = open();
        write(disconnected, DATA_BYTES);
        write(connected, DATA_BYTES);
        assertTrue(disconnected.connection.memory().requestBytes() > DATA_BYTES);
        fixture.lose(disconnected);
        connections.remove(disconnected.connection);
        endRole();
        fixture.clock.forward(EnsembleOptions.DEFAULT.leaderWaitMillis());
        retention.run(fixture.clock.monotonicMillis());
        assertEquals(0, disconnected.connection.memory().requestBytes());
        assertEquals(0, connected.connection.memory().requestBytes());
    }

    @Test
    void clientStaysConnectedInTheNextRole() {
        Client client = open();
        endRole();
        assertTrue(retention.waitsForLeader(fixture.newClient().connection));
        assertFalse(fixture.owns(client.connection));
        startRole(Role.FOLLOWING, 2, fixture.state.tree().lastZxid());
        assertFalse(retention.waitsForLeader(fixture.newClient().connection));
        assertFalse(client.transport.isClosed());
        assertTrue(fixture.owns(client.connection));
    }

    @Test
    void aLoggedWriteCompletesInTheNextRole() {
        Client client = open();
        write(client, 0);
        endRole();
        assertEquals(1, client.connection.waitingCount());
        startRole(Role.FOLLOWING, 2, fixture.proposals.lastZxid());
        assertEquals(0, client.connection.waitingCount());
        assertTrue(client.connection.queue().isEmpty());
    }

    /** The old leader has not proposed the write, or the proposal was lost, so no server will execute it. */
    @Test
    void unloggedWriteIsResubmitted() {
        Client client = open();
        long logged = fixture.proposals.lastZxid();
        write(client, 0);
        endRoleCommittedAt(logged);
        startRole(Role.FOLLOWING, 2, logged);
        assertRetried(client, OpCode.CREATE);
        assertEquals(0, client.connection.waitingCount());
    }

    /** The next leader has the old leader's proposal, and sends it to this server. */
    @Test
    void writeCommittedByTheNextLeaderIsNotResubmitted() {
        Client client = open();
        long zxid = fixture.proposals.lastZxid();
        endRoleCommittedAt(zxid);
        startRole(Role.FOLLOWING, 2, zxid);
        fixture.forwarder.forward(client.connection, Requests.request(OpCode.CREATE, 1, Requests.create("/a", false)));
        endRoleCommittedAt(zxid);
        long committedZxid = Zxid.of(2, 1);
        JuteWriter record = new JuteWriter(64);
        TxnHeader header = new TxnHeader(client.sessionId(), 1, committedZxid, 1);
        TxnCodec.write(record, header, new Txn.Rejected(-1), null);
        fixture.forwarder.logged(committedZxid, record.toByteArray());
        startRole(Role.FOLLOWING, 3, committedZxid);
        assertEquals(0, client.connection.waitingCount());
        assertTrue(client.connection.queue().isEmpty());
        assertTrue(fixture.owns(client.connection));
    }

    /**
     * A leader that has kept its role associates the sessions with the lost link, and may still execute the requests
     * that it received over that link.
     */
    @Test
    void clientsMustReconnectIfTheLeaderIsUnchanged() {
        Client writing = open();
        Client idle = open();
        long zxid = fixture.proposals.lastZxid();
        endRoleCommittedAt(zxid);
        startRole(Role.FOLLOWING, 2, zxid);
        fixture.forwarder.forward(writing.connection, Requests.request(OpCode.CREATE, 1, Requests.create("/a", false)));
        endRoleCommittedAt(zxid);
        startRole(Role.FOLLOWING, 2, zxid);
        assertTrue(writing.connection.isAbandoned());
        assertTrue(idle.connection.isAbandoned());
    }

    /** The transport keeps the first connection for a while, because its peer does not respond. */
    @Test
    void aWriteOfAReconnectedClientIsReleasedOnce() {
        Client first = open();
        long zxid = fixture.proposals.lastZxid();
        endRoleCommittedAt(zxid);
        startRole(Role.FOLLOWING, 2, zxid);
        fixture.forwarder.forward(first.connection, Requests.request(OpCode.CREATE, 1, Requests.create("/a", false)));
        Client second = fixture.resume(first.sessionId());
        connections.add(second.connection);
        fixture.commitFromLeader(first.sessionId(), 1, new Txn.Rejected(-1));
        fixture.commitMove();
        zxid = fixture.proposals.lastZxid();
        endRoleCommittedAt(zxid);
        startRole(Role.FOLLOWING, 3, zxid);
        assertTrue(first.connection.isAbandoned());
        assertEquals(0, first.connection.waitingCount());
        assertTrue(fixture.owns(second.connection));
    }

    @Test
    void truncatedWritesAreResubmittedInOrderOnTheSameConnection() {
        Client client = open();
        long kept = fixture.proposals.lastZxid();
        write(client, 0);
        fixture.write(client, OpCode.CREATE2, Requests.create("/b", false));
        endRole();
        fixture.forwarder.discardProposalsAfter(kept);
        assertEquals(
                OpCode.CREATE,
                client.connection.forwardedWrites().element().request().code());
        startRole(Role.FOLLOWING, 2, kept);
        List<OpCode> resubmitted = new ArrayList<>();
        RequestQueue queue = client.connection.queue();
        for (Request first = queue.first(); first != null; first = queue.first()) {
            resubmitted.add(first.code());
            queue.removeFirst();
        }
        assertEquals(List.of(OpCode.CREATE, OpCode.CREATE2), resubmitted);
    }

    @Test
    void aConnectionIsClosedWhenItsSessionHasMovedDuringTheElection() {
        Client client = open();
        long zxid = fixture.proposals.lastZxid();
        write(client, 0);
        endRoleCommittedAt(zxid);
        fixture.logFromLeader(
                client.sessionId(), MoveRecords.token(2, 1), new Txn.Rejected(ErrorCode.SESSION_MOVED.code()));

        startRole(Role.FOLLOWING, 2, fixture.proposals.lastZxid());

        assertTrue(client.connection.isAbandoned());
        assertTrue(client.connection.queue().isEmpty(), "its write must not be retried");
        assertTrue(fixture.proposals.hasCredit());
    }

    @Test
    void connectionsAreClosedUnderANewLeaderWithoutFencing() {
        Client client = open();
        endRole();

        transitions.begin(Role.FOLLOWING, 2, fixture.proposals.lastZxid(), OptionalLong.empty());

        assertTrue(client.connection.isAbandoned());
    }

    @Test
    void connectionsAreClosedAtOnceWhenALeaderWithoutFencingIsLost() {
        endRole();
        transitions.begin(Role.LEADING, 2, 0, OptionalLong.empty());
        Client client = open();

        endRole();

        assertTrue(client.connection.isAbandoned());
    }

    @Test
    void connectionsAreClosedWhenThisServerHasMissedAnEpoch() {
        Client client = open();
        endRole();

        transitions.begin(Role.FOLLOWING, 3, fixture.proposals.lastZxid(), OptionalLong.of(2));

        assertTrue(client.connection.isAbandoned());
    }

    /** The new leader may have been replaced already, so only a new quorum round can complete the sync. */
    @Test
    void aPendingSyncIsRetriedWithTheNewLeader() {
        Client client = open();
        fixture.forwarder.sync(client.connection, Requests.request(OpCode.SYNC, 1, new byte[] {0, 0, 0, 1, '/'}));
        endRole();

        startRole(Role.FOLLOWING, 2, fixture.proposals.lastZxid());

        assertRetried(client, OpCode.SYNC);
    }

    @Test
    void clientIsDisconnectedWhenNoLeaderIsElectedInTime() {
        Client idle = open();
        endRole();
        fixture.clock.forward(EnsembleOptions.DEFAULT.leaderWaitMillis() - 1);
        retention.run(fixture.clock.monotonicMillis());
        assertFalse(idle.connection.isAbandoned());
        fixture.clock.forward(1);
        retention.run(fixture.clock.monotonicMillis());
        assertTrue(idle.connection.isAbandoned());
        assertFalse(retention.waitsForLeader(fixture.newClient().connection), "new clients no longer wait");
    }

    /** A snapshot from the leader replaces the state, so no events report the changes in between. */
    @Test
    void clientIsDisconnectedWhenTheStateIsReplaced() {
        Client idle = open();
        endRole();
        transitions.prepareForReload();
        assertTrue(idle.connection.isAbandoned());
        assertTrue(retention.waitsForLeader(fixture.newClient().connection), "new clients wait for the role");
    }

    @Test
    void clientWhoseSessionEndedDuringTheTransitionIsDisconnected() {
        Client idle = open();
        endRole();
        fixture.state.sessions().remove(idle.sessionId());
        startRole(Role.FOLLOWING, 2, fixture.state.tree().lastZxid());
        assertTrue(idle.connection.isAbandoned());
    }

    /** Disconnects and four-letter commands must proceed, however long the log waits for a disk or a leader. */
    @Test
    void queuedLogRecordsHoldNoCreditWithoutARole() {
        Client client = open();
        while (fixture.proposals.hasCredit()) {
            write(client, 0);
        }
        endRole();
        assertFalse(fixture.proposals.queue().isEmpty());
        assertTrue(fixture.proposals.hasCredit());
    }

    /** Ends the role of a server that waits only briefly by default, during an outage of all members. */
    private ConnectionRetention sharedOutage() {
        endRole();
        ConnectionRetention outageRetention = retention(
                fixture,
                connections,
                new EnsembleOptions(
                        true,
                        BRIEF_WAIT_MILLIS,
                        EnsembleOptions.NEVER,
                        EnsembleOptions.DEFAULT.sessionScope(),
                        true,
                        1,
                        Map.of(),
                        true));
        outageRetention.startWait(fixture.clock.monotonicMillis());
        outageRetention.outageShared(true);
        return outageRetention;
    }

    private void advanceClock(ConnectionRetention outageRetention, long millis) {
        fixture.clock.forward(millis);
        outageRetention.run(fixture.clock.monotonicMillis());
    }

    @Test
    void aSharedOutageKeepsAClientForHalfOfItsTimeout() {
        Client client = open();
        write(client, 0);
        ConnectionRetention outageRetention = sharedOutage();
        advanceClock(outageRetention, TIMEOUT_MILLIS / 2 - 1);
        assertTrue(outageRetention.waitsForLeader(client.connection));
        assertEquals(1, client.connection.waitingCount());
        assertFalse(outageRetention.waitsForLeader(fixture.newClient().connection));
        advanceClock(outageRetention, BRIEF_WAIT_MILLIS);
        assertTrue(client.connection.isAbandoned());
    }

    @Test
    void clientIsDisconnectedOnceAnotherMemberMayServe() {
        Client client = open();
        ConnectionRetention outageRetention = sharedOutage();
        advanceClock(outageRetention, BRIEF_WAIT_MILLIS);
        assertFalse(client.connection.isAbandoned());
        outageRetention.outageShared(false);
        advanceClock(outageRetention, BRIEF_WAIT_MILLIS);
        assertTrue(client.connection.isAbandoned());
    }

    @Test
    void aReplayDisconnectsTheClientsAndEmptiesTheQueue() {
        Client client = open();
        write(client, 0);
        endRole();
        transitions.replay(fixture.proposals.lastZxid());
        assertTrue(client.connection.isAbandoned());
        assertTrue(fixture.proposals.queue().isEmpty());
        assertEquals(fixture.proposals.lastZxid(), fixture.state.tree().lastZxid());
    }

    private void assertRetried(Client client, OpCode code) {
        assertEquals(1, client.connection.queue().size());
        assertEquals(
                code, Objects.requireNonNull(client.connection.queue().first()).code());
        assertSame(client.connection, fixture.runQueue.beginTurn());
    }

    @Test
    void readOnlyModeIsSuspendedDuringASynchronization() {
        endRoleCommittedAt(0);
        ReadOnlyMode readOnly = new ReadOnlyMode(fixture.role, 2_000);
        RoleTransitions learner = transitions(fixture, retention, readOnly);
        long afterDeadline = Long.MAX_VALUE - 1;
        readOnly.run(afterDeadline);
        assertTrue(fixture.role.readsOnly());

        learner.synchronizationStarted();
        assertFalse(fixture.role.readsOnly());
        learner.prepareForReload();
        readOnly.run(afterDeadline);
        assertFalse(fixture.role.readsOnly());

        learner.electionStarted();
        readOnly.run(afterDeadline);
        assertTrue(fixture.role.readsOnly());
    }

    @Test
    void theWaitForReadOnlyModeStartsWithTheFirstElection() {
        endRoleCommittedAt(0);
        ReadOnlyMode readOnly = new ReadOnlyMode(fixture.role, 2_000);
        RoleTransitions starting = transitions(fixture, retention, readOnly);
        fixture.clock.forward(1_500);
        starting.electionStarted();
        long deadline = fixture.clock.monotonicMillis() + 2_000;
        fixture.clock.forward(1_000);
        starting.electionStarted();

        readOnly.run(deadline - 1);
        assertFalse(fixture.role.readsOnly());
        readOnly.run(deadline);
        assertTrue(fixture.role.readsOnly());
    }

    @Test
    void incompleteDataSuspendsReadOnlyModeUntilTheNextRole() {
        endRoleCommittedAt(0);
        ReadOnlyMode readOnly = new ReadOnlyMode(fixture.role, 2_000);
        RoleTransitions learner = transitions(fixture, retention, readOnly);
        long afterDeadline = Long.MAX_VALUE - 1;
        readOnly.run(afterDeadline);

        learner.dataIncomplete();
        assertFalse(fixture.role.readsOnly());
        learner.synchronizationStarted();
        learner.electionStarted();
        readOnly.run(afterDeadline);
        assertFalse(fixture.role.readsOnly());

        learner.begin(Role.FOLLOWING, 9, 0, OptionalLong.empty());
        learner.end(0, 0);
        learner.awaitLeader();
        readOnly.run(afterDeadline);
        assertTrue(fixture.role.readsOnly());
    }
}
