package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.model.OpCode;
import io.zookit.wire.QuorumMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A shadow is an observer that is not a member, and must not burden the leader. Here server 9 shadows the ensemble of servers 1 to 3, which server 3
 * leads. The constants and methods at the top translate events and effects into the notation of {@link Transcript}, where {@code 1/3} is a zxid.
 */
class ShadowGuardTest {
    private static final int TICK_MILLIS = 10;
    private static final int INIT_LIMIT_MILLIS = 2_000;
    private static final int SYNC_LIMIT_MILLIS = 1_000;
    private static final int ELECTION_BACKOFF_MILLIS = 50;

    // Events.
    private static final String LEADER_VOTES = "vote 3 LEADING 3 1/3 round 1 epoch 1";
    private static final String FOLLOWER_VOTES = "vote 2 FOLLOWING 3 1/3 round 1 epoch 1";
    private static final String CONNECTED_TO_LEADER = "leader -1";
    private static final String BYTES_FROM_LEADER = "bytes -1";
    private static final String CONNECTION_LOST = "cut -1";

    // Effects.
    private static final String LOOKS_FOR_LEADER = "vote to 3: LOOKING - - round 2 epoch -";
    private static final String FORWARDS_REQUEST = "to -1: REQUEST";
    private static final String DISCONNECTS_BECAUSE = "close -1: ";

    private static String elapse(int millis) {
        return "time " + millis;
    }

    private static String leaderSends(String message) {
        return "from -1 " + message;
    }

    private static String leaderSendsTransaction(String zxid, long timestampMillis) {
        return leaderSends("INFORM " + zxid + " time " + timestampMillis);
    }

    /** A shadow that has connected to the leader, and waits to be synchronized. */
    private final NodeHistory connected = new NodeHistory("server 9 of 1 2 3 log 1/3 accepted 1 current 1 shadow yes")
            .then("start", "up 3", LEADER_VOTES, FOLLOWER_VOTES, CONNECTED_TO_LEADER, leaderSends("LEADERINFO 1"));

    private final NodeHistory serving =
            connected.then(leaderSends("DIFF 1/3"), leaderSends("NEWLEADER 1"), leaderSends("UPTODATE"));

    @Test
    void disconnectsIfATruncationDoesNotEndWithinTheInitLimit() {
        NodeHistory truncating = connected.then(leaderSends("TRUNC 1/2"));

        truncating.assertIgnores(elapse(INIT_LIMIT_MILLIS - TICK_MILLIS));
        truncating.assertEffect(
                elapse(INIT_LIMIT_MILLIS), DISCONNECTS_BECAUSE + "this shadow has not synchronized within initLimit");
    }

    @Test
    void looksForTheLeaderWithoutAPauseIfNoSynchronizationWasInterrupted() {
        connected.then(CONNECTION_LOST).assertEffect(elapse(ELECTION_BACKOFF_MILLIS), LOOKS_FOR_LEADER);
        serving.assertEffect(CONNECTION_LOST, LOOKS_FOR_LEADER);
    }

    @Test
    void pausesForTheSyncLimitAfterAnInterruptedSynchronization() {
        NodeHistory interrupted = connected.then(leaderSends("DIFF 1/3"), CONNECTION_LOST);

        assertFalse(
                interrupted.effectsOf(elapse(SYNC_LIMIT_MILLIS - TICK_MILLIS)).contains(LOOKS_FOR_LEADER));
        interrupted.assertEffect(elapse(SYNC_LIMIT_MILLIS), LOOKS_FOR_LEADER);
    }

    @Test
    void measuresLagOnlyFromTransactionsWithATimestamp() {
        long timestampMillis = 70_000;
        // More than syncLimit passes. The bytes in between keep the connection from timing out.
        NodeHistory later = serving.then(leaderSendsTransaction("1/4", timestampMillis))
                .then(elapse(SYNC_LIMIT_MILLIS - 100), BYTES_FROM_LEADER, elapse(SYNC_LIMIT_MILLIS - 100));

        String withoutTimestamp = leaderSends("INFORM 1/5");
        assertEquals(List.of("append 1/5", "commit 1/5"), later.effectsOf(withoutTimestamp));
        later.assertEffect(leaderSendsTransaction("1/5", timestampMillis), DISCONNECTS_BECAUSE + "this shadow lags");
    }

    @Test
    void forwardsOnlyItsOwnSync() {
        long noSession = 0;
        long clientSession = 7;

        assertEquals(List.of(FORWARDS_REQUEST), effectsOfRequest(noSession, OpCode.SYNC));
        assertEquals(List.of(), effectsOfRequest(clientSession, OpCode.SYNC));
        assertEquals(List.of(), effectsOfRequest(noSession, OpCode.DELETE));
    }

    private List<String> effectsOfRequest(long sessionId, OpCode opCode) {
        return serving.effectsOf(
                node -> node.request(new QuorumMessage.Request(sessionId, 0, opCode.code(), new byte[0], null)));
    }

    @Test
    void ignoresTheSameLeaderForTheSyncLimitAfterALostConnection() {
        NodeHistory lost = serving.then(CONNECTION_LOST, FOLLOWER_VOTES);

        lost.then(elapse(SYNC_LIMIT_MILLIS - TICK_MILLIS)).assertIgnores(LEADER_VOTES);
        assertFalse(lost.then(elapse(SYNC_LIMIT_MILLIS)).effectsOf(LEADER_VOTES).isEmpty());
    }
}
