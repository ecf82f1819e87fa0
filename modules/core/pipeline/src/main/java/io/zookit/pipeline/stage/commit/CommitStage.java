package io.zookit.pipeline.stage.commit;

import io.zookit.model.Zxid;
import io.zookit.pipeline.state.ZxidOrder;

/**
 * The COMMIT stage of the request pipeline, which holds the highest committed zxid. Commits are not queued
 * individually: the state thread reads this zxid and applies all transactions up to it.
 */
public final class CommitStage {
    private final Runnable announce;

    /** The newest zxid that the consensus has sent to the log. Invariant: each one follows the previous one without a gap. */
    private volatile long loggedZxid;

    /**
     * Invariant: it never exceeds {@link #loggedZxid}, and falls only while {@link #isRecovered}. The start of an epoch has no
     * transaction, and may be committed without being logged.
     */
    private volatile long committedZxid;

    /** Whether the watermark is still the end of the recovered log, of which the consensus may first commit only a part. */
    private volatile boolean isRecovered;

    /**
     * Creates the stage.
     *
     * @param announce schedules a cycle of the state thread
     * @param zxid the committed zxid at startup
     */
    public CommitStage(Runnable announce, long zxid) {
        this.announce = announce;
        restart(zxid);
    }

    /** Admits a transaction to the log. Call before it is queued, so that one that is out of order is never stored. */
    public void logging(long zxid) {
        ZxidOrder.checkFollows("log", zxid, loggedZxid);
        loggedZxid = zxid;
    }

    /** Records that the transactions after a zxid were removed from the log. */
    public void truncated(long lastZxid) {
        loggedZxid = lastZxid;
    }

    /** Advances the watermark and schedules a cycle. The consensus calls this from one thread at a time. */
    public void committed(long zxid) {
        reached(zxid);
        announce.run();
    }

    /** Advances the watermark. The caller must ensure that a cycle follows. */
    public void reached(long zxid) {
        boolean falls = zxid < committedZxid && !isRecovered;
        boolean exceedsLog = zxid > loggedZxid && Zxid.counter(zxid) != 0;
        if (falls || exceedsLog) {
            throw new IllegalStateException("cannot commit zxid " + Zxid.text(zxid) + ": the last commit is "
                    + Zxid.text(committedZxid) + ", and the log ends at " + Zxid.text(loggedZxid));
        }
        isRecovered = false;
        committedZxid = zxid;
    }

    /**
     * Resets the watermark after a state reload. Called on the state thread while the consensus waits for the reload.
     */
    public void restart(long zxid) {
        isRecovered = true;
        loggedZxid = zxid;
        committedZxid = zxid;
    }

    /** Returns the zxid up to which transactions may be applied. */
    public long committedZxid() {
        return committedZxid;
    }

    public long loggedZxid() {
        return loggedZxid;
    }
}
