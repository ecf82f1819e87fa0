package io.zookit.spi.consensus;

import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The callbacks through which an ensemble consensus drives the local server (the replica), in addition to those of
 * {@link Replica}. The consensus calls them on one thread at a time, and their order is significant. No method may wait
 * for the consensus. Only two methods may block: {@link #log} until the log queue has capacity, and
 * {@link #roleChanged} until the previous role has ended locally and no snapshot is being written.
 *
 * <p>In every role the consensus calls {@link #log} itself, rather than from within {@link Consensus#propose}. For a
 * transaction from another server, that call is how the replica first receives the transaction. The replica keeps the
 * transaction until it is committed.
 *
 * <p>After {@link #roleChanged} with LOOKING, the replica proposes and requests nothing. When the method returns, no
 * snapshot is being written, and none is started before the next role, so the consensus may replace the stored
 * snapshots and log.
 *
 * <p>A change to any other role means that the replica can serve clients. At that point its state matches the last call
 * of {@link #committed}, and {@link #log} has received every transaction that earlier leaders committed. The replica
 * resubmits any pending write that is not among those transactions.
 */
public interface EnsembleReplica extends Replica {
    /**
     * Returns the open storage. The consensus reads from it, stores its epochs in it, and modifies the log and the
     * snapshots as described in {@link #afterLog}.
     */
    Storage storage();

    /**
     * Returns the zxid of the snapshot that was loaded at startup, or 0 if there was none. Newer snapshots were damaged, and
     * the log after this zxid was complete. The default, {@link Long#MAX_VALUE}, means the newest snapshot.
     */
    default long recoveredSnapshotZxid() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns whether {@link #log} and {@link #afterLog} would accept a call without blocking. By checking this, a
     * consensus can continue its other work while the disk is stalled.
     */
    default boolean hasLogRoom() {
        return true;
    }

    /**
     * Delivers a transaction for which the log has no room yet ({@link #hasLogRoom}). The consensus passes the same
     * transaction to {@link #log} later, in order, and may report it as committed before that.
     */
    default void logDeferred(long zxid, byte[] record) {}

    /**
     * Sets the heap of the transactions that a leader may queue for lagging learners in addition to its {@linkplain
     * io.zookit.spi.MemoryBudget#replicationBytes budget}. The replica takes the memory from its free heap.
     *
     * @param bytes the new total, which replaces the previous one; 0 releases the reservation
     * @return false, without a change, if the total does not fit and is not a decrease. Repeat the call periodically, because
     *     clients may need the memory
     */
    default boolean reserveBacklog(long bytes) {
        return bytes == 0;
    }

    /**
     * Runs a task that writes to the storage without delaying the log. Such tasks run one at a time and in order. A
     * task that has not started when the server stops is dropped. Thread-safe.
     *
     * @param work the task, which must handle its own exceptions
     */
    default void inBackground(Runnable work) {
        afterLog(work);
    }

    /**
     * Runs a task on the log thread. The task runs after everything previously passed to {@link #log} is durable and
     * reported to {@link Consensus#logged}, and before any later transaction is appended. It may modify the log.
     *
     * @param work the task, which must handle its own exceptions
     */
    void afterLog(Runnable work);

    /**
     * Reports that a task has failed to update the storage. Transactions that are queued behind it, or passed to {@link #log}
     * later, are discarded, because they may rely on that update. {@link #stopped} follows. Thread-safe.
     */
    default void storageFailed() {}

    /**
     * Discards the state and rebuilds it from the newest snapshot and the log. No transaction is in flight when this is
     * called. {@link EnsembleConsensus#stateReloaded} reports completion. If the state cannot be rebuilt, the server
     * stops.
     */
    void reload();

    /**
     * Lets the replica load a leader's snapshot while it is being stored, so that the next {@link #reload} need not read
     * it. The caller passes the same content to the returned writer as to the storage, ends it after the stored snapshot
     * is complete, and always closes it. The state does not change before the reload. Thread-safe.
     *
     * @return empty if the replica will read the snapshot from the storage
     */
    default Optional<SnapshotWriter> preload(long zxid) {
        return Optional.empty();
    }

    /**
     * Like {@link #reload}, after the log was truncated. The replica keeps its state, and its clients, if it has applied
     * none of the removed transactions.
     *
     * @param lastZxid the last zxid that was kept
     */
    default void truncated(long lastZxid) {
        reload();
    }

    /**
     * Takes a snapshot that contains only committed transactions. Called when a learner needs a snapshot and none is
     * recent enough. {@link EnsembleConsensus#snapshotTaken} reports completion, unless the role changes first.
     *
     * @param atLeastZxid the lowest zxid that the snapshot may have
     */
    void takeSnapshot(long atLeastZxid);

    /**
     * Like {@link #takeSnapshot(long)}, with a fallback for a snapshot that does not fit on the disk or cannot be
     * written. Each call replaces the fallback of the previous call.
     *
     * @param fallback is called at most once, on any thread, and possibly when no learner is waiting any more. It must not
     *     block, and is responsible for closing the snapshot
     */
    default void takeSnapshot(long atLeastZxid, Consumer<StreamedSnapshot> fallback) {
        takeSnapshot(atLeastZxid);
    }

    /**
     * Delivers a request that a learner has forwarded to the leader. The replica must handle requests in arrival order.
     * It handles a sync with {@link EnsembleConsensus#syncFor}. Any other request, even a rejected one, must produce
     * exactly one transaction with the same session id and cxid.
     *
     * @param learner identifies the connection to the learner
     */
    void requested(long learner, ForwardedRequest request);

    /**
     * Completes the oldest pending sync, whether it was forwarded or started by {@link EnsembleConsensus#sync}. Every
     * transaction that preceded the sync is committed on this server.
     */
    void synced();

    /** Reports the sessions that were active on a learner. Called only on the leader. */
    void touched(long learner, List<TouchedSession> sessions);

    /**
     * Delivers a learner's request to check whether a session may resume there. The replica responds with
     * {@link EnsembleConsensus#revalidated}. Called only on the leader.
     */
    void revalidate(long learner, long sessionId, int timeoutMillis);

    /** Delivers the leader's response to {@link EnsembleConsensus#revalidate}. */
    void revalidated(long sessionId, boolean valid);

    /**
     * Enables session fencing for the next role; called directly before {@link #roleChanged}. The consensus guarantees
     * that the leader's replica receives this call too, and it must implement {@link EnsembleConsensus#sendRequest} and
     * {@link EnsembleConsensus#sendResponse}.
     *
     * <p>With fencing, the replicas log every session move as a transaction and respond to a client only while its
     * session holds a time-limited lease. Without fencing, the replicas use {@link EnsembleConsensus#revalidate} and
     * {@link EnsembleConsensus#touched}, and close client connections at every election.
     *
     * @param previousEpoch an earlier epoch; no transaction was committed in any epoch between it and the new epoch
     */
    default void sessionFencingEnabled(long previousEpoch) {}

    /** Returns the types of {@link ChannelMessage} that this replica serves while it leads. The result never changes. */
    default Set<Integer> channelTypes() {
        return Set.of(LeaseMessages.TYPE);
    }

    /**
     * Reports the request types, other than leases, that may be sent in the next role: those of the leader's
     * {@link #channelTypes} that can reach it from here. Called directly before {@link #sessionFencingEnabled}.
     */
    default void channelOpened(Set<Integer> types) {}

    /** Delivers a request to the leader, which must call {@link EnsembleConsensus#sendResponse} once for each, in order. */
    void requestReceived(long learner, ChannelMessage request);

    /** Delivers the response to this server's oldest pending request. */
    void responseReceived(ChannelMessage response);

    /**
     * Reports the membership that this server uses. Called once before the first role and again after every change.
     *
     * <p>Each server stores the text locally as the data of {@code /zookeeper/config}, with the configuration version
     * as {@code mzxid} and -1 as the data version. If the change was a transaction in this server's history,
     * {@link #log} has already received it. Applying that transaction has the same effect, and clients see the new
     * membership from then on.
     *
     * @param text the configuration in ZooKeeper's format: {@code server.N} lines, groups, weights and, as the last
     *     line, the version in hexadecimal
     */
    void membershipChanged(String text);

    /**
     * Delivers one report for each member of the ensemble, including this server, ordered by server id. Called before
     * every role other than LOOKING, and whenever a report changes. If the leader does not distribute reports, only
     * this server's report contains attributes.
     */
    default void membersReported(List<MemberReport> members) {}

    /**
     * Returns the attributes that this server has until it calls {@link EnsembleConsensus#publishAttributes}. Call this
     * before connecting to other members, which would otherwise see this server without attributes at first.
     */
    default Map<String, String> initialAttributes() {
        return Map.of();
    }

    /**
     * Reports that this server has started or joined an election.
     *
     * @param reason a short phrase for operators
     */
    default void electionStarted(String reason) {}

    /**
     * Reports why this server has had no role for an unusually long time. Call about once a second. The replica logs the reason
     * with its remedy, and shows both in its status until the next role.
     *
     * @param reason a reason from "Why a member waits" in the runbook, such as {@code no_quorum}. Any other counts as {@code electing}
     * @param detail the servers or values concerned, or an empty string. Unauthenticated clients can read it
     * @param logDetail a sentence that only the log shows, such as the addresses of those servers, or an empty string
     */
    default void waiting(String reason, String detail, String logDetail) {}

    /**
     * Reports that a leader with a quorum has accepted this server as a learner. The synchronization ends with
     * {@link #roleChanged} or, if it fails, with {@link #electionStarted}. Until then, the replica stays out of read-only mode.
     */
    default void synchronizationStarted() {}

    /**
     * Reports that this server has lost its data or has received only part of it. The replica stays out of read-only mode until
     * its next role.
     */
    default void dataIncomplete() {}

    /**
     * Lets the replica apply logged transactions that are not known to be committed, so that a long synchronization does
     * not fill its memory. Called only while LOOKING. Before the next role, each of them is either committed or
     * {@link #truncated}. No connected client may observe them until then.
     *
     * @param zxid the last transaction to apply
     */
    default void replay(long zxid) {}

    /**
     * Reports a new estimate of whether the other members are without a leader too. While they are, the replica keeps its
     * clients for longer, because they would not be served elsewhere. The initial estimate is false.
     */
    default void outageShared(boolean shared) {}

    /**
     * Reports that this member keeps its damaged data, because nothing proves that the leader continues its history.
     *
     * @param reason a phrase for the operator
     */
    default void repairRefused(String reason) {}

    /** Returns whether the configuration and the free space allow {@link #setDataAside} now. */
    default boolean maySetDataAside() {
        return false;
    }

    /**
     * Replaces the storage's content with that of a member that has lost its data, except for the accepted epoch and the
     * membership. The old files are kept. Call this in a task of {@link #afterLog} while LOOKING, and then {@link #reload}. If the
     * files cannot be replaced, the storage is empty too, but keeps the sync mark {@code damaged} until a later call succeeds.
     */
    default void setDataAside() {
        throw new IllegalStateException("this replica cannot move its data away for a repair");
    }

    /**
     * Reports that the membership assigns a new client address to this server. Existing connections stay open.
     *
     * @param address the new address as {@code host:port}, with an IPv6 host in brackets
     */
    default void clientAddressChanged(String address) {}

    /**
     * Records a value for a metric that only the consensus can measure.
     *
     * @param metric a ZooKeeper metric name, such as {@code election_time}; unknown names are ignored
     * @param key the subject of the value, such as a server id; empty for a metric without a key
     * @param value a non-negative value; 1 to count an event
     */
    default void measured(String metric, String key, long value) {}

    /**
     * Reports the end of a consensus cycle, that is, of one batch of events that the consensus has processed. The
     * calling thread has sent all pending messages and holds nothing that other threads wait for. The replica may do
     * the work resulting from the preceding calls on this thread, which avoids waking another thread.
     *
     * <p>A consensus that uses this method must call it after every cycle. If the consensus never calls it, the replica
     * wakes one of its own threads.
     */
    default void roundEnded() {}

    /** Reports that the consensus has stopped permanently. The server should shut down. */
    void stopped(String reason);
}
