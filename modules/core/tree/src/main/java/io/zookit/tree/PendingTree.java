package io.zookit.tree;

import io.zookit.model.Check;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The tree as it will be after all outstanding proposals have been applied. The leader validates each write request
 * against it.
 *
 * <p>Only the differences from the committed tree are stored. A transaction is added when it is proposed, and is
 * dropped once the committed tree has applied it, so without outstanding proposals this view equals the committed tree.
 * The view's predictions, including the digest, match the result of applying the transactions exactly.
 *
 * <p>Not thread-safe; used only by the thread that owns the tree.
 */
public final class PendingTree {
    private final DataTree tree;
    private final ChangePredictor predictor;

    /**
     * Caches the last lookup, keyed by the identity of the path string, because the same path is looked up twice: to
     * validate a write and then to add it. Cleared on every change.
     */
    private @Nullable String lastPath;

    private @Nullable PendingZnode lastFound;

    /**
     * The path of the last parent looked up. It is cached so that validating a write, adding that write and handling
     * later writes under the same parent all reuse one substring.
     */
    private String parentPath = ZnodePath.ROOT;

    /** The znode at {@link #parentPath}; valid only while {@link #isParentKnown} is set. */
    private @Nullable PendingZnode parent;

    private boolean isParentKnown;

    /** The latest prediction for each path that differs from the committed tree. */
    private final Map<String, ChangedZnode> changed = new HashMap<>();

    /** All outstanding changes, oldest first. */
    private final ProposedChanges changes = new ProposedChanges();

    private PendingUsage usage = new PendingUsage();

    /** A transaction that was added tentatively to {@link #changes}, starting at {@link #tentativeMark}. */
    private @Nullable Txn tentative;

    private int tentativeMark;

    private final SequenceOverflow overflow = new SequenceOverflow();
    /** The number of changes that have left {@link #changes} by being applied. A mark is this number plus the size of that list. */
    private int appliedChanges;

    private long appliedZxid = Long.MIN_VALUE;
    private long digest;
    private long requiredEpoch;

    /** The newest transaction, if it is a session close whose changes have not been predicted; see {@link #hasDeferredClose}. */
    private @Nullable TxnHeader deferredClose;

    /**
     * Creates a view with no outstanding changes.
     *
     * @param tree the committed tree
     */
    public PendingTree(DataTree tree) {
        this.tree = tree;
        this.predictor = new ChangePredictor(tree, this);
    }

    /** Returns the predicted znode at a path, or {@code null} if it will not exist. */
    public @Nullable PendingZnode find(String path) {
        refresh();
        if (path != lastPath) {
            lastFound = lookUp(path);
            lastPath = path;
        }
        return lastFound;
    }

    /**
     * Returns the predicted parent of a path.
     *
     * @param path must start with {@code /}, but need not be valid otherwise
     * @return the parent, or {@code null} if it will not exist
     */
    public @Nullable PendingZnode findParent(String path) {
        refresh();
        int length = Math.max(path.lastIndexOf('/'), 1);
        if (parentPath.length() != length || !path.startsWith(parentPath)) {
            parentPath = path.substring(0, length);
            isParentKnown = false;
        }
        if (!isParentKnown) {
            ChangedZnode prediction = changed.get(parentPath);
            parent = prediction == null
                    ? tree.znodes().directory(parentPath, parentPath.length())
                    : nullIfDeleted(prediction);
            isParentKnown = true;
        }
        return parent;
    }

    /** Returns the path that {@link #findParent} has looked up last. */
    String parentPath() {
        return parentPath;
    }

    /** Returns the committed znode at a path, which outstanding proposals may change or delete. */
    public @Nullable Znode committed(String path) {
        return tree.find(path);
    }

    /** Returns a view of the paths that outstanding proposals create, change or delete. */
    public Set<String> changedPaths() {
        refresh();
        return Collections.unmodifiableSet(changed.keySet());
    }

    private @Nullable PendingZnode lookUp(String path) {
        ChangedZnode prediction = changed.get(path);
        return prediction == null ? tree.find(path) : nullIfDeleted(prediction);
    }

    private static @Nullable PendingZnode nullIfDeleted(ChangedZnode prediction) {
        return prediction.exists ? prediction : null;
    }

    private void clearCaches() {
        lastPath = null;
        lastFound = null;
        parent = null;
        isParentKnown = false;
    }

    /**
     * Returns the suffix for the next sequential child of a parent. This is the parent's cversion until the cversion
     * reaches its maximum; from then on, {@code SequenceOverflow} chooses the number.
     *
     * @param parentPath the path of the parent
     * @param parentNode the parent, as returned by {@link #findParent}
     * @param isTaken tests whether a znode with the requested name and a given suffix will exist
     */
    public int nextSequence(String parentPath, PendingZnode parentNode, IntPredicate isTaken) {
        int counter = parentNode.cversion();
        return counter == Integer.MAX_VALUE ? overflow.next(parentPath, isTaken) : counter;
    }

    /**
     * Requests that the transactions after the one being prepared have at least this epoch. {@link #clear} cancels this
     * requirement.
     */
    public void requireEpoch(long epoch) {
        requiredEpoch = Math.max(requiredEpoch, epoch);
    }

    /** Returns the lowest epoch that the next transaction may have. */
    public long requiredEpoch() {
        return requiredEpoch;
    }

    /** Returns the predicted digest of the tree, or 0 if digests are disabled. */
    public long digest() {
        refresh();
        return changes.size() == 0 ? tree.digest() : digest;
    }

    /**
     * Returns a new list of the ephemeral znodes that a session will own: first the committed ones that remain, then
     * the proposed ones, each group in creation order.
     */
    public List<String> ephemerals(long sessionId) {
        refresh();
        Collection<String> committed = tree.ephemerals(sessionId);
        Collection<String> created = usage.createdEphemerals(sessionId);
        if (created.isEmpty() && (changed.isEmpty() || committed.isEmpty())) {
            return new ArrayList<>(committed);
        }
        Set<String> paths = new LinkedHashSet<>(committed);
        paths.addAll(created);
        paths.removeIf(path -> !isOwned(path, sessionId));
        return new ArrayList<>(paths);
    }

    /** Returns the size of {@link #ephemerals} without building the list. */
    public int ephemeralCount(long sessionId) {
        refresh();
        return tree.znodes().owners.ephemeralCount(sessionId) + usage.ephemeralCount(sessionId);
    }

    /** Returns the quota that covers a path, whether or not the znode exists, or {@code null} if there is none. */
    public @Nullable QuotaUsage quota(String path) {
        refresh();
        Quotas quotas = tree.znodes().quotas;
        Quotas.Quota quota = quotas.isEmpty() ? null : quotas.covering(path);
        if (quota == null) {
            return null;
        }
        PendingZnode limits = find(quota.limitsPath());
        PendingZnode stats = tree.find(quota.statsPath());
        if (limits == null || stats == null) {
            return null;
        }
        QuotaValues used = QuotaValues.of(stats);
        QuotaChange proposed = usage.quota(quota.path());
        return new QuotaUsage(
                quota.path(), QuotaValues.of(limits), used.count() + proposed.count(), used.bytes() + proposed.bytes());
    }

    private boolean isOwned(String path, long sessionId) {
        ChangedZnode prediction = changed.get(path);
        return prediction == null
                || (prediction.exists && prediction.isEphemeral() && prediction.ephemeralOwner() == sessionId);
    }

    /**
     * Marks the operations of a multi as tentative. The caller has added them one by one, to validate each against the
     * preceding ones. The operations' changes are kept if the next call on this tree adds the multi itself; any other
     * call first rolls those changes back.
     *
     * @param mark the mark taken before the first operation was added
     */
    public void markTentative(int mark, Txn.Multi whole) {
        tentative = whole;
        tentativeMark = mark;
    }

    /**
     * Adds a transaction tentatively, as described for {@link #markTentative}. Does nothing if it is already the tentative
     * transaction.
     */
    public void addTentatively(TxnHeader header, Txn txn) {
        if (txn != tentative) {
            int before = mark();
            add(header, txn);
            tentative = txn;
            tentativeMark = before;
        }
    }

    /** Returns the predicted {@link DataTree#heapBytes}, including the tentative transaction. */
    public long tentativeHeapBytes(HeapLayout layout) {
        return tree.heapBytes(layout) + usage.heapBytes(layout);
    }

    /**
     * The predicted change in heap that one transaction causes. Both values may be negative.
     *
     * @param persistentBytes the part that is not due to ephemeral or container znodes
     */
    public record Growth(long totalBytes, long persistentBytes) {}

    /** Returns the growth due to the tentative transaction, which must exist. */
    public Growth tentativeGrowth(HeapLayout layout) {
        Check.state(tentative != null, "no transaction was added tentatively");
        long total = 0;
        long persistent = 0;

        ProposedChange change = changes.newest();
        for (int left = appliedChanges + changes.size() - tentativeMark; left > 0 && change != null; left--) {
            long bytes = change.growth == null ? 0 : change.growth.bytes(layout);
            total += bytes;
            persistent += change.isPersistentGrowth ? bytes : 0;

            change = change.previous;
        }
        return new Growth(total, persistent);
    }

    /**
     * Returns whether the newest transaction closes a session without listing its znodes. Predicting their deletion can
     * take more memory than the znodes themselves, so it is done only if this view is used before that transaction is
     * applied. Callers should wait instead.
     */
    public boolean hasDeferredClose() {
        return deferredClose != null;
    }

    private void dropDeferredClose(long appliedUpTo) {
        if (deferredClose != null && deferredClose.zxid() <= appliedUpTo) {
            deferredClose = null;
        }
    }

    /** Brings the view up to date before it is used: rolls back a tentative transaction, and predicts a deferred session close. */
    private void refresh() {
        rollBackTentative();
        TxnHeader close = deferredClose;
        if (close != null) {
            deferredClose = null;
            predictor.add(close, new Txn.CloseSession(null));
        }
    }

    private void rollBackTentative() {
        if (tentative != null) {
            tentative = null;
            rollback(tentativeMark);
        }
    }

    /** Returns a mark of the current state, for use with {@link #rollback}. */
    public int mark() {
        refresh();
        return appliedChanges + changes.size();
    }

    /**
     * Undoes all changes added since a mark.
     *
     * @param mark a value returned by {@link #mark}
     */
    public void rollback(int mark) {
        refresh();
        clearCaches();
        // Marks may wrap around, so they are compared by their difference.
        Check.state(mark() - mark >= 0, "rollback to a mark that is not reached yet");
        ProposedChange change;
        while (mark() != mark && (change = changes.removeNewest()) != null) {
            ChangedZnode former = change.former;
            if (former != null && former.zxid > appliedZxid) {
                changed.put(change.path, former);
            } else {
                changed.remove(change.path);
            }
            digest = change.formerDigest;
            usage.remove(change, false);
        }
    }

    /**
     * Drops the changes that the committed tree now contains.
     *
     * @param zxid the last transaction that the tree has applied
     */
    public void applied(long zxid) {
        rollBackTentative();
        dropDeferredClose(zxid);
        clearCaches();
        appliedZxid = Math.max(appliedZxid, zxid);
        ProposedChange oldest = changes.oldest();
        while (oldest != null && oldest.after.zxid <= zxid) {
            changes.removeOldest();
            appliedChanges++;
            changed.remove(oldest.path, oldest.after);
            usage.remove(oldest, true);
            oldest = changes.oldest();
        }
    }

    /**
     * Drops all outstanding changes and invalidates all marks. Call when the proposals will not be applied or the tree
     * has been replaced.
     */
    public void clear() {
        deferredClose = null;
        tentative = null;
        clearCaches();
        changed.clear();
        changes.clear();
        usage = new PendingUsage();
        overflow.clear();
        requiredEpoch = 0;
        appliedChanges = 0;
        appliedZxid = Long.MIN_VALUE;
    }

    /**
     * Adds a transaction that is about to be proposed. Instead of a whole multi, the multi's operations may be added
     * one by one with the multi's header.
     *
     * @throws IllegalStateException if the transaction deletes a znode that will have children
     */
    public void add(TxnHeader header, Txn txn) {
        if (txn == tentative) {
            tentative = null;
            return;
        }
        refresh();
        if (txn instanceof Txn.CloseSession close && close.paths() == null) {
            deferredClose = header;
        } else {
            predictor.add(header, txn);
        }
    }

    /**
     * Applies a transaction to the committed tree. If the transaction was added to this view, its predicted changes are
     * reused. Otherwise another server proposed it.
     *
     * @param listener is notified of each change
     * @return the result needed for the response
     */
    public Outcome apply(TxnHeader header, Txn txn, TreeListener listener) {
        clearCaches();
        dropDeferredClose(header.zxid());
        return tree.apply(header, txn, listener, changes);
    }

    /** Records a change from one predicted state of a znode to the next. */
    void put(String path, @Nullable PendingZnode before, ChangedZnode after) {
        clearCaches();
        long formerDigest = digest();
        digest = formerDigest
                - (before == null ? 0 : Integer.toUnsignedLong(ChangedZnode.digest(before)))
                + Integer.toUnsignedLong(after.digest);
        QuotaChange quotaChange = tree.znodes().quotas.isEmpty() ? null : quotaChange(path, before, after);
        ProposedChange change =
                new ProposedChange(path, changed.put(path, after), after, formerDigest, before == null, quotaChange);
        changes.add(change);
        HeapUsage added = HeapGrowth.of(path, before, after, tree.znodes().acls);
        if (added != null) {
            change.growth = added;

            change.isPersistentGrowth =
                    !ZnodeStore.isTransient(after) && (before == null || before.childCount() == after.childCount());
        }
        usage.add(change);
    }

    private @Nullable QuotaChange quotaChange(String path, @Nullable PendingZnode before, ChangedZnode after) {
        Quotas.Quota quota = tree.znodes().quotas.covering(path);
        if (quota == null) {
            return null;
        }
        QuotaChange change = new QuotaChange(
                quota.path(),
                (after.exists ? 1 : 0) - (before == null ? 0 : 1),
                (after.exists ? bytes(after) : 0) - (before == null ? 0 : bytes(before)));
        return change.count() == 0 && change.bytes() == 0 ? null : change;
    }

    private static long bytes(PendingZnode node) {
        return Math.max(0, node.dataLength());
    }
}
