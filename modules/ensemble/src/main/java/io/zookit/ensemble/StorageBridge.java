package io.zookit.ensemble;

import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.storage.Storage;
import io.zookit.zab.Unsynced;
import io.zookit.zab.ZabNode;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Carries out what the core wants of the storage, in the order in which it was asked for: everything is appended by the log thread,
 * or done on it after what was appended before. Its reports go back to the loop. Owned by the loop.
 */
final class StorageBridge {
    private final EnsembleReplica replica;
    private final Storage storage;
    private final StoredHistory history;
    private final Executor loop;
    private final Consumer<Consumer<ZabNode>> toNode;

    /** What the log has no room for: the loop goes on with links and time while a disk hangs. */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    /** What is told to the node once the replica's state has been built anew. */
    private Consumer<ZabNode> afterReload = ZabNode::stateReloaded;

    /**
     * @param toNode hands an event to the node; called on the loop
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

    /** Whether something waits for room in the log. Links are to read no more then than they have memory for. */
    boolean isHeldUp() {
        return !waiting.isEmpty();
    }

    /** Hands over what waits, as far as there is room. */
    void proceed() {
        while (isHeldUp() && replica.hasLogRoom()) {
            waiting.remove().run();
        }
    }

    /** Everything up to a zxid is durable. Called on the log thread. */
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

    /** Changes something beside the log, after what was appended before. */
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

    /** The replica has built its state anew. On the loop. */
    void stateReloaded() {
        toNode.accept(afterReload);
    }

    /**
     * Puts the leader's snapshot, which is durable, in the place of the log, and has the state built from it. A crash before the log
     * is empty leaves it in a state that the next start completes, or one in which nothing has happened yet
     * ({@link StoredHistory#finishInstallation}). Called on the thread that has received it.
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
     * Tells the node something that may make it store something.
     *
     * @param done called on the log thread once that is durable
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

    /** The storage has failed, or we have a bug that would harm it: the node stops. Any thread. */
    void failed(RuntimeException failure) {
        String reason = String.valueOf(failure.getMessage());
        report(node -> node.storageFailed(reason));
    }

    /** Any thread. */
    void report(Consumer<ZabNode> event) {
        loop.execute(() -> toNode.accept(event));
    }
}
