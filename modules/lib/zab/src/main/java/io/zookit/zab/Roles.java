package io.zookit.zab;

import io.zookit.model.Check;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.VotingState;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.election.Election;
import io.zookit.zab.election.Looking;
import io.zookit.zab.election.Vote;
import io.zookit.zab.leader.Leading;
import io.zookit.zab.learner.LeaderLink;
import io.zookit.zab.learner.LearnerRole;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.role.ActiveRole;
import io.zookit.zab.role.RetryPolicy;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.AdmissionRule;
import io.zookit.zab.tracker.MemberDirectory;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the current role, and makes every transition. No other class creates a role. */
final class Roles implements Transitions {
    private final ZabSettings settings;
    private final NodeClock clock;
    private final ZabEffects effects;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final MemberDirectory directory;
    private final RetryPolicy retries;
    private final EarlyLearners earlyLearners;
    private final AdmissionRule admission;
    private final OutageScope outage;
    private ActiveRole role = new ActiveRole();
    private long roleStartMillis;
    private long lastLeaderLink;
    private boolean established;
    private boolean serving;
    private @Nullable JoinFailure linkFailure;

    Roles(
            ZabSettings settings,
            NodeClock clock,
            ZabEffects effects,
            LocalStorage storage,
            MembershipTracker members,
            Election election,
            MemberDirectory directory,
            RetryPolicy retries,
            EarlyLearners earlyLearners,
            AdmissionRule admission) {
        this.settings = settings;
        this.clock = clock;
        this.effects = effects;
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.directory = directory;
        this.retries = retries;
        this.earlyLearners = earlyLearners;
        this.admission = admission;
        this.outage = new OutageScope(clock, storage, members);
    }

    OutageScope outage() {
        return outage;
    }

    /** Returns whether the current election may make this server the leader soon. */
    boolean mayBeElected() {
        return role.state() == PeerState.LOOKING && !retries.isYielding();
    }

    /** Passes a voter's notification to the role, unless it is the claim of a leader that has just been given up. */
    void voteReceived(long serverId, ReceivedVote vote) {
        outage.voteReceived(serverId, vote);
        if (established
                && vote.state() != PeerState.LOOKING
                && vote.leader() == role.leader()
                && vote.peerEpoch() == storage.epochs().current()) {
            election.adoptOriginOf(serverId);
        }
        if (established || vote.state() != PeerState.LEADING || !retries.avoids(serverId, vote.peerEpoch())) {
            role.voteReceived(serverId, vote);
        }
    }

    ActiveRole current() {
        return role;
    }

    /** Passes a message to the role, or keeps it for the next one. */
    void received(long link, QuorumMessage message) {
        if (!earlyLearners.buffer(link, message)) {
            role.received(link, message);
        }
    }

    /** Returns whether a link that a learner has opened is still open. */
    boolean hasLearner(long link) {
        return earlyLearners.contains(link)
                || role.learners().map(learners -> learners.get(link)).isPresent();
    }

    /** Restarts the time limit of a learner's link. */
    void keepLearner(long link) {
        role.learners()
                .ifPresent(learners -> Optional.ofNullable(learners.get(link)).ifPresent(learners::restartTimeout));
    }

    /** Forgets a link that a learner has opened. */
    void removeLearner(long link, String reason) {
        earlyLearners.remove(link);
        role.learners().ifPresent(learners -> learners.remove(link, reason));
    }

    void dropLearner(long link, String reason) {
        removeLearner(link, reason);
        effects.closeLink(link, reason);
    }

    /** Returns whether a learner's first message shows that it is a voter that has kept its data, and has taken part in the current epoch. */
    boolean isFromCurrentVoter(@Nullable QuorumMessage first) {
        return first instanceof QuorumMessage.FollowerInfo(long acceptedEpoch, LearnerInfo info)
                && info.serverId() != members.self()
                && acceptedEpoch >= Math.max(1, storage.epochs().current());
    }

    /** Gives up an attempt to lead if the other voters have had time to join, and lets them elect another leader. */
    void resign(String reason) {
        if (role.state() == PeerState.LEADING
                && !established
                && clock.nowMillis() - roleStartMillis >= clock.tickMillis() / 2) {
            // Each member of a minority may have to resign in turn.
            retries.yieldElection((long) clock.tickMillis() * members.voters().size());
            startElection(reason);
        }
    }

    private void become(ActiveRole next) {
        role.end();
        role = next;
        roleStartMillis = clock.nowMillis();
        members.statusChanged();
        earlyLearners.roleChanged(next);
        next.enter();
    }

    /** Starts looking for a leader, or starts again with a new membership. */
    void look() {
        become(new Looking(settings, clock, storage, members, election, retries, this));
    }

    @Override
    public void elected(long leader) {
        VotingState voting = election.eligibility().state();
        if (leader == members.self()) {
            Check.state(members.isVoter(leader), "a new leader is a voter");
            Check.state(voting.mayLead(), "a new leader has complete data or none");
            become(new Leading(settings, clock, effects, storage, members, election, directory, this));
        } else {
            Check.state(voting.mayFollow(), "a new learner is neither damaged nor conflicting");
            long upstream = members.selfObserves() ? retries.chooseObserverMaster(members.active(), leader) : leader;
            LeaderLink link =
                    new LeaderLink(clock, effects, storage.log(), this, leader, upstream, () -> --lastLeaderLink);
            become(new LearnerRole(
                    settings, clock, effects, storage, members, election, directory, retries, this, link, admission));
        }
    }

    @Override
    public void synchronize() {
        effects.synchronizationStarted();
    }

    @Override
    public void establish(long epoch) {
        Check.state(epoch == storage.epochs().current(), "an established epoch is the current one");
        established = true;
        members.served();
        storage.fork().clear();
        election.eligibility().restore();
        storage.floor().resetConflicts();
        election.established(epoch);
    }

    @Override
    public void serve(long epoch) {
        Check.state(established, "a serving member is established");
        Check.state(storage.syncMark().isDurable(), "a serving member has a durable sync mark");
        serving = true;
        outage.serviceStarted(epoch, role.leader());
        effects.roleChanged(role.state(), epoch, role.leader());
    }

    @Override
    public void leaderLinkFailed(JoinFailure failure, String reason) {
        startElection(reason);
        linkFailure = failure;
    }

    /** Returns the failure of the connection to the leader that has caused the current election, if any. */
    @Nullable
    JoinFailure linkFailure() {
        return linkFailure;
    }

    @Override
    public void startElection(String reason) {
        linkFailure = null;
        effects.electionStarted(reason);
        retries.attemptEnded(established);
        if (role.isDeposedByPause()) {
            // This server may pause again.
            retries.yieldElection(settings.timing().heartbeat() / 2);
        } else if (role.hasDeposedLeader()) {
            retries.avoid(role.leader(), storage.epochs().current());
        }
        stopServing();
        look();
    }

    @Override
    public void startElectionFor(long leader, String reason) {
        election.designate(leader);
        startElection(reason);
    }

    @Override
    public void discardHistory(long serverId) {
        retries.attemptEnded(true);
        stopServing();
        effects.discardsHistoryFor(serverId);
        effects.electionStarted("this server has discarded its history");
        storage.discard();
        election.eligibility().historyDiscardedFor(serverId);
        election.vote(Vote.NONE);
        look();
    }

    @Override
    public void setDataAside() {
        effects.electionStarted("this server is setting its data aside");
        storage.setAside();
        effects.saveAdmission(admission.state());
        election.vote(Vote.NONE);
        look();
    }

    @Override
    public void redeliver(long serverId, ReceivedVote vote) {
        role.voteReceived(serverId, vote);
    }

    /** Ends the current role without starting another. */
    void stop() {
        stopServing();
        role.end();
    }

    private void stopServing() {
        established = false;
        if (serving) {
            serving = false;
            outage.serviceEnded(role);
            effects.roleChanged(PeerState.LOOKING, storage.epochs().current(), Membership.NO_SERVER);
        }
    }
}
