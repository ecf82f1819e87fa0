package io.zookit.pipeline;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import org.junit.jupiter.api.Test;

/** A learner cannot refuse the transactions of its leader, so it bounds their memory by applying them first. */
class LearnerBacklogTest {
    private final PipelineFixture fixture = new PipelineFixture();

    @Test
    void applyingContinuesPastTheDeadlineUntilTheBacklogFitsIntoMemory() {
        for (int i = 1; i <= 1_000; i++) {
            fixture.logFromLeader(1, i, new Txn.SetData(OpCode.SET_DATA, "/", new byte[10_000], i));
        }
        assertTrue(fixture.proposals.exceedMemory());

        assertTrue(fixture.apply.applyUpTo(fixture.proposals.lastZxid(), fixture.clock.monotonicNanos()));

        assertFalse(fixture.proposals.exceedMemory());
        assertTrue(fixture.state.tree().lastZxid() < fixture.proposals.lastZxid(), "clients get their turn");
    }
}
