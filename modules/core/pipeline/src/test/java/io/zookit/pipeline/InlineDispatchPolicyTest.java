package io.zookit.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.pipeline.thread.StateExecutor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class InlineDispatchPolicyTest {
    private final AtomicInteger rounds = new AtomicInteger();
    private final Deque<Runnable> home = new ArrayDeque<>();
    private final InlineDispatchPolicy dispatch =
            new InlineDispatchPolicy(new StateExecutor(rounds::incrementAndGet, home::add));

    private void endConsensusCycle() {
        dispatch.consensusCycleEnded();
        home.remove().run();
        rounds.set(0);
    }

    @Test
    void doesNotWaitForAConsensusThatDoesNotReportRounds() {
        dispatch.announce(1);
        assertEquals(1, home.size());
    }

    @Test
    void smallBatchesRunAtCycleEndAndLargeOnesAreHandedOff() {
        endConsensusCycle();
        dispatch.announce(1);
        assertEquals(0, rounds.get());
        dispatch.consensusCycleEnded();
        assertEquals(1, rounds.get());
        dispatch.consensusCycleEnded();
        assertEquals(1, rounds.get());
        dispatch.announce(100);
        dispatch.consensusCycleEnded();
        assertEquals(1, rounds.get());
        assertEquals(1, home.size());
    }

    /** After startup, the first commit may precede the end of the log, which the state thread could already apply. */
    @Test
    void negativeWorkCountDoesNotCancelPendingWork() {
        endConsensusCycle();
        dispatch.announce(1);
        dispatch.announce(-5);
        dispatch.consensusCycleEnded();
        assertEquals(1, rounds.get());
    }
}
