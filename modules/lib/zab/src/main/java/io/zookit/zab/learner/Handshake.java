package io.zookit.zab.learner;

import io.zookit.model.Zxid;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.election.Election;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MemberDirectory;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;
import java.util.Optional;

/**
 * A learner's side of the discovery and synchronization phases.
 * <pre>
 * step         ends when                                          this server then sends
 * CONNECTING   the link is up                                     FOLLOWERINFO or OBSERVERINFO
 * DISCOVERY    LEADERINFO arrives with the epoch
 * ACCEPTING    the accepted epoch is durable                      ACKEPOCH
 * HISTORY      DIFF, TRUNC or SNAP, the transactions and
 *              NEWLEADER have arrived
 * PERSISTING   the history, then the current epoch, is durable    ACK
 * READY        UPTODATE arrives                                   ACK
 * SERVING      the leader is lost
 * </pre>
 * The accepted epoch, and the {@code SyncMark} of a server that started empty, are durable before ACKEPOCH is sent. The
 * whole history and then the current epoch are durable before the ACK of NEWLEADER is sent.
 */
final class Handshake {
    /** The progress of the handshake with the leader. */
    private enum Step {
        CONNECTING,
        DISCOVERY,
        ACCEPTING,
        HISTORY,
        PERSISTING,
        READY,
        SERVING
    }

    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final MemberDirectory directory;
    private final Transitions transitions;
    private final LeaderLink link;
    private final LeaderMonitor monitor;
    private final PendingMembership pending;
    private final ReceivedHistory history;
    private Step step = Step.CONNECTING;
    private long epoch;
    private boolean wasEpochAccepted;
    private long lastZxidAtNewLeader;
    private long committedAtNewLeader;

    Handshake(
            LocalStorage storage,
            MembershipTracker members,
            Election election,
            MemberDirectory directory,
            Transitions transitions,
            LeaderLink link,
            LeaderMonitor monitor,
            PendingMembership pending,
            ReceivedHistory history) {
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.directory = directory;
        this.transitions = transitions;
        this.link = link;
        this.monitor = monitor;
        this.pending = pending;
        this.history = history;
    }

    Phase phase() {
        return switch (step) {
            case CONNECTING, DISCOVERY, ACCEPTING -> Phase.DISCOVERY;
            case HISTORY, PERSISTING, READY -> Phase.SYNCHRONIZATION;
            case SERVING -> Phase.BROADCAST;
        };
    }

    /** Returns the leader's last committed zxid at NEWLEADER. The leader expects an ACK for each later transaction. */
    long committedAtNewLeader() {
        return committedAtNewLeader;
    }

    long epoch() {
        return epoch;
    }

    boolean receivesHistory() {
        return step == Step.HISTORY;
    }

    boolean isComplete() {
        return step == Step.SERVING;
    }

    void recordLeaderActivity() {
        monitor.received();
        link.restartReadTimeout(step == Step.READY || step == Step.SERVING);
    }

    /** Sends the first message. */
    void connected(boolean observer, boolean acceptsLeaderAcks, boolean provesMembership) {
        step = Step.DISCOVERY;
        int version = LearnerInfo.PROTOCOL_VERSION
                | LearnerInfo.SESSION_FENCING
                | LearnerInfo.BLOCK_TRANSFER
                | (directory.supervises() ? LearnerInfo.SUPERVISION : 0)
                | (acceptsLeaderAcks ? LearnerInfo.LEADER_ACKS : 0)
                | (provesMembership ? LearnerInfo.PROVES_MEMBERSHIP : 0);
        LearnerInfo info =
                new LearnerInfo(members.self(), version, members.active().version());
        long accepted = storage.epochs().accepted();
        link.send(
                observer
                        ? new QuorumMessage.ObserverInfo(accepted, info)
                        : new QuorumMessage.FollowerInfo(accepted, info));
    }

    void durableChanged() {
        acceptIfDurable();
        enterEpochIfDurable();
    }

    void received(QuorumMessage message) {
        switch (message) {
            case QuorumMessage.LeaderInfo info -> handleLeaderInfo(info);
            case QuorumMessage.Diff _ -> startSync("DIFF", storage.log().lastZxid(), () -> history.diff(epoch));
            case QuorumMessage.Trunc trunc -> startSync("TRUNC", trunc.zxid(), () -> history.trunc(trunc.zxid()));
            case QuorumMessage.Snap snap ->
                startSync(
                        "SNAP",
                        snap.zxid(),
                        () -> history.snap(snap.zxid(), election.peers().epochIdsOf(link.leader())));
            case QuorumMessage.NewLeader newLeader -> handleNewLeader(newLeader);
            case QuorumMessage.Unknown _ -> {}
            default ->
                link.abandon("a leader does not send " + message.getClass().getSimpleName());
        }
    }

    private void handleLeaderInfo(QuorumMessage.LeaderInfo info) {
        if (step != Step.DISCOVERY) {
            link.abandon("LEADERINFO arrived twice");
        } else if (info.epoch() < storage.epochs().accepted()) {
            storage.floor().onStaleLeader(link.leader(), info.epoch());
            link.abandon("the leader's epoch " + info.epoch() + " is older than the accepted epoch "
                    + storage.epochs().accepted());
        } else {
            step = Step.ACCEPTING;
            epoch = info.epoch();
            transitions.synchronize();
            link.supervised(directory.supervises() && (info.protocolVersion() & LearnerInfo.SUPERVISION) != 0);
            if (link.isSupervised()) {
                link.send(new QuorumMessage.MemberUpdate(directory.own()));
            }
            wasEpochAccepted = epoch == storage.epochs().accepted();
            // Save the sync mark before the accepted epoch. If a crash left only the epoch saved, servers without data
            // could start an epoch later than the one that contains the data.
            election.eligibility().markMissingData(link.leader());
            if (!wasEpochAccepted) {
                storage.epochs().accept(epoch);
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
        if (step == Step.ACCEPTING
                && storage.syncMark().isDurable()
                && storage.epochs().durableAccepted() >= epoch) {
            step = Step.HISTORY;
            long last = history.reportedLastZxid();
            boolean forcesSnapshot = last != storage.log().lastZxid();
            boolean countsForQuorum =
                    !wasEpochAccepted && election.eligibility().isWitnessFor(link.leader()) && !forcesSnapshot;
            // A server that has lost data or has only part of it holds at most a partially transferred history, so it
            // reports epoch 0.
            int current = election.eligibility().state().mayLead()
                    ? (int) storage.epochs().current()
                    : 0;
            link.send(new QuorumMessage.AckEpoch(last, countsForQuorum ? current : -1));
        }
    }

    /** Starts a synchronization that continues from a zxid, unless the leader's history has forked from this server's. */
    private void startSync(String message, long fromZxid, Runnable firstStep) {
        long leader = link.leader();
        Optional<String> objection = election.forks().objection(leader);
        if (step != Step.HISTORY || history.hasBegun()) {
            link.abandon(message + " arrived outside the start of a synchronization");
        } else if (election.emptyHistory().yieldsToLeader(leader, fromZxid)) {
            transitions.discardHistory(leader);
        } else if (objection.isPresent()) {
            storage.floor().onForkedLeader(leader, objection.get());
            link.abandon(objection.get());
        } else if (!history.dropsRivals(election.forks().firstRivalZxid(leader))) {
            ReceivedVote vote = election.peers().lastVoteOf(leader);
            members.synchronizesWith(election.peers().membershipOf(leader), epoch);
            storage.fork()
                    .synchronizesWith(
                            election.peers().branchesOf(leader), vote != null && vote.has(VoteFlag.LACKS_RUN));
            firstStep.run();
        }
    }

    private void handleNewLeader(QuorumMessage.NewLeader message) {
        if (step != Step.HISTORY || !history.hasBegun() || message.epoch() != epoch) {
            link.abandon("NEWLEADER of epoch " + message.epoch() + " arrived out of order");
            return;
        }
        byte[] config = message.config();
        if (members.reconfigEnabled() && config != null) {
            try {
                pending.ofLeader(config);
            } catch (MembershipFormatException e) {
                link.abandon("the leader's configuration cannot be read: " + e.getMessage());
                return;
            }
        }
        step = Step.PERSISTING;
        lastZxidAtNewLeader = storage.log().lastZxid();
        committedAtNewLeader = history.committedZxid();
        storage.fork().adopt(election.peers().branchesOf(link.leader()));
        enterEpochIfDurable();
    }

    /**
     * Makes the history durable, then the current epoch, and only then acknowledges NEWLEADER. The order matters,
     * because a saved current epoch implies that the server has the epoch's whole initial history. The {@code SyncMark}
     * of a partial history is also cleared before the acknowledgement.
     */
    private void enterEpochIfDurable() {
        if (step != Step.PERSISTING || storage.log().durableZxid() < lastZxidAtNewLeader) {
            return;
        }
        storage.syncMark().complete();
        if (storage.epochs().current() < epoch) {
            storage.epochs().enter(epoch);
        }
        if (storage.epochs().durableCurrent() >= epoch && storage.syncMark().isDurable()) {
            step = Step.READY;
            recordLeaderActivity();
            link.send(new QuorumMessage.Ack(Zxid.of(epoch, 0)));
        }
    }

    /** Handles UPTODATE. Returns false if it has ended the role. */
    boolean complete() {
        if (step != Step.READY) {
            link.abandon("UPTODATE arrived out of order");
            return false;
        }
        step = Step.SERVING;
        return true;
    }
}
