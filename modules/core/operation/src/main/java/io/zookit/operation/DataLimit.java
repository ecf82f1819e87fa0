package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.tree.DataTree;
import io.zookit.tree.HeapLayout;
import io.zookit.tree.PendingTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the limit on the heap memory used by znodes and sessions ({@code limits.dataBytes}), so that no voter runs out
 * of memory.
 *
 * <p>Above the limit, a write that adds data fails. Two kinds of write each have a reserve:
 *
 * <ul>
 *   <li>creating ephemeral and container znodes, so that locks and elections keep working;
 *   <li>creating sessions, so that an operator can connect and delete data.
 * </ul>
 *
 * <p>A leader counts only the ephemeral znodes that it has admitted since it started, so every voter can grant that
 * reserve once after each restart.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class DataLimit {
    /** The heap for a session without its connection: its entries in the session table, the expiry queue and the leader's table of owners. */
    private static final int SESSION_BYTES = 512;

    /** The layout in which the reserve for znodes is measured, because the voters' layouts may differ. */
    private static final HeapLayout RESERVE_LAYOUT = new HeapLayout(false, 1 << 20);

    private static final int RESERVE_DIVISOR = 16;

    private final LimitListener listener;
    private Budget[] budgets = {};
    private ErrorCode error = CapacityError.DEFAULT;

    private final Reserve znodeReserve = new Reserve();

    /** The number of sessions when the data was first found above the limit, or -1. As many may return after an outage. */
    private int sessionsAtLimit = -1;

    /** The epoch in which the reserve for znodes was last measured. */
    private long reserveEpoch;

    /**
     * The limit of one server.
     *
     * @param bytes the heap that znodes and sessions may take there
     * @param layout the layout of that server's heap
     * @param reserveBytes the size of each of the two reserves
     */
    public record Budget(long bytes, HeapLayout layout, long reserveBytes) {
        /** Creates the budget for an explicit limit. */
        public Budget(long bytes, HeapLayout layout) {
            this(bytes, layout, bytes / RESERVE_DIVISOR);
        }

        /** Returns this budget with a lower limit. */
        public Budget minus(long withheldBytes) {
            return new Budget(Math.max(0, bytes - withheldBytes), layout, reserveBytes);
        }

        // Written by hand because the first call of a record's generated equals adds 20 ms or more to startup.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Budget that
                    && bytes == that.bytes
                    && reserveBytes == that.reserveBytes
                    && layout.compressedReferences() == that.layout.compressedReferences()
                    && layout.regionBytes() == that.layout.regionBytes();
        }

        @Override
        public int hashCode() {
            return Objects.hash(bytes, reserveBytes, layout.compressedReferences(), layout.regionBytes());
        }
    }

    /** Creates a limit that admits everything until {@link #budgets} is called. */
    public DataLimit(LimitListener listener) {
        this.listener = listener;
    }

    /** Replaces the budgets. The data must fit into each of them. */
    public void budgets(List<Budget> all) {
        budgets = all.stream().distinct().toArray(Budget[]::new);
        if (budgets.length == 0) {
            znodeReserve.reset();
        }
    }

    /** Returns the code with which a write fails above the limit. */
    public ErrorCode error() {
        return error;
    }

    /** Sets the code with which a write fails above the limit. */
    public void error(ErrorCode code) {
        error = code;
    }

    /** Returns the heap that a tree and a number of sessions take. */
    public static long usedBytes(DataTree tree, int sessions, HeapLayout layout) {
        return tree.heapBytes(layout) + (long) sessions * SESSION_BYTES;
    }

    /**
     * Returns the bytes left in the budget with the least free space, which may be negative, or {@link Long#MAX_VALUE}
     * if there is no limit.
     */
    public long headroomBytes(DataTree tree, int sessions) {
        long headroom = Long.MAX_VALUE;
        for (Budget budget : budgets) {
            headroom = Math.min(headroom, budget.bytes - usedBytes(tree, sessions, budget.layout));
        }
        return headroom;
    }

    /**
     * Checks a validated transaction against the limit. An admitted transaction remains tentatively added to the
     * pending tree; see {@link PendingTree#markTentative}.
     *
     * @param sessions the number of global sessions
     * @return the transaction, or its rejection
     */
    public Txn admit(PendingTree pending, TxnHeader header, Txn txn, int sessions) {
        boolean mayAddData = mayGrow(txn) || (txn instanceof Txn.Multi multi && !multi.isRejected());
        if (budgets.length == 0 || !mayAddData) {
            return txn;
        }
        pending.addTentatively(header, txn);
        boolean isWithinLimit = true;
        for (Budget budget : budgets) {
            long total = pending.tentativeHeapBytes(budget.layout) + (long) sessions * SESSION_BYTES;
            if (total > budget.bytes && !isExempt(pending, budget, Zxid.epoch(header.zxid()))) {
                listener.exceeded(
                        Limit.DATA_BYTES,
                        () -> "Data limit reached: a write of session 0x" + Long.toHexString(header.sessionId())
                                + " would raise the data to " + total + " bytes of heap, and the limit is "
                                + budget.bytes
                                + ", after the memory of watches and connections; refused. Delete znodes,"
                                + " lower limits.watchBytes if watches take the memory, or increase the heap of every voter");
                return rejection(txn);
            }
            isWithinLimit &= total <= budget.bytes;
        }
        if (isWithinLimit) {
            znodeReserve.reset();
        }
        return txn;
    }

    private static boolean mayGrow(Txn txn) {
        return switch (txn) {
            case Txn.Create _, Txn.SetData _, Txn.SetAcl _ -> true;
            case Txn.Delete _, Txn.Check _, Txn.Multi _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ ->
                false;
        };
    }

    /**
     * Returns whether the tentative transaction may exceed a budget: it adds nothing, or only ephemeral and container znodes
     * that fit into their reserve.
     */
    private boolean isExempt(PendingTree pending, Budget budget, long epoch) {
        PendingTree.Growth growth = pending.tentativeGrowth(budget.layout);
        if (growth.persistentBytes() > 0) {
            return false;
        }
        if (growth.totalBytes() <= 0) {
            return true;
        }
        long bytes = pending.tentativeGrowth(RESERVE_LAYOUT).totalBytes();
        // The heap of the tree before this transaction.
        long level = pending.tentativeHeapBytes(RESERVE_LAYOUT) - bytes;
        if (epoch != reserveEpoch) {
            // Another leader may have had a higher limit, or none.
            reserveEpoch = epoch;
            znodeReserve.skipTo(level);
        }
        return znodeReserve.usedAt(level) + bytes <= budget.reserveBytes;
    }

    /**
     * Returns the rejection of a transaction. For a multi, the error is attributed to the first operation that can add
     * data instead of to the whole request, because some clients cannot decode a multi response without results.
     */
    private Txn rejection(Txn txn) {
        if (!(txn instanceof Txn.Multi multi)) {
            return Rejection.of(error);
        }
        List<Txn> parts = new ArrayList<>(multi.parts().size());
        boolean failed = false;
        for (Txn part : multi.parts()) {
            if (failed) {
                parts.add(Rejection.of(ErrorCode.RUNTIME_INCONSISTENCY));
            } else {
                failed = mayGrow(part);
                parts.add(failed ? Rejection.of(error) : part);
            }
        }
        return new Txn.Multi(List.copyOf(parts));
    }

    /**
     * Returns whether another session may be created.
     *
     * @param sessions the number of global and local sessions on this server
     */
    public boolean admitsSession(DataTree tree, int sessions) {
        update(tree, sessions);
        for (Budget budget : budgets) {
            if (usedBytes(tree, sessions, budget.layout) > budget.bytes
                    && sessions - sessionsAtLimit >= Math.max(1, budget.reserveBytes / SESSION_BYTES)) {
                listener.exceeded(
                        Limit.DATA_BYTES,
                        () -> "Data limit reached: " + sessions
                                + " sessions have used up their reserve above the limit of " + budget.bytes
                                + " bytes; refused a new session");
                return false;
            }
        }
        return true;
    }

    /**
     * Restores the reserve for sessions if the data is within the limit. Call periodically, because other servers create sessions too.
     *
     * @param sessions the number of global and local sessions on this server
     */
    public void update(DataTree tree, int sessions) {
        if (headroomBytes(tree, sessions) >= 0) {
            sessionsAtLimit = -1;
        } else if (sessionsAtLimit < 0) {
            sessionsAtLimit = sessions;
        }
    }
}
