package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A candidate that sends heartbeats while it waits for slow disks. */
class SlowMoveTest extends RelayFixture {
    private void candidateWaits(long millis, boolean memberLives) {
        for (long end = now + millis; now < end; tickAt(now + 100)) {
            relay.candidateFrame(noticeFrame(Kind.HEARTBEAT, 0, 0), now);
            if (memberLives) {
                notice(Kind.HEARTBEAT, 10);
            }
        }
    }

    private void leaveASilentMember() {
        tickAt(SILENCE);
        relay.candidateConnected(now);
    }

    private void candidateAccepts() {
        candidate(0, TIMEOUT, 7L, "password", false);
    }

    @Test
    void anAttemptLastsWhileItsCandidateSendsHeartbeats() {
        relay.memberClosed(now);
        relay.candidateConnected(now);
        candidateWaits(TIMEOUT / 2, false);
        assertEquals(List.of(), cancels);

        tickAt(now + SILENCE);

        assertEquals(List.of(MoveCause.UNRESPONSIVE), cancels);
    }

    @Test
    void aNewSessionWaitsForItsFirstMember() {
        attempts.clear();
        relay = new SessionRelay<>(new RelayOptions(100, SILENCE, 200_000), effects, null);
        client(0, 0L, TIMEOUT, 0L, "", false);
        relay.candidateConnected(now);
        candidateWaits(TIMEOUT / 2, false);
        candidateAccepts();

        assertEquals(List.of(1), attempts);
        assertTrue(relay.isServing());
    }

    @Test
    void aMemberThatRecoversServesReadsAndPingsUntilTheMoveTakesEffect() {
        client(1, OpCode.GET_DATA, "/a", true);
        leaveASilentMember();
        member(1, 12L, 0);
        candidateWaits(10 * SILENCE, true);
        client(2, OpCode.EXISTS, "/b", false);
        client(Xid.PING, OpCode.PING);
        client(3, OpCode.SET_DATA);
        member(2, 15L, 0);
        member(Xid.PING, 15L, 0);
        assertXids(toMember, 1, 2, Xid.PING);
        assertXids(toClient, 1, 2, Xid.PING);

        notice(Kind.LEAVE, 0);
        relay.memberClosed(now);
        candidateAccepts();

        assertEquals(15, Frames.after(8, toMember.get(0)).readLong(), "the replay starts at the later cursor");
        assertXids(toMember, Xid.RELAY_WATCHES, Xid.RELAY_WATCHES, Xid.RELAY_RESUME, 3);
        assertEquals(List.of(), cancels);
    }

    @Test
    void aResponseThatChangesTheConnectionsOptionsComesFromTheNextMember() {
        leaveASilentMember();
        candidateWaits(SILENCE, true);
        client(1, OpCode.GET_DATA, "/keeper/feature_flags", false);
        flags |= RelayNotice.EXTENDED_MULTI_READ;
        notice(Kind.HEARTBEAT, 0);
        member(1, 15L, 0);
        candidateWaits(SILENCE, true);

        candidateAccepts();

        assertXids(toClient);
        assertXids(toMember, Xid.RELAY_RESUME, 1);
    }

    @Test
    void aRecoveredMemberKeepsTheSessionIfTheCandidateFails() {
        leaveASilentMember();
        candidateWaits(SILENCE, true);
        client(1, OpCode.SET_DATA);

        relay.candidateClosed(now);

        assertEquals(List.of(1, 2), attempts);
        assertXids(toMember, 1);
    }
}
