package io.zookit.zab.tracker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.QuorumMessage;
import io.zookit.zab.NoOpEffects;
import org.junit.jupiter.api.Test;

class LearnerTest {
    /** A learner responds to pings only once it serves, and another learner may take long to synchronize. */
    @Test
    void learnerWaitingForOthersIsNotTimedOut() {
        Learner learner = new Learner(new NoOpEffects(), 1, 10);
        learner.sent(0);
        assertEquals(10, learner.deadlineMillis());
        learner.synced(5);
        assertEquals(Long.MAX_VALUE, learner.deadlineMillis());
        learner.step(Learner.Step.SERVING);
        learner.deadlineMillis(20);
        assertEquals(20, learner.deadlineMillis());
    }

    @Test
    void aTransactionAbove256KibIsChargedTwiceItsSize() {
        int dense = 256 << 10;
        assertEquals(2L * (dense + 1) - dense, queuedHeapBytes(dense + 1) - queuedHeapBytes(dense));
        assertEquals(1, queuedHeapBytes(dense) - queuedHeapBytes(dense - 1));
    }

    private static long queuedHeapBytes(int txnBytes) {
        Learner learner = new Learner(new NoOpEffects(), 1, 10);
        learner.send(new QuorumMessage.Proposal(1, new byte[txnBytes]), txnBytes);
        return learner.heapBytes(learner.unconfirmedBytes());
    }
}
