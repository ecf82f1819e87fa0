package io.zookit.zab;

import io.zookit.model.Zxid;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower serve observers ({@code observerMasterPort}), so that the leader needs to send each transaction only
 * to the voters. This class synchronizes an observer from the follower's history, passes on every commit, and relays
 * the observer's requests and the leader's responses. An observer that connects early waits until the follower has
 * synchronized with the leader.
 */
final class ObserverMaster implements BroadcastState {
    private final Core core;
    private final LearnerRole follower;
    private final Learners observers;
    private final Synchronization synchronization;

    private boolean serving;
    private long epoch;
    private long committedZxid;
    private QuorumMessage.@Nullable SessionFencing fencing;
    private QuorumMessage.@Nullable MemberStates states;
    private long pingMillis = Long.MAX_VALUE;

    ObserverMaster(Core core, LearnerRole follower) {
        this.core = core;
        this.follower = follower;
        this.observers = new Learners(core);
        this.synchronization = new Synchronization(core, observers, this);
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public boolean hasBegun() {
        return serving;
    }

    @Override
    public long committedZxid() {
        return committedZxid;
    }

    Synchronization synchronization() {
        return synchronization;
    }

    LearnerCounts counts() {
        return new LearnerCounts(
                observers.size(), 0, 0, observers.syncedObservers().size(), 0);
    }

    Map<Long, Long> syncedObservers() {
        return observers.syncedObservers();
    }

    /**
     * Starts serving.
     *
     * @param fencing the leader's announcement of session fencing, to forward to the observers; {@code null} unless the
     *     leader supports {@link QuorumMessage.RelayChannel}, which identifies the observer whose requests a follower
     *     relays
     */
    void begin(long epoch, long committedZxid, QuorumMessage.@Nullable SessionFencing fencing) {
        this.serving = true;
        this.epoch = epoch;
        this.committedZxid = committedZxid;
        this.fencing = fencing;
        this.pingMillis = core.nowMillis() + core.settings.tickTimeMillis() / 2;
        observers.copy().forEach(this::sendEpoch);
    }

    void end() {
        observers.dropAll("this server does not follow any more");
    }

    void linkUp(long link) {
        observers.add(link);
    }

    void linkDown(long link) {
        observers.remove(link, "the connection was closed");
    }

    // ---- from the observers

    void received(long link, QuorumMessage message) {
        Learner observer = observers.get(link);
        // The leader collects only the states of its own learners.
        if (observer == null
                || message instanceof QuorumMessage.Unknown
                || message instanceof QuorumMessage.MemberUpdate) {
            return;
        }
        if (observer.step() == Learner.Step.CONNECTED) {
            introduced(observer, message);
        } else if (message instanceof QuorumMessage.AckEpoch ack
                && observer.step() == Learner.Step.DISCOVERY
                && observer.leaderInfoSent()) {
            observer.accepted(ack.lastZxid(), ack.currentEpoch());
            synchronizeUnlessAhead(observer);
        } else if (message instanceof QuorumMessage.Ack ack && ack.zxid() == Zxid.of(epoch, 0) && observer.isLive()) {
            welcome(observer);
        } else if (observer.isSynced()) {
            serve(observer, message);
        } else {
            observers.drop(observer, "sent " + message.getClass().getSimpleName() + " before it was synchronized");
        }
        observer.deadlineMillis(
                core.nowMillis() + (observer.isSynced() ? core.settings.syncMillis() : core.settings.initMillis()));
    }

    private void introduced(Learner observer, QuorumMessage message) {
        if (message instanceof QuorumMessage.ObserverInfo hello
                && hello.info().protocolVersion() >= LearnerInfo.PROTOCOL_VERSION) {
            observers.introduce(observer, hello.info(), true, core.settings.supervises());
            sendEpoch(observer);
        } else {
            observers.drop(observer, "this server does not lead, and serves only observers");
        }
    }

    /**
     * Sends LEADERINFO with the epoch to a waiting observer, once this server is serving. An observer that has already
     * accepted a later epoch disconnects when it receives the message.
     */
    private void sendEpoch(Learner observer) {
        if (serving && observer.step() == Learner.Step.DISCOVERY) {
            int flags = receivesStates(observer) ? LearnerInfo.SUPERVISION : 0;
            observer.sendLeaderInfo(new QuorumMessage.LeaderInfo(epoch, LearnerInfo.PROTOCOL_VERSION | flags));
        }
    }

    private boolean receivesStates(Learner observer) {
        return observer.supportsSupervision() && follower.isSupervised();
    }

    private void sendStates(Learner observer) {
        if (states != null && observer.isSynced() && receivesStates(observer)) {
            observer.send(states);
        }
    }

    /**
     * Synchronizes an observer. If the observer is ahead of this server, it waits until this server has caught up,
     * because committed transactions must not be truncated.
     */
    private void synchronizeUnlessAhead(Learner observer) {
        long last = observer.lastZxid();
        if (last <= committedZxid || Zxid.epoch(last) < epoch || Zxid.counter(last) == 0) {
            synchronization.begin(observer);
        }
    }

    private void welcome(Learner observer) {
        if (observer.step() == Learner.Step.SENT) {
            observer.synced(core.nowMillis());
            sendStates(observer);
            observer.startServing(fencing);
            synchronization.resumeThrottled();
        }
    }

    private void serve(Learner observer, QuorumMessage message) {
        if (message instanceof QuorumMessage.Pong pong && observer.answered()) {
            pong.sessions().forEach(session -> follower.touched(session.sessionId(), session.timeoutMillis()));
        } else if (message instanceof QuorumMessage.Request
                || message instanceof QuorumMessage.Revalidate
                || (message instanceof QuorumMessage.RenewLeases && fencing != null)) {
            follower.sendRequest(observer.link(), message);
        } else {
            observers.drop(observer, "sent an unexpected " + message.getClass().getSimpleName());
        }
    }

    // ---- from the leader

    /** Passes the states of the members on to the observers, and keeps them for those that connect later. */
    void membersReported(QuorumMessage.MemberStates reported) {
        states = reported;
        observers.all().forEach(this::sendStates);
    }

    /** Passes a response on to the observer that requested it, unless that observer has disconnected. */
    void respond(long link, QuorumMessage response) {
        Learner observer = observers.get(link);
        if (observer != null) {
            observer.send(response);
        }
    }

    /**
     * Sends the observers the transactions that the leader has committed. The transactions are sent without waiting
     * until they are durable on this server, so that an observer receives each transaction ahead of any response that
     * depends on it.
     *
     * @param designatedLeader the next leader if the last transaction is a reconfiguration, otherwise
     *     {@link Membership#NO_SERVER}
     */
    void committed(long zxid, long designatedLeader) {
        if (!serving || zxid <= committedZxid) {
            return;
        }
        RecentLog recent = core.log.recent();
        for (int i = recent.indexAfter(committedZxid);
                observers.size() > 0 && i < recent.size() && recent.zxid(i) <= zxid;
                i++) {
            byte[] record = recent.record(i);
            QuorumMessage inform = recent.zxid(i) == zxid && designatedLeader != Membership.NO_SERVER
                    ? new QuorumMessage.InformAndActivate(zxid, designatedLeader, record)
                    : new QuorumMessage.Inform(recent.zxid(i), record);
            for (Learner observer : observers.all()) {
                if (observer.isLive()) {
                    observer.send(inform, record.length);
                }
            }
        }
        committedZxid = zxid;
        observers.dropSlow(lastZxid());
    }

    /** Starts the synchronization of the observers that were ahead of this server or throttled. */
    private void resumeWaiting() {
        for (Learner observer : observers.copy()) {
            if (observer.step() == Learner.Step.ACCEPTED) {
                synchronizeUnlessAhead(observer);
            }
        }
    }

    private long lastZxid() {
        return Math.max(committedZxid, Zxid.of(epoch, 0));
    }

    // ---- time

    void tick() {
        observers.dropSilent();
        if (core.nowMillis() >= pingMillis) {
            pingMillis = core.nowMillis() + core.settings.tickTimeMillis() / 2;
            observers.ping(lastZxid());
            resumeWaiting();
        }
    }

    long nextDeadlineMillis() {
        return Math.min(pingMillis, observers.nextDeadlineMillis());
    }
}
