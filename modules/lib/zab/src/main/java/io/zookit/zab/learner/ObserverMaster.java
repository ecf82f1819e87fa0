package io.zookit.zab.learner;

import io.zookit.model.Zxid;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.LocalLog;
import io.zookit.zab.storage.RecentLog;
import io.zookit.zab.tracker.BroadcastState;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.LinkReplacement;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.tracker.Synchronization;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower serve observers ({@code observerMasterPort}), so that the leader needs to send each transaction only
 * to the voters. This class synchronizes an observer from the follower's history, passes on every commit, and relays
 * the observer's requests and the leader's responses. An observer that connects early waits until the follower has
 * synchronized with the leader.
 *
 * <p>Commits never wait for such an observer. One that lags by more than the memory for replication is disconnected.
 */
final class ObserverMaster implements BroadcastState {
    private final NodeClock clock;
    private final LocalLog log;
    private final LeaderLink leader;
    private final RelayedRequests requests = new RelayedRequests();
    private final Learners observers;
    private final LinkReplacement replacement;
    private final Synchronization synchronization;

    private boolean serving;
    private long epoch;
    private long committedZxid;
    private QuorumMessage.@Nullable SessionFencing fencing;
    private QuorumMessage.@Nullable MemberStates states;
    private long nextPingMillis = Long.MAX_VALUE;

    ObserverMaster(
            ZabSettings settings,
            NodeClock clock,
            ZabEffects effects,
            LocalLog log,
            MembershipTracker members,
            PeerHistories peers,
            LeaderLink leader) {
        this.clock = clock;
        this.log = log;
        this.leader = leader;
        this.observers = new Learners(settings, clock, effects, members);
        this.replacement = new LinkReplacement(clock, effects, observers);
        this.synchronization = new Synchronization(settings, effects, log, members, peers, observers, this);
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

    Learners observers() {
        return observers;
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
        this.nextPingMillis = clock.nowMillis() + clock.tickMillis() / 2;
        observers.copy().forEach(this::sendEpoch);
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
            handleObserverInfo(observer, message);
        } else if (message instanceof QuorumMessage.AckEpoch ack
                && observer.step() == Learner.Step.DISCOVERY
                && observer.leaderInfoSent()) {
            observer.accepted(ack.lastZxid(), ack.currentEpoch());
            synchronizeUnlessAhead(observer);
        } else if (message instanceof QuorumMessage.Ack ack && ack.zxid() == Zxid.of(epoch, 0) && observer.isLive()) {
            handleNewLeaderAck(observer);
        } else if (observer.isSynced()) {
            handleServingMessage(observer, message);
        } else {
            observers.drop(observer, "sent " + message.getClass().getSimpleName() + " before it was synchronized");
        }
        observers.restartTimeout(observer);
    }

    void receiving(long link) {
        Learner observer = observers.get(link);
        if (observer != null && observer.isSynced()) {
            observers.restartTimeout(observer);
        }
    }

    private void handleObserverInfo(Learner observer, QuorumMessage message) {
        if (message instanceof QuorumMessage.ObserverInfo hello
                && hello.info().protocolVersion() >= LearnerInfo.PROTOCOL_VERSION) {
            if (!replacement.defers(
                    observer,
                    hello.info().serverId(),
                    lastZxid(),
                    clock.tickMillis(),
                    () -> handleObserverInfo(observer, message))) {
                observers.introduce(observer, hello.acceptedEpoch(), hello.info(), true);
                sendEpoch(observer);
            }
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
            observer.sendLeaderInfo(epoch, receivesStates(observer));
        }
    }

    private boolean receivesStates(Learner observer) {
        return observer.supportsSupervision() && leader.isSupervised();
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
        boolean isAhead = last > committedZxid && Zxid.epoch(last) >= epoch && Zxid.counter(last) != 0;
        if (!isAhead) {
            synchronization.begin(observer);
        }
    }

    private void handleNewLeaderAck(Learner observer) {
        if (observer.step() == Learner.Step.SENT) {
            observer.synced(clock.nowMillis());
            sendStates(observer);
            observer.startServing(fencing);
            synchronization.resumeThrottled();
        }
    }

    private void handleServingMessage(Learner observer, QuorumMessage message) {
        if (message instanceof QuorumMessage.Pong pong && observer.answered()) {
            pong.sessions().forEach(session -> leader.touched(session.sessionId(), session.timeoutMillis()));
        } else if (message instanceof QuorumMessage.Request
                || message instanceof QuorumMessage.Revalidate
                || (message instanceof QuorumMessage.ChannelRequest request
                        && fencing != null
                        && fencing.accepts(request))) {
            relayRequest(observer.link(), message);
        } else {
            observers.drop(observer, "sent an unexpected " + message.getClass().getSimpleName());
        }
    }

    /** Sends the leader a request from an observer's link or from {@link ZabEffects#LOCAL}. */
    void relayRequest(long from, QuorumMessage request) {
        requests.sent(from, request);
        leader.sendRequest(from, request);
    }

    // ---- from the leader

    /** Passes the states of the members on to the observers, and keeps them for those that connect later. */
    void membersReported(QuorumMessage.MemberStates reported) {
        states = reported;
        observers.all().forEach(this::sendStates);
    }

    /** Passes a message on if it is the response to an observer's request, and returns whether it was. */
    boolean relayResponse(QuorumMessage message) {
        long recipient = requests.recipientOf(message);
        if (recipient != ZabEffects.LOCAL) {
            observers.send(recipient, message);
        }
        return recipient != ZabEffects.LOCAL;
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
        RecentLog recent = log.recent();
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
        observers.requestConfirmations(lastZxid());
        for (Learner observer : observers.copy()) {
            if (observers.lags(observer, zxid)) {
                observers.dropAsTooSlow(observer);
            }
        }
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
        replacement.tick();
        observers.dropSilent();
        if (clock.nowMillis() >= nextPingMillis) {
            nextPingMillis = clock.nowMillis() + clock.tickMillis() / 2;
            observers.ping(lastZxid());
            resumeWaiting();
        }
    }

    long nextDeadlineMillis() {
        return Math.min(Math.min(nextPingMillis, replacement.nextDeadlineMillis()), observers.nextDeadlineMillis());
    }
}
