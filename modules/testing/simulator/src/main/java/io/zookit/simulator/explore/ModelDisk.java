package io.zookit.simulator.explore;

import io.zookit.simulator.storage.Epochs;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.Unsynced;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.StoredState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * The model checker's simplified disk. It holds a server's durable state and its pending operations, oldest first.
 *
 * <p>The model checker must recognize equal states and enumerate all outcomes of power loss. On this disk an operation
 * survives either completely or not at all, so there are only a few outcomes. A production storage on a simulated disk
 * would yield thousands of distinct but equivalent byte states for each operation; the randomized simulation covers
 * those states.
 */
final class ModelDisk {
    private final Deque<Work> pending = new ArrayDeque<>();
    private List<StoredTxn> txns;
    private Epochs epochs;
    private Unsynced unsynced = Unsynced.NO;
    /** Transactions up to this zxid are in a snapshot, not in the log. */
    private long beginsAfter;

    private boolean held;

    /**
     * A pending disk operation.
     *
     * @param what its description in transcripts
     * @param groups whether it is batched with similar operations, so that several may survive a crash
     * @param change its effect on the disk
     * @param done the completion callback
     */
    record Work(String what, boolean groups, Runnable change, Runnable done) {}

    ModelDisk(InitialDisks.Disk found) {
        txns = new ArrayList<>(found.txns());
        epochs = found.epochs();
    }

    List<StoredTxn> txns() {
        return txns;
    }

    Epochs epochs() {
        return epochs;
    }

    void epochs(Epochs saved) {
        epochs = saved;
    }

    void unsynced(Unsynced saved) {
        unsynced = saved;
    }

    long beginsAfter() {
        return beginsAfter;
    }

    long lastZxid() {
        return txns.isEmpty() ? 0 : txns.get(txns.size() - 1).zxid();
    }

    void append(StoredTxn txn) {
        txns.add(txn);
    }

    void truncate(long zxid) {
        txns.removeIf(txn -> txn.zxid() > zxid);
    }

    void install(List<StoredTxn> state) {
        txns = new ArrayList<>(state);
        beginsAfter = lastZxid();
    }

    boolean holds(StoredTxn txn) {
        for (StoredTxn other : txns) {
            if (other.zxid() == txn.zxid()) {
                return Arrays.equals(other.record(), txn.record());
            }
        }
        return false;
    }

    StoredState stored() {
        List<Long> epochEnds = new ArrayList<>();
        for (int i = 0; i < txns.size(); i++) {
            long zxid = txns.get(i).zxid();
            boolean endsEpoch = i == txns.size() - 1 || txns.get(i + 1).zxid() >> 32 != zxid >> 32;
            if (endsEpoch && zxid > beginsAfter) {
                epochEnds.add(zxid);
            }
        }
        History history = new History(beginsAfter, lastZxid(), epochEnds);
        // The operator declares only once that all servers start empty.
        EmptyVote emptyVote =
                epochs.current() == 0 && history.lastZxid() == 0 ? EmptyVote.ALWAYS : EmptyVote.AMONG_EMPTY;
        return new StoredState(epochs.accepted(), epochs.current(), history, emptyVote, unsynced);
    }

    // ---- work

    Deque<Work> pending() {
        return pending;
    }

    boolean isHeld() {
        return held;
    }

    void held(boolean nowHeld) {
        held = nowHeld;
    }

    /** Returns how many pending operations may survive power loss: a whole batch, or a single operation. */
    int unsynced() {
        int count = 0;
        for (Work work : pending) {
            if (!work.groups()) {
                return Math.max(count, 1);
            }
            count++;
        }
        return count;
    }

    /** Simulates a power loss that the given number of pending operations survive. */
    void crash(int kept) {
        for (int i = 0; i < kept; i++) {
            pending.removeFirst().change().run();
        }
        pending.clear();
        held = false;
    }
}
