package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.model.OpCode;
import io.zookit.wire.QuorumMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a shadow protects the ensemble that it observes. */
class ShadowGuardTest {
    private final NodeHistory accepted = new NodeHistory("server 9 of 1 2 3 log 1/3 accepted 1 current 1 shadow yes")
            .then("start", "up 3", "vote 3 LEADING 3 1/3 round 1 epoch 1", "vote 2 FOLLOWING 3 1/3 round 1 epoch 1")
            .then("leader -1", "from -1 LEADERINFO 1");
    private final NodeHistory serving = accepted.then("from -1 DIFF 1/3", "from -1 NEWLEADER 1", "from -1 UPTODATE");

    @Test
    void aTruncationMustEndWithinTheInitLimit() {
        NodeHistory truncating = accepted.then("from -1 TRUNC 1/2");
        truncating.assertIgnores("time 1990");
        truncating.assertEffect("time 2000", "close -1: this shadow has not synchronized within initLimit");
    }

    @Test
    void pausesAfterALostConnectionOnlyIfASynchronizationWasInterrupted() {
        String votes = "vote to 3: LOOKING - - round 2 epoch -";
        accepted.then("cut -1").assertEffect("time 50", votes);
        serving.assertEffect("cut -1", votes);

        NodeHistory interrupted = accepted.then("from -1 DIFF 1/3", "cut -1");
        assertFalse(interrupted.effectsOf("time 990").contains(votes));
        interrupted.assertEffect("time 1000", votes);
    }

    @Test
    void measuresNoLagFromATransactionThatIsTooShortForATime() {
        NodeHistory later = serving.then("from -1 INFORM 1/4 time 70000", "time 900", "bytes -1", "time 900");
        assertEquals(List.of("append 1/5", "commit 1/5"), later.effectsOf("from -1 INFORM 1/5"));
        later.assertEffect("from -1 INFORM 1/5 time 70000", "close -1: this shadow lags");
    }

    @Test
    void forwardsOnlyItsOwnSync() {
        assertEquals(List.of("to -1: REQUEST"), request(0, OpCode.SYNC));
        assertEquals(List.of(), request(7, OpCode.SYNC));
        assertEquals(List.of(), request(0, OpCode.DELETE));
    }

    private List<String> request(long sessionId, OpCode opCode) {
        return serving.effectsOf(
                node -> node.request(new QuorumMessage.Request(sessionId, 0, opCode.code(), new byte[0], null)));
    }

    @Test
    void waitsBeforeItReturnsToTheSameLeader() {
        NodeHistory lost = serving.then("cut -1", "vote 2 FOLLOWING 3 1/3 round 1 epoch 1");
        String leading = "vote 3 LEADING 3 1/3 round 1 epoch 1";

        assertEquals(List.of(), lost.then("time 990").effectsOf(leading));
        assertFalse(lost.then("time 1000").effectsOf(leading).isEmpty());
    }
}
