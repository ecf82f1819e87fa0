package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Raises the sequence counter of each written znode to its saved value, and above the sequence number of every written
 * child. The saved value alone is not enough, because it may have been read before the last children were created.
 *
 * <p>Zookit raises a counter in one transaction. Other servers advance it only when a child is created, so this class
 * then creates and deletes temporary children, within a budget. Only the transaction adds a margin. Not thread-safe.
 *
 * <p>The single transaction requires {@code ADMIN} on the znode. The temporary children appear in the history.
 */
public final class CounterAdvance {
    /** The default for the number of temporary children. */
    public static final long BUDGET = 1_000_000;

    private static final int BATCH_ZNODES_MAX = 1_000;
    private static final int BATCH_CHARS_MAX = 1024 * 1024;
    private static final int MULTI_CHILDREN_MAX = 250;
    private static final int MULTI_CHARS_MAX = 64 * 1024;
    private static final String NAMES_MAY_REPEAT = "Sequential creates there may reuse names.";

    /** Receives each counter that a dry run would raise. */
    public interface Preview {
        /** @param from the counter after the planned children have been created */
        void raises(String path, int from, int to);
    }

    /** A znode whose counter may be too low. */
    private static final class Parent {
        private final String path;
        private final List<String> children = new ArrayList<>();
        private int savedCounter;
        private int margin;
        private int liveCounter;
        private int counterAboveChildren;
        /** The number of children that a dry run would create. */
        private int plannedChildren;

        Parent(String path) {
            this.path = path;
        }

        int target() {
            return Math.max(savedCounter, counterAboveChildren);
        }

        /** Returns the target plus the margin, or only the target if the sum would overflow. */
        int targetWithMargin() {
            return isTooHighForMargin() ? target() : target() + margin;
        }

        boolean isTooHighForMargin() {
            return target() > Integer.MAX_VALUE - margin;
        }

        /** Reduces the names of the children to one number. The higher the known counter, the more names count as sequential. */
        void readChildren() {
            children.forEach(child -> counterAboveChildren = Math.max(
                    counterAboveChildren, SequenceNumbers.counterAbove(child, Math.max(liveCounter, target()))));
            children.clear();
        }
    }

    private final ZnodeSession session;
    private final boolean requiresSaved;
    private final Runnable completeWrites;
    private final String temporaryName = "zookit-counter-" + UUID.randomUUID();
    private final Map<String, Parent> parents = new LinkedHashMap<>();
    private final ZnodeTally tooLowCounters = new ZnodeTally();
    private final ZnodeTally lostMargins = new ZnodeTally();
    private final ZnodeTally unsupportedMargins = new ZnodeTally();
    private final ServerFeatures features;
    private final Set<String> reported = new HashSet<>();
    private @Nullable Preview preview;
    private long budget;
    private int batchZnodes;
    private long batchChars;

    private CounterAdvance(ZnodeSession session, long budget, boolean requiresSaved, Runnable completeWrites) {
        this.session = session;
        this.features = new ServerFeatures(session.withoutChroot());
        this.budget = budget;
        this.requiresSaved = requiresSaved;
        this.completeWrites = completeWrites;
    }

    /**
     * Returns an instance for znodes that have all been written.
     *
     * @param budget the total number of temporary children
     */
    public static CounterAdvance afterRestore(ZnodeSession session, long budget) {
        return new CounterAdvance(session, budget, true, () -> {});
    }

    /**
     * Returns an instance that receives znodes in depth-first order while they are written. A copy has no earlier
     * clients, so temporary children only take a counter past the copied children.
     */
    public static CounterAdvance duringCopy(ZnodeSession session, SubtreeWriter writer) {
        return new CounterAdvance(session, BUDGET, false, writer::flush);
    }

    /** Like {@link #duringCopy}, but reports the counters instead of raising them. The caller must pass each creation to {@link #plan}. */
    public static CounterAdvance dryRun(ZnodeSession session, Preview preview) {
        CounterAdvance counters = new CounterAdvance(session, 0, false, () -> {});
        counters.preview = preview;
        return counters;
    }

    /** Records that a dry run would create a znode, which advances the counter of its parent. */
    public void plan(String path) {
        if (!path.equals(ZnodePath.ROOT)) {
            // The slash keeps the znode itself, whose children follow.
            makeRoom(path + "/");
            parents.computeIfAbsent(ZnodePath.parent(path), Parent::new).plannedChildren++;
        }
    }

    /** Adds the counter of a znode, and the sequence number in its name. */
    public void add(SavedZnode znode) {
        add(znode, 0);
    }

    /**
     * Like {@link #add(SavedZnode)}, for a znode that may have had further sequential children since it was saved.
     *
     * @param margin the amount added to a counter above 0, so that their names are not issued again
     */
    public void add(SavedZnode znode, int margin) {
        String path = znode.path();
        boolean numbered = SequenceNumbers.counterAbove(path, Integer.MAX_VALUE) > 0;
        if ((!numbered && znode.nextNumber() <= 0) || RestorePaths.isReserved(session.absolute(path))) {
            return;
        }
        makeRoom(path);
        if (znode.nextNumber() > 0) {
            Parent parent = parents.computeIfAbsent(path, Parent::new);
            parent.savedCounter = znode.nextNumber();
            parent.margin = margin;
        }
        if (numbered) {
            parents.computeIfAbsent(ZnodePath.parent(path), Parent::new)
                    .children
                    .add(path);
        }
    }

    private void makeRoom(String path) {
        batchChars += path.length();
        if (++batchZnodes > BATCH_ZNODES_MAX || batchChars > BATCH_CHARS_MAX) {
            raiseAllButAncestorsOf(path);
        }
    }

    /** Postpones the ancestors as far as memory allows, because creating their other children advances their counters too. */
    private void raiseAllButAncestorsOf(String path) {
        List<Parent> due = new ArrayList<>();
        batchZnodes = 0;
        batchChars = 0;
        for (Parent parent : parents.values()) {
            boolean isAncestor = parent.path.equals(ZnodePath.ROOT) || path.startsWith(parent.path + "/");
            if (isAncestor && batchChars < BATCH_CHARS_MAX / 2) {
                parent.readChildren();
                batchChars += parent.path.length();
            } else {
                due.add(parent);
            }
        }
        raise(due);
    }

    /** Raises the remaining counters. */
    public void finish() {
        raise(List.copyOf(parents.values()));
    }

    private void raise(List<Parent> due) {
        completeWrites.run();
        due.forEach(parent -> parents.remove(parent.path));
        List<Parent> low = tooLow(due);
        if (preview != null) {
            for (Parent parent : low) {
                preview.raises(parent.path, parent.liveCounter, parent.targetWithMargin());
            }
            return;
        }
        if (low.isEmpty()) {
            return;
        }
        Iterator<ErrorCode> results = session.withoutChroot()
                .execute(low.stream().map(this::transaction).toList())
                .iterator();
        for (Parent parent : low) {
            ErrorCode raised = results.next();
            if (raised != ErrorCode.OK) {
                // The single transaction has failed, so use temporary children. If the budget does not suffice, at
                // least pass the restored children.
                int required = requiresSaved ? parent.target() : parent.counterAboveChildren;
                ErrorCode result = advanceWithChildren(
                        parent, required - parent.liveCounter <= budget ? required : parent.counterAboveChildren);
                if (parent.liveCounter < required) {
                    report(
                            parent,
                            parent.liveCounter + " instead of " + required
                                    + (result == ErrorCode.OK ? "" : ": " + result));
                } else if (parent.liveCounter < parent.targetWithMargin()) {
                    if (features.raisesVersions()) {
                        lostMargins.add(parent.path + " (" + raised + ")");
                    } else {
                        unsupportedMargins.add(parent.path);
                    }
                }
            }
        }
    }

    private List<Parent> tooLow(List<Parent> due) {
        Iterator<Reply<Stat>> stats =
                session.stats(due.stream().map(parent -> parent.path).toList());
        List<Parent> low = new ArrayList<>();
        for (Parent parent : due) {
            Reply<Stat> reply = stats.next();
            Stat stat = reply.ifReadable();
            if (reply.error() == ErrorCode.NO_AUTH) {
                // A dry run also registers the parents that a real run never reads.
                if (preview == null || parent.target() > 0 || !parent.children.isEmpty()) {
                    report(parent, "unreadable");
                }
            } else if (stat == null ? preview != null : !EphemeralOwner.isSession(stat.ephemeralOwner())) {
                // In a dry run, a missing znode has yet to be created.
                parent.liveCounter = (stat == null ? 0 : SequenceNumbers.counter(stat)) + parent.plannedChildren;
                parent.readChildren();
                if (parent.isTooHighForMargin()) {
                    lostMargins.add(parent.path + " (too high)");
                }
                if (parent.targetWithMargin() > parent.liveCounter) {
                    low.add(parent);
                }
            }
        }
        return low;
    }

    private List<Write> transaction(Parent parent) {
        String child = session.absolute(ZnodePath.child(parent.path, temporaryName));
        byte[] counter = ByteBuffer.allocate(Integer.BYTES)
                .putInt(parent.targetWithMargin())
                .array();
        return List.of(
                new Write.Create(RestorePaths.of(RestorePaths.COUNTER, child), counter, Acl.OPEN_UNSAFE),
                new Write.Delete(child, 0));
    }

    /** Creates and deletes children until the counter has a value. Does nothing if that would exceed the budget. */
    private ErrorCode advanceWithChildren(Parent parent, int value) {
        String child = ZnodePath.child(parent.path, temporaryName);
        int perMulti = Math.clamp(MULTI_CHARS_MAX / child.length(), 1, MULTI_CHILDREN_MAX);
        while (parent.liveCounter < value && value - parent.liveCounter <= budget) {
            int count = Math.min(perMulti, value - parent.liveCounter);
            List<Write> writes = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                writes.add(new Write.Create(child, null, Acl.OPEN_UNSAFE));
                writes.add(new Write.Delete(child, 0));
            }
            ErrorCode result = session.execute(List.of(writes)).get(0);
            if (result != ErrorCode.OK) {
                return result;
            }
            parent.liveCounter += count;
            budget -= count;
        }
        return ErrorCode.OK;
    }

    private void report(Parent parent, String detail) {
        if (reported.add(parent.path)) {
            tooLowCounters.add(parent.path + " (" + detail + ")");
        }
    }

    /** Returns the number of counters that are still too low. */
    public long failures() {
        return tooLowCounters.count();
    }

    /** Returns a message about those counters, which ends with the advice, or none. */
    public List<String> notes(String advice) {
        return tooLowCounters.messages(
                "has a sequence counter that is too low",
                "have a sequence counter that is too low",
                "Sequential creates there may fail or reuse names. " + advice);
    }

    /** Returns a message about the counters that lack their margin although the servers can add one, or none. */
    public List<String> lostMargins() {
        return lostMargins.messages(
                "has no margin on its sequence counter",
                "have no margin on their sequence counters",
                "Adding it requires CREATE, DELETE and ADMIN permission, and room in any quota. " + NAMES_MAY_REPEAT);
    }

    /** Returns a message about the counters that lack their margin because only Zookit can add one, or none. */
    public List<String> unsupportedMargins() {
        return unsupportedMargins.messages(
                "has no margin on its sequence counter",
                "have no margin on their sequence counters",
                "Only Zookit servers can add it. " + NAMES_MAY_REPEAT);
    }
}
