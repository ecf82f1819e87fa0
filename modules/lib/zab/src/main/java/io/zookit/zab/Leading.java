package io.zookit.zab;

import io.zookit.model.Zxid;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The leader role, from the end of the election onward.
 * <pre>
 * DISCOVERY        a quorum has sent FOLLOWERINFO   ► the epoch is chosen, saved, and sent to the learners
 * SYNCHRONIZATION  a quorum has accepted the epoch  ► the learners get our history ({@link Synchronization})
 * BROADCAST        our history is durable on a quorum that includes this server
 *                                                   ► transactions are proposed ({@link Broadcast})
 * </pre>
 */
final class Leading extends ActiveRole {
    /** The highest epoch that fits in a zxid. */
    private static final long EPOCH_MAX = Integer.MAX_VALUE;

    private final Learners learners;
    private final Broadcast broadcast;
    private final Synchronization synchronization;
    private final SyncRounds syncs;
    private final StalledVoters stalls;
    private final QuorumMonitor monitor;
    private final MemberPublisher publisher;
    private final LeaderTransfer transfer;

    /** Voters that have sent FOLLOWERINFO. They remain here after they disconnect. */
    private final SortedSet<Long> introduced = new TreeSet<>();

    private final EpochAcceptance acceptance;

    /** Voters that have a newer history than this server, follow another leader, or have started a new election. */
    private final SortedSet<Long> lost = new TreeSet<>();

    /** The last zxid of this leader's initial history. */
    private final long initialEnd;

    /**
     * This server's current epoch when it was elected. An elected leader has the newest history in a quorum, so no
     * transaction was committed in an epoch between that epoch and the new one.
     */
    private final long previousEpoch;

    private Phase phase = Phase.DISCOVERY;
    private long epoch;
    private boolean epochChosen;
    private long phaseDeadlineMillis;
    private long pingMillis;

    /** When the voters are probed next, while too few of them have connected. */
    private long probeMillis = Long.MAX_VALUE;

    private boolean wholeTick;

    Leading(Core core) {
        super(core);
        initialEnd = core.log.lastZxid();
        previousEpoch = core.epochs.current();
        acceptance = new EpochAcceptance(core, initialEnd);
        learners = new Learners(core);
        broadcast = new Broadcast(core, learners, this::beforeCommit);
        synchronization = new Synchronization(core, learners, broadcast);
        syncs = new SyncRounds(core, learners, broadcast);
        stalls = new StalledVoters(core, learners, broadcast);
        monitor = new QuorumMonitor(core, learners);
        publisher = new MemberPublisher(core, learners, monitor);
        transfer = new LeaderTransfer(core, learners, broadcast);
    }

    @Override
    PeerState state() {
        return PeerState.LEADING;
    }

    @Override
    Phase phase() {
        return phase;
    }

    @Override
    long leader() {
        return core.serverId();
    }

    @Override
    LearnerCounts learnerCounts() {
        int voters = 0;
        int others = 0;
        int observers = 0;
        for (Learner learner : learners.all()) {
            boolean synced = learner.isSynced();
            if (synced && learner.isObserver()) {
                observers++;
            } else if (synced && core.isVoter(learner.serverId())) {
                voters++;
            } else if (synced) {
                others++;
            }
        }
        return new LearnerCounts(learners.size(), voters, others, observers, syncs.size());
    }

    @Override
    Map<Long, Long> syncedObservers() {
        return learners.syncedObservers();
    }

    private boolean serves() {
        return phase == Phase.BROADCAST;
    }

    @Override
    void enter() {
        epoch = core.epochs.accepted() + 1;
        phaseDeadlineMillis = core.nowMillis() + core.settings.initMillis();
        pingMillis = core.nowMillis() + core.settings.tickTimeMillis() / 2;
        if (core.settings.supervises()) {
            probeMillis = core.nowMillis() + core.settings.notificationMillisMin();
        }
        core.admitEarlyLearners(this);
        chooseEpochIfEnough();
    }

    @Override
    void leave() {
        transfer.end(TransferOutcome.NOT_LEADER);
        learners.dropAll("this server does not lead any more");
    }

    // ---- learner connections and messages

    @Override
    boolean learnerLinkUp(long link) {
        learners.add(link);
        return true;
    }

    @Override
    void linkDown(long link) {
        learners.remove(link, "the connection was closed");
    }

    @Override
    void received(long link, QuorumMessage message) {
        Learner learner = learners.get(link);
        if (learner == null) {
            return;
        }
        if (learner.step() == Learner.Step.CONNECTED) {
            firstMessage(learner, message);
            return;
        }
        learner.deadlineMillis(core.nowMillis() + silenceAllowed(learner));
        monitor.received(learner);
        if (message instanceof QuorumMessage.Ack ack) {
            acknowledged(learner, ack.zxid());
        } else if (message instanceof QuorumMessage.AckEpoch ack) {
            acceptedEpoch(learner, ack);
        } else if (message instanceof QuorumMessage.MemberUpdate update && learner.supportsSupervision()) {
            core.directory.update(learner.serverId(), update.state());
            publisher.changed();
        } else if (message instanceof QuorumMessage.Unknown) {
            return;
        } else if (!learner.isSynced()) {
            learners.drop(learner, "sent " + message.getClass().getSimpleName() + " before it was synchronized");
        } else {
            service(learner, message);
        }
    }

    private void service(Learner learner, QuorumMessage message) {
        if (message instanceof QuorumMessage.Request request) {
            core.effects.request(learner.source(), request);
        } else if (message instanceof QuorumMessage.Pong pong) {
            pong(learner, pong);
        } else if (message instanceof QuorumMessage.Heartbeat heartbeat && learner.supportsSupervision()) {
            learner.sendsHeartbeats(heartbeat.timeoutMillis() != 0);
        } else if (message instanceof QuorumMessage.RelayChannel relay
                && learner.supportsSupervision()
                && relay.channel() >= 0) {
            learner.channel(relay.channel());
        } else if (message instanceof QuorumMessage.Revalidate question) {
            core.effects.revalidate(learner.source(), question.sessionId(), question.timeoutMillis());
        } else if (message instanceof QuorumMessage.RenewLeases renew && learner.supportsSessionFencing()) {
            core.effects.leasesRequested(learner.link(), renew.sessions());
        } else {
            learners.drop(
                    learner, "a learner does not send " + message.getClass().getSimpleName());
        }
    }

    private long silenceAllowed(Learner learner) {
        return learner.isSynced() ? core.settings.syncMillis() : core.settings.initMillis();
    }

    // ---- discovery

    private void firstMessage(Learner learner, QuorumMessage message) {
        if (message instanceof QuorumMessage.FollowerInfo info) {
            introduced(learner, info.acceptedEpoch(), info.info(), false);
        } else if (message instanceof QuorumMessage.ObserverInfo info) {
            introduced(learner, info.acceptedEpoch(), info.info(), true);
        } else {
            learners.drop(learner, "did not start with FOLLOWERINFO or OBSERVERINFO");
        }
    }

    private void introduced(Learner learner, long acceptedEpoch, LearnerInfo info, boolean observer) {
        if (info.serverId() == core.serverId()) {
            learners.drop(learner, "claims the id of this server, " + info.serverId());
        } else if (info.protocolVersion() < LearnerInfo.PROTOCOL_VERSION) {
            learners.drop(learner, "uses a protocol older than ZooKeeper 3.4");
        } else if (acceptedEpoch < 0 || acceptedEpoch >= EPOCH_MAX) {
            learners.drop(learner, "has accepted the epoch " + acceptedEpoch + ", which is out of range");
        } else if (core.election.hasForeignHistory(info.serverId())) {
            learners.drop(learner, "has data from another history of transactions");
        } else if (info.configVersion() > core.membership().version() && core.settings.reconfigEnabled()) {
            learners.drop(learner, "has a newer configuration than this leader: " + Zxid.text(info.configVersion()));
        } else if (observer && serves() && !core.committedQuorum().holds(learners::hasHistory)) {
            // A replaced leader may not know it yet. Rejoining its epoch can cost an observer its local sessions.
            learners.drop(learner, "is an observer, and this leader has no quorum at present");
        } else {
            admit(learner, acceptedEpoch, info, observer);
        }
    }

    private void admit(Learner learner, long acceptedEpoch, LearnerInfo info, boolean observer) {
        learners.introduce(learner, info, observer, core.settings.supervises());
        long serverId = learner.serverId();
        if (!learner.supportsSupervision()) {
            core.directory.forget(serverId);
            publisher.changed();
        }
        core.election.observes(serverId, observer);
        boolean voter = !observer && core.isVoter(serverId);
        if (!epochChosen) {
            epoch = Math.max(epoch, acceptedEpoch + 1);
            if (voter) {
                introduced.add(serverId);
                lost.remove(serverId);
            }
            chooseEpochIfEnough();
        } else if (voter && acceptedEpoch > epoch) {
            // This voter can never join the chosen epoch, so elect a leader for a later one.
            core.startElection("server " + serverId + " has accepted the later epoch " + acceptedEpoch);
        } else {
            sendLeaderInfo(learner);
        }
    }

    private void chooseEpochIfEnough() {
        if (!epochChosen && core.quorum().holds(id -> id == core.serverId() || introduced.contains(id))) {
            epochChosen = true;
            probeMillis = Long.MAX_VALUE;
            core.epochs.accept(epoch);
            phaseDeadlineMillis = core.nowMillis() + core.settings.initMillis();
        }
    }

    private boolean epochIsPromised() {
        return epochChosen && core.epochs.durableAccepted() >= epoch;
    }

    private void sendLeaderInfo(Learner learner) {
        if (epochIsPromised() && learner.step() == Learner.Step.DISCOVERY && !learner.leaderInfoSent()) {
            int flags = learner.supportsSupervision() ? LearnerInfo.SUPERVISION : 0;
            learner.sendLeaderInfo(new QuorumMessage.LeaderInfo(epoch, LearnerInfo.PROTOCOL_VERSION | flags));
        }
    }

    private void acceptedEpoch(Learner learner, QuorumMessage.AckEpoch ack) {
        if (learner.step() != Learner.Step.DISCOVERY || !learner.leaderInfoSent()) {
            learners.drop(learner, "sent ACKEPOCH before LEADERINFO");
        } else if (HistoryOrigin.predates(ack.lastZxid(), core.log.origin(), epoch)) {
            learners.drop(
                    learner,
                    "server " + learner.serverId() + " has the data of the ensemble that force-quorum replaced."
                            + " Stop it, and start it with an empty data directory");
        } else if (phase != Phase.DISCOVERY) {
            learner.accepted(ack.lastZxid(), ack.currentEpoch());
            synchronization.begin(learner);
        } else {
            learner.accepted(ack.lastZxid(), ack.currentEpoch());
            if (!acceptance.add(learner, ack)) {
                dropNewer(learner);
            }
            for (Learner other : learners.copy()) {
                if (core.role() == this && other.step() == Learner.Step.ACCEPTED && acceptance.isOvertakenBy(other)) {
                    dropNewer(other);
                }
            }
            if (core.role() == this) {
                synchronizeIfEnough();
            }
        }
    }

    private void dropNewer(Learner learner) {
        learners.drop(
                learner,
                "has a newer history than this leader: epoch " + learner.currentEpoch() + ", "
                        + Zxid.text(learner.lastZxid()));
        lost.add(learner.serverId());
        giveUpUnlessEnough(id -> !lost.contains(id) && !core.election.onlyObserves(id));
    }

    // ---- synchronization

    private void synchronizeIfEnough() {
        if (phase != Phase.DISCOVERY || !epochIsPromised() || !acceptance.isEnough()) {
            return;
        }
        phase = Phase.SYNCHRONIZATION;
        phaseDeadlineMillis = core.nowMillis() + core.settings.initMillis();
        long proposed = core.newestMembership().version();
        if (proposed > initialEnd
                && Zxid.counter(proposed) != 0
                && proposed != core.membership().version()) {
            // The reconfiguration is not in the leader's history, so it was never committed.
            core.forgetProposed();
        }
        if (core.settings.reconfigEnabled() && core.newestMembership().version() == 0) {
            core.proposedMembership(core.membership().withVersion(Zxid.of(epoch, 0)));
        }
        core.syncMark.complete();
        core.epochs.enter(epoch);
        broadcast.choose(epoch);
        for (Learner learner : learners.copy()) {
            if (learner.step() == Learner.Step.ACCEPTED) {
                synchronization.begin(learner);
            }
        }
        serveIfEnough();
    }

    @Override
    void snapshotSent(long link, long zxid) {
        synchronization.snapshotSent(link, zxid);
    }

    @Override
    void logSent(long link) {
        synchronization.logSent(link);
    }

    @Override
    void logIsLong(long link, long zxid) {
        synchronization.logIsLong(link, zxid);
    }

    private void acknowledged(Learner learner, long zxid) {
        if (zxid == Zxid.of(epoch, 0) && learner.isLive()) {
            hasHistory(learner);
        } else {
            broadcast.acknowledged(learner, zxid);
            releaseSyncs();
        }
    }

    private void hasHistory(Learner learner) {
        if (learner.step() != Learner.Step.SENT) {
            return;
        }
        learner.synced(core.nowMillis());
        synchronization.resumeThrottled();
        core.statusChanged();
        if (serves()) {
            publisher.publishIfDue();
            welcome(learner);
            broadcast.commitIfEnough();
            releaseSyncs();
        } else {
            serveIfEnough();
        }
    }

    private void welcome(Learner learner) {
        learner.deadlineMillis(core.nowMillis() + core.settings.syncMillis());
        learner.startServing(new QuorumMessage.SessionFencing(previousEpoch));
    }

    private void serveIfEnough() {
        boolean ownHistory = core.epochs.durableCurrent() >= epoch
                && core.syncMark.isDurable()
                && core.log.durableZxid() >= initialEnd;
        if (phase != Phase.SYNCHRONIZATION || !ownHistory || !core.quorum().holds(learners::hasHistory)) {
            return;
        }
        phase = Phase.BROADCAST;
        core.statusChanged();
        broadcast.begin();
        core.commit(initialEnd);
        // A membership that is part of the initial history takes effect now.
        core.adopt(core.newestMembership());
        publisher.publishIfDue();
        core.effects.sessionFencingEnabled(previousEpoch);
        core.serve(epoch);
        for (Learner learner : learners.all()) {
            if (learner.step() == Learner.Step.SYNCED) {
                welcome(learner);
            }
        }
        if (!core.isVoter(core.serverId())) {
            // The history ends with a reconfiguration after which this server is not a voter.
            core.startElection("this server is no longer a voter");
        }
    }

    // ---- broadcast and service

    @Override
    boolean propose(long zxid, byte[] record) {
        return broadcast.propose(zxid, record);
    }

    @Override
    SortedSet<Long> synced() {
        SortedSet<Long> synced = new TreeSet<>();
        if (serves()) {
            synced.add(core.serverId());
            learners.addSynced(synced);
        }
        return synced;
    }

    @Override
    void durableChanged() {
        if (phase == Phase.DISCOVERY && epochIsPromised()) {
            // The learners have to save the epoch too, and their disks may be as slow as this one.
            phaseDeadlineMillis = core.nowMillis() + core.settings.initMillis();
        }
        for (Learner learner : learners.copy()) {
            sendLeaderInfo(learner);
        }
        synchronizeIfEnough();
        serveIfEnough();
        broadcast.commitIfEnough();
        releaseSyncs();
    }

    @Override
    void sync() {
        syncFor(SyncRounds.LOCAL);
    }

    @Override
    void syncFor(long link) {
        if (serves()) {
            syncs.add(link);
        }
    }

    @Override
    void confirmLeases(long link, List<Long> refused) {
        if (serves()) {
            syncs.addRenewal(link, refused);
        }
    }

    private void beforeCommit(long zxid) {
        syncs.releaseBefore(zxid);
    }

    /** Completes the sync requests and the leader transfer that are ready. If a commit has just ended this server's leadership, drops the pending sync requests instead. */
    private void releaseSyncs() {
        if (core.role() == this) {
            syncs.release();
            transfer.proceed();
        }
    }

    private void pong(Learner learner, QuorumMessage.Pong pong) {
        if (!learner.answered()) {
            learners.drop(learner, "responded to a ping that was not sent");
            return;
        }
        if (!pong.sessions().isEmpty()) {
            core.effects.touched(learner.link(), pong.sessions());
        }
        syncs.endIfEnough();
        syncs.release();
        transfer.proceed();
    }

    @Override
    void revalidated(long link, long sessionId, boolean valid) {
        Learner learner = learners.get(link);
        if (learner != null) {
            learner.send(new QuorumMessage.Revalidated(sessionId, valid));
        }
    }

    @Override
    void membersChanged() {
        publisher.changed();
    }

    @Override
    void attributesChanged() {
        publisher.changed();
    }

    @Override
    void transferLeadership(long target, Consumer<TransferOutcome> callback) {
        if (serves()) {
            transfer.begin(target, callback);
        } else {
            callback.accept(TransferOutcome.NOT_LEADER);
        }
    }

    // ---- time

    @Override
    void tick() {
        if (stalls.leaderMustStepDown()) {
            core.startElection("this server's storage has made no progress");
            return;
        }
        if (!serves() && core.nowMillis() >= phaseDeadlineMillis) {
            core.startElection("no quorum has synchronized with this server within initLimit");
            return;
        }
        if (core.nowMillis() >= probeMillis) {
            // A voter that has returned to the former leader sends no further vote by itself.
            probeMillis = core.nowMillis() + core.settings.notificationMillisMin();
            core.election.probe(core.voters());
        }
        learners.dropSilent();
        if (serves()) {
            publisher.publishIfDue();
        }
        if (monitor.tick()) {
            core.startElectionAfterSilence("this leader has received no heartbeats from a quorum");
            return;
        }
        if (core.nowMillis() >= pingMillis) {
            pingMillis = core.nowMillis() + core.settings.tickTimeMillis() / 2;
            wholeTick = !wholeTick;
            stalls.dropFollowers();
            learners.ping(broadcast.lastProposed());
            syncs.join();
            synchronization.resumeThrottled();
            boolean quorate = !serves() || core.quorum().holds(learners::hasHistory);
            if (wholeTick && !quorate) {
                core.startElectionAfterSilence("this leader has lost its quorum");
            }
        }
        transfer.proceed();
    }

    @Override
    long nextDeadlineMillis() {
        if (serves() && publisher.isDue()) {
            return core.nowMillis();
        }
        long phaseEnd = serves() ? Long.MAX_VALUE : Math.min(phaseDeadlineMillis, probeMillis);
        // Once the storage is stalled, the pings are frequent enough to decide whether to step down.
        long end = core.storageIsStalled() ? phaseEnd : Math.min(phaseEnd, core.storage.deadlineMillis());
        end = Math.min(end, Math.min(monitor.nextDeadlineMillis(), transfer.nextDeadlineMillis()));
        return Math.min(Math.min(pingMillis, end), learners.nextDeadlineMillis());
    }

    // ---- votes

    /**
     * Steps down if this leader has no data but the sender of the vote does. Also steps down, without waiting for the
     * timeout, as soon as too few voters support this server for it to reach a quorum.
     */
    @Override
    void voteReceived(long serverId, ElectionNotification vote) {
        if (core.mustStepDownFor(serverId, vote)) {
            core.startElection("server " + serverId + " has data, and this leader has none");
            // Pass the vote to the new election. The sender will not resend the vote, and without it the servers that
            // have no data would elect each other again.
            core.role().voteReceived(serverId, vote);
            return;
        }
        if (serves()) {
            monitor.voteReceived(serverId, vote);
            return;
        }
        boolean senderLooking = vote.state() == PeerState.LOOKING;
        long round = core.election.round();
        boolean withUs = vote.leader() == core.serverId() && (!senderLooking || vote.round() <= round);
        if (withUs || (senderLooking && vote.round() < round)) {
            lost.remove(serverId);
        } else {
            lost.add(serverId);
        }
        giveUpUnlessEnough(id -> !lost.contains(id));
    }

    /** Starts a new election unless the connected voters and those that may still connect form a quorum. */
    private void giveUpUnlessEnough(LongPredicate mayCome) {
        if (!core.quorum().holds(id -> id == core.serverId() || learners.ofVoter(id) != null || mayCome.test(id))) {
            core.startElection("too few voters support this server as the leader");
        }
    }
}
