package io.zookit.zab.leader;

import io.zookit.model.Zxid;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.election.Election;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.Learner;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.vote.ReceivedVote;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * The leader's discovery phase. Admits learners, chooses an epoch above every epoch that a quorum has accepted, and
 * waits until a quorum accepts it. A learner that connects later takes the same steps, with the chosen epoch.
 */
final class Discovery {
    /** The highest epoch that fits in a zxid. */
    static final long EPOCH_MAX = Integer.MAX_VALUE;

    private final ZabSettings settings;
    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final Transitions transitions;
    private final Learners learners;
    private final MemberPublisher publisher;
    private final EpochAcceptance acceptance;

    /** Voters that have sent FOLLOWERINFO. They remain here after they disconnect. */
    private final SortedSet<Long> introduced = new TreeSet<>();

    /** Voters that have a newer history than this server, follow another leader, or have started a new election. */
    private final SortedSet<Long> nonSupporters = new TreeSet<>();

    /** Voters whose ACKEPOCH does not count, for example because their first one was lost with its connection. */
    private final SortedSet<Long> uncounted = new TreeSet<>();

    /** When the voters are probed next, while too few of them have connected. */
    private long nextProbeMillis = Long.MAX_VALUE;

    private long epoch;
    private boolean epochChosen;
    private long deadlineMillis;

    Discovery(
            ZabSettings settings,
            NodeClock clock,
            LocalStorage storage,
            MembershipTracker members,
            Election election,
            Transitions transitions,
            Learners learners,
            MemberPublisher publisher) {
        this.settings = settings;
        this.clock = clock;
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.transitions = transitions;
        this.learners = learners;
        this.publisher = publisher;
        this.acceptance = new EpochAcceptance(storage, members, storage.log().lastZxid());
        this.epoch = storage.epochs().accepted() + 1;
        this.deadlineMillis = clock.nowMillis() + clock.initMillis();
        if (settings.supervises()) {
            nextProbeMillis = clock.nowMillis() + settings.timing().resendMin();
        }
    }

    long epoch() {
        return epoch;
    }

    /** Returns whether the epoch is durable here and accepted by a quorum. */
    boolean isComplete() {
        return isEpochDurable() && acceptance.hasQuorum();
    }

    /** Returns when the current step exceeds {@code initLimit}. */
    long deadlineMillis() {
        return deadlineMillis;
    }

    long probeMillis() {
        return nextProbeMillis;
    }

    /** Probes the voters while too few are connected, because one that has joined another leader sends no further vote by itself. */
    void probeIfDue() {
        if (clock.nowMillis() >= nextProbeMillis) {
            nextProbeMillis = clock.nowMillis() + settings.timing().resendMin();
            if (!epochChosen || !members.quorum().holds(id -> id == members.self() || learners.ofVoter(id) != null)) {
                election.probe(members.voters());
            }
        }
    }

    /** @param serving whether the leader has reached the broadcast phase */
    void firstMessage(Learner learner, QuorumMessage message, boolean serving) {
        if (message instanceof QuorumMessage.FollowerInfo info) {
            tryAdmit(learner, info.acceptedEpoch(), info.info(), false, serving);
        } else if (message instanceof QuorumMessage.ObserverInfo info) {
            tryAdmit(learner, info.acceptedEpoch(), info.info(), true, serving);
        } else {
            learners.drop(learner, "did not start with FOLLOWERINFO or OBSERVERINFO");
        }
    }

    private void tryAdmit(Learner learner, long acceptedEpoch, LearnerInfo info, boolean observer, boolean serving) {
        if (info.serverId() == members.self()) {
            learners.drop(learner, "claims the id of this server, " + info.serverId());
        } else if (info.protocolVersion() < LearnerInfo.PROTOCOL_VERSION) {
            learners.drop(learner, "uses a protocol older than ZooKeeper 3.4");
        } else if (acceptedEpoch < 0 || acceptedEpoch >= EPOCH_MAX) {
            learners.drop(learner, "has accepted the epoch " + acceptedEpoch + ", which is out of range");
        } else if (election.peers().hasForeignHistory(info.serverId())) {
            learners.drop(learner, "has data from another history of transactions");
        } else if (info.configVersion() > members.active().version() && members.reconfigEnabled()) {
            learners.drop(learner, "has a newer configuration than this leader: " + Zxid.text(info.configVersion()));
        } else if (observer && serving && !members.activeQuorum().holds(learners::hasHistory)) {
            // A replaced leader may not know it yet. Rejoining its epoch can cost an observer its local sessions.
            learners.drop(learner, "is an observer, and this leader has no quorum at present");
        } else {
            admit(learner, acceptedEpoch, info, observer, serving);
        }
    }

    private void admit(Learner learner, long acceptedEpoch, LearnerInfo info, boolean observer, boolean serving) {
        learners.introduce(learner, acceptedEpoch, info, observer);
        long serverId = learner.serverId();
        publisher.introduced(learner);
        election.observes(serverId, observer);
        boolean voter = !observer && members.isVoter(serverId);
        if (!epochChosen) {
            epoch = Math.max(epoch, acceptedEpoch + 1);
            if (voter) {
                introduced.add(serverId);
                nonSupporters.remove(serverId);
            }
            chooseEpochIfQuorum();
        } else if (voter && acceptedEpoch > epoch && !(serving && electionRisksWrites(learner))) {
            // This voter can never join the chosen epoch, so elect a leader for a later one.
            transitions.startElection("server " + serverId + " has accepted the later epoch " + acceptedEpoch);
        } else {
            sendLeaderInfo(learner);
        }
    }

    /**
     * Returns whether an election could overwrite one of two conflicting histories: this server's if the learner wins, or that of an
     * Apache ZooKeeper learner if it loses.
     */
    private boolean electionRisksWrites(Learner learner) {
        return election.peers().mayHaveLaterEpoch(learner.serverId())
                && (storage.log().firstWriteZxid() != FirstWrite.NO_ZXID || !learner.supportsSessionFencing());
    }

    void chooseEpochIfQuorum() {
        if (!epochChosen && members.quorum().holds(id -> id == members.self() || introduced.contains(id))) {
            epochChosen = true;
            storage.epochs().accept(epoch);
            deadlineMillis = clock.nowMillis() + clock.initMillis();
        }
    }

    private boolean isEpochDurable() {
        return epochChosen && storage.epochs().durableAccepted() >= epoch;
    }

    private void sendLeaderInfo(Learner learner) {
        if (isEpochDurable() && learner.step() == Learner.Step.DISCOVERY && !learner.leaderInfoSent()) {
            learner.sendLeaderInfo(epoch, learner.supportsSupervision());
        }
    }

    void durableChanged() {
        if (isEpochDurable()) {
            // The learners have to save the epoch too, and their disks may be as slow as this one.
            deadlineMillis = clock.nowMillis() + clock.initMillis();
            learners.all().forEach(this::sendLeaderInfo);
        }
    }

    /** Validates and records an ACKEPOCH. Returns false if the learner was dropped or the role has ended. */
    boolean acceptedEpoch(Learner learner, QuorumMessage.AckEpoch ack) {
        if (learner.step() != Learner.Step.DISCOVERY || !learner.leaderInfoSent()) {
            learners.drop(learner, "sent ACKEPOCH before LEADERINFO");
        } else if (HistoryOrigin.predates(ack.lastZxid(), storage.log().origin(), epoch)) {
            learners.drop(
                    learner,
                    "server " + learner.serverId() + " has the data of the ensemble that force-quorum replaced."
                            + " Stop it, and start it with an empty data directory");
        } else {
            learner.accepted(ack.lastZxid(), ack.currentEpoch());
            return !refusesToReplaceWrites(learner);
        }
        return false;
    }

    /** Steps down if this server's standalone runs, which no quorum has adopted, would replace the transactions of a voter. */
    private boolean refusesToReplaceWrites(Learner learner) {
        long id = learner.serverId();
        PeerHistories peers = election.peers();
        if (storage.epochs().current() > Zxid.epoch(learner.lastZxid())
                || !members.isVoter(id)
                || election.eligibility().isConfirmed()
                || peers.hasNoWrites(id)
                || !peers.endsInsideUnsharedRun(learner)) {
            return false;
        }
        // An earlier notification may predate the voter's comparison of the runs.
        ReceivedVote vote = peers.lastVoteOf(id);
        if (vote == null || vote.leader() != members.self()) {
            learners.drop(learner, "may lack the standalone writes of this server, and its vote has not arrived");
        } else {
            storage.fork().recordConflict();
            transitions.startElection(
                    "server " + id + " has transactions that the standalone writes of this server would replace");
        }
        return true;
    }

    /** Counts an ACKEPOCH toward the quorum, and drops the learners with a newer history. May end the role. */
    void count(Learner learner, QuorumMessage.AckEpoch ack) {
        if (!acceptance.add(learner, ack)) {
            dropNewer(learner);
        }
        for (Learner other : learners.copy()) {
            boolean connected = learners.get(other.link()) != null;
            if (connected && other.step() == Learner.Step.ACCEPTED && acceptance.cannotIgnoreHistoryOf(other)) {
                dropNewer(other);
            }
        }
        // A learner reports the epoch -1 if its ACKEPOCH must not count; see Handshake.acceptIfDurable.
        if (ack.currentEpoch() == -1
                && members.isVoter(learner.serverId())
                && !acceptance.hasAccepted(learner.serverId())
                && learners.get(learner.link()) != null) {
            uncounted.add(learner.serverId());
            stepDownUnlessSupported();
        }
    }

    private void dropNewer(Learner learner) {
        learners.drop(
                learner,
                "has a newer history than this leader: epoch " + learner.currentEpoch() + ", "
                        + Zxid.text(learner.lastZxid()));
        nonSupporters.add(learner.serverId());
        stepDownUnlessQuorumPossible(id -> !nonSupporters.contains(id) && !election.onlyObserves(id));
    }

    /** Steps down, without waiting for the timeout, as soon as too few voters support this server. */
    void voteReceived(long serverId, ReceivedVote vote) {
        boolean senderLooking = vote.state() == PeerState.LOOKING;
        long round = election.round();
        // Rounds are not persistent, so a lower round from a voter that has disconnected shows a restart.
        boolean hasRestarted = vote.round() < round
                && vote.round() > 0
                && introduced.contains(serverId)
                && learners.ofVoter(serverId) == null;
        if (senderLooking && (vote.round() > round || hasRestarted)) {
            nonSupporters.add(serverId);
            stepDownUnlessSupported();
            return;
        }
        boolean votesForThisServer = vote.leader() == members.self() && (!senderLooking || vote.round() <= round);
        if (votesForThisServer || (senderLooking && vote.round() < round)) {
            nonSupporters.remove(serverId);
        } else {
            nonSupporters.add(serverId);
        }
        stepDownUnlessQuorumPossible(id -> !nonSupporters.contains(id));
    }

    /**
     * Starts a new election unless the remaining supporters form a quorum. A voter that has left returns only to a leader with
     * a quorum, so waiting for voters that may be down would last until {@code initLimit}.
     */
    private void stepDownUnlessSupported() {
        LongPredicate supports = id -> !nonSupporters.contains(id)
                && (isComplete() || !uncounted.contains(id))
                && (learners.ofVoter(id) != null || election.peers().hasElected(id, election.round()));
        if (!members.quorum().holds(id -> id == members.self() || supports.test(id))) {
            transitions.startElection("too few voters support this server as the leader any longer");
        }
    }

    /** Starts a new election unless the connected voters and those that may still connect form a quorum. */
    private void stepDownUnlessQuorumPossible(LongPredicate mayConnect) {
        if (!members.quorum()
                .holds(id -> id == members.self() || learners.ofVoter(id) != null || mayConnect.test(id))) {
            transitions.startElection("too few voters support this server as the leader");
        }
    }
}
