package io.zookit.zab;

import io.zookit.model.Check;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.Unsynced;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import io.zookit.zab.driver.LearnerCounts;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.driver.TransferOutcome;
import io.zookit.zab.driver.VotingState;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.election.Election;
import io.zookit.zab.election.Vote;
import io.zookit.zab.leader.Leading;
import io.zookit.zab.learner.LearnerRole;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.MembershipStatus;
import io.zookit.zab.role.ActiveRole;
import io.zookit.zab.role.RetryPolicy;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.storage.StorageEffects;
import io.zookit.zab.storage.StoredState;
import io.zookit.zab.tracker.AdmissionRule;
import io.zookit.zab.tracker.Learners;
import io.zookit.zab.tracker.MemberDirectory;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One server's implementation of the Zab protocol, as a state machine without threads, clock, sockets or files. Events
 * are method calls, and their effects are passed to {@link ZabEffects} before the call returns. The caller (the driver)
 * supplies the time through {@link #tick}.
 *
 * <p>A write at a follower takes these steps:
 *
 * <ol>
 *   <li>{@link LearnerRole#request} sends it to the leader, where {@link Leading#received} delivers it to the replica.
 *   <li>The replica calls {@link #propose}. {@link io.zookit.zab.leader.Broadcast#propose} appends the transaction, and sends it to the followers.
 *   <li>On a follower, {@link LearnerRole#handle} appends it. After {@link #appended}, {@link LearnerRole#durableChanged} acknowledges it.
 *   <li>{@link io.zookit.zab.leader.Broadcast#commitIfQuorum} sends the commit. On each member, {@link LocalStorage#commit} reports it to the replica.
 * </ol>
 *
 * <p>Each append continues in {@code StorageBridge.append} of the module {@code replication}.
 *
 * <p>The central invariant: a message that promises durability (ACKEPOCH, the ACK of NEWLEADER, the ACK of a proposal)
 * is never sent before the storage has confirmed the write.
 *
 * <p>An invalid message from a peer never causes an exception; the node closes the connection to that peer and reports
 * the reason. Incorrect use by the local server throws {@link IllegalStateException}. Not thread-safe.
 */
public final class ZabNode {
    private final ZabEffects effects;
    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final MemberDirectory directory;
    private final EarlyLearners earlyLearners;
    private final Roles roles;
    private final VoteRouter votes;
    private final AdmissionRule admission;
    private final ListedServers listed;
    private final LearnerGate gate;
    private final VotedMembershipCheck votedMemberships;
    private final WaitDiagnosis diagnosis;
    private final ActiveRole inactive = new ActiveRole();
    private @Nullable MembershipStatus status;
    private boolean started;
    private boolean stopped;

    /**
     * Creates a node that is not started yet.
     *
     * @param settings the timeouts and limits
     * @param membership the active membership known to this server
     * @param stored the state loaded from disk
     * @param seed the seed for the jitter of retry delays
     * @param disk the receiver of the storage effects
     * @param effects the receiver of all other effects
     */
    public ZabNode(
            ZabSettings settings,
            Membership membership,
            StoredState stored,
            long seed,
            StorageEffects disk,
            ZabEffects effects) {
        this.effects = effects;
        clock = new NodeClock(settings);
        storage = new LocalStorage(settings, clock, effects, disk, stored);
        members = new MembershipTracker(settings, effects, storage, membership, stored, this::statusChanged);
        admission = new AdmissionRule(effects, storage.log(), this::applyAdmission);
        election = new Election(settings, clock, effects, storage, members, stored, admission, this::role);
        directory = new MemberDirectory(settings, effects, members);
        earlyLearners = new EarlyLearners(effects);
        RetryPolicy retries = new RetryPolicy(settings, clock, seed);
        roles = new Roles(
                settings, clock, effects, storage, members, election, directory, retries, earlyLearners, admission);
        listed = new ListedServers(clock, members);
        gate = new LearnerGate(clock, effects, admission, members, listed, roles);
        votedMemberships = new VotedMembershipCheck(clock, effects, storage.log(), admission, members, listed);
        votes = new VoteRouter(storage, members, election, roles);
        diagnosis = new WaitDiagnosis(clock, storage, members, election, retries);
    }

    // ---- time

    /** Starts the node in the LOOKING state. Call once, before any other event. */
    public void start(long nowMillis) {
        Check.state(!started, "a node is started once");
        started = true;
        clock.advanceTo(nowMillis);
        storage.start();
        effects.electionStarted("this server has started");
        roles.look();
    }

    /**
     * Advances the time. Call no later than {@link #nextDeadlineMillis}, and before other events if time has passed.
     *
     * @param nowMillis the time of any monotonic clock
     */
    public void tick(long nowMillis) {
        clock.advanceTo(nowMillis);
        storage.stalls().tick();
        if (isRunning()) {
            storage.floor().saveIfDue();
            gate.tick();
            role().tick();
        }
    }

    /** Returns when {@link #tick} is next due if no other event occurs, or {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineMillis() {
        return isRunning()
                ? Math.min(
                        Math.min(role().nextDeadlineMillis(), gate.nextDeadlineMillis()),
                        storage.floor().nextDeadlineMillis())
                : Long.MAX_VALUE;
    }

    private boolean isRunning() {
        return started && !stopped;
    }

    private ActiveRole role() {
        return roles.current();
    }

    /** Returns the receiver of events. Before the start and after a failure, it ignores them. */
    private ActiveRole runningRole() {
        return stopped ? inactive : role();
    }

    // ---- election links

    /** Reports that an election link to a server was established, possibly replacing an older one. */
    public void electionLinkUp(long serverId) {
        election.linkUp(serverId);
        if (isRunning()) {
            if (state() != PeerState.LOOKING) {
                // Send a vote immediately. The peer may not accept the link until the first bytes arrive, because those
                // bytes show whether the peer must authenticate this server.
                election.sendNotification(serverId);
            }
            role().electionLinksChanged(serverId, true);
        }
    }

    /** Reports that the election link to a server was closed. */
    public void electionLinkDown(long serverId) {
        election.linkDown(serverId);
        runningRole().electionLinksChanged(serverId, false);
    }

    /** Delivers a vote. {@code serverId} identifies the peer of the link, which need not be a member. */
    public void voteReceived(long serverId, ElectionNotification notification) {
        if (isRunning() && serverId != members.self()) {
            ReceivedVote vote = ReceivedVote.decode(notification);
            diagnosis.voteReceived(serverId, vote);
            role().returnTokens(notification);
            votedMemberships.check(serverId, vote).ifPresent(checked -> votes.received(serverId, checked));
        }
    }

    /** Delivers the response to {@link ZabEffects#call}. */
    public void called(long serverId, ElectionNotification response) {
        if (isRunning() && votedMemberships.confirms(serverId, ReceivedVote.decode(response))) {
            voteReceived(serverId, response);
        }
    }

    // ---- admission

    /**
     * Makes this node send and respond to challenges. Call before {@link #start}.
     *
     * @param stored the state last saved by {@link ZabEffects#saveAdmission}
     * @param peersAuthenticate whether TLS or SASL admits only members, and so replaces the challenges
     */
    public void supportAdmission(AdmissionState stored, boolean peersAuthenticate) {
        admission.support(stored, peersAuthenticate);
    }

    /**
     * Reports the replica's view of the {@link AdmissionRule}. It applies to every later proposal.
     *
     * @param enabled the value of {@code quorum.verifyMembers}
     * @param signers each returns the HMAC of a message under one of this server's secrets
     */
    public void admissionChanged(boolean enabled, AdmissionState found, List<UnaryOperator<byte[]>> signers) {
        admission.configure(enabled, found, signers);
    }

    private void applyAdmission() {
        if (isRunning()) {
            gate.ruleChanged();
            role().admissionChanged();
        }
    }

    /** Lists the {@code server.N} entries of an operator's request for a while, so that those servers can join before they are members. */
    public void serversNamed(String entries) {
        listed.name(entries);
        gate.callSoon();
    }

    /** Returns whether this server admits only learners that prove their membership. */
    public boolean verifiesMembers() {
        return admission.applies();
    }

    /** Returns the connected servers that are refused, with the code of the reason, and those that are no members, with an empty string. */
    public SortedMap<Long, String> outsiders() {
        return gate.outsiders();
    }

    // ---- quorum links

    /**
     * Reports that a server has connected to this server's quorum port.
     *
     * @param link a positive link id that has not been used before
     */
    public void learnerLinkUp(long link) {
        Check.state(link > 0 && link <= Integer.MAX_VALUE, "the id of a learner's link must be a positive int");
        if (!isRunning()) {
            effects.closeLink(link, "this server has stopped");
        } else if (role().learners().isPresent()) {
            role().learners().orElseThrow().add(link);
        } else if (!roles.mayBeElected() || !earlyLearners.add(link)) {
            effects.closeLink(link, "this server does not lead");
        }
    }

    /** Reports that the link requested by {@link ZabEffects#connectLeader} is established. */
    public void leaderLinkUp(long link) {
        runningRole().leaderLinkUp(link);
    }

    /** Reports that a link was closed or could not be established. Unknown links are ignored. */
    public void linkDown(long link) {
        roles.removeLearner(link, "the connection was closed");
        runningRole().leaderLinkDown(link);
    }

    /** Delivers a message. Messages from a link that the node has closed are ignored. */
    public void received(long link, QuorumMessage message) {
        if (isRunning() && link > 0) {
            gate.received(link, message);
        } else if (isRunning()) {
            role().received(link, message);
        }
    }

    /** Reports that part of a message has arrived, which shows that its sender is alive. */
    public void receiving(long link) {
        runningRole().receiving(link);
    }

    /**
     * Returns whether the node is buffering received messages, until the log has been truncated or replaced or until
     * the disk has caught up. During that time the driver must limit how much it reads.
     */
    public boolean keepsReceived() {
        return isRunning()
                && (storage.log().isBusy() || (storage.log().isBacklogFull() && role() instanceof LearnerRole));
    }

    // ---- storage; each event completes an effect, in the order of the effects

    /** Reports that the log is durable up to {@code zxid}. */
    public void appended(long zxid) {
        if (isRunning() && storage.log().appended(zxid)) {
            storage.stalls().progressed();
            role().durableChanged();
        }
    }

    /** Reports that these epochs are durable. */
    public void epochsSaved(long acceptedEpoch, long currentEpoch) {
        if (isRunning()) {
            storage.epochs().saved(acceptedEpoch, currentEpoch);
            storage.stalls().progressed();
            role().durableChanged();
        }
    }

    /** Reports that a commit floor is durable. An epoch may have had to wait for it, so this counts as progress. */
    public void committedSaved() {
        storage.stalls().progressed();
    }

    /** Reports that the sync mark, which records an incomplete synchronization with a leader, is durable. */
    public void unsyncedSaved(Unsynced unsynced) {
        if (isRunning()) {
            storage.syncMark().saved(unsynced);
            role().durableChanged();
        }
    }

    /** Completes {@link StorageEffects#read}. The record is {@code null} if the log does not have it or cannot be read. */
    public void transactionRead(long zxid, byte @Nullable [] record) {
        if (isRunning()) {
            storage.log().transactionRead(zxid, record);
            votes.resumeDeferred();
        }
    }

    /** Reports that the log was truncated and now ends at {@code lastZxid}, as verified by reading it. */
    public void truncated(long lastZxid) {
        if (isRunning()) {
            storage.log().truncated(lastZxid);
            members.truncated(lastZxid);
        }
    }

    /** Reports that the replica's state has been rebuilt from the snapshot and the log. */
    public void stateReloaded() {
        if (isRunning()) {
            storage.log().reloaded();
            role().logReplaced();
        }
    }

    /**
     * Reports the membership in a leader's snapshot that is fully received but not yet durable. The membership is
     * committed, like everything in a snapshot. The driver must carry out the effects of this call before it makes the
     * snapshot durable. Otherwise a learner whose membership is older than its history could elect a leader together
     * with removed servers, and lose later transactions.
     */
    public void snapshotMembers(Membership next) {
        if (isRunning()
                && members.reconfigEnabled()
                && !members.isSuperseded(next)
                && next.version() > members.active().version()) {
            if (role() instanceof LearnerRole learner) {
                learner.adopt(next);
            } else {
                members.adopt(next);
            }
        }
    }

    /**
     * Reports that the leader's snapshot has replaced the local snapshots and state. The log is empty.
     *
     * @param hasWrites whether a client has changed any of the snapshot's znodes
     */
    public void snapshotInstalled(long zxid, boolean hasWrites) {
        if (isRunning()) {
            storage.log().installed(zxid, hasWrites);
            members.proposed(null);
            role().logReplaced();
        }
    }

    /** Reports that the leader's snapshot was not installed. The local data is unchanged. */
    public void snapshotAbandoned() {
        if (isRunning()) {
            storage.log().abandoned();
            role().logReplaced();
        }
    }

    /**
     * Reports that the leader's snapshot contains no client write, while the local committed history does.
     * {@link #snapshotAbandoned} follows.
     */
    public void snapshotWithoutData() {
        if (isRunning() && role() instanceof LearnerRole learning) {
            storage.floor().onEmptyLeader(learning.leader());
        }
    }

    /** Reports that a snapshot has been completely sent to a learner. Ignored for closed links. */
    public void snapshotSent(long link, long zxid) {
        runningRole().synchronization().ifPresent(sync -> sync.snapshotSent(link, zxid));
    }

    /**
     * Reports that the transactions requested by {@link ZabEffects#sendLog} have been sent. Ignored for closed links.
     */
    public void logSent(long link) {
        runningRole().synchronization().ifPresent(sync -> sync.logSent(link));
    }

    /**
     * Reports that more of the log has been sent than a learner should hold in memory. A learner buffers the
     * transactions that it does not yet know to be committed. Ignored for closed links.
     *
     * @param zxid the last zxid sent
     */
    public void logIsLong(long link, long zxid) {
        runningRole().synchronization().ifPresent(sync -> sync.logIsLong(link, zxid));
    }

    /** Reports that the log cannot be read for a learner. Ignored for closed links. */
    public void logIsUnreadable(long link) {
        runningRole().synchronization().ifPresent(sync -> sync.logIsUnreadable(link));
    }

    /** Reports that the start of the log has been purged; see {@code History.afterZxid}. */
    public void purged(long afterZxid) {
        if (isRunning()) {
            storage.log().purged(afterZxid);
        }
    }

    /** Reports that this server's data differs from that of a quorum. The node leaves its role until it is repaired. */
    public void dataDiverged() {
        if (isRunning() && !election.eligibility().isDamaged()) {
            election.repairProof().recordHistory();
            election.eligibility().distrustData();
            election.vote(Vote.NONE);
            roles.startElection("the data of this server has diverged");
        }
    }

    /** Reports that the data could not be set aside. The node waits for another attempt. */
    public void repairFailed() {
        if (isRunning()) {
            election.eligibility().distrustData();
        }
    }

    /** Reports a storage failure. The node leaves its role and stops permanently. */
    public void storageFailed(String reason) {
        failed("the storage failed: " + reason);
    }

    /** Reports a fatal failure outside the storage. The node leaves its role and stops permanently. */
    public void failed(String reason) {
        if (!stopped) {
            roles.stop();
            stopped = true;
            effects.stopped(reason);
        }
    }

    // ---- replica

    /**
     * Proposes a transaction. The append and send effects are issued before this method returns. A reconfig transaction
     * changes the membership: it requires quorums of both the old and the new membership, and so does every later
     * transaction until the reconfig is committed.
     *
     * @param zxid the successor of the last proposed zxid, in the epoch reported with the role. If the zxid belongs to
     *     a later epoch, nothing is proposed: this leader steps down, and the next epoch is higher than the epoch of
     *     that zxid
     * @param record the serialized transaction; must not be modified afterwards
     * @return whether the transaction was proposed; false if this server no longer leads that epoch or is about to step
     *     down, which is reported by {@link ZabEffects#roleChanged} before or after this call
     * @throws IllegalStateException if the zxid is out of sequence, or a reconfiguration is proposed while another is
     *     pending; both are bugs in the caller
     */
    public boolean propose(long zxid, byte[] record) {
        return runningRole().propose(zxid, record);
    }

    /**
     * Sends a Request, a Revalidate or a ChannelRequest to the leader's replica; see {@link ZabEffects#deliver}. Ignored
     * unless this server is a serving learner whose leader accepts the message.
     */
    public void request(QuorumMessage request) {
        runningRole().request(request);
    }

    /**
     * Sends the leader's response to a learner or, except for Revalidated, to {@link ZabEffects#LOCAL}. Revalidated is
     * sent immediately. A ChannelResponse waits until a quorum has confirmed this leader, and a Sync also until all
     * earlier proposals are committed. A waiting response is dropped if the role ends.
     */
    public void respond(long link, QuorumMessage response) {
        runningRole().respond(link, response);
    }

    /** Records session activity on a learner. It is reported to the leader with the next ping response. */
    public void touched(long sessionId, int timeoutMillis) {
        runningRole().touched(sessionId, timeoutMillis);
    }

    /**
     * Replaces the attributes that this server reports to the other members.
     *
     * @param attributes a result of {@link io.zookit.wire.MemberInfo#validate}
     */
    public void publishAttributes(SortedMap<String, String> attributes) {
        if (!attributes.equals(directory.own().attributes())) {
            directory.ownAttributes(attributes);
            runningRole().attributesChanged();
        }
    }

    /**
     * Makes another voter the leader.
     *
     * @param callback called once, during this or a later event; must not call the node
     */
    public void transferLeadership(long target, Consumer<TransferOutcome> callback) {
        runningRole().transferLeadership(target, callback);
    }

    // ---- state for monitoring and tests

    /** Returns the role. {@link #phase} shows whether the node is already serving in it. */
    public PeerState state() {
        return role().state();
    }

    /** Returns whether this server does not serve, and its clients would probably not be served sooner by another member. */
    public boolean isOutageShared() {
        return roles.outage().isShared(role());
    }

    /** Returns what this server's data allows it to do in an election. */
    public VotingState votingState() {
        return election.eligibility().state();
    }

    /** Returns the protocol phase. */
    public Phase phase() {
        return role().phase();
    }

    /** Returns the durable accepted epoch, the latest that this server has promised to a leader. */
    public long acceptedEpoch() {
        return storage.epochs().durableAccepted();
    }

    /** Returns the durable current epoch, the latest that this server has taken part in. */
    public long currentEpoch() {
        return storage.epochs().durableCurrent();
    }

    /** Returns the leader's id, which may be this server's, or {@link Membership#NO_SERVER} while LOOKING. */
    public long leader() {
        return role().leader();
    }

    /** Returns the server from which this one receives transactions: the leader, or for an observer possibly a follower. */
    public long upstream() {
        return role().upstream();
    }

    /**
     * Returns why this server does not serve, about once a second after an election has taken unusually long. Call after each
     * batch of events.
     *
     * @param electionCause the argument of the last {@link ZabEffects#electionStarted}
     */
    public Optional<Wait> pollWait(String electionCause) {
        Optional<Wait> wait =
                isRunning() ? diagnosis.poll(phase(), electionCause, roles.linkFailure()) : Optional.empty();
        return wait.map(other -> role().refusal()
                .map(refusal -> WaitReason.NOT_ADMITTED.with(refusal.explanation()))
                .orElse(other));
    }

    /** Returns the counts of the followers and observers that are connected to this server. */
    public LearnerCounts learnerCounts() {
        int syncs = role() instanceof Leading leading ? leading.pendingSyncs() : 0;
        return role().learners().map(learners -> learners.counts(syncs)).orElse(LearnerCounts.NONE);
    }

    /** Returns the server ids of the synchronized observers that are connected to this server, by link id. */
    public Map<Long, Long> syncedObservers() {
        return role().learners().map(Learners::syncedObservers).orElse(Map.of());
    }

    /** Returns the last appended zxid, which need not be durable yet. */
    public long lastZxid() {
        return storage.log().lastZxid();
    }

    /** Returns the zxid last passed to {@link ZabEffects#commit}, or 0 before the first commit. */
    public long committedZxid() {
        return storage.committedZxid();
    }

    /** Returns the memberships whose quorums this server needs for an election. They differ from the active one after an edit. */
    public KnownMemberships formerMemberships() {
        return members.reconfigEnabled() ? members.known() : KnownMemberships.NONE;
    }

    /** Returns the active membership. */
    public Membership membership() {
        return members.active();
    }

    /**
     * Returns the ensemble status against which a {@code MembershipChange} is validated. The same object is returned
     * until the status changes.
     */
    public MembershipStatus status() {
        if (status == null) {
            Membership newest = members.newest();
            boolean leads = state() == PeerState.LEADING && phase() == Phase.BROADCAST;
            SortedSet<Long> synced = leads ? role().learners().orElseThrow().synced() : new TreeSet<>();
            status = new MembershipStatus(members.active(), newest == members.active() ? null : newest, synced);
        }
        return status;
    }

    private void statusChanged() {
        status = null;
        role().membersChanged();
    }
}
