package io.zookit.pipeline.stage.commit;

/**
 * The COMMIT stage of the request pipeline, which holds the highest committed zxid. Commits are not queued
 * individually: the state thread reads this zxid and applies all transactions up to it.
 */
public final class CommitStage {
    private final Runnable announce;
    private volatile long committedZxid;

    /**
     * Creates the stage.
     *
     * @param announce schedules a cycle of the state thread
     * @param zxid the committed zxid at startup
     */
    public CommitStage(Runnable announce, long zxid) {
        this.announce = announce;
        committedZxid = zxid;
    }

    /** Advances the watermark and schedules a cycle. The consensus calls this from one thread at a time. */
    public void committed(long zxid) {
        reached(zxid);
        announce.run();
    }

    /** Advances the watermark. The caller must ensure that a cycle follows. */
    public void reached(long zxid) {
        committedZxid = zxid;
    }

    /**
     * Resets the watermark after a state reload. Called on the state thread while the consensus waits for the reload.
     */
    public void restart(long zxid) {
        committedZxid = zxid;
    }

    /** Returns the zxid up to which transactions may be applied. */
    public long committedZxid() {
        return committedZxid;
    }
}
