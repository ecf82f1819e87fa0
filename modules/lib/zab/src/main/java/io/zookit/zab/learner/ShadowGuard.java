package io.zookit.zab.learner;

import io.zookit.model.OpCode;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.role.RetryPolicy;
import java.nio.ByteBuffer;

/**
 * Keeps a shadow from harming the ensemble. An Apache ZooKeeper leader queues transactions without limit for an observer that is
 * slow but responds, so a shadow that falls behind must disconnect by itself. Has no effect on other servers.
 */
final class ShadowGuard {
    /** The offset of the leader's wall clock time in a transaction. */
    private static final int TIME_OFFSET = 20;

    private final boolean shadow;
    private final NodeClock clock;
    private final RetryPolicy retries;
    private final LeaderLink link;
    private long deadlineMillis;

    /** Whether the leader has synchronized this shadow, and no pause has begun since. */
    private boolean synchronizedOnce;

    /** The smallest difference between the two clocks when a transaction arrived. The lag is the excess over it. */
    private long offsetMillisMin = Long.MAX_VALUE;

    ShadowGuard(boolean shadow, NodeClock clock, RetryPolicy retries, LeaderLink link) {
        this.shadow = shadow;
        this.clock = clock;
        this.retries = retries;
        this.link = link;
        this.deadlineMillis = Long.MAX_VALUE;
    }

    /** Examines a message from the leader. Returns false if that has ended the role. */
    boolean admits(QuorumMessage message) {
        if (!shadow) {
            return true;
        }
        if (message instanceof QuorumMessage.Snap
                || message instanceof QuorumMessage.Diff
                || message instanceof QuorumMessage.Trunc) {
            deadlineMillis = clock.nowMillis() + clock.initMillis();
        } else if (message instanceof QuorumMessage.UpToDate) {
            deadlineMillis = Long.MAX_VALUE;
            synchronizedOnce = true;
        } else if (deadlineMillis == Long.MAX_VALUE
                && message instanceof QuorumMessage.Inform inform
                && inform.txn().length >= TIME_OFFSET + Long.BYTES) {
            long offsetMillis =
                    clock.nowMillis() - ByteBuffer.wrap(inform.txn()).getLong(TIME_OFFSET);
            offsetMillisMin = Math.min(offsetMillisMin, offsetMillis);
            if (offsetMillis - offsetMillisMin > clock.syncMillis()) {
                disconnect("this shadow lags by more than syncLimit");
                return false;
            }
        }
        return true;
    }

    /** Ends a synchronization that takes too long, and returns whether it has done so. */
    boolean timesOut() {
        boolean overdue = clock.nowMillis() >= deadlineMillis;
        if (overdue) {
            disconnect("this shadow has not synchronized within initLimit");
        }
        return overdue;
    }

    long nextDeadlineMillis() {
        return deadlineMillis;
    }

    private void disconnect(String reason) {
        synchronizedOnce = false;
        deadlineMillis = Long.MAX_VALUE;
        link.abandon(reason + "; to protect the leader, it reconnects in " + retries.pauseShadow() + " ms");
    }

    /** Delays the next attempt, because each synchronization costs the leader a snapshot or a read of its log. */
    void roleEnded(long epoch) {
        if (deadlineMillis != Long.MAX_VALUE) {
            retries.pauseShadow();
        } else if (synchronizedOnce) {
            retries.delayShadowsReturn(link.leader(), epoch);
        }
    }

    /** Returns whether a request may be sent. A shadow sends only the sync that a server starts on its own behalf. */
    boolean allows(QuorumMessage request) {
        return !shadow
                || (request instanceof QuorumMessage.Request sync
                        && sync.sessionId() == 0
                        && sync.opCode() == OpCode.SYNC.code());
    }
}
