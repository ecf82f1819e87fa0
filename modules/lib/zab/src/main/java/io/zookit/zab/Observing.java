package io.zookit.zab;

import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;

/** The observer role. An observer logs and applies committed transactions, but never acknowledges them. */
final class Observing extends LearnerRole {
    Observing(Core core, long leader) {
        super(core, leader, core.chooseObserverMaster(leader));
    }

    @Override
    PeerState state() {
        return PeerState.OBSERVING;
    }

    @Override
    QuorumMessage introduction(long acceptedEpoch, LearnerInfo info) {
        return new QuorumMessage.ObserverInfo(acceptedEpoch, info);
    }

    @Override
    int connectDelayMillis() {
        return core.randomMillis(core.settings.observerLimits().reconnectDelayMillis());
    }

    @Override
    void leave() {
        super.leave();
        // An observer that a reconfiguration has promoted may be needed for the quorum.
        if (!core.isVoter(core.serverId())) {
            core.delayElection(core.randomMillis(core.settings.observerLimits().electionDelayMillis()));
        }
    }

    @Override
    void appended(long zxid) {}
}
