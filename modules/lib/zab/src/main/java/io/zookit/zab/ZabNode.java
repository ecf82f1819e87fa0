package io.zookit.zab;

import io.zookit.model.Check;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One server's implementation of the Zab protocol, as a state machine without threads, clock, sockets or files. Events
 * are method calls, and their effects are passed to {@link ZabEffects} before the call returns. The caller (the driver)
 * supplies the time through {@link #tick}.
 *
 * <p>The central invariant: a message that promises durability (ACKEPOCH, the ACK of NEWLEADER, the ACK of a proposal)
 * is never sent before the storage has confirmed the write.
 *
 * <p>An invalid message from a peer never causes an exception; the node closes the connection to that peer and reports
 * the reason. Incorrect use by the local server throws {@link IllegalStateException}. Not thread-safe.
 */
public final class ZabNode {
    private final Core core;
    private boolean started;

    /**
     * Creates a node that is not started yet.
     *
     * @param settings the timeouts and limits
     * @param membership the active membership known to this server
     * @param stored the state loaded from disk
     * @param seed the seed for the jitter of retry delays
     * @param effects the receiver of the effects
     */
    public ZabNode(ZabSettings settings, Membership membership, StoredState stored, long seed, ZabEffects effects) {
        core = new Core(settings, membership, stored, seed, effects);
    }

    /**
     * Reports a logged reconfiguration that is not known to be committed: the newest one whose zxid is above the
     * version of the active membership. Until it is committed or discarded, quorums of both memberships are required.
     * Call before {@link #start}.
     */
    public void recoveredMembership(Membership proposed) {
        Check.state(!started, "a recovered membership must be set before the start");
        core.proposedMembership(proposed);
    }

    // ---- time

    /** Starts the node in the LOOKING state. Call once, before any other event. */
    public void start(long nowMillis) {
        Check.state(!started, "a node is started once");
        started = true;
        core.nowMillis(nowMillis);
        core.floor.saveIfDue();
        core.effects.electionStarted("this server has started");
        core.role().enter();
    }

    /**
     * Advances the time. Call no later than {@link #nextDeadlineMillis}, and before other events if time has passed.
     *
     * @param nowMillis the time of any monotonic clock
     */
    public void tick(long nowMillis) {
        core.nowMillis(nowMillis);
        if (isRunning()) {
            core.floor.saveIfDue();
            core.role().tick();
        }
    }

    /** Returns when {@link #tick} is next due if no other event occurs, or {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineMillis() {
        return isRunning()
                ? Math.min(core.role().nextDeadlineMillis(), core.floor.nextDeadlineMillis())
                : Long.MAX_VALUE;
    }

    private boolean isRunning() {
        return started && !core.isStopped();
    }

    // ---- election links

    /** Reports that an election link to a server was established, possibly replacing an older one. */
    public void electionLinkUp(long serverId) {
        core.election.linkUp(serverId);
        if (isRunning()) {
            if (state() != PeerState.LOOKING) {
                // Send a vote immediately. The peer may not accept the link until the first bytes arrive, because those
                // bytes show whether the peer must authenticate this server.
                core.election.sendNotification(serverId);
            }
            core.role().electionLinksChanged(serverId, true);
        }
    }

    /** Reports that the election link to a server was closed. */
    public void electionLinkDown(long serverId) {
        core.election.linkDown(serverId);
        if (isRunning()) {
            core.role().electionLinksChanged(serverId, false);
        }
    }

    /** Delivers a vote. {@code serverId} identifies the peer of the link, which need not be a member. */
    public void voteReceived(long serverId, ElectionNotification vote) {
        if (!isRunning() || serverId == core.serverId()) {
            return;
        }
        core.election.recordOrigin(serverId, vote);
        if (core.emptyHistory.yieldsTo(serverId, vote)) {
            core.discardHistory(serverId);
        }
        boolean looking = state() == PeerState.LOOKING;
        if (core.election.hasForeignHistory(serverId) || core.election.hasForeignHistory(vote.leader())) {
            foreignHistoryVoted(serverId, vote, looking);
            return;
        }
        if (looking) {
            adoptNewerMembership(vote.config());
        }
        if (!core.isVoter(serverId)) {
            if (core.election.mayRespond(serverId, vote)) {
                core.election.sendNotification(serverId);
            }
            return;
        }
        core.election.recordNotification(serverId, vote);
        core.role().voteReceived(serverId, vote);
        // A non-voter does not respond: its vote is irrelevant, and each response would trigger another response from
        // the voter, in an endless loop.
        boolean mayRespond = vote.state() == PeerState.LOOKING && core.isVoter(core.serverId());
        if (Election.isProbe(vote) || (mayRespond && (!looking || vote.round() < core.election.round()))) {
            core.election.sendNotification(serverId);
        } else if (vote.state() == PeerState.LOOKING && isLeftBehind(serverId, vote)) {
            core.election.sendNotification(serverId);
        }
    }

    /**
     * Handles a vote whose sender or candidate has data from a different ensemble (see {@link HistoryOrigin}). The vote
     * is not counted.
     */
    private void foreignHistoryVoted(long serverId, ElectionNotification vote, boolean looking) {
        if (looking) {
            core.floor.meetsForeignHistory(core.election.hasForeignHistory(serverId) ? serverId : vote.leader());
        } else if (vote.state() == PeerState.LOOKING && core.isVoter(core.serverId())) {
            core.election.sendNotification(serverId);
        }
    }

    /**
     * Returns whether this non-voter must respond to a voter with an outdated membership. This server may be the only
     * former member that the voter can reach, and then no other server would send the new membership to that voter.
     */
    private boolean isLeftBehind(long serverId, ElectionNotification vote) {
        if (core.isVoter(core.serverId()) || !core.settings.reconfigEnabled()) {
            return false;
        }
        Membership theirs = membershipIn(vote.config());
        return theirs != null
                && theirs.version() < core.membership().version()
                && core.election.mayRespond(serverId, vote);
    }

    /** Adopts a newer membership from a vote, since a reconfiguration may have been missed. Ignores malformed text. */
    private void adoptNewerMembership(byte @Nullable [] config) {
        Membership theirs = core.settings.reconfigEnabled() ? membershipIn(config) : null;
        // Votes carry only committed memberships, so adopt the sender's membership even if this server still records
        // that membership as uncommitted.
        if (theirs != null && theirs.version() > core.membership().version()) {
            core.adopt(theirs);
            core.become(new Looking(core));
        }
    }

    private static @Nullable Membership membershipIn(byte @Nullable [] config) {
        try {
            return config == null ? null : Membership.parse(config);
        } catch (MembershipFormatException e) {
            return null;
        }
    }

    // ---- quorum links

    /**
     * Reports that a server has connected to this server's quorum port.
     *
     * @param link a positive link id that has not been used before
     */
    public void learnerLinkUp(long link) {
        Check.state(link > 0 && link <= Integer.MAX_VALUE, "the id of a learner's link must be a positive int");
        if (isRunning()) {
            core.learnerLinkUp(link);
        } else {
            core.effects.closeLink(link, "this server has stopped");
        }
    }

    /** Reports that the link requested by {@link ZabEffects#connectLeader} is established. */
    public void leaderLinkUp(long link) {
        if (isRunning()) {
            core.role().leaderLinkUp(link);
        }
    }

    /** Reports that a link was closed or could not be established. Unknown links are ignored. */
    public void linkDown(long link) {
        if (isRunning()) {
            core.forgetEarlyLearner(link);
            core.role().linkDown(link);
        }
    }

    /** Delivers a message. Messages from a link that the node has closed are ignored. */
    public void received(long link, QuorumMessage message) {
        if (isRunning() && !core.keepForLater(link, message)) {
            core.role().received(link, message);
        }
    }

    /**
     * Returns whether the node is buffering received messages, until the log has been truncated or replaced or until
     * the disk has caught up. During that time the driver must limit how much it reads.
     */
    public boolean keepsReceived() {
        return isRunning() && (core.log.isBusy() || (core.log.isBacklogFull() && core.role() instanceof LearnerRole));
    }

    // ---- storage; each event completes an effect, in the order of the effects

    /** Reports that the log is durable up to {@code zxid}. */
    public void appended(long zxid) {
        if (isRunning() && core.log.appended(zxid)) {
            core.storage.moved(core.nowMillis());
            core.role().durableChanged();
        }
    }

    /** Reports that these epochs are durable. */
    public void epochsSaved(long acceptedEpoch, long currentEpoch) {
        if (isRunning()) {
            core.epochs.saved(acceptedEpoch, currentEpoch);
            core.storage.moved(core.nowMillis());
            core.role().durableChanged();
        }
    }

    /** Reports that a commit floor is durable. An epoch may have had to wait for it, so this counts as progress. */
    public void committedSaved() {
        core.storage.moved(core.nowMillis());
    }

    /** Reports that the sync mark, which records an incomplete synchronization with a leader, is durable. */
    public void unsyncedSaved(Unsynced unsynced) {
        if (isRunning()) {
            core.syncMark.saved(unsynced);
            core.role().durableChanged();
        }
    }

    /** Reports that the log was truncated and now ends at {@code lastZxid}, as verified by reading it. */
    public void truncated(long lastZxid) {
        if (isRunning()) {
            core.log.truncated(lastZxid);
            core.forgetProposedAfter(lastZxid);
        }
    }

    /** Reports that the replica's state has been rebuilt from the snapshot and the log. */
    public void stateReloaded() {
        if (isRunning()) {
            core.log.reloaded();
            core.role().logReplaced();
        }
    }

    /**
     * Reports the membership in a leader's snapshot that is fully received but not yet durable. The membership is
     * committed, like everything in a snapshot. The driver must carry out the effects of this call before it makes the
     * snapshot durable. Otherwise a learner whose membership is older than its history could elect a leader together
     * with removed servers, and lose later transactions.
     */
    public void snapshotMembers(Membership members) {
        if (isRunning()
                && core.settings.reconfigEnabled()
                && members.version() > core.membership().version()) {
            core.role().decided(members);
        }
    }

    /** Reports that the leader's snapshot has replaced the local snapshots and state. The log is empty. */
    public void snapshotInstalled(long zxid) {
        snapshotInstalled(zxid, true);
    }

    /**
     * Like {@link #snapshotInstalled(long)}, for a driver that has inspected the snapshot.
     *
     * @param hasWrites whether a client has changed any of the snapshot's znodes
     */
    public void snapshotInstalled(long zxid, boolean hasWrites) {
        if (isRunning()) {
            core.log.installed(zxid, hasWrites);
            core.forgetProposed();
            core.role().logReplaced();
        }
    }

    /** Reports that the leader's snapshot was not installed. The local data is unchanged. */
    public void snapshotAbandoned() {
        if (isRunning()) {
            core.log.abandoned();
            core.role().logReplaced();
        }
    }

    /**
     * Reports that the leader's snapshot contains no client write, while the local committed history does.
     * {@link #snapshotAbandoned} follows.
     */
    public void snapshotWithoutData() {
        if (isRunning() && core.role() instanceof LearnerRole learning) {
            core.floor.meetsEmpty(learning.leader());
        }
    }

    /** Reports that a snapshot has been completely sent to a learner. Ignored for closed links. */
    public void snapshotSent(long link, long zxid) {
        if (isRunning()) {
            core.role().snapshotSent(link, zxid);
        }
    }

    /**
     * Reports that the transactions requested by {@link ZabEffects#sendLog} have been sent. Ignored for closed links.
     */
    public void logSent(long link) {
        if (isRunning()) {
            core.role().logSent(link);
        }
    }

    /**
     * Reports that more of the log has been sent than a learner should hold in memory. A learner buffers the
     * transactions that it does not yet know to be committed. Ignored for closed links.
     *
     * @param zxid the last zxid sent
     */
    public void logIsLong(long link, long zxid) {
        if (isRunning()) {
            core.role().logIsLong(link, zxid);
        }
    }

    /** Reports that the start of the log has been purged; see {@link History#afterZxid}. */
    public void purged(long afterZxid) {
        if (isRunning()) {
            core.log.purged(afterZxid);
        }
    }

    /** Reports a storage failure. The node leaves its role and stops permanently. */
    public void storageFailed(String reason) {
        core.stop("the storage failed: " + reason);
    }

    /** Reports a fatal failure outside the storage. The node leaves its role and stops permanently. */
    public void failed(String reason) {
        core.stop(reason);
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
        return isRunning() && core.role().propose(zxid, record);
    }

    /**
     * Reports that the replica has applied all transactions up to {@code zxid}. The node only asserts that this zxid is
     * in the log, and takes no other action.
     */
    public void applied(long zxid) {
        if (isRunning()) {
            core.applied(zxid);
        }
    }

    /**
     * Starts a sync for a client of this leader, so that the client can read the results of all earlier writes.
     * {@link ZabEffects#synced} follows, in order, unless the role changes.
     *
     * <p>On a learner, use {@link #forward} instead.
     */
    public void sync() {
        if (isRunning()) {
            core.role().sync();
        }
    }

    /** Starts a sync on the leader for a learner's client. The response is sent to the learner. */
    public void syncFor(long link) {
        if (isRunning()) {
            core.role().syncFor(link);
        }
    }

    /**
     * Forwards a client request, which may be a sync, to the leader. Ignored unless this server is a serving learner.
     */
    public void forward(QuorumMessage.Request request) {
        if (isRunning()) {
            core.role().forward(request);
        }
    }

    /** Requests that the leader revalidate a session. Ignored unless this server is a serving learner. */
    public void revalidate(long sessionId, int timeoutMillis) {
        if (isRunning()) {
            core.role().revalidate(sessionId, timeoutMillis);
        }
    }

    /** Sends the leader's response to a learner's revalidation request. */
    public void revalidated(long link, long sessionId, boolean valid) {
        if (isRunning()) {
            core.role().revalidated(link, sessionId, valid);
        }
    }

    /** Records session activity on a learner. It is reported to the leader with the next ping response. */
    public void touched(long sessionId, int timeoutMillis) {
        if (isRunning()) {
            core.role().touched(sessionId, timeoutMillis);
        }
    }

    /**
     * Requests session leases (time-limited permissions to serve a session) from the leader. Call only on a learner.
     * {@link ZabEffects#leasesRenewed} follows unless the role changes.
     */
    public void renewLeases(List<QuorumMessage.TouchedSession> sessions) {
        if (isRunning()) {
            core.role().renewLeases(sessions);
        }
    }

    /**
     * Sends the response to {@link ZabEffects#leasesRequested} once a quorum has confirmed this leader. Call only on
     * the leader.
     */
    public void confirmLeasesFor(long link, List<Long> refused) {
        if (isRunning()) {
            core.role().confirmLeases(link, refused);
        }
    }

    /**
     * Confirms leases for the leader's own clients. {@link ZabEffects#leasesRenewed} follows once a quorum has
     * confirmed this leader.
     */
    public void confirmLeases(List<Long> refused) {
        confirmLeasesFor(SyncRounds.LOCAL, refused);
    }

    /**
     * Replaces the attributes that this server reports to the other members.
     *
     * @param attributes a result of {@link io.zookit.wire.MemberState#validate}
     */
    public void publishAttributes(SortedMap<String, String> attributes) {
        if (!attributes.equals(core.directory.own().attributes())) {
            core.directory.ownAttributes(attributes);
            if (isRunning()) {
                core.role().attributesChanged();
            }
        }
    }

    /**
     * Makes another voter the leader.
     *
     * @param callback called once, during this or a later event; must not call the node
     */
    public void transferLeadership(long target, Consumer<TransferOutcome> callback) {
        if (isRunning()) {
            core.role().transferLeadership(target, callback);
        } else {
            callback.accept(TransferOutcome.NOT_LEADER);
        }
    }

    // ---- state for monitoring and tests

    /** Returns the role. {@link #phase} shows whether the node is already serving in it. */
    public PeerState state() {
        return core.role().state();
    }

    /** Returns the protocol phase. */
    public Phase phase() {
        return core.role().phase();
    }

    /** Returns the durable accepted epoch, the latest that this server has promised to a leader. */
    public long acceptedEpoch() {
        return core.epochs.durableAccepted();
    }

    /** Returns the durable current epoch, the latest that this server has taken part in. */
    public long currentEpoch() {
        return core.epochs.durableCurrent();
    }

    /** Returns the leader's id, which may be this server's, or {@link Membership#NO_SERVER} while LOOKING. */
    public long leader() {
        return core.role().leader();
    }

    /** Returns the server from which this one receives transactions: the leader, or for an observer possibly a follower. */
    public long upstream() {
        return core.role().upstream();
    }

    /**
     * Returns the other voters that have not taken part in an election with this server since the given time. A server
     * that is looking for a leader probes silent voters every second.
     */
    public SortedSet<Long> votersSilentSince(long millis) {
        return core.election.votersSilentSince(millis);
    }

    /** Returns the counts of the followers and observers that are connected to this server. */
    public LearnerCounts learnerCounts() {
        return core.role().learnerCounts();
    }

    /** Returns the server ids of the synchronized observers that are connected to this server, by link id. */
    public Map<Long, Long> syncedObservers() {
        return core.role().syncedObservers();
    }

    /** Returns the last appended zxid, which need not be durable yet. */
    public long lastZxid() {
        return core.log.lastZxid();
    }

    /** Returns the zxid last passed to {@link ZabEffects#commit}, or 0 before the first commit. */
    public long committedZxid() {
        return core.committedZxid();
    }

    /** Returns the active membership. */
    public Membership membership() {
        return core.membership();
    }

    /**
     * Returns the ensemble status against which a {@link MembershipChange} is validated. The same object is returned
     * until the status changes.
     */
    public MembershipStatus standing() {
        return core.standing();
    }
}
