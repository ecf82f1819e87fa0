package io.zookit.tree;

import io.zookit.model.Check;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The tree as it will be once every transaction proposed so far has been applied: what a leader checks the next request against.
 *
 * <p>Only the difference to the committed tree is held. Each transaction is added when it is proposed and forgotten when the tree
 * has applied it, so with nothing in flight this is the tree. What it predicts is exactly what applying brings about, digest
 * included.
 *
 * <p>Owned by the thread that owns the tree.
 */
public final class PendingTree {
    private static final byte[] NO_BYTES = new byte[0];

    private final DataTree tree;

    /**
     * The last answer, for a caller that asks again with the very same object: preparing a change looks where adding it looks too.
     * Forgotten with every change.
     */
    private @Nullable String lastPath;

    private @Nullable PendingZnode lastFound;

    /** The path of the last parent that was asked for, so that it is cut out once for both looks, and for its next children. */
    private String parentPath = ZnodePath.ROOT;

    /** The znode there, as long as {@link #isParentKnown}. */
    private @Nullable PendingZnode parent;

    private boolean isParentKnown;

    /** Where it differs: the latest prediction for each path. */
    private final Map<String, ChangedZnode> changed = new HashMap<>();

    /** All changes that are not forgotten, oldest first. */
    private final ProposedChanges changes = new ProposedChanges();

    /** The ephemerals among the creations in {@link #changes}, by session, oldest first. */
    private final Map<Long, Deque<String>> createdEphemerals = new HashMap<>();

    /** How many deletions of ephemerals there are in {@link #changes}, by session. */
    private final Map<Long, Integer> deletedEphemerals = new HashMap<>();

    /** What the creations, deletions and data in {@link #changes} add to quotas, by the path that has the quota. */
    private final Map<String, QuotaChange> quotaChanges = new HashMap<>();

    /** A transaction whose parts are in {@link #changes} from {@link #triedMark} on, and that may still be given up. */
    private Txn.@Nullable Multi tried;

    private int triedMark;

    private final SequenceOverflow overflow = new SequenceOverflow();
    private int forgottenChanges;
    private long appliedZxid = Long.MIN_VALUE;
    private long digest;
    private long requiredEpoch;

    /**
     * A view with nothing pending.
     *
     * @param tree the committed tree
     */
    public PendingTree(DataTree tree) {
        this.tree = tree;
    }

    /** The znode that will be at a path, {@code null} when there will be none. */
    public @Nullable PendingZnode find(String path) {
        giveUpTried();
        if (path != lastPath) {
            lastFound = look(path);
            lastPath = path;
        }
        return lastFound;
    }

    /**
     * The znode that will be the parent of a path.
     *
     * @param path begins with {@code /}; it need not be legal otherwise
     * @return {@code null} when there will be none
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
     * The number of the next sequential znode below a parent: its counter, which says nothing more once it has come to its end.
     *
     * @param parentPath the parent
     * @param parentNode what {@link #findParent} has found there
     * @param isTaken whether there will be a znode with the wanted name and a number
     */
    public int nextSequence(String parentPath, PendingZnode parentNode, IntPredicate isTaken) {
        int counter = parentNode.cversion();
        return counter == Integer.MAX_VALUE ? overflow.next(parentPath, isTaken) : counter;
    }

    /** Requests that the transactions after the one being prepared have at least this epoch. {@link #clear} drops the request. */
    public void requireEpoch(long epoch) {
        requiredEpoch = Math.max(requiredEpoch, epoch);
    }

    /** Returns the lowest epoch that the next transaction may have. */
    public long requiredEpoch() {
        return requiredEpoch;
    }

    /** The digest the tree will have; 0 when digests are disabled. */
    public long digest() {
        giveUpTried();
        return changes.size() == 0 ? tree.digest() : digest;
    }

    /**
     * The paths of the ephemerals a session will own: the committed ones that stay, then the new ones, each in the order of their
     * creation. A new list.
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

    /** The number of {@link #ephemerals}, without a list of them. */
    public int ephemeralCount(long sessionId) {
        giveUpTried();
        Deque<String> created = createdEphemerals.get(sessionId);
        return tree.znodes().owners.ephemeralCount(sessionId)
                + (created == null ? 0 : created.size())
                - deletedEphemerals.getOrDefault(sessionId, 0);
    }

    /** The quota a znode counts for, or would if it existed; {@code null} when there is none. */
    public @Nullable QuotaUse quota(String path) {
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
        QuotaNumbers used = QuotaNumbers.of(stats);
        QuotaChange proposed = quotaChanges.getOrDefault(quota.path(), QuotaChange.NONE);
        return new QuotaUse(
                quota.path(),
                QuotaNumbers.of(limits),
                used.count() + proposed.count(),
                used.bytes() + proposed.bytes());
    }

    private boolean isOwned(String path, long sessionId) {
        ChangedZnode prediction = changed.get(path);
        return prediction == null
                || (prediction.exists && prediction.isEphemeral() && prediction.ephemeralOwner() == sessionId);
    }

    /**
     * All parts of a transaction were added one by one, to see whether each can be done after those before it. If the transaction itself is
     * added next, they stay. Anything else first undoes them.
     *
     * @param mark from before the first part
     */
    public void tried(int mark, Txn.Multi whole) {
        tried = whole;
        triedMark = mark;
    }

    private void giveUpTried() {
        if (tried != null) {
            tried = null;
            rollback(triedMark);
        }
    }

    /** Where {@link #rollback} can go back to. */
    public int mark() {
        giveUpTried();
        return forgottenChanges + changes.size();
    }

    /**
     * Undoes everything added since a mark, exactly.
     *
     * @param mark from {@link #mark}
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
            if (change.createsEphemeral()) {
                forgetEphemeral(change, false);
            }
            forgetDeletion(change);
        }
    }

    /**
     * Forgets what the tree now holds.
     *
     * @param zxid the last transaction the tree has applied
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
            if (oldest.createsEphemeral()) {
                forgetEphemeral(oldest, true);
            }
            forgetDeletion(oldest);
            oldest = changes.oldest();
        }
    }

    /** Forgets everything: what was proposed will not be applied, or the tree is another. Marks lose their meaning. */
    public void clear() {
        tried = null;
        forgetLast();
        changed.clear();
        changes.clear();
        createdEphemerals.clear();
        deletedEphemerals.clear();
        quotaChanges.clear();
        overflow.clear();
        requiredEpoch = 0;
        forgottenChanges = 0;
        appliedZxid = Long.MIN_VALUE;
    }

    /**
     * Adds a transaction that is about to be proposed. The parts of a multi may be added one by one, with its header, instead of
     * the multi as a whole.
     *
     * @throws IllegalStateException when it deletes a znode that will have children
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
     * Has the tree apply a transaction that was added here, or that another server has proposed. What was predicted is not worked out again.
     *
     * @param listener hears of each change
     * @return what a reply needs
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

    /** Records one change, from what will be there before to what will be there after. */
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
