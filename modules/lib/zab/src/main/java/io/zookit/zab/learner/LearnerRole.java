package io.zookit.zab.learner;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.election.Election;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.role.ActiveRole;
import io.zookit.zab.role.RetryPolicy;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.AdmissionRule;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MemberDirectory;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.Synchronization;
import io.zookit.zab.vote.ReceivedVote;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The role of a follower or an observer. After the {@link Handshake}, it logs the leader's transactions, applies its
 * commits, and forwards requests. Only a follower acknowledges proposals. A server that is not in the membership also
 * follows, but its acknowledgements do not count toward a quorum.
 */
public final class LearnerRole extends ActiveRole {
    /**
     * The maximum number of messages buffered while the log is being truncated. The driver limits their total size
     * ({@code ZabNode.keepsReceived}).
     */
    private static final int BUFFERED_MESSAGES_MAX = 1 << 20;

    private final ZabEffects effects;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final MemberDirectory directory;
    private final RetryPolicy retries;
    private final Transitions transitions;
    private final boolean observer;
    private final LeaderLink link;
    private final ShadowGuard shadow;
    private final LeaderMonitor monitor;
    private final PendingMembership pending;
    private final ReceivedHistory history;
    private final Handshake handshake;
    private final MembershipProof proof;
    private final AdmissionRule admission;
    private final Acknowledgements acks;

    /**
     * Present on a follower with {@code observerMasterPort}. Its links have positive ids, unlike those to a leader.
     */
    private final @Nullable ObserverMaster master;

    /** Messages that arrived while the log was being truncated or replaced. */
    private final ArrayDeque<QuorumMessage> buffered = new ArrayDeque<>();

    /**
     * Whether the leader has committed a transaction of its own epoch, which proves that it has a quorum. From then on,
     * its commits take effect without waiting for UPTODATE.
     */
    private boolean leaderHasQuorum;

    /** The end of the leader's durable log, which it reports only if it forms a quorum with this server. */
    private long leaderDurableZxid;

    /** Whether UPTODATE has arrived, and the role has not been reported to the replica yet. */
    private boolean waitingToServe;

    /** The leader's {@link QuorumMessage.SessionFencing} message; {@code null} if the leader lacks that extension. */
    private QuorumMessage.@Nullable SessionFencing fencing;

    public LearnerRole(
            ZabSettings settings,
            NodeClock clock,
            ZabEffects effects,
            LocalStorage storage,
            MembershipTracker members,
            Election election,
            MemberDirectory directory,
            RetryPolicy retries,
            Transitions transitions,
            LeaderLink link,
            AdmissionRule admission) {
        this.effects = effects;
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.directory = directory;
        this.retries = retries;
        this.transitions = transitions;
        this.link = link;
        shadow = new ShadowGuard(members.selfIsShadow(), clock, retries, link);
        observer = members.selfObserves();
        monitor = new LeaderMonitor(clock, members, election, link);
        pending = new PendingMembership(storage.log(), members);
        history = new ReceivedHistory(effects, storage, link, pending);
        handshake = new Handshake(storage, members, election, directory, transitions, link, monitor, pending, history);
        this.admission = admission;
        proof = new MembershipProof(admission, members, election.eligibility(), link);
        acks = new Acknowledgements(storage.log(), link);
        master = !observer && settings.observerMasters()
                ? new ObserverMaster(settings, clock, effects, storage.log(), members, election.peers(), link)
                : null;
    }

    @Override
    public PeerState state() {
        return observer ? PeerState.OBSERVING : PeerState.FOLLOWING;
    }

    @Override
    public Phase phase() {
        return handshake.phase();
    }

    @Override
    public long leader() {
        return link.leader();
    }

    @Override
    public long upstream() {
        return link.upstream();
    }

    @Override
    public Optional<Learners> learners() {
        return Optional.ofNullable(master).map(ObserverMaster::observers);
    }

    @Override
    public Optional<Synchronization> synchronization() {
        return Optional.ofNullable(master).map(ObserverMaster::synchronization);
    }

    @Override
    public boolean suspectsLeader() {
        return monitor.suspectsLeader();
    }

    @Override
    public Set<Long> downVoters() {
        return link.isSupervised() ? directory.disconnectedVoters() : Set.of();
    }

    @Override
    public boolean joinsEpochAfter(long epoch) {
        return handshake.epoch() > epoch;
    }

    @Override
    public boolean hasDeposedLeader() {
        return monitor.hasLeaderFailed();
    }

    // ---- time, votes and links

    @Override
    public void enter() {
        pending.dropUnlogged();
        link.dialAfter(observer ? retries.observerConnectDelayMillis() : 0);
    }

    @Override
    protected void leave() {
        if (master != null) {
            master.observers().dropAll("this server does not follow any more");
        }
        link.close();
        shadow.roleEnded(handshake.epoch());
        Membership decided = pending.decidedAnyway();
        if (decided != null) {
            members.adopt(decided);
        }
        // An observer that a reconfiguration has promoted may be needed for the quorum.
        if (observer && !members.isVoter(members.self())) {
            retries.delayObserverElection();
        }
    }

    @Override
    public void tick() {
        if (shadow.timesOut()) {
            return;
        }
        if (master != null) {
            master.tick();
        }
        if (link.isToBeDialed()) {
            link.dial();
        } else if (link.isOverdue()) {
            link.abandon("the leader did not respond in time");
        } else {
            monitor.tick();
            monitor.leaveIfLeaderHasFailed();
        }
    }

    @Override
    public long nextDeadlineMillis() {
        long next = Math.min(link.nextDeadlineMillis(), monitor.nextDeadlineMillis());
        next = Math.min(next, shadow.nextDeadlineMillis());
        return master == null ? next : Math.min(next, master.nextDeadlineMillis());
    }

    @Override
    public void voteReceived(long serverId, ReceivedVote vote) {
        boolean laterRound = vote.state() == PeerState.LOOKING && vote.round() > election.round();
        if (!observer && !handshake.isComplete() && serverId == leader() && laterRound) {
            transitions.startElection("the elected leader, server " + serverId + ", has started a new election");
            return;
        }
        if (!observer && handshake.isComplete() && election.eligibility().provesDataLoss(serverId, vote)) {
            link.abandon("server " + serverId + " has data, and the leader has none");
        } else {
            monitor.voteReceived(serverId, vote, handshake.epoch());
            monitor.leaveIfLeaderHasFailed();
        }
        if (hasEnded()) {
            transitions.redeliver(serverId, vote);
        }
    }

    @Override
    public void leaderLinkUp(long id) {
        if (link.is(id) && !link.isUp()) {
            link.up();
            handshake.connected(observer, acceptsLeaderAcks(), admission.isSupported());
        }
    }

    @Override
    public void leaderLinkDown(long id) {
        if (link.is(id)) {
            link.down();
        }
    }

    // ---- messages

    @Override
    public void received(long from, QuorumMessage message) {
        // A positive id is the link of an observer.
        if (master != null && from > 0) {
            master.received(from, message);
        } else if (link.is(from) && link.isUp() && shadow.admits(message)) {
            handshake.recordLeaderActivity();
            if (master != null && master.relayResponse(message)) {
                return;
            }
            if (message instanceof QuorumMessage.Challenge challenge) {
                proof.challenged(challenge);
            } else if (!storage.log().isBusy()) {
                handle(message);
            } else if (buffered.size() < BUFFERED_MESSAGES_MAX) {
                buffered.add(message);
            } else {
                link.abandon("too many messages arrived while the log was being truncated");
            }
        }
    }

    @Override
    public void receiving(long from) {
        if (master != null && from > 0) {
            master.receiving(from);
        } else if (link.is(from) && link.isUp()) {
            handshake.recordLeaderActivity();
        }
    }

    private void handle(QuorumMessage message) {
        switch (message) {
            case QuorumMessage.Proposal proposal -> append(proposal.zxid(), proposal.txn());
            case QuorumMessage.Commit commit -> commitReceived(commit.zxid(), Membership.NO_SERVER);
            case QuorumMessage.Ack ack
            when acceptsLeaderAcks() && handshake.isComplete() -> leaderAcknowledged(ack.zxid());
            case QuorumMessage.Inform inform -> {
                if (append(inform.zxid(), inform.txn())) {
                    commitReceived(inform.zxid(), Membership.NO_SERVER);
                }
            }
            case QuorumMessage.Ping ping -> {
                if (handshake.isComplete()) {
                    link.respondToPing(ping.zxid());
                }
            }
            case QuorumMessage.Sync _, QuorumMessage.Revalidated _, QuorumMessage.ChannelResponse _ ->
                effects.deliver(ZabEffects.LOCAL, message);
            case QuorumMessage.Heartbeat heartbeat
            when link.isSupervised() && handshake.isComplete() -> monitor.heartbeat(heartbeat.timeoutMillis());
            case QuorumMessage.MemberStates states
            when link.isSupervised() -> {
                directory.replace(states.members());
                directory.report();
                if (master != null) {
                    master.membersReported(states);
                }
            }
            case QuorumMessage.LeaderTransfer transfer
            when link.isSupervised() ->
                link.abandonFor(transfer.successor(), Transitions.TRANSFER_REASON + transfer.successor());
            case QuorumMessage.CommitAndActivate activate -> activate(activate.zxid(), activate.designatedLeader());
            case QuorumMessage.InformAndActivate activate -> {
                if (append(activate.zxid(), activate.txn())) {
                    activate(activate.zxid(), activate.designatedLeader());
                }
            }
            case QuorumMessage.SessionFencing announced -> fencing = announced;
            case QuorumMessage.UpToDate _ -> upToDate();
            default -> handshake.received(message);
        }
    }

    /** Appends a transaction from the leader. Returns false if that has ended the role. */
    private boolean append(long zxid, byte[] txn) {
        boolean appended = history.append(zxid, txn);
        if (appended && !observer) {
            acks.appended(zxid);
        }
        return appended;
    }

    private void commitReceived(long zxid, long designatedLeader) {
        if (history.commit(zxid)) {
            if (master != null) {
                master.committed(zxid, designatedLeader);
            }
            if (handshake.receivesHistory()) {
                acks.covered(zxid);
            }
            leaderHasQuorum |= Zxid.epoch(zxid) == handshake.epoch();
            applyCommits();
        }
    }

    /** An observer master waits for each COMMIT, because its state and its snapshots must not be ahead of its observers. */
    private boolean acceptsLeaderAcks() {
        return directory.supervises() && !observer && master == null;
    }

    private void leaderAcknowledged(long zxid) {
        if (Zxid.epoch(zxid) != handshake.epoch() || zxid > storage.log().lastZxid()) {
            link.abandon("the leader acknowledges " + Zxid.text(zxid) + ", which it has not proposed in this epoch");
        } else {
            leaderDurableZxid = zxid;
            applyCommits();
        }
    }

    /**
     * Applies the leader's commits, and what is durable on both the leader and this server. Before UPTODATE, commits take effect only if the
     * leader is known to have a quorum.
     */
    private void applyCommits() {
        if (storage.log().isBusy()) {
            return;
        }
        if (handshake.isComplete() || leaderHasQuorum) {
            long durableOnBoth = Math.min(leaderDurableZxid, storage.log().durableZxid());
            storage.commit(Math.max(history.committedZxid(), durableOnBoth));
        } else {
            storage.replayIfLong(history.committedZxid());
        }
    }

    private void upToDate() {
        if (!handshake.complete()) {
            return;
        }
        long epoch = handshake.epoch();
        Membership next = pending.decided(history.committedZxid());
        if (next != null && !adopt(next)) {
            return;
        }
        link.send(new QuorumMessage.Ack(Zxid.of(epoch, 0)));
        election.adoptOriginOf(leader());
        storage.commit(history.committedZxid());
        transitions.establish(epoch);
        proof.joined();
        waitingToServe = true;
        serveIfDurable();
        election.exchangeOrigin(leader(), history.isSnapshot());
        acks.start(handshake.committedAtNewLeader());
        durableChanged();
    }

    /**
     * Serves once the removal of the sync mark is durable. Operators take a serving member for one that can vote after a
     * restart. Until then, this server already acknowledges proposals and responds to pings.
     */
    private void serveIfDurable() {
        if (!waitingToServe || hasEnded() || !storage.syncMark().isDurable()) {
            return;
        }
        waitingToServe = false;
        if (master != null) {
            master.begin(handshake.epoch(), history.committedZxid(), link.isSupervised() ? fencing : null);
        }
        if (fencing != null) {
            effects.deliver(ZabEffects.LOCAL, fencing);
        }
        if (!link.isSupervised()) {
            reportUnsupervised();
        }
        transitions.serve(handshake.epoch());
    }

    @Override
    public void logReplaced() {
        Check.state(handshake.receivesHistory(), "a learner's log is replaced only while it receives the history");
        if (!history.replaced()) {
            return;
        }
        handshake.recordLeaderActivity();
        while (!hasEnded() && !buffered.isEmpty()) {
            handle(buffered.remove());
        }
    }

    @Override
    public void durableChanged() {
        handshake.durableChanged();
        applyCommits();
        serveIfDurable();
        acks.sendDurable();
    }

    // ---- admission

    @Override
    public void admissionChanged() {
        proof.sign();
    }

    @Override
    public void returnTokens(ElectionNotification notification) {
        proof.returnTokens(notification);
    }

    @Override
    public Optional<AdmissionRefusal> refusal() {
        return proof.refusal();
    }

    // ---- reconfiguration

    private void activate(long zxid, long designatedLeader) {
        Membership next = members.proposed();
        if (next == null || next.version() != zxid) {
            link.abandon("the leader activates " + Zxid.text(zxid) + ", which is not a reconfiguration that it sent");
            return;
        }
        commitReceived(zxid, designatedLeader);
        if (hasEnded()) {
            return;
        }
        // The reconfiguration is committed by now, so a client that requested it through this server gets its response
        // before the server stops serving. Like every leader, this server ignores a version below the active one.
        if (adopt(members.newest()) && designatedLeader != leader()) {
            link.abandonFor(
                    designatedLeader, "the reconfiguration gives the ensemble another leader, " + designatedLeader);
        }
    }

    /**
     * Activates a membership. If the membership changes this server from an observer to a follower or the reverse,
     * disconnects from the leader and returns false.
     */
    public boolean adopt(Membership next) {
        boolean keepsRole = next.isObserver(members.self()) == members.active().isObserver(members.self());
        members.adopt(next);
        if (!keepsRole) {
            link.abandon("the reconfiguration gives this server another role");
        }
        return keepsRole;
    }

    // ---- calls from the replica

    @Override
    public void attributesChanged() {
        if (link.isSupervised()) {
            link.send(new QuorumMessage.MemberUpdate(directory.own()));
        } else if (handshake.isComplete()) {
            reportUnsupervised();
        }
    }

    /** Reports member status to the replica when the leader does not support member reports. */
    private void reportUnsupervised() {
        if (directory.supervises()) {
            directory.replace(List.of(MemberInfo.unknown(leader()).withConnected(true)));
            directory.report();
        }
    }

    @Override
    public void touched(long sessionId, int timeoutMillis) {
        if (handshake.isComplete()) {
            link.touched(sessionId, timeoutMillis);
        }
    }

    @Override
    public void request(QuorumMessage request) {
        boolean accepted =
                !(request instanceof QuorumMessage.ChannelRequest typed) || (fencing != null && fencing.accepts(typed));
        if (!handshake.isComplete() || !accepted || !shadow.allows(request)) {
            return;
        }
        if (master == null) {
            link.sendRequest(ZabEffects.LOCAL, request);
        } else {
            master.relayRequest(ZabEffects.LOCAL, request);
        }
    }
}
