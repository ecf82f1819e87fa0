package io.zookit.pipeline.stage.propose;

import io.zookit.model.Check;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryAccount.Priority;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnBytes;
import io.zookit.pipeline.state.ZxidOrder;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the transactions that have been proposed but not yet applied, and limits their number. The limit is a pool of
 * <em>proposal credits</em>. Each proposed transaction, and each write forwarded to the leader, holds one credit until
 * it is applied.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class OutstandingProposals {
    /** 1/32 of the credits is reserved for expiring sessions and for deleting container and TTL znodes. */
    private static final int REMOVALS_SHARE = 32;

    /** 1/8 of the remaining credits is reserved for connections that have no pending request. */
    private static final int RESERVE_SHARE = 8;

    private final ReplicaState state;
    private final MemoryAccount memory;
    private final ServerRole role;
    private final int creditsMax;
    private final int requestCreditsMax;
    private final LogGrowthCounter logGrowth;

    /** Invariant: the zxids continue that of the tree without a gap. */
    private final ArrayDeque<PendingTxn> proposed = new ArrayDeque<>();

    /** The credits that forwarded writes hold. Invariant: never negative. */
    private int forwarded;

    private boolean paused;
    private long lastZxid;

    /**
     * Creates an empty queue.
     *
     * @param creditsMax the maximum number of transactions that are proposed or forwarded but not yet applied
     * @param logGrowth counts the transactions and bytes sent to the log
     * @param lastZxid the newest zxid in the recovered log
     */
    public OutstandingProposals(
            ServerContext server, MemoryAccount memory, int creditsMax, LogGrowthCounter logGrowth, long lastZxid) {
        this.state = server.state();
        this.role = server.role();
        this.memory = memory;
        this.creditsMax = creditsMax;
        this.requestCreditsMax = creditsMax - creditsMax / REMOVALS_SHARE;
        this.logGrowth = logGrowth;
        this.lastZxid = lastZxid;
    }

    /**
     * Returns whether a credit is available, including the reserve. Callers check this before each write, so that the log
     * ring always has a free slot. Always true while there is no leader: no request becomes a transaction then, and the
     * transactions of the previous role may stay uncommitted for a long time.
     */
    public boolean hasCredit() {
        return hasCredit(requestCreditsMax, Priority.SINGLE);
    }

    /** Returns whether a credit is available to a connection that already has a pending request. */
    public boolean hasSpareCredit() {
        return hasCredit(requestCreditsMax - requestCreditsMax / RESERVE_SHARE, Priority.PIPELINED);
    }

    private boolean hasCredit(int limit, Priority priority) {
        if (role.forwards()) {
            // The leader limits its proposals. They must not keep this server's clients from writing.
            return !paused && forwarded < limit;
        }
        return (!paused && proposed.size() + forwarded < limit && hasMemory(priority)) || !role.serves();
    }

    /** Returns the number of credits that requests have left unused. */
    public int unusedCredits() {
        return requestCreditsMax - proposed.size() - forwarded;
    }

    /**
     * Stops or resumes granting credits to requests. The credits for expiring sessions and deleting container and TTL
     * znodes stay available.
     */
    public void pause(boolean pause) {
        paused = pause;
    }

    /**
     * Returns whether a credit is available to expire a session or to delete a container or TTL znode. Some credits are
     * reserved for this. Otherwise clients that write continuously would keep the locks of dead clients from being
     * released.
     */
    public boolean hasCreditForRemoval() {
        return proposed.size() + forwarded < creditsMax && hasMemory(Priority.REMOVAL);
    }

    private boolean hasMemory(Priority priority) {
        return memory.admitsProposal(priority) && !state.pending().hasDeferredClose();
    }

    /**
     * Adjusts the number of writes that were forwarded to the leader. Each holds a credit.
     *
     * @param delta positive when writes are forwarded; negative when they are decided or abandoned
     */
    public void addForwarded(int delta) {
        forwarded += delta;
        Check.state(forwarded >= 0, "a forwarded write has released its credit twice");
    }

    /** Returns whether the proposals take more memory than they may. A learner cannot refuse those of its leader. */
    public boolean exceedMemory() {
        return !memory.admitsProposal(Priority.REMOVAL);
    }

    /** Returns the zxid of the newest proposal. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Returns the transactions that are proposed but not yet applied, in zxid order. */
    public Queue<PendingTxn> queue() {
        return proposed;
    }

    /** Returns whether the transaction with this zxid is proposed but not yet applied. */
    public boolean isInFlight(long zxid) {
        for (PendingTxn write : proposed) {
            if (write.header().zxid() == zxid) {
                return true;
            }
        }
        return false;
    }

    /** Returns the zxid of the newest transaction of a session that is proposed and not yet applied, or 0 if there is none. */
    public long newestInFlight(long sessionId) {
        for (Iterator<PendingTxn> writes = proposed.descendingIterator(); writes.hasNext(); ) {
            TxnHeader header = writes.next().header();
            if (header.sessionId() == sessionId) {
                return header.zxid();
            }
        }
        return 0;
    }

    /**
     * Registers a transaction that this server has proposed.
     *
     * @param recordBytes the size of its log record
     */
    public void addProposed(PendingTxn write, int recordBytes) {
        int ephemerals = write.txn() instanceof Txn.CloseSession close && close.paths() != null && role.leads()
                ? close.paths().size()
                : 0;
        add(write, recordBytes, TxnBytes.of(write.txn(), recordBytes, ephemerals));
    }

    /**
     * Registers a transaction that the leader has proposed. Such a transaction cannot be refused, so only its log record
     * is kept if memory is short.
     */
    public void addReceived(PendingTxn write, byte[] record) {
        if (memory.admitsProposal(Priority.PIPELINED)) {
            addProposed(write, record.length);
        } else {
            write.compact(record);
            add(write, record.length, record.length);
        }
    }

    private void add(PendingTxn write, int recordBytes, long heapBytes) {
        long previous = proposed.isEmpty()
                ? state.tree().lastZxid()
                : proposed.getLast().header().zxid();
        ZxidOrder.checkFollows("queue", write.header().zxid(), previous);
        lastZxid = write.header().zxid();
        proposed.add(write);
        write.recordBytes(recordBytes);
        write.heapBytes(heapBytes);
        memory.chargeProposal(heapBytes);
        logGrowth.add(recordBytes);
    }

    /** Removes and returns the oldest transaction if it is committed, and returns {@code null} otherwise. */
    public @Nullable PendingTxn pollCommitted(long committedZxid) {
        PendingTxn oldest = proposed.peek();
        if (oldest == null || oldest.header().zxid() > committedZxid) {
            return null;
        }
        memory.chargeProposal(-oldest.heapBytes());
        return proposed.remove();
    }

    /** Starts a new epoch when this server becomes the leader. */
    public void beginEpoch(long epoch) {
        Check.state(proposed.isEmpty(), "a new epoch requires that all earlier transactions are applied");
        lastZxid = Zxid.of(epoch, 0);
    }

    /**
     * Discards the proposals that are not in the log, when a role ends or the log is truncated. Logged proposals are
     * kept because they may still be committed.
     *
     * @param loggedZxid the newest zxid that was sent to the log
     * @param discarded receives each discarded proposal, newest first
     */
    public void endEpoch(long loggedZxid, Consumer<PendingTxn> discarded) {
        while (!proposed.isEmpty() && proposed.getLast().header().zxid() > loggedZxid) {
            PendingTxn write = proposed.removeLast();
            memory.chargeProposal(-write.heapBytes());
            discarded.accept(write);
        }
        lastZxid = loggedZxid;
        state.pending().clear();
    }

    /** Resets the queue after a state reload, when no proposal is outstanding. */
    public void restart(long recoveredZxid) {
        proposed.forEach(write -> memory.chargeProposal(-write.heapBytes()));
        proposed.clear();
        lastZxid = recoveredZxid;
    }
}
