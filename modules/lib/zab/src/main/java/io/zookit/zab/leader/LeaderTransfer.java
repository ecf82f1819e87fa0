package io.zookit.zab.leader;

import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.TransferOutcome;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MembershipTracker;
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
    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Transitions transitions;
    private final Learners learners;
    private final Broadcast broadcast;

    private @Nullable Consumer<TransferOutcome> callback;
    private long target;
    private long catchUpZxid;
    private long pingNumber;
    private long deadlineMillis = Long.MAX_VALUE;

    LeaderTransfer(
            NodeClock clock,
            LocalStorage storage,
            MembershipTracker members,
            Transitions transitions,
            Learners learners,
            Broadcast broadcast) {
        this.clock = clock;
        this.storage = storage;
        this.members = members;
        this.transitions = transitions;
        this.learners = learners;
        this.broadcast = broadcast;
    }

    void begin(long serverId, Consumer<TransferOutcome> onEnd) {
        if (callback != null || !broadcast.isSteady()) {
            onEnd.accept(TransferOutcome.BUSY);
        } else if (serverId == members.self()) {
            onEnd.accept(TransferOutcome.ALREADY_LEADER);
        } else if (!mayLead(serverId)) {
            onEnd.accept(TransferOutcome.TARGET_UNAVAILABLE);
        } else if (learners.all().stream()
                .anyMatch(each -> members.isVoter(each.serverId()) && !each.supportsSupervision())) {
            onEnd.accept(TransferOutcome.UNSUPPORTED);
        } else {
            callback = onEnd;
            target = serverId;
            catchUpZxid = storage.log().lastZxid();
            pingNumber = Objects.requireNonNull(learners.ofVoter(serverId)).ping(broadcast.lastProposed());
            deadlineMillis = clock.nowMillis() + clock.tickMillis();
            proceed();
        }
    }

    private boolean mayLead(long serverId) {
        return members.active().weight(serverId) > 0 && learners.hasHistory(serverId);
    }

    /** Takes the next step if it is possible. May end the role. */
    void proceed() {
        if (callback == null) {
            return;
        }
        Learner successor = mayLead(target) ? learners.ofVoter(target) : null;
        boolean overdue = clock.nowMillis() >= deadlineMillis;
        // Proposals are paused in step 2 of the class comment, and not yet in step 1.
        if (!broadcast.isPaused()) {
            if (successor == null) {
                end(TransferOutcome.TARGET_UNAVAILABLE);
            } else if (!broadcast.isSteady()) {
                end(TransferOutcome.BUSY);
            } else if (successor.hasAnswered(pingNumber) && successor.ackedZxid() >= catchUpZxid) {
                broadcast.pause();
                deadlineMillis = clock.nowMillis() + clock.tickMillis() / 4;
                proceed();
            } else if (overdue) {
                end(TransferOutcome.TIMED_OUT);
            }
        } else if (successor != null
                && Math.min(successor.ackedZxid(), storage.committedZxid())
                        >= storage.log().lastZxid()) {
            stepDown();
        } else if (successor == null || overdue) {
            transitions.startElection("the leader transfer to server " + target + " was interrupted");
        }
    }

    private void stepDown() {
        for (Learner learner : learners.all()) {
            if (learner.isSynced() && learner.supportsSupervision()) {
                learner.send(new QuorumMessage.LeaderTransfer(target));
            }
        }
        end(TransferOutcome.STEPPED_DOWN);
        transitions.startElectionFor(target, Transitions.TRANSFER_REASON + target);
    }

    /** Completes the transfer, if one is in progress. */
    void end(TransferOutcome outcome) {
        Consumer<TransferOutcome> pendingCallback = callback;
        callback = null;
        deadlineMillis = Long.MAX_VALUE;
        if (pendingCallback != null) {
            pendingCallback.accept(outcome);
        }
    }

    long nextDeadlineMillis() {
        return deadlineMillis;
    }
}
