package io.zookit.ensemble;

import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.storage.Storage;
import io.zookit.zab.Unsynced;
import io.zookit.zab.ZabNode;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Executes the storage operations that the Zab state machine requests, in the order in which they were requested. The
 * log thread performs the appends, and runs every other operation after the appends that precede it. Completions are
 * reported on the event loop. Used only by the event loop, unless a method states otherwise.
 */
final class StorageBridge {
    private final EnsembleReplica replica;
    private final Storage storage;
    private final StoredHistory history;
    private final Executor loop;
    private final Consumer<Consumer<ZabNode>> toNode;

    /**
     * Operations that do not fit in the log queue. They wait here so that a stalled disk does not block the event loop.
     */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    /** The event for the node once the replica has rebuilt its state. */
    private Consumer<ZabNode> afterReload = ZabNode::stateReloaded;

    /**
     * Creates the bridge.
     *
     * @param toNode passes an event to the node; called on the event loop
     */
    StorageBridge(EnsembleReplica replica, StoredHistory history, Executor loop, Consumer<Consumer<ZabNode>> toNode) {
        this.replica = replica;
        this.storage = replica.storage();
        this.history = history;
        this.loop = loop;
        this.toNode = toNode;
    }

    void append(long zxid, byte[] record) {
        if (isFree()) {
            replica.log(zxid, record);
        } else {
            waiting.add(() -> replica.log(zxid, record));
        }
    }

    private boolean isFree() {
        return waiting.isEmpty() && replica.hasLogRoom();
    }

    /**
     * Returns whether operations are waiting for capacity in the log queue. The connections to other servers must then
     * limit how much they read.
     */
    boolean isHeldUp() {
        return !waiting.isEmpty();
    }

    /** Submits as many waiting operations as fit in the log queue. */
    void proceed() {
        while (isHeldUp() && replica.hasLogRoom()) {
            waiting.remove().run();
        }
    }

    /** Reports that the log is durable up to a zxid. Called on the log thread. */
    void logged(long zxid) {
        report(node -> node.appended(zxid));
    }

    void saveEpochs(long acceptedEpoch, long currentEpoch) {
        onLogThread(() -> {
            history.saveEpochs(acceptedEpoch, currentEpoch);
            report(node -> node.epochsSaved(acceptedEpoch, currentEpoch));
        });
    }

    void saveUnsynced(Unsynced unsynced) {
        onLogThread(() -> {
            history.saveUnsynced(unsynced);
            report(node -> node.unsyncedSaved(unsynced));
        });
    }

    void saveCommitted(long zxid, long origin) {
        onLogThread(() -> history.saveCommitted(zxid, origin));
    }

    /** Runs a storage update on the log thread, after all earlier appends. */
    void store(Runnable work) {
        onLogThread(work);
    }

    void truncate(long zxid) {
        onLogThread(() -> {
            history.cutAfter(zxid);
            report(node -> node.truncated(zxid));
        });
    }

    void discard() {
        onLogThread(() -> {
            history.discard();
            report(node -> node.truncated(0));
        });
    }

    void reload() {
        afterReload = ZabNode::stateReloaded;
        replica.reload();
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
            storage.log().truncateAfter(0);
            loop.execute(() -> {
                afterReload = node -> node.snapshotInstalled(zxid, hasWrites);
                replica.reload();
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
            onLogThread(done);
        });
    }

    private void onLogThread(Runnable work) {
        Runnable guarded = () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                failed(e);
            }
        };
        if (isFree()) {
            replica.afterLog(guarded);
        } else {
            waiting.add(() -> replica.afterLog(guarded));
        }
    }

    /** Stops the node after a storage failure, or after a bug that could corrupt the storage. Thread-safe. */
    void failed(RuntimeException failure) {
        String reason = String.valueOf(failure.getMessage());
        report(node -> node.storageFailed(reason));
    }

    /** Queues an event for the node. Thread-safe. */
    void report(Consumer<ZabNode> event) {
        loop.execute(() -> toNode.accept(event));
    }
}
