package io.zookit.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks each step of the safety argument in every state. */
class SessionTransitionsTest {
    private static final String OLD = "old";
    private static final String NEW = "new";
    private static final int TERM = 1;
    private static final int TIMEOUT_MILLIS = 1_600;
    private static final long LEASE_NANOS = 500_000_000;

    private static Session<String> attached(SessionState state) {
        Session<String> session = new Session<>(7, TIMEOUT_MILLIS, state);
        assertNull(session.onAttached(OLD, TERM, true, 0));
        return session;
    }

    private static List<Session<String>> inEveryState() {
        return Stream.of(SessionState.values())
                .map(SessionTransitionsTest::attached)
                .toList();
    }

    @Test
    void everyStepOfAMoveFencesTheOldConnectionForGood() {
        for (SessionEvent step : EnumSet.range(SessionEvent.MOVE_REQUESTED, SessionEvent.MOVE_APPLIED)) {
            for (Session<String> session : inEveryState()) {
                int generation = session.generation();
                assertEquals(OLD, session.on(step));
                assertFalse(session.onLeaseRenewed(OLD, 1));
                assertFalse(session.onRoleStarted(OLD, TERM + 1, true));
                assertFalse(session.accepts(generation, TERM));
            }
        }
    }

    @Test
    void aClosedConnectionMayFinishItsRequestsUntilAnotherIsAttached() {
        Session<String> session = attached(SessionState.GLOBAL);
        int generation = session.generation();
        assertTrue(session.onDisconnected(OLD));
        assertTrue(session.accepts(generation, TERM));
        assertNull(session.onAttached(NEW, TERM, false, 0));
        assertFalse(session.accepts(generation, TERM));
        assertFalse(session.needsLease());
        assertFalse(session.onDisconnected(OLD));
        assertEquals(NEW, session.onAttached(OLD, TERM, true, 0));
    }

    @Test
    void aGlobalSessionContinuesAfterAnElectionOnlyIfAllMovesAreKnown() {
        for (Session<String> session : inEveryState()) {
            boolean local = session.state() == SessionState.LOCAL;
            session.on(SessionEvent.ROLE_ENDED);
            assertFalse(session.accepts(session.generation(), TERM + 1));
            session.onRoleStarted(OLD, TERM + 1, false);
            assertEquals(local, session.accepts(session.generation(), TERM + 1));
            session.onRoleStarted(OLD, TERM + 1, true);
            assertEquals(
                    local || session.state() == SessionState.GLOBAL, session.accepts(session.generation(), TERM + 1));
        }
    }

    @Test
    void onlyAnOpenSessionIsServedBeyondItsFirstLease() {
        for (Session<String> session : inEveryState()) {
            assertTrue(session.hasLeaseAt(LEASE_NANOS));
            assertEquals(session.isLocal(), session.hasLeaseAt(LEASE_NANOS + 1));
            session.onLeaseRenewed(OLD, 1);
            assertEquals(session.isLocal() || !session.isClosing(), session.hasLeaseAt(LEASE_NANOS + 1));
        }
    }

    @Test
    void anExpiredSessionGetsNoResponse() {
        for (SessionState state : List.of(SessionState.LOCAL, SessionState.UPGRADING, SessionState.GLOBAL)) {
            Session<String> session = attached(state);
            session.on(SessionEvent.EXPIRED);
            assertFalse(session.onLeaseRenewed(OLD, 1));
            assertFalse(session.accepts(session.generation(), TERM) && session.hasLeaseAt(0));
        }
    }

    @Test
    void aProposedCloseEndsWithTheRole() {
        Session<String> session = attached(SessionState.GLOBAL);
        session.on(SessionEvent.EXPIRED);
        session.on(SessionEvent.ROLE_ENDED);
        assertEquals(SessionState.GLOBAL, session.state());
        assertFalse(session.hasLeaseAt(0), "the next leader must renew the lease");
    }

    @Test
    void anUpgradeNeedsALeaseAndKeepsAProposedClose() {
        Session<String> session = attached(SessionState.LOCAL);
        session.on(SessionEvent.UPGRADE_REQUESTED);
        session.on(SessionEvent.CLOSE_REQUESTED);
        session.on(SessionEvent.UPGRADE_APPLIED);
        assertEquals(SessionState.CLOSING, session.state());
        assertFalse(session.hasLeaseAt(0));
    }

    @Test
    void aLostUpgradeLeavesALocalSession() {
        for (Session<String> session : inEveryState()) {
            SessionState expected = session.isUpgrading() ? SessionState.LOCAL : session.state();
            session.on(SessionEvent.UPGRADE_LOST);
            assertEquals(expected, session.state());
            assertEquals(!session.isLocal(), session.needsLease());
        }
    }

    @Test
    void attachingTheSameConnectionAgainDoesNotCloseIt() {
        Session<String> session = attached(SessionState.GLOBAL);
        assertNull(session.onAttached(OLD, TERM, true, 0));
        assertEquals(OLD, session.connection());
    }

    @Test
    void aSessionIsClosingOnceItsCloseIsRequested() {
        for (Session<String> session : inEveryState()) {
            session.on(SessionEvent.CLOSE_REQUESTED);
            assertTrue(session.isClosing(), session.state()::name);
        }
        assertFalse(attached(SessionState.UPGRADING).isClosing());
    }

    @Test
    void anUpgradedSessionKeepsItsCreationTime() {
        Session<String> session = attached(SessionState.LOCAL);
        session.created(1_000);
        session.on(SessionEvent.UPGRADE_APPLIED);
        session.created(2_000);
        assertEquals(1_000, session.createdMillis());
    }
}
