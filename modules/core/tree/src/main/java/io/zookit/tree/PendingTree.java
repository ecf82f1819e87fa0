package io.zookit.tree;

import io.zookit.model.Check;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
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
    private static final byte[] NO_BYTES = new byte[0];

    private final DataTree tree;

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

    /** The ephemeral znodes created in {@link #changes}, by session, oldest first. */
    private final Map<Long, Deque<String>> createdEphemerals = new HashMap<>();

    /** The number of ephemeral znodes deleted in {@link #changes}, by session. */
    private final Map<Long, Integer> deletedEphemerals = new HashMap<>();

    /** The quota usage added by the creates, deletes and data changes in {@link #changes}, by the quota's path. */
    private final Map<String, QuotaChange> quotaChanges = new HashMap<>();

    /** The sum of the predicted growth of {@link #changes}. */
    private HeapUsage growth = new HeapUsage();

    /** A transaction that was added tentatively to {@link #changes}, starting at {@link #triedMark}. */
    private @Nullable Txn tried;

    private int triedMark;

    private final SequenceOverflow overflow = new SequenceOverflow();
    private int forgottenChanges;
    private long appliedZxid = Long.MIN_VALUE;
    private long digest;
    private long requiredEpoch;

    /**
     * Creates a view with no outstanding changes.
     *
     * @param tree the committed tree
     */
    public PendingTree(DataTree tree) {
        this.tree = tree;
    }

    /** Returns the predicted znode at a path, or {@code null} if it will not exist. */
    public @Nullable PendingZnode find(String path) {
        giveUpTried();
        if (path != lastPath) {
            lastFound = look(path);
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
        giveUpTried();
        int length = Math.max(path.lastIndexOf('/'), 1);
        if (parentPath.length() != length || !path.startsWith(parentPath)) {
            parentPath = path.substring(0, length);
            isParentKnown = false;
        }
        if (!isParentKnown) {
            ChangedZnode prediction = changed.get(parentPath);
            parent = prediction == null
                    ? tree.znodes().directory(parentPath, parentPath.length())
                    : existing(prediction);
            isParentKnown = true;
        }
        return parent;
    }

    /** Returns the committed znode at a path, which outstanding proposals may change or delete. */
    public @Nullable Znode committed(String path) {
        return tree.find(path);
    }

    /** Returns a view of the paths that outstanding proposals create, change or delete. */
    public Set<String> changedPaths() {
        giveUpTried();
        return Collections.unmodifiableSet(changed.keySet());
    }

    private @Nullable PendingZnode look(String path) {
        ChangedZnode prediction = changed.get(path);
        return prediction == null ? tree.find(path) : existing(prediction);
    }

    private static @Nullable PendingZnode existing(ChangedZnode prediction) {
        return prediction.exists ? prediction : null;
    }

    private void forgetLast() {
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
        giveUpTried();
        return changes.size() == 0 ? tree.digest() : digest;
    }

    /**
     * Returns a new list of the ephemeral znodes that a session will own: first the committed ones that remain, then
     * the proposed ones, each group in creation order.
     */
    public List<String> ephemerals(long sessionId) {
        giveUpTried();
        Collection<String> committed = tree.ephemerals(sessionId);
        Deque<String> created = createdEphemerals.get(sessionId);
        if (created == null && (changed.isEmpty() || committed.isEmpty())) {
            return new ArrayList<>(committed);
        }
        Set<String> paths = new LinkedHashSet<>(committed);
        if (created != null) {
            paths.addAll(created);
        }
        paths.removeIf(path -> !isOwned(path, sessionId));
        return new ArrayList<>(paths);
    }

    /** Returns the size of {@link #ephemerals} without building the list. */
    public int ephemeralCount(long sessionId) {
        giveUpTried();
        Deque<String> created = createdEphemerals.get(sessionId);
        return tree.znodes().owners.ephemeralCount(sessionId)
                + (created == null ? 0 : created.size())
                - deletedEphemerals.getOrDefault(sessionId, 0);
    }

    /** Returns the quota that covers a path, whether or not the znode exists, or {@code null} if there is none. */
    public @Nullable QuotaUsage quota(String path) {
        giveUpTried();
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
        QuotaChange proposed = quotaChanges.getOrDefault(quota.path(), QuotaChange.NONE);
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
    public void tried(int mark, Txn.Multi whole) {
        tried = whole;
        triedMark = mark;
    }

    /**
     * Adds a transaction tentatively, as described for {@link #tried}. Does nothing if it is already the tentative
     * transaction.
     */
    public void tryOut(TxnHeader header, Txn txn) {
        if (txn != tried) {
            int before = mark();
            add(header, txn);
            tried = txn;
            triedMark = before;
        }
    }

    /** Returns the predicted {@link DataTree#heapBytes}, including the tentative transaction. */
    public long triedHeapBytes(HeapLayout layout) {
        return tree.heapBytes(layout) + growth.bytes(layout);
    }

    /**
     * Estimates how much of {@link #triedHeapBytes} is used by ephemeral and container znodes. The estimate attributes
     * all predicted growth to those znodes, so it is accurate only if no other znode is growing.
     */
    public long triedTransientHeapBytes(HeapLayout layout) {
        return tree.znodes().transientUsage.bytes(layout) + growth.bytes(layout);
    }

    /**
     * The predicted change in heap that one transaction causes. Both values may be negative.
     *
     * @param persistentBytes the part that is not due to ephemeral or container znodes
     */
    public record Growth(long totalBytes, long persistentBytes) {}

    /** Returns the growth due to the tentative transaction, which must exist. */
    public Growth triedGrowth(HeapLayout layout) {
        Check.state(tried != null, "no transaction was added tentatively");
        long total = 0;
        long persistent = 0;
        ProposedChange change = changes.newest();
        for (int left = forgottenChanges + changes.size() - triedMark; left > 0 && change != null; left--) {
            long bytes = change.growth == null ? 0 : change.growth.bytes(layout);
            total += bytes;
            persistent += change.isPersistentGrowth ? bytes : 0;
            change = change.previous;
        }
        return new Growth(total, persistent);
    }

    private void forgetGrowth(ProposedChange change) {
        if (change.growth != null) {
            growth.add(change.growth, -1);
        }
    }

    private void giveUpTried() {
        if (tried != null) {
            tried = null;
            rollback(triedMark);
        }
    }

    /** Returns a mark of the current state, for use with {@link #rollback}. */
    public int mark() {
        giveUpTried();
        return forgottenChanges + changes.size();
    }

    /**
     * Undoes all changes added since a mark.
     *
     * @param mark a value returned by {@link #mark}
     */
    public void rollback(int mark) {
        giveUpTried();
        forgetLast();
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
            forgetQuotaChange(change.quota);
            forgetGrowth(change);
            if (change.createsEphemeral()) {
                forgetEphemeral(change, false);
            }
            forgetDeletion(change);
        }
    }

    /**
     * Drops the changes that the committed tree now contains.
     *
     * @param zxid the last transaction that the tree has applied
     */
    public void applied(long zxid) {
        giveUpTried();
        forgetLast();
        appliedZxid = Math.max(appliedZxid, zxid);
        ProposedChange oldest = changes.oldest();
        while (oldest != null && oldest.now.zxid <= zxid) {
            changes.removeOldest();
            forgottenChanges++;
            changed.remove(oldest.path, oldest.now);
            forgetQuotaChange(oldest.quota);
            forgetGrowth(oldest);
            if (oldest.createsEphemeral()) {
                forgetEphemeral(oldest, true);
            }
            forgetDeletion(oldest);
            oldest = changes.oldest();
        }
    }

    /**
     * Drops all outstanding changes and invalidates all marks. Call when the proposals will not be applied or the tree
     * has been replaced.
     */
    public void clear() {
        tried = null;
        forgetLast();
        changed.clear();
        changes.clear();
        createdEphemerals.clear();
        deletedEphemerals.clear();
        quotaChanges.clear();
        growth = new HeapUsage();
        overflow.clear();
        requiredEpoch = 0;
        forgottenChanges = 0;
        appliedZxid = Long.MIN_VALUE;
    }

    /**
     * Adds a transaction that is about to be proposed. Instead of a whole multi, the multi's operations may be added
     * one by one with the multi's header.
     *
     * @throws IllegalStateException if the transaction deletes a znode that will have children
     */
    public void add(TxnHeader header, Txn txn) {
        if (txn == tried) {
            tried = null;
            return;
        }
        giveUpTried();
        if (txn instanceof Txn.SetData set) {
            setData(header, set);
        } else if (txn instanceof Txn.Create create) {
            create(header, create);
        } else if (txn instanceof Txn.Delete delete) {
            delete(header.zxid(), delete.path());
        } else if (txn instanceof Txn.SetAcl setAcl) {
            setAcl(header, setAcl);
        } else if (txn instanceof Txn.CloseSession close) {
            closeSession(header, close);
        } else if (txn instanceof Txn.Multi multi && !multi.isRejected()) {
            for (Txn part : multi.parts()) {
                add(header, part);
            }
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
        return tree.apply(header, txn, listener, changes);
    }

    private void create(TxnHeader header, Txn.Create create) {
        String path = create.path();
        PendingZnode existing = find(path);
        PendingZnode above = path.startsWith("/") ? findParent(path) : null;
        if (above == null) {
            return;
        }
        if (existing != null) {
            putFacts(
                    path,
                    existing,
                    new ChangedZnode(existing, header.zxid()).withAcl(create.acl(), existing.aversion()));
            changeChildren(parentPath, find(parentPath), 0, create.parentCversion(), header.zxid());
            return;
        }
        changeChildren(parentPath, above, 1, DataTree.cversionAfter(create, above), header.zxid());
        byte[] data = create.data();
        byte[] bytes = data == null ? NO_BYTES : data;
        PersistedStat stat = DataTree.statAtBirth(header, create);
        boolean ephemeral = tree.znodes().owners.isSession(stat.ephemeralOwner());
        putData(path, null, new ChangedZnode(stat, ephemeral, create.acl(), bytes, data == null ? -1 : bytes.length));
    }

    private void changeChildren(String path, @Nullable PendingZnode node, int added, int cversion, long zxid) {
        if (node == null) {
            return;
        }
        boolean forward = cversion > node.cversion();
        if (forward || added != 0) {
            ChangedZnode now = new ChangedZnode(node, zxid)
                    .withChildren(
                            node.childCount() + added,
                            forward ? cversion : node.cversion(),
                            forward ? zxid : node.pzxid());
            putFacts(path, node, now);
        }
    }

    private void delete(long zxid, String path) {
        PendingZnode node = find(path);
        PendingZnode above = path.length() > 1 && path.startsWith("/") ? findParent(path) : null;
        if (above == null) {
            return;
        }
        Check.state(node == null || node.childCount() == 0, "a proposed deletion of a znode with children");
        if (node != null || zxid > above.pzxid()) {
            ChangedZnode now = new ChangedZnode(above, zxid)
                    .withChildren(
                            above.childCount() - (node == null ? 0 : 1),
                            above.cversion(),
                            Math.max(zxid, above.pzxid()));
            putFacts(parentPath, above, now);
        }
        if (node != null) {
            put(path, node, new ChangedZnode(node, zxid).gone());
        }
    }

    private void setData(TxnHeader header, Txn.SetData set) {
        String path = set.path();
        PendingZnode node = find(path);
        if (node == null) {
            return;
        }
        byte[] data = set.data();
        byte[] bytes = data == null ? NO_BYTES : data;
        ChangedZnode now = new ChangedZnode(node, header.zxid())
                .withData(bytes, data == null ? -1 : bytes.length, set.version(), header.timeMillis());
        putData(path, node, now);
    }

    private void setAcl(TxnHeader header, Txn.SetAcl setAcl) {
        PendingZnode node = find(setAcl.path());
        if (node != null) {
            ChangedZnode now = new ChangedZnode(node, header.zxid()).withAcl(setAcl.acl(), setAcl.aversion());
            putFacts(setAcl.path(), node, now);
        }
    }

    private void closeSession(TxnHeader header, Txn.CloseSession close) {
        List<String> listed = close.paths();
        if (listed != null) {
            for (String path : listed) {
                delete(header.zxid(), path);
            }
        }
        for (String path : ephemerals(header.sessionId())) {
            delete(header.zxid(), path);
        }
    }

    private void putData(String path, @Nullable PendingZnode before, ChangedZnode now) {
        if (counts(path)) {
            now.digest = tree.znodes().nodeDigest.of(path, now);
        }
        put(path, before, now);
    }

    private void putFacts(String path, PendingZnode before, ChangedZnode now) {
        if (counts(path)) {
            now.digest = tree.znodes()
                    .nodeDigest
                    .afterFacts(
                            ChangedZnode.digest(before),
                            before.pzxid() ^ now.pzxid(),
                            before.cversion() ^ now.cversion(),
                            before.aversion() ^ now.aversion());
        }
        put(path, before, now);
    }

    /** Records a change from one predicted state of a znode to the next. */
    private void put(String path, @Nullable PendingZnode before, ChangedZnode now) {
        forgetLast();
        long formerDigest = digest();
        digest = formerDigest
                - (before == null ? 0 : Integer.toUnsignedLong(ChangedZnode.digest(before)))
                + Integer.toUnsignedLong(now.digest);
        QuotaChange quotaChange = tree.znodes().quotas.isEmpty() ? null : quotaChange(path, before, now);
        ProposedChange change =
                new ProposedChange(path, changed.put(path, now), now, formerDigest, before == null, quotaChange);
        changes.add(change);
        HeapUsage added = HeapGrowth.of(path, before, now, tree.znodes().acls);
        if (added != null) {
            growth.add(added, 1);
            change.growth = added;
            change.isPersistentGrowth =
                    !ZnodeStore.isTransient(now) && (before == null || before.childCount() == now.childCount());
        }
        if (change.createsEphemeral()) {
            createdEphemerals
                    .computeIfAbsent(now.ephemeralOwner(), session -> new ArrayDeque<>())
                    .addLast(path);
        }
        if (change.deletesEphemeral()) {
            deletedEphemerals.merge(now.ephemeralOwner(), 1, Integer::sum);
        }
    }

    private void forgetDeletion(ProposedChange change) {
        if (change.deletesEphemeral()) {
            deletedEphemerals.computeIfPresent(
                    change.now.ephemeralOwner(), (session, count) -> count == 1 ? null : count - 1);
        }
    }

    private @Nullable QuotaChange quotaChange(String path, @Nullable PendingZnode before, ChangedZnode now) {
        Quotas.Quota quota = tree.znodes().quotas.covering(path);
        if (quota == null) {
            return null;
        }
        QuotaChange change = new QuotaChange(
                quota.path(),
                (now.exists ? 1 : 0) - (before == null ? 0 : 1),
                (now.exists ? bytes(now) : 0) - (before == null ? 0 : bytes(before)));
        if (change.count() == 0 && change.bytes() == 0) {
            return null;
        }
        quotaChanges.merge(quota.path(), change, QuotaChange::plus);
        return change;
    }

    private static long bytes(PendingZnode node) {
        return Math.max(0, node.dataLength());
    }

    private void forgetQuotaChange(@Nullable QuotaChange change) {
        if (change != null) {
            quotaChanges.compute(change.path(), (path, sum) -> (sum == null ? QuotaChange.NONE : sum).minus(change));
        }
    }

    private void forgetEphemeral(ProposedChange change, boolean oldest) {
        long session = change.now.ephemeralOwner();
        Deque<String> paths = createdEphemerals.get(session);
        if (paths != null) {
            if (oldest) {
                paths.removeFirst();
            } else {
                paths.removeLast();
            }
            if (paths.isEmpty()) {
                createdEphemerals.remove(session);
            }
        }
    }

    private boolean counts(String path) {
        return tree.options().digestEnabled() && NodeDigest.counts(path);
    }
}
