package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.MemberState;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.QuorumMessage.TouchedSession;
import java.util.List;

/**
 * The actions (effects) that a {@link ZabNode} requests from its driver, the code that performs I/O for it. The node
 * calls these methods synchronously while it handles an event.
 *
 * <p>The driver must preserve the order of the effects on each peer connection (link), and the order of all storage
 * effects: append, saveEpochs, saveUnsynced, truncate, reload, installSnapshot and membershipChanged form one queue,
 * and their completion events must arrive in that order. No order is required between two links, or between a link and
 * the storage, because an effect that depends on the storage is requested only after the completion event.
 *
 * <p>An implementation must not call back into the node. If it completes an effect immediately, it must queue the event
 * until the node has returned.
 */
public interface ZabEffects {
    // ---- election links; at most one per peer, identified by its server id

    /** Sends a vote. The vote is dropped if the link is down, and replaces an earlier vote that is still unsent. */
    void sendVote(long serverId, ElectionNotification vote);

    /**
     * Connects to a server, replacing a link that has been silent for too long. {@link ZabNode#electionLinkUp} follows
     * on success. Called repeatedly until then.
     */
    void connectElection(long serverId);

    // ---- quorum links, identified by ids that are never reused

    /**
     * Makes one attempt to connect to a leader's quorum port. {@link ZabNode#leaderLinkUp} or {@link ZabNode#linkDown}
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
     * Closes a link. {@link ZabNode#linkDown} may follow but is not required.
     *
     * @param reason the reason to log
     */
    void closeLink(long link, String reason);

    /**
     * Sends the transactions after {@code afterZxid} up to {@code throughZxid} from the on-disk log, each as PROPOSAL
     * and COMMIT, ahead of any later message on this link. {@link ZabNode#logSent} follows once they are sent. If the
     * log does not reach back far enough, the driver closes the link instead.
     */
    void sendLog(long link, long afterZxid, long throughZxid);

    /**
     * Sends a SNAP packet followed by a snapshot that contains only committed transactions.
     * {@link ZabNode#snapshotSent} follows with the snapshot's zxid.
     *
     * @param atLeastZxid the lowest acceptable snapshot zxid. The snapshot replaces the learner's log, so with an older
     *     one the learner would lack transactions that it has acknowledged. A driver without such a snapshot takes one
     *     once the state has reached this zxid, or closes the link
     */
    void sendSnapshot(long link, long atLeastZxid);

    // ---- storage

    /**
     * Appends a transaction to the log. {@link ZabNode#appended} follows once this transaction or a later one is
     * durable. The replica (the local server) applies the transaction when {@link #commit} reaches its zxid.
     */
    void append(long zxid, byte[] record);

    /** Saves both epochs durably and atomically. {@link ZabNode#epochsSaved} follows. */
    void saveEpochs(long acceptedEpoch, long currentEpoch);

    /**
     * Durably saves the sync mark, which records an incomplete synchronization with a leader. The mark becomes
     * {@link StoredState#unsynced} at the next startup. {@link ZabNode#unsyncedSaved} follows.
     */
    void saveUnsynced(Unsynced unsynced);

    /**
     * Durably saves the commit floor (the highest zxid known to be committed) and the {@link HistoryOrigin}, which
     * become {@link StoredState#committedZxid} and {@link StoredState#origin} at the next startup. The save should not
     * delay the log, and a later one may replace it. The exception is a floor of 0, which must be durable before any
     * later storage effect. {@link ZabNode#committedSaved} may follow.
     */
    default void saveCommitted(long zxid, long origin) {}

    /**
     * Durably removes every transaction after {@code zxid}, first from the snapshots and then from the log.
     * {@link ZabNode#truncated} follows with the last remaining zxid. Only transactions that were never reported as
     * committed to any server are removed.
     */
    void truncate(long zxid);

    /**
     * Durably removes the log and all snapshots. Requested only if they contain no client write.
     * {@link ZabNode#truncated} follows with 0. The default suits a driver without snapshots.
     */
    default void discardHistory() {
        truncate(0);
    }

    /**
     * Removes the truncated transactions from the replica, if necessary by rebuilding its state. {@link ZabNode#stateReloaded}
     * follows.
     */
    void reload();

    /**
     * Receives the snapshot that follows the SNAP packet just received on this link, makes it durable, and replaces the
     * snapshots, the log and the state with it. After a crash, either all old data or all new data must be present. No
     * further message is read from the link during the installation.
     *
     * <p>If the snapshot contains a membership, {@link ZabNode#snapshotMembers} follows, and the effects of that call
     * are carried out before the snapshot is made durable. Then {@link ZabNode#snapshotInstalled} follows, or
     * {@link ZabNode#snapshotAbandoned} if the stream or the link failed.
     */
    void installSnapshot(long link, long zxid);

    // ---- replica

    /**
     * Requests that all transactions up to {@code zxid} be applied; they are committed, but may not be locally durable yet. This
     * watermark only grows, except at {@link #discardHistory}. Transactions that the state already contains, because it
     * was recovered from the whole log, are not applied again.
     */
    void commit(long zxid);

    /**
     * Reports a role change. For LOOKING, the replica drops all requests in flight and disconnects its clients. For any
     * other role, it starts serving from the state of the last {@link #commit}. For LEADING, the next transaction is
     * the first of {@code epoch}.
     *
     * @param leader the leader's id, or {@link Membership#NO_SERVER} for LOOKING
     */
    void roleChanged(PeerState role, long epoch, long leader);

    /**
     * Delivers a request that a learner forwarded to this leader. Requests must be handled in order of arrival: a sync
     * with {@link ZabNode#syncFor}, and every other request, even a rejected one, with exactly one transaction that has
     * the same session id and cxid.
     */
    void request(long link, QuorumMessage.Request request);

    /**
     * Completes the oldest pending {@link ZabNode#sync}. All transactions that precede the sync have been passed to
     * {@link #commit}.
     */
    void synced();

    /** Reports to the leader the sessions that were active on a learner. */
    void touched(long link, List<TouchedSession> sessions);

    /** Delivers to the leader a learner's request to revalidate a session. Respond with {@link ZabNode#revalidated}. */
    void revalidate(long link, long sessionId, int timeoutMillis);

    /** Delivers the leader's response to {@link ZabNode#revalidate}. */
    void revalidated(long sessionId, boolean valid);

    /**
     * Reports that the leader supports session fencing: session moves are logged as transactions, and a server responds
     * to a session only while the session holds a time-limited lease. Applies to the role that {@link #roleChanged}
     * reports next.
     *
     * @param previousEpoch an earlier epoch; no transaction was committed in any epoch between it and the new epoch
     */
    default void sessionFencingEnabled(long previousEpoch) {}

    /** Delivers to the leader a learner's request for session leases. Respond with {@link ZabNode#confirmLeasesFor}. */
    default void leasesRequested(long link, List<TouchedSession> sessions) {}

    /** Completes the oldest pending {@link ZabNode#renewLeases} or {@link ZabNode#confirmLeases}. */
    default void leasesRenewed(List<Long> refused) {}

    /**
     * Reports a new active membership. The driver saves it durably and updates the links and the configuration file.
     */
    void membershipChanged(Membership membership);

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
     * Informs the operator that this server has only part of the committed data ({@link Unsynced#PART}) and is waiting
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
    default void membersReported(List<MemberState> members, Membership membership) {}

    /** Reports why this server starts an election. Precedes the {@link #roleChanged} that ends a serving role. */
    default void electionStarted(String reason) {}

    /** Reports on the leader that a follower or an observer has started serving. */
    default void learnerJoined(long serverId, boolean observer) {}

    /** Reports on the leader that a serving follower or observer has been disconnected. */
    default void learnerLeft(long serverId, boolean observer, String reason) {}

    /** Reports on the leader that the ensemble's heartbeat timeout has changed. A timeout of 0 disables heartbeats. */
    default void heartbeatTimeoutChanged(int timeoutMillis) {}
}
