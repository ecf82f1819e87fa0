package io.zookit.pipeline.cycle;

import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.thread.StateTaskQueue;
import java.util.function.BooleanSupplier;

/** The start of a cycle: takes the events and the commits that the consensus has delivered. */
public final class ConsensusIntake {
    /** The time for applying transactions in one cycle. */
    private static final long APPLY_NANOS = 4_000_000;

    private final StateTaskQueue tasks;
    private final CommitStage commit;
    private final ApplyStage apply;
    private final BooleanSupplier mustApplyAll;

    /** @param mustApplyAll whether this cycle must apply all committed transactions, however long that takes */
    public ConsensusIntake(StateTaskQueue tasks, CommitStage commit, ApplyStage apply, BooleanSupplier mustApplyAll) {
        this.tasks = tasks;
        this.commit = commit;
        this.apply = apply;
        this.mustApplyAll = mustApplyAll;
    }

    /**
     * Drains the task queue before reading the committed zxid. Every transaction that was committed before a task queued a request is
     * therefore applied before that request is processed.
     *
     * @return whether committed transactions are left for the next cycle
     */
    boolean poll(long startNanos) {
        tasks.drain();
        long endNanos = mustApplyAll.getAsBoolean() ? Long.MAX_VALUE : startNanos + APPLY_NANOS;
        return apply.applyUpTo(commit.committedZxid(), endNanos);
    }
}
