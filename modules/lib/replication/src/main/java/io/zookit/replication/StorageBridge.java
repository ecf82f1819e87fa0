package io.zookit.replication;

import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.wire.Branches;
import io.zookit.wire.EpochIds;
import io.zookit.wire.Fork;
import io.zookit.wire.Unsynced;
import io.zookit.zab.ZabNode;
import io.zookit.zab.storage.StorageEffects;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Executes the storage operations that the Zab state machine requests, in the order in which they were requested. The
 * log thread performs the appends, and runs the other operations after the appends that precede them. Only bookkeeping
 * that nothing waits for runs in the background ({@link ValueWriter}). Completions are
 * reported on the event loop. Used only by the event loop, unless a method states otherwise.
 */
final class StorageBridge implements StorageEffects {
    private final EnsembleReplica replica;
    private final StoredHistory history;
    private final ValueWriter values;
    private final Executor loop;
    private final Consumer<Consumer<ZabNode>> toNode;

    /**
     * Operations that do not fit in the log queue. They wait here so that a stalled disk does not block the event loop.
     */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    /** The last zxid that the latest truncation kept, or 0 if it kept nothing. */
    private long keptZxid;

    /** The event for the node once the replica has rebuilt its state. */
    private Consumer<ZabNode> afterReload = ZabNode::stateReloaded;

    /** The list that the node has last saved. */
    private EpochIds epochIds = EpochIds.NONE;

    private volatile boolean hasFailed;

    /**
     * Creates the bridge.
     *
     * @param toNode passes an event to the node; called on the event loop
     */
    StorageBridge(EnsembleReplica replica, StoredHistory history, Executor loop, Consumer<Consumer<ZabNode>> toNode) {
        this.replica = replica;
        this.history = history;
        this.values = new ValueWriter(work -> replica.inBackground(guarded(work)));
        this.loop = loop;
        this.toNode = toNode;
    }

    @Override
    public void append(long zxid, byte[] record) {
        if (isFree()) {
            replica.log(zxid, record);
        } else {
            replica.handle(new ReplicaEvent.Proposed(zxid, record));
            waiting.add(() -> replica.log(zxid, record));
        }
    }

    private boolean isFree() {
        return waiting.isEmpty() && replica.hasLogRoom();
    }

    /** Returns whether operations are waiting for capacity in the log queue. */
    boolean isHeldUp() {
        return !waiting.isEmpty();
    }

    /** Submits as many waiting operations as fit in the log queue. */
    void proceed() {
        while (isHeldUp() && replica.hasLogRoom()) {
            waiting.remove().run();
        }
    }

    @Override
    public void saveEpochs(long acceptedEpoch, long currentEpoch) {
        store(() -> {
            history.saveEpochs(acceptedEpoch, currentEpoch);
            report(node -> node.epochsSaved(acceptedEpoch, currentEpoch));
        });
    }

    @Override
    public void saveUnsynced(Unsynced unsynced) {
        store(() -> {
            history.values().saveUnsynced(unsynced);
            report(node -> node.unsyncedSaved(unsynced));
        });
    }

    @Override
    public void saveFork(Fork fork, long lastZxid) {
        store(() -> history.values().saveFork(fork, lastZxid));
    }

    @Override
    public void saveBranches(Branches branches) {
        store(() -> history.values().saveBranches(branches));
    }

    @Override
    public void saveEpochIds(EpochIds ids) {
        epochIds = ids;
        if (ids.isEmpty()) {
            store(() -> {
                values.cancel(ValueWriter.Value.EPOCH_IDS);
                history.values().saveEpochIds(ids, 0);
            });
        } else {
            storeSnapshotZxid(
                    ValueWriter.Value.EPOCH_IDS, zxid -> history.values().saveEpochIds(ids, zxid));
        }
    }

    /** Saves the epoch ids again, because a purge may soon delete the snapshot that they name. */
    void snapshotTaken() {
        if (!epochIds.isEmpty()) {
            saveEpochIds(epochIds);
        }
    }

    @Override
    public void read(long zxid) {
        onLogThread(() -> {
            byte[] record = history.recordAt(zxid);
            report(node -> node.transactionRead(zxid, record));
        });
    }

    @Override
    public void saveCommitted(long zxid, long origin) {
        if (zxid == 0) {
            // The history is about to be discarded, and the old floor must not outlive it.
            values.cancel(ValueWriter.Value.COMMIT_FLOOR);
            store(() -> history.saveCommitted(zxid, origin));
            return;
        }
        values.writeInBackground(ValueWriter.Value.COMMIT_FLOOR, () -> {
            history.saveCommitted(zxid, origin);
            report(ZabNode::committedSaved);
        });
    }

    /** Runs an update of the value store on the log thread, after all earlier operations. */
    void store(Runnable work) {
        onLogThread(() -> values.write(work));
    }

    /** Passes the zxid of the newest snapshot to a background update of one value, after all earlier operations. */
    void storeSnapshotZxid(ValueWriter.Value value, LongConsumer update) {
        onLogThread(() -> {
            long zxid = history.newestSnapshot();
            values.writeInBackground(value, () -> update.accept(zxid));
        });
    }

    @Override
    public void truncate(long zxid) {
        keptZxid = zxid;
        onLogThread(() -> {
            history.cutAfter(zxid);
            report(node -> node.truncated(zxid));
        });
    }

    @Override
    public void discardHistory() {
        keptZxid = 0;
        onLogThread(() -> {
            history.discard();
            report(node -> node.truncated(0));
        });
    }

    @Override
    public boolean maySetDataAside() {
        return replica.maySetDataAside();
    }

    @Override
    public void setDataAside() {
        keptZxid = 0;
        epochIds = EpochIds.NONE;
        values.cancel(ValueWriter.Value.COMMIT_FLOOR);
        store(() -> {
            values.cancel(ValueWriter.Value.EPOCH_IDS);
            values.cancel(ValueWriter.Value.SETTLED_MEMBERSHIP);
            history.clearFallback();
            replica.setDataAside();
            if (history.values().unsynced() == Unsynced.DAMAGED) {
                report(ZabNode::repairFailed);
            }
            report(node -> node.truncated(0));
        });
    }

    @Override
    public void repairRefused(String reason) {
        replica.handle(new ReplicaEvent.RepairRefused(reason));
    }

    @Override
    public void reload() {
        afterReload = ZabNode::stateReloaded;
        if (keptZxid == 0) {
            replica.handle(new ReplicaEvent.Reload());
        } else {
            replica.handle(new ReplicaEvent.Truncated(keptZxid));
        }
    }

    /** Opens the writer for a leader's snapshot, which the replica may preload. Called on the receiving thread. */
    SnapshotWriter beginSnapshot(long zxid) {
        SnapshotWriter stored = replica.storage().snapshots().write(zxid);
        SnapshotWriter loaded = stored.acceptsBlocks() ? replica.preload(zxid).orElse(null) : null;
        return loaded == null ? stored : new TeeSnapshotWriter(stored, loaded);
    }

    /** Notifies the node that the replica has rebuilt its state. Called on the event loop. */
    void stateReloaded() {
        toNode.accept(afterReload);
    }

    /**
     * Empties the log and rebuilds the state from the leader's snapshot, which is already durable. If the server
     * crashes before the log has been emptied, either the next startup completes the installation or nothing has
     * changed ({@link StoredHistory#finishInstallation}). Called on the thread that received the snapshot.
     */
    void install(long zxid, boolean hasWrites) {
        loop.execute(() -> onLogThread(() -> {
            history.retireLog(zxid);
            loop.execute(() -> {
                afterReload = node -> node.snapshotInstalled(zxid, hasWrites);
                replica.handle(new ReplicaEvent.Reload());
            });
        }));
    }

    /**
     * Passes the node an event that may cause storage writes.
     *
     * @param done called on the log thread once those writes are durable
     */
    void settle(Consumer<ZabNode> event, Runnable done) {
        loop.execute(() -> {
            toNode.accept(event);
            enqueue(done);
        });
    }

    /** Skips the operation after a failure, because it may rely on the failed one. The node stops only later. */
    private void onLogThread(Runnable work) {
        enqueue(() -> {
            if (!hasFailed) {
                work.run();
            }
        });
    }

    private void enqueue(Runnable work) {
        if (isFree()) {
            replica.afterLog(guarded(work));
        } else {
            waiting.add(() -> replica.afterLog(guarded(work)));
        }
    }

    private Runnable guarded(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                failed(e);
            }
        };
    }

    /** Stops the node after a storage failure, or after a bug that could corrupt the storage. Thread-safe. */
    void failed(RuntimeException failure) {
        hasFailed = true;
        replica.storageFailed();
        String reason = String.valueOf(failure.getMessage());
        report(node -> node.storageFailed(reason));
    }

    /** Queues an event for the node. Thread-safe. */
    void report(Consumer<ZabNode> event) {
        loop.execute(() -> toNode.accept(event));
    }
}
