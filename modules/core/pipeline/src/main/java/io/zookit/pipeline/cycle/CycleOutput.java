package io.zookit.pipeline.cycle;

import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.decode.PausedConnections;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;

/** The end of a cycle: passes its output to the log, the clients and the snapshot, and adjusts the backpressure. */
public final class CycleOutput {
    private final LogQueue logQueue;
    private final ReplyStage replies;
    private final PausedConnections paused;
    private final Snapshots snapshots;
    private final OutstandingProposals proposals;

    public CycleOutput(
            LogQueue logQueue,
            ReplyStage replies,
            PausedConnections paused,
            Snapshots snapshots,
            OutstandingProposals proposals) {
        this.logQueue = logQueue;
        this.replies = replies;
        this.paused = paused;
        this.snapshots = snapshots;
        this.proposals = proposals;
    }

    void flush(long nowMillis) {
        logQueue.publish();
        replies.flush();
        paused.resume();
        snapshots.endCycle(nowMillis);
        proposals.pause(snapshots.delaysRequests());
    }

    boolean hasWork() {
        return replies.unread().hasSendableBacklogs();
    }

    long nextDeadlineMillis(long nowMillis) {
        return snapshots.nextDeadlineMillis(nowMillis);
    }
}
