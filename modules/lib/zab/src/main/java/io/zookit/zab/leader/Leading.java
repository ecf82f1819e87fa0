package io.zookit.zab.leader;

import io.zookit.model.Zxid;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.driver.TransferOutcome;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.election.Election;
import io.zookit.zab.role.ActiveRole;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.LinkReplacement;
import io.zookit.zab.tracker.MemberDirectory;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.Synchronization;
import io.zookit.zab.vote.ReceivedVote;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The leader role, from the end of the election onward.
 * <pre>
 * DISCOVERY        a quorum has sent FOLLOWERINFO   ► the epoch is chosen, saved and sent ({@link Discovery})
 * SYNCHRONIZATION  a quorum has accepted the epoch  ► the learners get our history ({@link Synchronization})
 * BROADCAST        our history is durable on a quorum that includes this server
 *                                                   ► transactions are proposed ({@link Broadcast})
 * </pre>
 */
public final class Leading extends ActiveRole {

    private final NodeClock clock;
    private final ZabEffects effects;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final Transitions transitions;
    private final Learners learners;
    private final LinkReplacement replacement;
    private final Discovery discovery;
    private final Broadcast broadcast;
    private final Synchronization synchronization;
    private final EarlyCommits earlyCommits;
    private final SyncRounds syncs;
    private final StalledVoters stalls;
    private final QuorumMonitor monitor;
    private final MemberPublisher publisher;
    private final LeaderTransfer transfer;

    /** The last zxid of this leader's initial history. */
    private final long initialLastZxid;

    /**
     * Announces this server's current epoch when it was elected. An elected leader has the newest history in a quorum,
     * so no transaction was committed in an epoch between that epoch and the new one.
     */
    private final QuorumMessage.SessionFencing fencing;

    private Phase phase = Phase.DISCOVERY;
    private long syncDeadlineMillis;
    private long nextPingMillis;

    /** Alternates with each ping. Pings are sent every half tick, and the quorum is checked every full tick. */
    private boolean isFullTick;

    public Leading(
            ZabSettings settings,
            NodeClock clock,
            ZabEffects effects,
            LocalStorage storage,
            MembershipTracker members,
            Election election,
            MemberDirectory directory,
            Transitions transitions) {
        this.clock = clock;
        this.effects = effects;
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.transitions = transitions;
        initialLastZxid = storage.log().lastZxid();
        fencing = new QuorumMessage.SessionFencing(storage.epochs().current(), effects.channelTypes());
        nextPingMillis = clock.nowMillis() + clock.tickMillis() / 2;
        learners = new Learners(settings, clock, effects, members);
        replacement = new LinkReplacement(clock, effects, learners);
        broadcast = new Broadcast(settings, clock, storage, members, transitions, learners, this::beforeCommit);
        synchronization =
                new Synchronization(settings, effects, storage.log(), members, election.peers(), learners, broadcast);
        earlyCommits =
                new EarlyCommits(clock, storage.log(), members, transitions, learners, broadcast, synchronization);
        syncs = new SyncRounds(effects, storage, members, learners, broadcast);
        stalls = new StalledVoters(clock, storage, members, election, learners, broadcast);
        monitor = new QuorumMonitor(clock, effects, members, election, directory, learners);
        publisher = new MemberPublisher(directory, learners, monitor);
        discovery = new Discovery(settings, clock, storage, members, election, transitions, learners, publisher);
        transfer = new LeaderTransfer(clock, storage, members, transitions, learners, broadcast);
    }

    @Override
    public PeerState state() {
        return PeerState.LEADING;
    }

    @Override
    public Phase phase() {
        return phase;
    }

    @Override
    public long leader() {
        return members.self();
    }

    public int pendingSyncs() {
        return syncs.size();
    }

    @Override
    public Optional<Learners> learners() {
        return Optional.of(learners);
    }

    @Override
    public Set<Long> downVoters() {
        return monitor.downVoters();
    }

    @Override
    public boolean isDeposedByPause() {
        return isServing() && monitor.isDeposedByPause();
    }

    private boolean isServing() {
        return phase == Phase.BROADCAST;
    }

    @Override
    public void enter() {
        discovery.chooseEpochIfQuorum();
    }

    @Override
    protected void leave() {
        transfer.end(TransferOutcome.NOT_LEADER);
        learners.dropAll("this server does not lead any more");
    }

    // ---- messages

    @Override
    public void received(long link, QuorumMessage message) {
        Learner learner = learners.get(link);
        if (learner == null) {
            return;
        }
        if (learner.step() == Learner.Step.CONNECTED) {
            firstMessage(learner, message);
            return;
        }
        learners.restartTimeout(learner);
        monitor.received(learner);
        if (message instanceof QuorumMessage.Ack ack) {
            handleAck(learner, ack.zxid());
        } else if (message instanceof QuorumMessage.AckEpoch ack) {
            handleAckEpoch(learner, ack);
        } else if (message instanceof QuorumMessage.MemberUpdate update && learner.supportsSupervision()) {
            publisher.reported(learner, update.state());
        } else if (message instanceof QuorumMessage.Unknown) {
            return;
        } else if (!learner.isSynced()) {
            learners.drop(learner, "sent " + message.getClass().getSimpleName() + " before it was synchronized");
        } else {
            handleServingMessage(learner, message);
        }
    }

    /** Passes the first message to the discovery, unless it must wait for an earlier link of the same server. */
    private void firstMessage(Learner learner, QuorumMessage message) {
        LearnerInfo info = LearnerInfo.in(message);
        int timeoutMillis = monitor.timeoutMillis() == 0 ? clock.tickMillis() : monitor.timeoutMillis();
        if (info == null
                || !replacement.defers(
                        learner,
                        info.serverId(),
                        broadcast.lastProposed(),
                        timeoutMillis,
                        () -> firstMessage(learner, message))) {
            discovery.firstMessage(learner, message, isServing());
        }
    }

    @Override
    public void receiving(long link) {
        Learner learner = learners.get(link);
        if (learner != null && learner.isSynced()) {
            learners.restartTimeout(learner);
            monitor.received(learner);
        }
    }

    private void handleServingMessage(Learner learner, QuorumMessage message) {
        switch (message) {
            case QuorumMessage.Request _, QuorumMessage.Revalidate _ -> effects.deliver(learner.source(), message);
            case QuorumMessage.Pong pong -> handlePong(learner, pong);
            case QuorumMessage.Heartbeat heartbeat
            when learner.supportsSupervision() -> learner.sendsHeartbeats(heartbeat.timeoutMillis() != 0);
            case QuorumMessage.RelayChannel relay
            when learner.supportsSupervision() && relay.channel() >= 0 -> learner.channel(relay.channel());
            case QuorumMessage.ChannelRequest request
            when learner.supportsSessionFencing() && fencing.accepts(request) ->
                effects.deliver(learner.link(), request);
            default ->
                learners.drop(
                        learner, "a learner does not send " + message.getClass().getSimpleName());
        }
    }

    // ---- synchronization

    private void handleAckEpoch(Learner learner, QuorumMessage.AckEpoch ack) {
        if (!discovery.acceptedEpoch(learner, ack)) {
            return;
        }
        if (phase == Phase.DISCOVERY) {
            discovery.count(learner, ack);
            synchronizeIfQuorum();
        } else {
            earlyCommits.synchronize(learner);
        }
    }

    private void synchronizeIfQuorum() {
        if (hasEnded() || !discovery.isComplete()) {
            return;
        }
        phase = Phase.SYNCHRONIZATION;
        syncDeadlineMillis = clock.nowMillis() + clock.initMillis();
        long proposed = members.newest().version();
        if (proposed > initialLastZxid
                && Zxid.counter(proposed) != 0
                && proposed != members.active().version()) {
            // The reconfiguration is not in the leader's history, so it was never committed.
            members.proposed(null);
        }
        if (members.isProvisional()) {
            members.proposeWithEpoch(members.newest().withVersion(Zxid.of(discovery.epoch(), 0)));
        }
        // A leader has a mark only if an operator has overruled it.
        storage.syncMark().remove();
        storage.epochs().enter(discovery.epoch());
        broadcast.choose(discovery.epoch());
        for (Learner learner : learners.copy()) {
            if (learner.step() == Learner.Step.ACCEPTED) {
                synchronization.begin(learner);
            }
        }
        serveIfQuorum();
    }

    @Override
    public Optional<Synchronization> synchronization() {
        return Optional.of(synchronization);
    }

    private void handleAck(Learner learner, long zxid) {
        // NEWLEADER is acknowledged with counter 0, which no proposal has.
        if (zxid == Zxid.of(discovery.epoch(), 0) && learner.isLive()) {
            handleNewLeaderAck(learner);
        } else {
            broadcast.acknowledged(learner, zxid);
            advanceWaiting();
        }
    }

    private void handleNewLeaderAck(Learner learner) {
        if (learner.step() != Learner.Step.SENT) {
            return;
        }
        learner.synced(clock.nowMillis());
        synchronization.resumeThrottled();
        members.statusChanged();
        if (isServing()) {
            publisher.publishIfDue();
            sendUpToDate(learner);
            broadcast.commitIfQuorum();
            advanceWaiting();
        } else {
            serveIfQuorum();
        }
    }

    private void sendUpToDate(Learner learner) {
        learners.restartTimeout(learner);
        learner.startServing(fencing);
    }

    private void serveIfQuorum() {
        boolean isDurable = storage.epochs().durableCurrent() >= discovery.epoch()
                && storage.syncMark().isDurable()
                && storage.log().durableZxid() >= initialLastZxid;
        if (phase != Phase.SYNCHRONIZATION || !isDurable || !members.quorum().holds(learners::hasHistory)) {
            return;
        }
        phase = Phase.BROADCAST;
        members.statusChanged();
        broadcast.begin();
        storage.commit(initialLastZxid);
        // A membership that is part of the initial history takes effect now.
        members.adopt(members.newest());
        publisher.publishIfDue();
        effects.deliver(ZabEffects.LOCAL, fencing);
        transitions.establish(discovery.epoch());
        transitions.serve(discovery.epoch());
        for (Learner learner : learners.all()) {
            if (learner.step() == Learner.Step.SYNCED) {
                sendUpToDate(learner);
            }
        }
        if (!members.isVoter(members.self())) {
            // The history ends with a reconfiguration after which this server is not a voter.
            transitions.startElection("this server is no longer a voter");
        }
    }

    // ---- broadcast and service

    @Override
    public boolean propose(long zxid, byte[] record) {
        return broadcast.propose(zxid, record);
    }

    @Override
    public void durableChanged() {
        if (phase == Phase.DISCOVERY) {
            discovery.durableChanged();
            synchronizeIfQuorum();
        }
        serveIfQuorum();
        broadcast.commitIfQuorum();
        if (!hasEnded()) {
            earlyCommits.acknowledge();
        }
        advanceWaiting();
    }

    @Override
    public void respond(long link, QuorumMessage response) {
        if (response instanceof QuorumMessage.Revalidated) {
            learners.send(link, response);
        } else if (isServing() && response instanceof QuorumMessage.Sync) {
            syncs.add(link);
        } else if (isServing()) {
            syncs.addResponse(link, response);
        }
    }

    private void beforeCommit(long zxid) {
        syncs.releaseBefore(zxid);
    }

    /** Continues the sync requests, the leader transfer and the learners that wait for commits, unless the role has just ended. */
    private void advanceWaiting() {
        if (!hasEnded()) {
            syncs.release();
            transfer.proceed();
        }
        if (!hasEnded()) {
            earlyCommits.proceed();
        }
    }

    private void handlePong(Learner learner, QuorumMessage.Pong pong) {
        if (!learner.answered()) {
            learners.drop(learner, "responded to a ping that was not sent");
            return;
        }
        if (!pong.sessions().isEmpty()) {
            effects.deliver(learner.link(), pong);
        }
        syncs.completeRoundIfQuorum();
        if (broadcast.flow().isWaiting()) {
            broadcast.commitIfQuorum();
        }
        advanceWaiting();
    }

    @Override
    public void membersChanged() {
        publisher.changed();
    }

    @Override
    public void attributesChanged() {
        publisher.changed();
    }

    @Override
    public void transferLeadership(long target, Consumer<TransferOutcome> callback) {
        if (isServing()) {
            transfer.begin(target, callback);
        } else {
            callback.accept(TransferOutcome.NOT_LEADER);
        }
    }

    // ---- time

    @Override
    public void tick() {
        if (stalls.leaderMustStepDown()) {
            transitions.startElection("this server's storage has made no progress");
            return;
        }
        if (!isServing() && clock.nowMillis() >= phaseEndMillis()) {
            transitions.startElection("no quorum has synchronized with this server within initLimit");
            return;
        }
        if (clock.nowMillis() >= broadcast.flow().nextDeadlineMillis()) {
            broadcast.commitIfQuorum();
            advanceWaiting();
            if (hasEnded()) {
                return;
            }
        }
        replacement.tick();
        if (!hasEnded()) {
            earlyCommits.proceed();
        }
        if (hasEnded()) {
            return;
        }
        if (!isServing()) {
            discovery.probeIfDue();
        }
        learners.dropSilent();
        if (isServing()) {
            publisher.publishIfDue();
        }
        if (monitor.tick()) {
            election.eligibility().isolated();
            transitions.startElection("this leader has received no heartbeats from a quorum");
            return;
        }
        if (isDeposedByPause()) {
            // Followers that rejoined this epoch would have to disconnect their clients.
            transitions.startElection("the followers have left during a pause of this leader");
            return;
        }
        if (clock.nowMillis() >= nextPingMillis) {
            nextPingMillis = clock.nowMillis() + clock.tickMillis() / 2;
            isFullTick = !isFullTick;
            stalls.dropFollowers();
            broadcast.flow().renewBacklog();
            learners.ping(broadcast.lastProposed());
            syncs.pingMissingFollowers();
            synchronization.resumeThrottled();
            election.searchForEarlierEnsemble();
            boolean hasQuorum = !isServing() || members.quorum().holds(learners::hasHistory);
            if (isFullTick && !hasQuorum) {
                election.eligibility().isolated();
                transitions.startElection("this leader has lost its quorum");
            }
        }
        transfer.proceed();
    }

    private long phaseEndMillis() {
        return phase == Phase.DISCOVERY ? discovery.deadlineMillis() : syncDeadlineMillis;
    }

    @Override
    public long nextDeadlineMillis() {
        if ((isServing() && publisher.isDue()) || isDeposedByPause()) {
            return clock.nowMillis();
        }
        long phaseEnd = isServing() ? Long.MAX_VALUE : Math.min(phaseEndMillis(), discovery.probeMillis());
        // Once the storage is stalled, the pings are frequent enough to decide whether to step down.
        long end = storage.stalls().isStalled()
                ? phaseEnd
                : Math.min(phaseEnd, storage.stalls().deadlineMillis());
        end = Math.min(end, Math.min(monitor.nextDeadlineMillis(), transfer.nextDeadlineMillis()));
        end = Math.min(end, broadcast.flow().nextDeadlineMillis());
        end = Math.min(end, Math.min(replacement.nextDeadlineMillis(), earlyCommits.nextDeadlineMillis()));
        return Math.min(Math.min(nextPingMillis, end), learners.nextDeadlineMillis());
    }

    // ---- votes

    /** Steps down if this leader has no data but the sender of the vote does. */
    @Override
    public void voteReceived(long serverId, ReceivedVote vote) {
        if (election.eligibility().mustStepDownFor(serverId, vote, isServing())) {
            if (isServing()) {
                election.eligibility().stopsServingFor(vote);
            }
            transitions.startElection("server " + serverId + " has data, and this leader has none");
            // Without this vote, the servers that have no data would elect each other again.
            transitions.redeliver(serverId, vote);
        } else if (election.eligibility().isExcludedBy(vote)) {
            transitions.startElection("server " + serverId + " has a newer membership, and this leader has no data");
        } else if (isServing()) {
            monitor.voteReceived(serverId, vote);
        } else {
            discovery.voteReceived(serverId, vote);
        }
    }
}
