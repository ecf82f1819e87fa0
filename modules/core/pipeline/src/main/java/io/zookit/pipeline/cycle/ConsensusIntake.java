package io.zookit.pipeline.cycle;

import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.prepare.LeaderRequestHandler;
import io.zookit.pipeline.thread.StateTaskQueue;

/** The start of a cycle: takes the events and the commits that the consensus has delivered. */
public final class ConsensusIntake {
    /** The time for applying transactions in one cycle. */
    private static final long APPLY_NANOS = 4_000_000;

    private final StateTaskQueue tasks;
    private final CommitStage commit;
    private final ApplyStage apply;
    private final LeaderRequestHandler learners;

    public ConsensusIntake(StateTaskQueue tasks, CommitStage commit, ApplyStage apply, LeaderRequestHandler learners) {
        this.tasks = tasks;
        this.commit = commit;
        this.apply = apply;
        this.learners = learners;
    }

    /**
     * Drains the task queue before reading the committed zxid. Every transaction that was committed before a learner
     * sent a request is therefore applied here before that request is processed.
     *
     * @return whether committed transactions are left for the next cycle
     */
    boolean poll(long startNanos) {
        tasks.drain();
        long endNanos = learners.hasQueued() ? Long.MAX_VALUE : startNanos + APPLY_NANOS;
        return apply.applyUpTo(commit.committedZxid(), endNanos);
    }
}
