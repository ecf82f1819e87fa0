package io.zookit.zab.driver;

import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.zab.membership.Membership;
import java.util.List;

/**
 * The actions (effects) that a {@code ZabNode} requests from its driver, the code that performs I/O for it. The node
 * calls these methods synchronously while it handles an event. A server's driver is in {@code io.zookit.replication.EnsembleMember}.
 *
 * <p>The driver must preserve the order of the effects on each peer connection (link). No order is required
 * between two links, or between a link and the storage ({@code StorageEffects}), because an effect that depends on the
 * storage is requested only after the completion event.
 *
 * <p>An implementation must not call back into the node. If it completes an effect immediately, it must queue the event
 * until the node has returned.
 */
public interface ZabEffects {

    /** The link id that denotes this server's own replica. */
    long LOCAL = 0;
    // ---- election links; at most one per peer, identified by its server id

    /** Sends a vote. The vote is dropped if the link is down, and replaces an earlier vote that is still unsent. */
    void sendVote(long serverId, ElectionNotification vote);

    /**
     * Connects to a server, replacing a link that has been silent for too long. {@code ZabNode.electionLinkUp} follows
     * on success. Called repeatedly until then.
     */
    void connectElection(long serverId);

    /**
     * Opens a further connection to the election port in an entry, and to no other address, and sends one notification.
     * {@code ZabNode.called} follows if a response arrives. The driver may skip the call while an earlier one to that entry is open.
     */
    default void call(ServerLine entry, ElectionNotification notification) {
        throw new IllegalStateException("this driver cannot call a server");
    }

    /** Returns an unpredictable word. Called only after {@code ZabNode.supportAdmission}, like {@link #call}. */
    default String newNonce() {
        throw new IllegalStateException("this driver has no source of nonces");
    }

    // ---- quorum links, identified by ids that are never reused

    /**
     * Makes one attempt to connect to a leader's quorum port. {@code ZabNode.leaderLinkUp} or {@code ZabNode.linkDown}
     * follows.
     *
     * @param link the id of the new link; negative
     * @param serverId the server to connect to
     */
    void connectLeader(long link, long serverId);

    /**
     * Like {@link #connectLeader}, for the port on which a follower serves observers. On the follower, incoming links
     * on that port are reported like a leader's learner links.
     */
    default void connectObserverMaster(long link, long serverId) {
        connectLeader(link, serverId);
    }

    /** Sends a message. */
    void send(long link, QuorumMessage message);

    /**
     * Closes a link. {@code ZabNode.linkDown} may follow but is not required.
     *
     * @param reason the reason to log
     */
    void closeLink(long link, String reason);

    /**
     * Sends the transactions after {@code afterZxid} up to {@code throughZxid} from the on-disk log, each as PROPOSAL
     * and COMMIT, ahead of any later message on this link. {@code ZabNode.logSent} follows once they are sent. If the
     * log does not reach back far enough, the driver closes the link instead.
     */
    void sendLog(long link, long afterZxid, long throughZxid);

    /**
     * Sends a SNAP packet followed by a snapshot that contains only committed transactions.
     * {@code ZabNode.snapshotSent} follows with the snapshot's zxid.
     *
     * @param atLeastZxid the lowest acceptable snapshot zxid. The snapshot replaces the learner's log, so with an older
     *     one the learner would lack transactions that it has acknowledged. A driver without such a snapshot takes one
     *     once the state has reached this zxid, or closes the link
     * @param blocks whether the learner accepts a transfer of stored blocks
     */
    void sendSnapshot(long link, long atLeastZxid, boolean blocks);

    /**
     * Receives the snapshot that follows the SNAP packet just received on this link, makes it durable, and replaces the
     * snapshots, the log and the state with it. After a crash, either all old data or all new data must be present. No
     * further message is read from the link during the installation.
     *
     * <p>If the snapshot contains a membership, {@code ZabNode.snapshotMembers} follows, and the effects of that call
     * are carried out before the snapshot is made durable. Then {@code ZabNode.snapshotInstalled} follows, or
     * {@code ZabNode.snapshotAbandoned} if the stream or the link failed.
     */
    void installSnapshot(long link, long zxid);

    // ---- replica

    /**
     * Requests that all transactions up to {@code zxid} be applied; they are committed, but may not be locally durable yet. This
     * watermark only grows, except when the history is discarded. Transactions that the state already contains, because it
     * was recovered from the whole log, are not applied again.
     */
    void commit(long zxid);

    /**
     * Lets a replica that does not serve apply the transactions up to {@code zxid} instead of holding them in memory. They
     * may still be truncated, so its state then counts as recovered from the log.
     */
    default void replay(long zxid) {}

    /**
     * Sets the heap of the transactions that may be queued for learners beyond {@code linkBytesMax}. Returns false, without a
     * change, if the amount does not fit and is not a decrease.
     */
    default boolean reserveBacklog(long bytes) {
        return bytes == 0;
    }

    /**
     * Reports a role change. For LOOKING, the replica stops serving, and its pending requests get no response from this
     * role. With session fencing it may keep its client connections, and retry those requests in the next role. For any
     * other role, it starts serving from the state of the last {@link #commit}. For LEADING, the next transaction is
     * the first of {@code epoch}.
     *
     * @param leader the leader's id, or {@link Membership#NO_SERVER} for LOOKING
     */
    void roleChanged(PeerState role, long epoch, long leader);

    /**
     * Delivers a message to the replica, which must handle the messages in order.
     * <pre>
     * message          on           the replica
     * Request          the leader   responds to a sync with Sync. For any other request, even a rejected one, it
     *                               proposes exactly one transaction with the same session id and cxid
     * Revalidate       the leader   responds with Revalidated
     * ChannelRequest   the leader   responds with ChannelResponse
     * Pong             the leader   restarts the timeouts of the sessions
     * Sync, Revalidated, ChannelResponse
     *                  any server   completes its oldest request. The commits that precede a sync have been reported
     * SessionFencing   any server   uses fencing and the channel in the role that is reported next
     * </pre>
     *
     * @param link the link id to pass to {@code ZabNode.respond}, or {@link #LOCAL}
     */
    void deliver(long link, QuorumMessage message);

    /** Returns the types of channel requests, other than leases, that the replica serves while it leads. */
    default List<Integer> channelTypes() {
        return List.of();
    }

    /**
     * Reports a new active membership. The driver saves it durably and updates the links and the configuration file.
     */
    void membershipChanged(Membership membership);

    /** Durably saves the memberships for {@code StoredState.memberships}, before any later storage effect. */
    default void saveMemberships(KnownMemberships known, Membership active) {}

    /** Durably saves the state for {@code ZabNode.supportAdmission}, before any later storage effect. */
    default void saveAdmission(AdmissionState state) {}

    /** Reports that the node has stopped permanently and ignores all further events. The process should exit. */
    void stopped(String reason);

    /**
     * Informs the operator that this server lacks all or part of the data and has found a server that has the data.
     * This server does not vote until it has synchronized with a leader.
     *
     * @param serverId the server that has data
     */
    default void abstains(long serverId) {}

    /**
     * Informs the operator that this server has only part of the committed data ({@code Unsynced.PART}) and is waiting
     * for a member that has all of it.
     */
    default void awaitsRest() {}

    /**
     * Informs the operator, who may have to intervene, that a leader or candidate lacks data that this server has. This
     * server keeps its data and waits until a member that has the data leads.
     *
     * @param serverId the leader or candidate
     * @param reason an explanatory sentence without a final period
     */
    default void keepsHistory(long serverId, String reason) {}

    /**
     * Reports, for logging, that this server discards a history without client writes because another server's history
     * takes precedence.
     */
    default void discardsHistoryFor(long serverId) {}

    /** Reports the state of every member, ordered by server id, before each serving role and after every change. */
    default void membersReported(List<MemberInfo> members, Membership membership) {}

    /** Reports why this server starts an election. Precedes the {@link #roleChanged} that ends a serving role. */
    default void electionStarted(String reason) {}

    /** Reports on a learner that the leader's epoch has arrived. A serving role or {@link #electionStarted} follows. */
    default void synchronizationStarted() {}

    /** Reports on the leader that a follower or an observer has started serving. */
    default void learnerJoined(long serverId, boolean observer) {}

    /** Reports on the leader that a serving follower or observer has been disconnected. */
    default void learnerLeft(long serverId, boolean observer, String reason) {}

    /** Reports that a connected server waits without data, or waits for another reason than before. */
    default void learnerRefused(long serverId, long link, AdmissionRefusal refusal) {}

    /** Reports that a new link is about to be closed, because the learner with the same server id still responds. */
    default void duplicateRefused(long serverId, long keptLink, long refusedLink) {}

    /** Reports that a serving learner's link is about to be closed, because it is silent and that server has connected again. */
    default void linkReplaced(long serverId, long oldLink, long newLink) {}

    /** Reports on the leader that the ensemble's heartbeat timeout has changed. A timeout of 0 disables heartbeats. */
    default void heartbeatTimeoutChanged(int timeoutMillis) {}
}
