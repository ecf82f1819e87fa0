package io.zookit.zab.leader;

import io.zookit.wire.MemberInfo;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MemberDirectory;
import java.util.HashSet;
import java.util.Set;

/**
 * Sends the leader's view of all member states ({@link MemberDirectory}) to its learners, and reports it to the local
 * server. Changes that occur close together are batched into one message.
 */
final class MemberPublisher {
    private final MemberDirectory directory;
    private final Learners learners;
    private final QuorumMonitor monitor;
    private boolean changed = true;

    MemberPublisher(MemberDirectory directory, Learners learners, QuorumMonitor monitor) {
        this.directory = directory;
        this.learners = learners;
        this.monitor = monitor;
    }

    void changed() {
        changed = true;
    }

    /** Forgets the state of a learner that has connected without the extension. */
    void introduced(Learner learner) {
        if (!learner.supportsSupervision()) {
            directory.forget(learner.serverId());
            changed = true;
        }
    }

    void reported(Learner learner, MemberInfo state) {
        directory.update(learner.serverId(), state);
        changed = true;
    }

    boolean isDue() {
        return changed && directory.supervises();
    }

    /** Sends the directory if it has changed. Call only while the leader is serving. */
    void publishIfDue() {
        if (!isDue()) {
            return;
        }
        changed = false;
        Set<Long> serving = new HashSet<>();
        Set<Long> linked = new HashSet<>();
        for (Learner learner : learners.all()) {
            linked.add(learner.serverId());
            if (learner.isSynced()) {
                serving.add(learner.serverId());
            }
        }
        directory.learners(serving, linked);
        QuorumMessage states = new QuorumMessage.MemberStates(directory.states());
        for (Learner learner : learners.all()) {
            if (learner.isSynced() && learner.supportsSupervision()) {
                learner.send(states);
            }
        }
        directory.report();
        monitor.membersChanged();
    }
}
