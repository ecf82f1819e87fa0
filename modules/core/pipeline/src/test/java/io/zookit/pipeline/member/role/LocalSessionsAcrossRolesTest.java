package io.zookit.pipeline.member.role;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.pipeline.member.session.ConnectionRetention;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.spi.consensus.Role;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which local sessions of a follower survive an election. */
class LocalSessionsAcrossRolesTest {
    private final MemberFixture fixture = new MemberFixture(SessionScope.LOCAL_UNTIL_EPHEMERAL);
    private final Set<ClientConnection> connections = new HashSet<>();
    private final ConnectionRetention retention = RoleTransitionsTest.retention(fixture, connections);
    private final RoleTransitions transitions = RoleTransitionsTest.transitions(fixture, retention);
    private Client client;

    @BeforeEach
    void connect() {
        follow(1);
        client = fixture.open();
        connections.add(client.connection);
    }

    private void follow(long epoch) {
        transitions.begin(Role.FOLLOWING, epoch, fixture.proposals.lastZxid(), OptionalLong.of(epoch - 1));
    }

    private void synced() {
        if (fixture.forwarder.synced()) {
            retention.firstSyncCompleted();
        }
    }

    private void loseLeader() {
        transitions.end(0, fixture.proposals.lastZxid());
        transitions.awaitLeader();
    }

    private void requestUpgrade() {
        fixture.write(client, OpCode.CREATE, Requests.create("/lock", true));
    }

    @Test
    void theSessionKeepsItsConnectionEvenIfAnEpochWasMissed() {
        loseLeader();
        follow(3);
        assertTrue(fixture.owns(client.connection));
    }

    @Test
    void theElectionDoesNotCountTowardTheTimeout() {
        loseLeader();
        fixture.pass(2L * TIMEOUT_MILLIS);
        follow(2);
        fixture.pass(TIMEOUT_MILLIS - 1);
        assertNotNull(fixture.state.findSession(client.sessionId()));
        fixture.pass(2);
        assertNull(fixture.state.findSession(client.sessionId()));
    }

    @Test
    void anIdleSessionContinuesAtOnceUnderTheSameLeader() {
        loseLeader();
        follow(1);
        assertTrue(fixture.owns(client.connection));
    }

    /** That leader may still execute the writes that it received over the lost connection. */
    @Test
    void aPendingWriteIsRetriedWithTheSameLeaderOnlyAfterASync() {
        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        loseLeader();
        follow(1);
        assertEquals(OpCode.SYNC.code(), fixture.consensus.lastForwarded().opCode());
        assertTrue(retention.waitsForLeader(client.connection));
        assertTrue(client.connection.queue().isEmpty());
        synced();
        assertTrue(fixture.owns(client.connection));
        assertEquals(OpCode.CREATE, client.connection.queue().first().code());
    }

    @Test
    void theSessionEndsIfThatSyncTimesOut() {
        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        loseLeader();
        follow(1);
        waitForLeader(1);
        synced();
        assertTrue(client.transport.isClosed());
        assertEquals(0, fixture.state.localSessions().size());
    }

    /** The write may still be in flight through another observer master. */
    @Test
    void anObserverWithAPendingWriteEndsItsSessionsUnderTheSameLeader() {
        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        loseLeader();
        transitions.begin(Role.OBSERVING, 1, 0, OptionalLong.of(0));
        assertTrue(client.transport.isClosed());
        assertEquals(0, fixture.state.localSessions().size());
    }

    @Test
    void theConnectionWaitsLongerForALeaderThanOthers() {
        loseLeader();
        waitForLeader(1);
        assertTrue(retention.waitsForLeader(client.connection));
        assertFalse(retention.waitsForLeader(fixture.newClient().connection));
        waitForLeader(3);
        assertTrue(client.transport.isClosed());
        assertNotNull(fixture.state.findSession(client.sessionId()));
    }

    private void waitForLeader(int periods) {
        fixture.clock.forward((long) periods * EnsembleOptions.DEFAULT.leaderWaitMillis());
        retention.run(fixture.clock.monotonicMillis());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aResumedSessionDoesNotWaitForAWriteOfTheEndedRole(long nextEpoch) {
        fixture.write(client, OpCode.CREATE, Requests.create("/a", false));
        fixture.logFromLeader(client.sessionId(), 1, new Txn.Rejected(ErrorCode.NO_NODE.code()));
        Client resumed = fixture.resume(client.sessionId());
        connections.add(resumed.connection);
        assertEquals(1, resumed.connection.waitingCount());
        loseLeader();
        fixture.forwarder.discardProposalsAfter(0);
        follow(nextEpoch);
        synced();
        assertEquals(0, resumed.connection.waitingCount());
        fixture.commitFromLeader(0, 0, new Txn.Rejected(ErrorCode.NO_NODE.code()));
    }

    @Test
    void anUpgradeThatWasNotCommittedIsReverted() {
        requestUpgrade();
        loseLeader();
        follow(2);
        assertTrue(fixture.owns(client.connection));
        assertTrue(client.connection.session().isLocal());
        assertTrue(client.connection.hasLeaseAt(Long.MAX_VALUE));
    }

    @Test
    void aSessionWhoseUpgradeCommitsDuringTheElectionNeedsALease() {
        requestUpgrade();
        loseLeader();
        fixture.logFromLeader(client.sessionId(), 0, new Txn.CreateSession(TIMEOUT_MILLIS));
        follow(2);
        assertTrue(fixture.owns(client.connection));
        assertFalse(client.connection.session().isLocal());
        assertFalse(client.connection.hasLeaseAt(fixture.clock.monotonicNanos()));
    }

    /** The snapshot does not show whether the session was global for a while and has expired. */
    @Test
    void anUpgradingSessionIsNotRevivedAfterASnapshot() {
        requestUpgrade();
        loseLeader();
        transitions.prepareForReload();
        follow(2);
        assertNull(fixture.state.findSession(client.sessionId()));
    }

    @Test
    void aSessionWhoseUpgradeCommitsWithoutItsCloseStillExpires() {
        loseLeader();
        transitions.begin(Role.LEADING, 2, 0, OptionalLong.of(1));
        requestUpgrade();
        long created = fixture.proposals.lastZxid();
        fixture.write(client, OpCode.CLOSE_SESSION, new byte[0]);
        fixture.lose(client);
        transitions.end(0, created);
        transitions.awaitLeader();
        transitions.begin(Role.LEADING, 3, created, OptionalLong.of(2));
        assertNotNull(fixture.state.tree().find("/lock"));

        fixture.pass(TIMEOUT_MILLIS + 1);
        fixture.commit();
        assertNull(fixture.state.tree().find("/lock"));
    }
}
