package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Computes the transactions that make the non-ephemeral znodes of a tree equal to those of a target tree, for a
 * restore. The replacement covers data and ACLs. It raises data versions and sequence counters above the target's, and lowers
 * neither; zxids and timestamps are those of the new transactions. Znodes that already match produce no transactions, so a second pass
 * reveals whether clients wrote during the first.
 *
 * <p>Ephemeral znodes belong to sessions and are not restored. Ephemeral znodes in the target tree are skipped.
 * Existing ephemeral znodes are kept unless they conflict with a restored znode or are below a deleted znode. The
 * ensemble configuration is left unchanged, and so is quota usage, which the tree maintains itself.
 *
 * <p>Performs no I/O. Not thread-safe; used only by the thread that owns the tree being changed.
 */
public final class TreeReplacement {
    /** The name of a temporary child, created and deleted to advance its parent's sequence counter. */
    private static final String TEMPORARY_CHILD = "restored";

    private final DataTree target;
    private final Deque<Step> steps = new ArrayDeque<>();
    private final Deque<Txn> ready = new ArrayDeque<>();
    private long changes;

    /** The action to take for a znode. */
    private enum Kind {
        /** Create or update the znode to match the target. */
        COMPARE,
        /**
         * Like {@link #COMPARE}, but run after removing an existing znode with a different type or owner at that path.
         */
        COMPARE_AGAIN,
        /** Compare the children in the target. */
        COMPARE_CHILDREN,
        /** Delete the children that the target lacks. */
        PRUNE_CHILDREN,
        /** Delete all children. */
        REMOVE_CHILDREN,
        /** Delete the znode and all its descendants. */
        REMOVE,
        /** Delete the znode, now that its children have been deleted. */
        REMOVE_EMPTY,
        /** Advance the sequence counter to the target value. */
        ADVANCE_COUNTER
    }

    /** An action. One that concerns children continues at a position in their {@link ChildTable}. */
    private record Step(Kind kind, LinkedPath path, long position) {
        Step(Kind kind, LinkedPath path) {
            this(kind, path, 0);
        }
    }

    /**
     * Starts a pass over the tree.
     *
     * @param target the target tree, which must no longer be modified
     */
    public TreeReplacement(DataTree target) {
        this.target = target;
        steps.push(new Step(Kind.COMPARE, LinkedPath.ROOT));
    }

    /** Returns the number of transactions proposed so far. */
    public long changes() {
        return changes;
    }

    /**
     * Does a bounded amount of work.
     *
     * @param tree the committed tree
     * @param pending the tree after all outstanding proposals
     * @param stepsMax the maximum number of steps, each of which handles one znode, page of children or transaction
     * @param canPropose returns whether another transaction may be proposed
     * @param propose proposes a transaction immediately
     * @return whether work may remain
     */
    public boolean work(
            DataTree tree, PendingTree pending, int stepsMax, BooleanSupplier canPropose, Consumer<Txn> propose) {
        for (int stepCount = 0; stepCount < stepsMax && canPropose.getAsBoolean(); stepCount++) {
            Txn next = ready.poll();
            if (next != null) {
                if (isApplicable(next, pending)) {
                    changes++;
                    propose.accept(withUnusedVersion(next, pending));
                }
                continue;
            }
            Step step = steps.poll();
            if (step == null) {
                return false;
            }
            execute(step, tree, pending);
        }
        return true;
    }

    /**
     * Returns whether a transaction is still applicable. Clients may have written since the transaction was computed;
     * the next pass handles those writes.
     */
    private static boolean isApplicable(Txn txn, PendingTree pending) {
        return switch (txn) {
            case Txn.Create create -> {
                PendingZnode parent = pending.find(ZnodePath.parent(create.path()));
                yield parent != null && !parent.isEphemeral() && pending.find(create.path()) == null;
            }
            case Txn.Delete delete -> {
                PendingZnode live = pending.find(delete.path());
                yield live != null && live.childCount() == 0;
            }
            case Txn.SetData change -> pending.find(change.path()) != null;
            case Txn.SetAcl change -> pending.find(change.path()) != null;
            default -> true;
        };
    }

    /** Raises the version of an applicable change, if a client has received that version since the change was computed. */
    private static Txn withUnusedVersion(Txn txn, PendingTree pending) {
        if (txn instanceof Txn.SetData(OpCode type, String path, byte[] data, int version)) {
            return new Txn.SetData(
                    type,
                    path,
                    data,
                    above(Objects.requireNonNull(pending.find(path)).version(), version));
        }
        if (txn instanceof Txn.SetAcl(String path, List<Acl> acl, int version)) {
            return new Txn.SetAcl(
                    path, acl, above(Objects.requireNonNull(pending.find(path)).aversion(), version));
        }
        return txn;
    }

    /** A new znode takes any version, also a negative one. */
    private static int above(int live, int planned) {
        return live == 0 ? planned : Math.max(planned, live + 1);
    }

    private void execute(Step step, DataTree committed, PendingTree pending) {
        LinkedPath linked = step.path();
        switch (step.kind()) {
            case COMPARE, COMPARE_AGAIN -> compare(linked, pending, step.kind() == Kind.COMPARE_AGAIN);
            case COMPARE_CHILDREN -> visitPage(step, target, child -> steps.push(new Step(Kind.COMPARE, child)));
            case PRUNE_CHILDREN -> visitPage(step, committed, child -> removeUnlessInTarget(child, committed));
            case REMOVE_CHILDREN -> visitPage(step, committed, child -> steps.push(new Step(Kind.REMOVE, child)));
            case REMOVE, REMOVE_EMPTY -> remove(linked, pending, step.kind() == Kind.REMOVE_EMPTY);
            case ADVANCE_COUNTER -> advanceCounter(linked.toString(), pending);
        }
    }

    private void compare(LinkedPath linked, PendingTree pending, boolean isRetry) {
        String path = linked.toString();
        Znode desired = target.find(path);
        if (desired == null || desired.isEphemeral() || path.equals(ZnodePath.CONFIG)) {
            return;
        }
        PendingZnode live = pending.find(path);
        if (live == null) {
            create(path, desired, pending);
        } else if (live.ephemeralOwner() != desired.ephemeralOwner()) {
            if (!isRetry) {
                steps.push(new Step(Kind.COMPARE_AGAIN, linked));
                steps.push(new Step(Kind.REMOVE, linked));
            }
            return;
        } else {
            update(path, desired, live);
        }
        steps.push(new Step(Kind.ADVANCE_COUNTER, linked));
        if (desired.childCount() > 0 || (live != null && live.childCount() > 0)) {
            // The steps form a stack, so deletions run before creations.
            steps.push(new Step(Kind.COMPARE_CHILDREN, linked));
            steps.push(new Step(Kind.PRUNE_CHILDREN, linked));
        }
    }

    private void create(String path, Znode desired, PendingTree pending) {
        Znode parent = target.find(ZnodePath.parent(path));
        if (parent == null || pending.find(ZnodePath.parent(path)) == null) {
            return;
        }
        // A create yields version 0, so any other version takes a separate setData.
        boolean createsWithData = desired.version() == 0 || Quotas.isCounted(path);
        byte[] data = createsWithData ? desired.copyData() : null;
        int counter = minimumCounter(ZnodePath.parent(path), parent);
        ready.add(Txn.Create.ofOwner(desired.ephemeralOwner(), path, data, desired.acl(), counter));
        if (!createsWithData) {
            ready.add(new Txn.SetData(OpCode.SET_DATA, path, desired.copyData(), minimumVersion(desired)));
        }
        if (desired.aversion() != 0) {
            ready.add(new Txn.SetAcl(path, desired.acl(), desired.aversion()));
        }
    }

    /** Every change raises a version, so that a client's conditional write with an earlier one fails. */
    private void update(String path, Znode desired, PendingZnode live) {
        if (!Quotas.isCounted(path) && (live.version() < minimumVersion(desired) || !sameData(desired, live))) {
            int version = Math.max(minimumVersion(desired), live.version() + 1);
            ready.add(new Txn.SetData(OpCode.SET_DATA, path, desired.copyData(), version));
        }
        if (live.aversion() < desired.aversion() || !desired.acl().equals(live.acl())) {
            ready.add(new Txn.SetAcl(path, desired.acl(), Math.max(desired.aversion(), live.aversion() + 1)));
        }
    }

    private static boolean sameData(PendingZnode one, PendingZnode other) {
        return one.dataLength() == other.dataLength()
                && (one.dataLength() <= 0
                        || Arrays.equals(
                                one.content(),
                                one.dataOffset(),
                                one.dataOffset() + one.dataLength(),
                                other.content(),
                                other.dataOffset(),
                                other.dataOffset() + other.dataLength()));
    }

    /** Visits one page of children and schedules the next, because steps for all would take more heap than they do. */
    private void visitPage(Step step, DataTree tree, Consumer<LinkedPath> action) {
        Znode node = tree.find(step.path().toString());
        ChildTable children = node == null ? null : node.children();
        if (children == null) {
            return;
        }
        ChildPage page = children.page(step.position());
        // Deletions merge pages, so this one may start before the position. A second visit of a child does no harm.
        // The next page starts after the last position of this one, whose range is END >>> depth positions long.
        long next = (step.position() | ((ChildTable.END >>> page.depth) - 1)) + 1;
        if (next < ChildTable.END) {
            steps.push(new Step(step.kind(), step.path(), next));
        }
        page.forEach(children.leaves, child -> action.accept(step.path().child(child)));
    }

    private void removeUnlessInTarget(LinkedPath linked, DataTree committed) {
        String path = linked.toString();
        Znode desired = target.find(path);
        Znode live = committed.find(path);
        boolean isInTarget = desired != null && !desired.isEphemeral();
        if (!isInTarget && live != null && !live.isEphemeral() && !ZnodePath.isReserved(path)) {
            steps.push(new Step(Kind.REMOVE, linked));
        }
    }

    private void remove(LinkedPath linked, PendingTree pending, boolean emptied) {
        String path = linked.toString();
        PendingZnode live = pending.find(path);
        if (live == null) {
            return;
        }
        if (live.childCount() == 0) {
            ready.add(new Txn.Delete(OpCode.DELETE, path));
        } else if (!emptied) {
            steps.push(new Step(Kind.REMOVE_EMPTY, linked));
            steps.push(new Step(Kind.REMOVE_CHILDREN, linked));
        }
        // If the znode still has children after it was emptied, a client has just created another child. The next pass
        // then deletes the znode.
    }

    private void advanceCounter(String path, PendingTree pending) {
        Znode desired = target.find(path);
        PendingZnode live = pending.find(path);
        if (desired == null
                || live == null
                || live.cversion() >= minimumCounter(path, desired)
                || path.equals(ZnodePath.ZOOKEEPER)) {
            return;
        }
        String child = ZnodePath.child(path, TEMPORARY_CHILD);
        for (int suffix = 0; pending.find(child) != null; suffix++) {
            child = ZnodePath.child(path, TEMPORARY_CHILD + suffix);
        }
        ready.add(new Txn.Create(OpCode.CREATE, child, null, Acl.OPEN_UNSAFE, false, 0, minimumCounter(path, desired)));
        ready.add(new Txn.Delete(OpCode.DELETE, child));
    }

    /** Returns the saved counter with its margin. The result must not depend on the live counter, or every pass would raise it again. */
    private static int minimumCounter(String path, Znode saved) {
        int margin = ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER) ? 0 : SequenceNumbers.RESTORE_MARGIN;
        return SequenceNumbers.withMargin(saved.cversion(), margin);
    }

    private static int minimumVersion(Znode saved) {
        return SequenceNumbers.withMargin(saved.version(), SequenceNumbers.RESTORE_MARGIN);
    }
}
