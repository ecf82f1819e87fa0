package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Raises the sequence counter of each restored znode to at least its value in the backup, and above the sequence number
 * of every restored child. The value in the backup alone is not enough, because it may have been read before the last
 * children were created.
 *
 * <p>Zookit raises a counter in one transaction. Other servers advance the counter only when a child is created, so
 * this class creates and deletes temporary children, up to a configured limit.
 */
final class CounterAdvance {
    /** A znode whose counter may be too low. */
    private static final class Parent {
        private final String path;
        private final List<String> children = new ArrayList<>();
        private int saved;
        private int current;
        private int aboveChildren;

        Parent(String path) {
            this.path = path;
        }

        int wanted() {
            return Math.max(saved, aboveChildren);
        }
    }

    private final RestoreTarget target;
    private final TransactionBatcher transactions;
    private final String temporaryName = "zookit-restore-" + UUID.randomUUID();
    private final ZnodeTally behind = new ZnodeTally();
    private final Set<String> reported = new HashSet<>();
    private long budget;

    /**
     * @param budget the total number of children that may be created and deleted
     */
    CounterAdvance(RestoreTarget target, TransactionBatcher transactions, long budget) {
        this.target = target;
        this.transactions = transactions;
        this.budget = budget;
    }

    /** Raises the counters of these znodes and of their parents. All znodes of the backup must have been written. */
    void raise(List<MappedZnode> znodes) {
        List<Parent> low = tooLow(parents(znodes));
        List<CompletableFuture<?>> responses = new ArrayList<>();
        if (!low.isEmpty() && target.hasExtensions()) {
            low.forEach(parent -> responses.add(send(parent)));
        }
        for (int i = 0; i < low.size(); i++) {
            Parent parent = low.get(i);
            ErrorCode outcome = responses.isEmpty() ? ErrorCode.UNIMPLEMENTED : RestoreTarget.outcome(responses.get(i));
            if (outcome == ErrorCode.QUOTA_EXCEEDED) {
                report(parent);
            } else if (outcome != ErrorCode.OK && !count(parent, parent.wanted())) {
                boolean safe = count(parent, parent.aboveChildren);
                if (!safe || parent.saved > parent.current) {
                    report(parent);
                }
            }
        }
        transactions.finish();
    }

    private static List<Parent> parents(List<MappedZnode> znodes) {
        Map<String, Parent> parents = new LinkedHashMap<>();
        for (MappedZnode placed : znodes) {
            String path = placed.path();
            if (placed.znode().nextNumber() > 0) {
                parents.computeIfAbsent(path, Parent::new).saved =
                        placed.znode().nextNumber();
            }
            if (SequenceNumbers.counterAbove(path, Integer.MAX_VALUE) > 0) {
                parents.computeIfAbsent(ZnodePath.parent(path), Parent::new)
                        .children
                        .add(path);
            }
        }
        return List.copyOf(parents.values());
    }

    private List<Parent> tooLow(List<Parent> parents) {
        List<@Nullable Stat> stats =
                target.stats(parents.stream().map(parent -> parent.path).toList());
        List<Parent> low = new ArrayList<>();
        for (int i = 0; i < parents.size(); i++) {
            Parent parent = parents.get(i);
            Stat stat = stats.get(i);
            if (stat != null) {
                parent.current = SequenceNumbers.counter(stat);
                int known = Math.max(parent.current, parent.saved);
                for (String child : parent.children) {
                    parent.aboveChildren = Math.max(parent.aboveChildren, SequenceNumbers.counterAbove(child, known));
                }
                if (parent.wanted() > parent.current) {
                    low.add(parent);
                }
            }
        }
        return low;
    }

    private CompletableFuture<?> send(Parent parent) {
        String child = target.absolute(ZnodePath.child(parent.path, temporaryName));
        byte[] counter =
                ByteBuffer.allocate(Integer.BYTES).putInt(parent.wanted()).array();
        return target.multiFromRoot(
                new Change.Create(RestorePaths.of(RestorePaths.COUNTER, child), counter), new Change.Delete(child));
    }

    /**
     * Creates and deletes temporary children until the counter reaches the given value. Returns false, and does
     * nothing, if that would exceed the budget.
     */
    private boolean count(Parent parent, int value) {
        if (value - parent.current > budget) {
            return false;
        }
        String child = ZnodePath.child(parent.path, temporaryName);
        for (; parent.current < value; parent.current++, budget--) {
            transactions.addTogether(new Change.Create(child, null), new Change.Delete(child));
        }
        return true;
    }

    private void report(Parent parent) {
        if (reported.add(parent.path)) {
            behind.add(parent.path + " (" + parent.current + " instead of " + parent.wanted() + ")");
        }
    }

    List<String> notes() {
        return notes("Restore again with --overwrite and a higher --numbers, or raise the quota.");
    }

    List<String> notes(String advice) {
        return behind.messages(
                "have a sequence counter that is too low",
                "Sequential creates there may fail or reuse names. " + advice);
    }
}
