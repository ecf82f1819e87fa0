package io.zookit.zab;

import io.zookit.wire.QuorumMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The follower role on a server with {@code observerMasterPort}. Passes the events that concern observers to an {@link ObserverMaster}. */
final class RelayingFollower extends Following {
    private final ObserverMaster master;
    private final RelayedRequests requests = new RelayedRequests();

    RelayingFollower(Core core, long leader) {
        super(core, leader);
        this.master = new ObserverMaster(core, this);
    }

    @Override
    void leave() {
        master.end();
        super.leave();
    }

    @Override
    void tick() {
        master.tick();
        super.tick();
    }

    @Override
    long nextDeadlineMillis() {
        return Math.min(super.nextDeadlineMillis(), master.nextDeadlineMillis());
    }

    @Override
    boolean learnerLinkUp(long link) {
        master.linkUp(link);
        return true;
    }

    /** The ids of incoming links are positive, and those of links to a leader are negative. */
    @Override
    void linkDown(long link) {
        if (link > 0) {
            master.linkDown(link);
        } else {
            super.linkDown(link);
        }
    }

    @Override
    void received(long link, QuorumMessage message) {
        if (link > 0) {
            master.received(link, message);
        } else {
            super.received(link, message);
        }
    }

    @Override
    void serving(long epoch, long committedZxid, QuorumMessage.@Nullable SessionFencing relayFencing) {
        master.begin(epoch, committedZxid, relayFencing);
    }

    @Override
    void membersReported(QuorumMessage.MemberStates states) {
        master.membersReported(states);
    }

    @Override
    void committed(long zxid, long designatedLeader) {
        master.committed(zxid, designatedLeader);
    }

    @Override
    void sendRequest(long from, QuorumMessage request) {
        requests.sent(from, request);
        super.sendRequest(from, request);
    }

    @Override
    boolean relays(QuorumMessage message) {
        long recipient = requests.recipientOf(message);
        if (recipient != RelayedRequests.OWN) {
            master.respond(recipient, message);
        }
        return recipient != RelayedRequests.OWN;
    }

    @Override
    void snapshotSent(long link, long zxid) {
        master.synchronization().snapshotSent(link, zxid);
    }

    @Override
    void logSent(long link) {
        master.synchronization().logSent(link);
    }

    @Override
    void logIsLong(long link, long zxid) {
        master.synchronization().logIsLong(link, zxid);
    }

    @Override
    LearnerCounts learnerCounts() {
        return master.counts();
    }

    @Override
    Map<Long, Long> syncedObservers() {
        return master.syncedObservers();
    }
}
