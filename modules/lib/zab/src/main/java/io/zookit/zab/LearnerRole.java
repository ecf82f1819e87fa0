package io.zookit.zab;

import io.zookit.model.Zxid;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.MemberState;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.QuorumMessage;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The learner role that followers and observers share: connects to the leader, synchronizes with its history, and
 * receives commits.
 * <pre>
 * step         ends when                                          this server then sends
 * CONNECTING   the link is up                                     FOLLOWERINFO or OBSERVERINFO
 * DISCOVERY    LEADERINFO arrives with the epoch
 * CHOSEN       the accepted epoch is durable                      ACKEPOCH
 * HISTORY      DIFF, TRUNC or SNAP, the transactions and
 *              NEWLEADER have arrived
 * COMPLETE     the history, then the current epoch, is durable    ACK
 * READY        UPTODATE arrives                                   ACK
 * SERVING      the leader is lost
 * </pre>
 * The accepted epoch, and the {@link SyncMark} of a server that started empty, are durable before ACKEPOCH is sent. The
 * whole history and then the current epoch are durable before the ACK of NEWLEADER is sent.
 */
abstract class LearnerRole extends ActiveRole {
    /**
     * The maximum number of messages buffered while the log is being truncated. The driver limits their total size
     * ({@link ZabNode#keepsReceived}).
     */
    private static final int WAITING_MAX = 1 << 20;

    private static final String ANOTHER_ROLE = "the reconfiguration gives this server another role";

    /** The progress of the handshake with the leader. */
    enum Step {
        CONNECTING,
        DISCOVERY,
        CHOSEN,
        HISTORY,
        COMPLETE,
        READY,
        SERVING
    }

    private final long leader;
    private final LeaderLink link;
    private final LearnerService service;
    private final ReceivedHistory history;
    private final PendingMembership members;
    private final LeaderMonitor monitor;

    /** Messages that arrived while the log was being truncated or replaced. */
    private final ArrayDeque<QuorumMessage> waiting = new ArrayDeque<>();

    private Step step = Step.CONNECTING;
    private long epoch;
    private boolean promisedBefore;

    /** Whether both sides support heartbeats, member reports and leader transfer. */
    private boolean supervised;

    /**
     * Whether the leader has committed a transaction of its own epoch, which proves that it has a quorum. From then on,
     * committed transactions can be applied without waiting for UPTODATE, instead of being held in memory until the
     * whole history has arrived.
     */
    private boolean established;

    /** The leader's {@link QuorumMessage.SessionFencing} message; {@code null} if the leader lacks that extension. */
    private QuorumMessage.@Nullable SessionFencing fencing;

    private long historyEnd;
    private long committedAtNewLeader;
    private String leaveReason = "this server does not follow any more";

    /** @param upstream the server to connect to: the leader, or a follower that serves observers */
    LearnerRole(Core core, long leader, long upstream) {
        super(core);
        this.leader = leader;
        this.link = new LeaderLink(core, leader, upstream);
        this.service = new LearnerService(link);
        this.history = new ReceivedHistory(core, leader);
        this.members = new PendingMembership(core);
        this.monitor = new LeaderMonitor(core, link, leader);
    }

    @Override
    final Phase phase() {
        return switch (step) {
            case CONNECTING, DISCOVERY, CHOSEN -> Phase.DISCOVERY;
            case HISTORY, COMPLETE, READY -> Phase.SYNCHRONIZATION;
            case SERVING -> Phase.BROADCAST;
        };
    }

    @Override
    final long leader() {
        return leader;
    }

    @Override
    final long upstream() {
        return link.upstream();
    }

    final Step step() {
        return step;
    }

    /** Returns the leader's last committed zxid at NEWLEADER. The leader expects an ACK for each later transaction. */
    final long committedAtNewLeader() {
        return committedAtNewLeader;
    }

    final boolean isSupervised() {
        return supervised;
    }

    final void send(QuorumMessage message) {
        link.send(message);
    }

    /** Creates the first message to the leader: FOLLOWERINFO or OBSERVERINFO. */
    abstract QuorumMessage introduction(long acceptedEpoch, LearnerInfo info);

    /** Called after a transaction from the leader was appended, or the last one was received again. */
    abstract void appended(long zxid);

    /**
     * Called when this server starts serving, before it passes the leader's commits to the replica.
     *
     * @param relayFencing the leader's announcement of session fencing, or {@code null} unless the leader supports both
     *     fencing and {@link QuorumMessage.RelayChannel}
     */
    void serving(long epoch, long committedZxid, QuorumMessage.@Nullable SessionFencing relayFencing) {}

    /** Called when the leader has sent the states of all members. */
    void membersReported(QuorumMessage.MemberStates states) {}

    /**
     * Called when the leader has committed the transactions up to a zxid.
     *
     * @param designatedLeader the next leader if the last transaction is a reconfiguration, otherwise
     *     {@link Membership#NO_SERVER}
     */
    void committed(long zxid, long designatedLeader) {}

    /**
     * Sends a request, a revalidation or a lease renewal to the leader.
     *
     * @param from the link of the observer that sent the request, or {@link RelayedRequests#OWN}
     */
    void sendRequest(long from, QuorumMessage request) {
        if (supervised) {
            link.selectChannel((int) from);
        }
        send(request);
    }

    /** Forwards a message from the leader if it is a response for an observer, and returns whether it was. */
    boolean relays(QuorumMessage message) {
        return false;
    }

    // ---- time and links

    @Override
    void enter() {
        link.dialAfter(connectDelayMillis());
    }

    /** Returns the delay before the first connection attempt. */
    int connectDelayMillis() {
        return 0;
    }

    @Override
    void leave() {
        link.close(leaveReason);
        Membership decided = members.decidedAnyway();
        if (decided != null) {
            core.adopt(decided);
        }
    }

    @Override
    void tick() {
        if (link.isToBeDialed()) {
            link.dial();
        } else if (link.isOverdue()) {
            refuse("the leader did not respond in time");
        } else {
            monitor.tick();
            leaveIfLeaderHasFailed();
        }
    }

    @Override
    void voteReceived(long serverId, ElectionNotification vote) {
        monitor.voteReceived(serverId, vote, epoch);
        leaveIfLeaderHasFailed();
        if (core.role() != this) {
            // Pass the vote to the election that has just started, because the sender would not resend it soon.
            core.role().voteReceived(serverId, vote);
        }
    }

    private void leaveIfLeaderHasFailed() {
        if (monitor.leaderHasFailed()) {
            refuse("the leader, server " + leader + ", has been silent for " + monitor.silenceMillis()
                    + " ms, and a quorum has also lost contact with it");
        }
    }

    @Override
    final boolean suspectsLeader() {
        return monitor.suspectsLeader();
    }

    @Override
    final void attributesChanged() {
        if (supervised) {
            send(new QuorumMessage.MemberUpdate(core.directory.own()));
        } else if (step == Step.SERVING) {
            reportUnsupervised();
        }
    }

    /** Reports member status to the replica when the leader does not support member reports. */
    private void reportUnsupervised() {
        if (core.settings.supervises()) {
            core.directory.replace(List.of(MemberState.unknown(leader).withConnected(true)));
            core.directory.report();
        }
    }

    @Override
    long nextDeadlineMillis() {
        return Math.min(link.nextDeadlineMillis(), monitor.nextDeadlineMillis());
    }

    private void recordLeaderActivity() {
        monitor.received();
        boolean settled = step == Step.READY || step == Step.SERVING;
        link.restartReadTimeout(settled ? core.settings.syncMillis() : core.settings.initMillis());
    }

    @Override
    void leaderLinkUp(long up) {
        if (link.is(up) && !link.isUp()) {
            link.up();
            step = Step.DISCOVERY;
            long configVersion = core.membership().version();
            int version = LearnerInfo.PROTOCOL_VERSION
                    | LearnerInfo.SESSION_FENCING
                    | (core.settings.supervises() ? LearnerInfo.SUPERVISION : 0);
            send(introduction(core.epochs.accepted(), new LearnerInfo(core.serverId(), version, configVersion)));
        }
    }

    @Override
    void linkDown(long down) {
        if (link.is(down) && !link.mayDialAgain()) {
            String peer =
                    (link.upstream() == leader ? "the leader" : "the observer master") + ", server " + link.upstream();
            core.startElection(link.isUp() ? "the connection to " + peer + ", was closed" : peer + ", is unreachable");
        }
    }

    /** Disconnects from the leader and starts a new election, for example after a protocol violation. */
    final void refuse(String reason) {
        leaveReason = reason;
        core.startElection(reason);
    }

    // ---- messages

    @Override
    void received(long from, QuorumMessage message) {
        if (!link.is(from) || !link.isUp()) {
            return;
        }
        recordLeaderActivity();
        if (relays(message)) {
            return;
        }
        if (core.log.isBusy()) {
            if (waiting.size() < WAITING_MAX) {
                waiting.add(message);
            } else {
                refuse("too many messages arrived while the log was being truncated");
            }
            return;
        }
        handle(message);
    }

    private void handle(QuorumMessage message) {
        if (message instanceof QuorumMessage.Proposal proposal) {
            take(proposal.zxid(), proposal.txn());
        } else if (message instanceof QuorumMessage.Commit commit) {
            commitReceived(commit.zxid(), Membership.NO_SERVER);
        } else if (message instanceof QuorumMessage.Inform inform) {
            if (take(inform.zxid(), inform.txn())) {
                commitReceived(inform.zxid(), Membership.NO_SERVER);
            }
        } else if (message instanceof QuorumMessage.Ping ping) {
            if (step == Step.SERVING) {
                service.respondToPing(ping.zxid());
            }
        } else if (message instanceof QuorumMessage.Sync) {
            core.effects.synced();
        } else if (message instanceof QuorumMessage.Revalidated answer) {
            core.effects.revalidated(answer.sessionId(), answer.valid());
        } else if (message instanceof QuorumMessage.LeasesRenewed renewed) {
            core.effects.leasesRenewed(renewed.refused());
        } else if (message instanceof QuorumMessage.Heartbeat heartbeat && supervised && step == Step.SERVING) {
            monitor.heartbeat(heartbeat.timeoutMillis());
        } else if (message instanceof QuorumMessage.MemberStates states && supervised) {
            core.directory.replace(states.members());
            core.directory.report();
            membersReported(states);
        } else if (message instanceof QuorumMessage.LeaderTransfer transfer && supervised) {
            leaveReason = LeaderTransfer.reason(transfer.successor());
            core.startElectionFor(transfer.successor(), leaveReason);
        } else if (message instanceof QuorumMessage.CommitAndActivate activate) {
            activate(activate.zxid(), activate.designatedLeader());
        } else if (message instanceof QuorumMessage.InformAndActivate activate) {
            if (take(activate.zxid(), activate.txn())) {
                activate(activate.zxid(), activate.designatedLeader());
            }
        } else {
            handshake(message);
        }
    }

    private void handshake(QuorumMessage message) {
        if (message instanceof QuorumMessage.LeaderInfo info) {
            leaderInfo(info);
        } else if (message instanceof QuorumMessage.Diff) {
            begin("DIFF", core.log.lastZxid(), history::diff);
        } else if (message instanceof QuorumMessage.Trunc trunc) {
            begin("TRUNC", trunc.zxid(), () -> history.trunc(trunc.zxid()));
        } else if (message instanceof QuorumMessage.Snap snap) {
            begin("SNAP", snap.zxid(), () -> history.snap(link.link(), snap.zxid()));
        } else if (message instanceof QuorumMessage.NewLeader newLeader) {
            newLeader(newLeader);
        } else if (message instanceof QuorumMessage.SessionFencing announced) {
            fencing = announced;
        } else if (message instanceof QuorumMessage.UpToDate) {
            upToDate();
        } else if (!(message instanceof QuorumMessage.Unknown)) {
            refuse("a leader does not send " + message.getClass().getSimpleName());
        }
    }

    // ---- discovery

    private void leaderInfo(QuorumMessage.LeaderInfo info) {
        if (step != Step.DISCOVERY) {
            refuse("LEADERINFO arrived twice");
        } else if (info.epoch() < core.epochs.accepted()) {
            core.floor.meetsEpoch(leader, info.epoch());
            refuse("the leader's epoch " + info.epoch() + " is older than the accepted epoch "
                    + core.epochs.accepted());
        } else {
            step = Step.CHOSEN;
            epoch = info.epoch();
            supervised = core.settings.supervises() && (info.protocolVersion() & LearnerInfo.SUPERVISION) != 0;
            attributesChanged();
            promisedBefore = epoch == core.epochs.accepted();
            // Save the sync mark before the accepted epoch. If a crash left only the epoch saved, servers without data
            // could start an epoch later than the one that contains the data.
            core.markMissingData(leader);
            if (!promisedBefore) {
                core.epochs.accept(epoch);
            }
            acceptIfDurable();
        }
    }

    /**
     * Sends ACKEPOCH once the accepted epoch is durable. A current epoch of -1 excludes this server from the quorum
     * whose promises and histories the leader relies on. This server sends -1 in three cases: it had already accepted
     * this epoch, it has lost its data, or it reports an empty history to force a SNAP synchronization. In the last
     * case the leader must form its quorum from other servers, because only a leader with a quorum can take a
     * sufficiently recent snapshot.
     */
    private void acceptIfDurable() {
        if (step == Step.CHOSEN && core.syncMark.isDurable() && core.epochs.durableAccepted() >= epoch) {
            step = Step.HISTORY;
            long last = history.ownEnd();
            boolean hides = last != core.log.lastZxid();
            boolean counts = !promisedBefore && core.isWitnessFor(leader) && !hides;
            // A server that has lost data or has only part of it holds at most a partially transferred history, so it
            // reports epoch 0.
            int current = core.isIncomplete() ? 0 : (int) core.epochs.current();
            send(new QuorumMessage.AckEpoch(last, counts ? current : -1));
        }
    }

    // ---- synchronization

    /** Starts a synchronization that continues from a zxid, unless this server has to discard its history first. */
    private void begin(String message, long fromZxid, Supplier<@Nullable String> beginning) {
        if (step != Step.HISTORY || history.hasBegun()) {
            refuse(message + " arrived outside the start of a synchronization");
        } else if (core.emptyHistory.yieldsToLeader(leader, fromZxid)) {
            core.discardHistory(leader);
        } else {
            accept(beginning.get());
        }
    }

    /** Disconnects from the leader if a reason is given. Returns whether this server stays connected. */
    private boolean accept(@Nullable String reason) {
        if (reason != null) {
            refuse(reason);
        }
        return reason == null;
    }

    @Override
    void logReplaced() {
        if (step != Step.HISTORY || !accept(history.replaced())) {
            return;
        }
        recordLeaderActivity();
        while (core.role() == this && !waiting.isEmpty()) {
            handle(waiting.remove());
        }
    }

    /** Appends a transaction from the leader. Returns whether this server stays connected. */
    private boolean take(long zxid, byte[] txn) {
        boolean again = zxid == core.log.lastZxid();
        if (!accept(history.append(zxid, txn))) {
            return false;
        }
        Membership next = again ? null : Reconfiguration.in(zxid, txn);
        if (next != null) {
            members.inHistory(next, history.committedZxid());
        }
        appended(zxid);
        return true;
    }

    private void commitReceived(long zxid, long designatedLeader) {
        if (accept(history.commit(zxid))) {
            committed(zxid, designatedLeader);
            established |= Zxid.epoch(zxid) == epoch;
            applyCommits();
        }
    }

    /** Applies the leader's commits. Before UPTODATE they are applied only if the leader is known to have a quorum. */
    private void applyCommits() {
        if (step == Step.SERVING || (established && !core.log.isBusy())) {
            core.commit(history.committedZxid());
        }
    }

    private void newLeader(QuorumMessage.NewLeader message) {
        if (step != Step.HISTORY || !history.hasBegun() || message.epoch() != epoch) {
            refuse("NEWLEADER of epoch " + message.epoch() + " arrived out of order");
            return;
        }
        byte[] config = message.config();
        if (core.settings.reconfigEnabled() && config != null) {
            try {
                members.ofLeader(config);
            } catch (MembershipFormatException e) {
                refuse("the leader's configuration cannot be read: " + e.getMessage());
                return;
            }
        }
        step = Step.COMPLETE;
        historyEnd = core.log.lastZxid();
        committedAtNewLeader = history.committedZxid();
        enterEpochIfDurable();
    }

    /**
     * Makes the history durable, then the current epoch, and only then acknowledges NEWLEADER. The order matters,
     * because a saved current epoch implies that the server has the epoch's whole initial history. The {@link SyncMark}
     * of a partial history is also cleared before the acknowledgement.
     */
    private void enterEpochIfDurable() {
        if (step != Step.COMPLETE || core.log.durableZxid() < historyEnd) {
            return;
        }
        core.syncMark.complete();
        if (core.epochs.current() < epoch) {
            core.epochs.enter(epoch);
        }
        if (core.epochs.durableCurrent() >= epoch && core.syncMark.isDurable()) {
            step = Step.READY;
            recordLeaderActivity();
            send(new QuorumMessage.Ack(Zxid.of(epoch, 0)));
        }
    }

    private void upToDate() {
        if (step != Step.READY) {
            refuse("UPTODATE arrived out of order");
            return;
        }
        step = Step.SERVING;
        Membership next = members.decided(history.committedZxid());
        if (next != null && !adopt(next)) {
            return;
        }
        send(new QuorumMessage.Ack(Zxid.of(epoch, 0)));
        if (core.log.origin() == HistoryOrigin.UNKNOWN) {
            core.log.origin(core.election.originOf(leader));
            core.floor.saveIfDue();
        }
        serving(epoch, history.committedZxid(), supervised ? fencing : null);
        core.commit(history.committedZxid());
        if (fencing != null) {
            core.effects.sessionFencingEnabled(fencing.previousEpoch());
        }
        if (!supervised) {
            reportUnsupervised();
        }
        core.serve(epoch);
        durableChanged();
    }

    @Override
    void durableChanged() {
        acceptIfDurable();
        enterEpochIfDurable();
        applyCommits();
    }

    // ---- reconfiguration

    @Override
    void decided(Membership next) {
        adopt(next);
    }

    private void activate(long zxid, long designatedLeader) {
        Membership next = core.proposedMembership();
        if (next == null || next.version() != zxid) {
            refuse("the leader activates " + Zxid.text(zxid) + ", which is not a reconfiguration that it sent");
            return;
        }
        commitReceived(zxid, designatedLeader);
        if (core.role() != this) {
            return;
        }
        // The reconfiguration is committed by now, so a client that requested it through this server gets its response
        // before the server stops serving.
        if (adopt(next) && designatedLeader != leader) {
            leaveReason = "the reconfiguration gives the ensemble another leader, " + designatedLeader;
            core.startElectionFor(designatedLeader, leaveReason);
        }
    }

    /**
     * Activates a membership. If the membership changes this server from an observer to a follower or the reverse,
     * disconnects from the leader and returns false.
     */
    private boolean adopt(Membership next) {
        boolean stays = !givesAnotherRole(next);
        core.adopt(next);
        if (!stays) {
            refuse(ANOTHER_ROLE);
        }
        return stays;
    }

    private boolean givesAnotherRole(Membership next) {
        return next.isObserver(core.serverId()) != core.membership().isObserver(core.serverId());
    }

    // ---- service

    @Override
    void touched(long sessionId, int timeoutMillis) {
        if (step == Step.SERVING) {
            service.touched(sessionId, timeoutMillis);
        }
    }

    @Override
    void forward(QuorumMessage.Request request) {
        if (step == Step.SERVING) {
            sendRequest(RelayedRequests.OWN, request);
        }
    }

    @Override
    void revalidate(long sessionId, int timeoutMillis) {
        if (step == Step.SERVING) {
            sendRequest(RelayedRequests.OWN, new QuorumMessage.Revalidate(sessionId, timeoutMillis));
        }
    }

    @Override
    void renewLeases(List<QuorumMessage.TouchedSession> sessions) {
        if (step == Step.SERVING && fencing != null) {
            sendRequest(RelayedRequests.OWN, new QuorumMessage.RenewLeases(sessions));
        }
    }
}
