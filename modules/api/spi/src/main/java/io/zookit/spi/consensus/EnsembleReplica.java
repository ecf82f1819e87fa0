package io.zookit.spi.consensus;

import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The local server (the replica), as the consensus of an ensemble sees it. The consensus passes {@linkplain #handle events} to it, and uses
 * its storage. It calls the methods on one thread at a time, unless they are thread-safe. No method may wait for the consensus. Only
 * {@link #log} and {@link #afterLog} may block, until the log queue has capacity, and so may the {@linkplain ReplicaEvent.RoleChanged end of
 * a role}.
 *
 * <p>In every role the consensus calls {@link #log} itself, rather than from within {@link Consensus#propose}. For a transaction from another
 * server, that call is how the replica first receives the transaction. The replica keeps the transaction until it is committed.
 */
public interface EnsembleReplica extends Replica {
    /** Passes an event to the replica. */
    void handle(ReplicaEvent event);

    @Override
    default void roleChanged(Role role, long epoch) {
        handle(new ReplicaEvent.RoleChanged(role, epoch));
    }

    /**
     * Returns the open storage. The consensus reads from it, stores its epochs in it, and modifies the log and the
     * snapshots as described in {@link #afterLog}.
     */
    Storage storage();

    /**
     * Returns the zxid of the snapshot that was loaded at startup, or 0 if there was none. Newer snapshots were damaged, and
     * the log after this zxid was complete. {@link Long#MAX_VALUE} means the newest snapshot.
     */
    long recoveredSnapshotZxid();

    /**
     * Returns whether {@link #log} and {@link #afterLog} would accept a call without blocking. By checking this, a
     * consensus can continue its other work while the disk is stalled.
     */
    boolean hasLogRoom();

    /**
     * Sets the heap of the transactions that a leader may queue for lagging learners in addition to its {@linkplain
     * io.zookit.spi.MemoryBudget#replicationBytes budget}. The replica takes the memory from its free heap.
     *
     * @param bytes the new total, which replaces the previous one; 0 releases the reservation
     * @return false, without a change, if the total does not fit and is not a decrease. Repeat the call periodically, because
     *     clients may need the memory
     */
    boolean reserveBacklog(long bytes);

    /**
     * Runs a task that writes to the storage without delaying the log. Such tasks run one at a time and in order. A
     * task that has not started when the server stops is dropped. Thread-safe.
     *
     * @param work the task, which must handle its own exceptions
     */
    void inBackground(Runnable work);

    /**
     * Runs a task on the log thread. The task runs after everything previously passed to {@link #log} is durable and
     * reported to {@link Consensus#logged}, and before any later transaction is appended. It may modify the log.
     *
     * @param work the task, which must handle its own exceptions
     */
    void afterLog(Runnable work);

    /**
     * Reports that a task has failed to update the storage. Transactions that are queued behind it, or passed to {@link #log}
     * later, are discarded, because they may rely on that update. {@link ReplicaEvent.Stopped} follows. Thread-safe.
     */
    void storageFailed();

    /**
     * Lets the replica load a leader's snapshot while it is being stored, so that the next {@link ReplicaEvent.Reload} need not read
     * it. The caller passes the same content to the returned writer as to the storage, ends it after the stored snapshot
     * is complete, and always closes it. The state does not change before the reload. Thread-safe.
     *
     * @return empty if the replica will read the snapshot from the storage
     */
    Optional<SnapshotWriter> preload(long zxid);

    /** Returns the types of {@link ChannelMessage} that this replica serves while it leads. The result never changes. */
    Set<Integer> channelTypes();

    /**
     * Returns the attributes that this server has until it calls {@link EnsembleConsensus#publishAttributes}. Call this
     * before connecting to other members, which would otherwise see this server without attributes at first.
     */
    Map<String, String> initialAttributes();

    /** Returns the policy that applies until the replica sends another, or empty if it has no secret to share. Call this before any connection. */
    Optional<ConsensusEvent.AdmissionPolicy> initialAdmission();

    /** Returns whether the configuration and the free space allow {@link #setDataAside} now. */
    boolean maySetDataAside();

    /**
     * Replaces the storage's content with that of a member that has lost its data, except for the accepted epoch and the
     * membership. The old files are kept. Call this in a task of {@link #afterLog} while LOOKING, and then {@link ReplicaEvent.Reload}. If the
     * files cannot be replaced, the storage is empty too, but keeps the sync mark {@code damaged} until a later call succeeds.
     */
    void setDataAside();

    /**
     * Records a value for a metric that only the consensus can measure.
     *
     * @param metric a ZooKeeper metric name, such as {@code election_time}; unknown names are ignored
     * @param key the subject of the value, such as a server id; empty for a metric without a key
     * @param value a non-negative value; 1 to count an event
     */
    void measured(String metric, String key, long value);

    /**
     * Reports the end of a consensus cycle, that is, of one batch of events that the consensus has processed. The
     * calling thread has sent all pending messages and holds nothing that other threads wait for. The replica may do
     * the work resulting from the preceding calls on this thread, which avoids waking another thread.
     *
     * <p>A consensus that uses this method must call it after every cycle. If the consensus never calls it, the replica
     * wakes one of its own threads.
     */
    void roundEnded();
}
