package io.zookit.zab.learner;

import io.zookit.wire.QuorumMessage;
import io.zookit.zab.storage.LocalLog;
import java.util.ArrayDeque;

/** Acknowledges a follower's proposals once they are locally durable. */
final class Acknowledgements {
    private final LocalLog log;
    private final LeaderLink link;

    /** The zxids of proposals that have not been acknowledged yet. */
    private final ArrayDeque<Long> unacknowledged = new ArrayDeque<>();

    private boolean started;
    private long coveredZxid;

    Acknowledgements(LocalLog log, LeaderLink link) {
        this.log = log;
        this.link = link;
    }

    /** Starts at UPTODATE. The ACK of NEWLEADER has covered the transactions up to the given zxid. */
    void start(long committedAtNewLeader) {
        started = true;
        coveredZxid = committedAtNewLeader;
    }

    /** Forgets the transactions that are committed before NEWLEADER, whose ACK will cover them. */
    void covered(long zxid) {
        while (!unacknowledged.isEmpty() && unacknowledged.element() <= zxid) {
            unacknowledged.remove();
        }
    }

    void appended(long zxid) {
        unacknowledged.add(zxid);
        sendDurable();
    }

    /** ZooKeeper's protocol has an ACK for each proposal, but a leader that supports supervision treats ACK as cumulative. */
    void sendDurable() {
        while (started && canAcknowledge()) {
            long zxid = unacknowledged.remove();
            if (zxid > coveredZxid && !(link.isSupervised() && canAcknowledge())) {
                link.send(new QuorumMessage.Ack(zxid));
            }
        }
    }

    private boolean canAcknowledge() {
        return !unacknowledged.isEmpty() && unacknowledged.element() <= log.durableZxid();
    }
}
