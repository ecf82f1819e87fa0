package io.zookit.zab;

import io.zookit.wire.QuorumMessage;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Transfers the leadership to another voter, in three steps.
 *
 * <ol>
 *   <li>The leader waits for the target server to respond to a ping and to acknowledge everything that was proposed
 *       before the transfer was requested. Writes continue meanwhile. If the target is too slow, the transfer is
 *       abandoned.
 *   <li>The leader stops proposing, and waits until its whole history is committed and durable on the target. From this
 *       point the transfer cannot be canceled, because new writes have already been assigned zxids but will not be
 *       proposed. The server retries those writes under the next leader.
 *   <li>The leader announces the target to its learners and steps down. All of them vote for the target, and none has a
 *       newer history.
 * </ol>
 */
final class LeaderTransfer {
    private final Core core;
    private final Learners learners;
    private final Broadcast broadcast;

    private @Nullable Consumer<TransferOutcome> callback;
    private long target;
    private long catchUpZxid;
    private long pingNumber;
    private long deadlineMillis = Long.MAX_VALUE;

    LeaderTransfer(Core core, Learners learners, Broadcast broadcast) {
        this.core = core;
        this.learners = learners;
        this.broadcast = broadcast;
    }

    void begin(long serverId, Consumer<TransferOutcome> onEnd) {
        if (callback != null || !broadcast.isSteady()) {
            onEnd.accept(TransferOutcome.BUSY);
        } else if (serverId == core.serverId()) {
            onEnd.accept(TransferOutcome.ALREADY_LEADER);
        } else if (!mayLead(serverId)) {
            onEnd.accept(TransferOutcome.TARGET_UNAVAILABLE);
        } else if (learners.all().stream()
                .anyMatch(each -> core.isVoter(each.serverId()) && !each.supportsSupervision())) {
            onEnd.accept(TransferOutcome.UNSUPPORTED);
        } else {
            callback = onEnd;
            target = serverId;
            catchUpZxid = core.log.lastZxid();
            pingNumber = Objects.requireNonNull(learners.ofVoter(serverId)).ping(broadcast.lastProposed());
            deadlineMillis = core.nowMillis() + core.settings.tickTimeMillis();
            proceed();
        }
    }

    private boolean mayLead(long serverId) {
        return core.membership().weight(serverId) > 0 && learners.hasHistory(serverId);
    }

    /** Takes the next step if it is possible. May end the role. */
    void proceed() {
        if (callback == null) {
            return;
        }
        Learner successor = mayLead(target) ? learners.ofVoter(target) : null;
        boolean overdue = core.nowMillis() >= deadlineMillis;
        if (!broadcast.isPaused()) {
            if (successor == null) {
                end(TransferOutcome.TARGET_UNAVAILABLE);
            } else if (!broadcast.isSteady()) {
                end(TransferOutcome.BUSY);
            } else if (successor.hasAnswered(pingNumber) && successor.ackedZxid() >= catchUpZxid) {
                broadcast.pause();
                deadlineMillis = core.nowMillis() + core.settings.tickTimeMillis() / 4;
                proceed();
            } else if (overdue) {
                end(TransferOutcome.TIMED_OUT);
            }
        } else if (successor != null && Math.min(successor.ackedZxid(), core.committedZxid()) >= core.log.lastZxid()) {
            stepDown();
        } else if (successor == null || overdue) {
            core.startElection("the leader transfer to server " + target + " was interrupted");
        }
    }

    private void stepDown() {
        for (Learner learner : learners.all()) {
            if (learner.isSynced() && learner.supportsSupervision()) {
                learner.send(new QuorumMessage.LeaderTransfer(target));
            }
        }
        end(TransferOutcome.STEPPED_DOWN);
        core.startElectionFor(target, reason(target));
    }

    static String reason(long successor) {
        return "the leadership is being transferred to server " + successor;
    }

    /** Completes the transfer, if one is in progress. */
    void end(TransferOutcome outcome) {
        Consumer<TransferOutcome> ended = callback;
        callback = null;
        deadlineMillis = Long.MAX_VALUE;
        if (ended != null) {
            ended.accept(outcome);
        }
    }

    long nextDeadlineMillis() {
        return deadlineMillis;
    }
}
