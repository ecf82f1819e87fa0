package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.Check;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.HeapUsage.Part;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the znodes together with their counters and indexes. Every change to the tree consists of the primitive edits
 * in this class. Each edit first lets a running {@link SnapshotWalk} capture the old state, and then updates the
 * digest, the counters and the indexes. The caller decides which edits a transaction requires.
 */
final class ZnodeStore {
    /**
     * Snapshot walks are numbered from 1 to this value. A walk records its progress in a mark on each znode; the mark
     * is derived from the walk's number and must fit into five bits.
     */
    static final int WALK_NUMBERS = 15;

    final OwnerIndex owners;
    final NodeDigest nodeDigest = new NodeDigest();
    final Quotas quotas = new Quotas(this);
    final AclTable acls = new AclTable();

    /** The heap of the znodes and indexes. The {@link AclTable} counts the ACLs. */
    final HeapUsage usage = new HeapUsage();

    /** The heap of the ephemeral and container znodes, each counted with its own copy of its ACL. */
    final HeapUsage transientUsage = new HeapUsage();

    final NameHash names;
    final LeafStore leaves;

    private final boolean digestEnabled;
    private @Nullable Znode root;
    private @Nullable SnapshotWalk walk;
    /**
     * Caches the last parent znode (directory) looked up, because consecutive requests often have the same parent. The
     * parent's path is stored as a prefix of a longer string. Cleared whenever it may have been removed.
     */
    private @Nullable ZnodeObject lastDirectory;

    private String lastDirectoryPath = "";
    private int lastDirectoryLength;
    private long digest;
    private long dataBytes;
    private int nodeCount;
    private long changeCount;
    private int walkNumber;
    private int unfinishedWalks;

    ZnodeStore(TreeOptions options) {
        owners = new OwnerIndex(options.extendedTypes(), usage);
        names = new NameHash(options.hashSalt());
        digestEnabled = options.digestEnabled();
        leaves = new LeafStore(names, acls, digestEnabled);
    }

    long digest() {
        return digest;
    }

    boolean digestEnabled() {
        return digestEnabled;
    }

    int nodeCount() {
        return nodeCount;
    }

    /** Returns the number of znodes that were created, changed or deleted since the store was created or loaded. */
    long changeCount() {
        return changeCount;
    }

    /** Completes a load. */
    void loaded() {
        quotas.loaded();
        changeCount = 0;
    }

    int aclCount() {
        return acls.size();
    }

    /** Returns the total number of characters in all paths plus the bytes of all data. */
    long dataBytes() {
        return dataBytes;
    }

    long heapBytes(HeapLayout layout) {
        return usage.bytes(layout) + acls.usage.bytes(layout);
    }

    long largestValueBytes() {
        return usage.largestArrayBytes();
    }

    @Nullable
    Znode root() {
        return root;
    }

    @Nullable
    SnapshotWalk walk() {
        return walk;
    }

    /** Starts a snapshot walk. No other walk may be in progress. */
    SnapshotWalk startWalk(NodeCapture capture, long zxid) {
        Check.state(walk == null, "only one snapshot walk at a time");
        if (unfinishedWalks == WALK_NUMBERS - 1) {
            clearWalkMarks();
            unfinishedWalks = 0;
        }
        unfinishedWalks++;
        walkNumber = walkNumber % WALK_NUMBERS + 1;
        walk = new SnapshotWalk(this, capture, zxid, walkNumber);
        return walk;
    }

    void walkAborted() {
        walk = null;
    }

    /** Ends a completed walk. The walk has marked every znode, so no marks from earlier walks remain. */
    void walkCompleted() {
        walk = null;
        unfinishedWalks = 0;
    }

    /**
     * Clears all marks. Needed only when so many consecutive walks were aborted that the {@link #WALK_NUMBERS} numbers
     * are about to repeat.
     */
    private void clearWalkMarks() {
        Deque<Znode> stack = new ArrayDeque<>();
        if (root != null) {
            stack.addLast(root);
        }
        while (!stack.isEmpty()) {
            Znode node = stack.removeLast();
            node.walkMark(0);
            ChildTable children = node.children();
            if (children != null) {
                children.forEach(child -> {
                    child.walkMark(0);
                    if (child.children() != null) {
                        stack.addLast(child);
                    }
                });
            }
        }
    }

    /**
     * Passes each descendant of a znode and its path to an action, parents first. Only one full path exists at a time.
     *
     * @param path the path of the znode, which must not be the root
     */
    static void forEachBelow(Znode node, String path, BiConsumer<Znode, String> action) {
        if (node.children() == null) {
            return;
        }
        Deque<Located> stack = new ArrayDeque<>();
        new Located(LinkedPath.ROOT, node).addChildrenTo(stack);
        while (!stack.isEmpty()) {
            Located located = stack.removeLast();
            action.accept(located.node, path + located.relativePath);
            located.addChildrenTo(stack);
        }
    }

    /** Finds the znode whose path is the first {@code length} characters of {@code path}. */
    @Nullable
    Znode find(String path, int length) {
        int slash = path.lastIndexOf('/', length - 1);
        if (slash <= 1) {
            return findFromRoot(path, length);
        }
        Znode directory = directory(path, slash);
        return directory == null ? null : directory.child(path, slash + 1, length, names);
    }

    /** Finds a znode like {@link #find} and caches it, which speeds up repeated lookups of the same parent. */
    @Nullable
    Znode directory(String path, int length) {
        Znode last = lastDirectory;
        if (last != null && lastDirectoryLength == length && path.regionMatches(0, lastDirectoryPath, 0, length)) {
            return last;
        }
        Znode found = findFromRoot(path, length);
        lastDirectory = found instanceof ZnodeObject object ? object : null;
        lastDirectoryPath = path;
        lastDirectoryLength = length;
        return found;
    }

    /** Finds a znode like {@link #directory}, for a change of its children. Invalidates the views of packed leaves. */
    @Nullable
    ZnodeObject directoryToChange(String path, int length) {
        Znode found = directory(path, length);
        return found == null ? null : toObject(found);
    }

    /** Finds a znode like {@link #find}, but neither uses nor replaces the cached directory. */
    @Nullable
    Znode findFromRoot(String path, int length) {
        if (length == 0 || path.charAt(0) != '/') {
            return null;
        }
        Znode node = root;
        int start = 1;
        while (node != null && start < length) {
            int slash = path.indexOf('/', start);
            int end = slash < 0 || slash > length ? length : slash;
            node = node.child(path, start, end, names);
            if (end == length) {
                return node;
            }
            start = end + 1;
        }
        // Either the path is the root, or it has a missing ancestor or a trailing slash.
        return length == 1 ? node : null;
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path. */
    @Nullable
    Znode child(Znode parent, String path, int from, int to) {
        return parent.child(path, from, to, names);
    }

    /**
     * Adds a znode, which must not exist yet.
     *
     * @param parent the parent, or {@code null} for the root
     * @param data the data; the caller must not modify it afterward
     * @param stat the persisted stat
     * @param knownDigest the new digest of the znode, or 0 to compute it
     */
    Znode add(
            @Nullable ZnodeObject parent,
            String path,
            byte @Nullable [] data,
            List<Acl> acl,
            PersistedStat stat,
            int knownDigest) {
        ChildTable siblings = parent == null ? null : childTable(parent, path, path.lastIndexOf('/'));
        return addTo(siblings, path, data, acl, stat, knownDigest);
    }

    /** Like {@link #add}, given the child table of the parent. */
    Znode addTo(
            @Nullable ChildTable siblings,
            String path,
            byte @Nullable [] data,
            List<Acl> acl,
            PersistedStat stat,
            int knownDigest) {
        Znode node = newZnode(siblings, path, data, acls.use(acl), stat);
        if (siblings == null) {
            root = node;
        } else {
            siblings.add(node, names.of(path, path.lastIndexOf('/') + 1, path.length()), usage);
            siblings.addToTotals(1, node.dataBytes());
        }
        if (node.isDigested()) {
            setDigest(node, digest(path, node, knownDigest));
        }
        if (walk != null) {
            walk.created(node);
        }
        node.count(usage, 1);
        countIfTransient(node, path, 1);
        owners.add(path, node.ephemeralOwner());
        nodeCount++;
        dataBytes += path.length() + node.dataBytes();
        changeCount++;
        if (!quotas.isEmpty()) {
            quotas.changed(path, 1, node.dataBytes());
        }
        return node;
    }

    /** Adds the leaves that a {@link LeafLoader} has copied to the totals. */
    void leavesLoaded(int count, long pathAndDataBytes, long digestSum) {
        nodeCount += count;
        dataBytes += pathAndDataBytes;
        digest += digestSum;
    }

    /** Creates a znode for a table, or the root, as a packed leaf if possible. */
    private Znode newZnode(
            @Nullable ChildTable table,
            String path,
            byte @Nullable [] data,
            AclTable.SharedAcl acl,
            PersistedStat stat) {
        if (table != null && PackedLeaf.fits(path, data == null ? 0 : data.length, stat) && leaves.hasRoom(acl, 1)) {
            return PackedLeaf.create(table, path, data, acl, stat);
        }
        boolean digested = digestEnabled && NodeDigest.counts(path);
        return new ZnodeObject(stat, path, data, owners.isSession(stat.ephemeralOwner()), digested, acl);
    }

    /** Returns a znode as an object, which replaces it if it is a packed leaf. */
    private ZnodeObject toObject(Znode node) {
        if (node instanceof ZnodeObject object) {
            return object;
        }
        ZnodeObject object = new ZnodeObject(
                node.persistedStat(), node.name(), node.copyData(), false, digestEnabled, node.sharedAcl);
        replace((PackedLeaf) node, object);
        return object;
    }

    /** Replaces a packed leaf with an object or a cell of another size, which takes over its digest and walk mark. */
    private void replace(PackedLeaf leaf, Znode replacement) {
        int hash = leaf.nameHash(names);
        leaf.table().page(hash).replace(leaf, replacement, hash, usage);
        replacement.digest(leaf.digest());
        replacement.walkMark(leaf.walkMark());
        replacement.count(usage, 1);
        leaf.count(usage, -1);
        leaves.free(leaf);
    }

    /** Returns the child table of the znode at the first {@code length} characters of a path, creating it if necessary. */
    private ChildTable childTable(ZnodeObject parent, String path, int length) {
        ChildTable table = parent.children();
        return table != null ? table : childTable(parent, tableContaining(parent, path, length));
    }

    /** Returns the child table of a znode, creating it if necessary, given the table that contains the znode. */
    ChildTable childTable(Znode parent, @Nullable ChildTable containing) {
        ChildTable table = parent.children();
        return table != null ? table : toObject(parent).createChildTable(containing, leaves, usage);
    }

    /**
     * Returns the child table that contains a znode, or {@code null} for the root.
     *
     * @param path a string whose first {@code length} characters are the znode's path
     */
    private @Nullable ChildTable tableContaining(Znode node, String path, int length) {
        if (node == root) {
            return null;
        }
        int slash = path.lastIndexOf('/', length - 1);
        // Only a change of the data finds its parent in the cache. A create must leave its own parent there.
        Znode parent = slash == 0 ? root : length == path.length() ? directory(path, slash) : findFromRoot(path, slash);
        return Objects.requireNonNull(parent, "parent").children();
    }

    /**
     * Removes a znode and its descendants. The znode can have descendants only when a transaction is replayed onto a
     * tree that already contains later changes.
     */
    void remove(ZnodeObject parent, String path, Znode node) {
        unregister(node, path);
        if (node instanceof ZnodeObject) {
            forEachBelow(node, path, this::unregister);
            lastDirectory = null;
        }
        parent.removeChild(node, names.of(path, path.lastIndexOf('/') + 1, path.length()), walk == null, usage);
        if (node instanceof PackedLeaf leaf) {
            leaves.free(leaf);
        } else if (node.children() != null) {
            dropDescendants((ZnodeObject) node);
        }
        acls.release(node.sharedAcl);
    }

    /** Releases the child tables and the ACLs of all descendants of a removed znode. */
    private void dropDescendants(ZnodeObject top) {
        Deque<ZnodeObject> stack = new ArrayDeque<>(List.of(top));
        while (!stack.isEmpty()) {
            ZnodeObject directory = stack.removeLast();
            List<AclTable.SharedAcl> used = new ArrayList<>();
            Objects.requireNonNull(directory.children(), "children").forEach(child -> {
                used.add(child.sharedAcl);
                if (child.children() != null) {
                    stack.addLast((ZnodeObject) child);
                }
            });
            // A cell refers to its ACL until it is freed.
            directory.dropChildren();
            used.forEach(acls::release);
        }
    }

    /** Removes a znode that is being deleted from the indexes, the counters, the digest and the quotas. */
    private void unregister(Znode node, String path) {
        beforeChange(node, path, path.length());
        if (walk != null) {
            walk.removed(node);
        }
        owners.remove(path, node.ephemeralOwner());
        node.count(usage, -1);
        countIfTransient(node, path, -1);
        nodeCount--;
        changeCount++;
        dataBytes -= path.length() + node.dataBytes();
        setDigest(node, 0);
        if (!quotas.isEmpty()) {
            quotas.removed(path);
            quotas.changed(path, -1, -node.dataBytes());
        }
    }

    /**
     * Replaces the data and updates the version, mzxid and mtime.
     *
     * @param knownDigest the new digest of the znode, or 0 to compute it
     * @return the znode, of which the given view may no longer be valid
     */
    Znode setData(Znode before, TxnHeader header, Txn.SetData set, int knownDigest) {
        String path = set.path();
        int bytesBefore = before.dataBytes();
        changeCount++;
        Znode node = replaceData(before, path, set.data(), header.zxid(), header.timeMillis(), set.version());
        if (node.isDigested()) {
            setDigest(node, digest(path, node, knownDigest));
        }
        if (!quotas.isEmpty()) {
            quotas.changed(path, 0, node.dataBytes() - bytesBefore);
        }
        return node;
    }

    /** Replaces the data without changing the stat. Used for data that the tree maintains itself. */
    void rewriteData(Znode node, String path, byte[] data) {
        replaceData(node, path, data, node.mzxid(), node.mtime(), node.version());
    }

    /**
     * Replaces the data without updating the digest. Znodes that the server writes itself are excluded from the digest.
     */
    Znode replaceData(Znode node, String path, byte @Nullable [] data, long zxid, long timeMillis, int version) {
        beforeChange(node, path, path.length());
        int bytesBefore = node.dataBytes();
        Znode updated = node;
        if (node instanceof ZnodeObject object) {
            boolean isTransient = isTransient(node);
            countArrays(object, isTransient, -1);
            object.setData(data, zxid, timeMillis, version);
            countArrays(object, isTransient, 1);
        } else if (node instanceof PackedLeaf leaf && !leaf.overwrite(data, zxid, timeMillis, version)) {
            PersistedStat stat = new PersistedStat(
                    leaf.czxid(),
                    zxid,
                    leaf.ctime(),
                    timeMillis,
                    version,
                    0,
                    0,
                    EphemeralOwner.PERSISTENT,
                    leaf.czxid());
            updated = newZnode(leaf.table(), path, data, leaf.sharedAcl, stat);
            replace(leaf, updated);
        }
        int bytesAdded = updated.dataBytes() - bytesBefore;
        dataBytes += bytesAdded;
        ChildTable siblings = bytesAdded == 0 ? null : tableContaining(updated, path, path.length());
        if (siblings != null) {
            siblings.addToTotals(0, bytesAdded);
        }
        return updated;
    }

    private void countArrays(ZnodeObject node, boolean isTransient, int count) {
        node.countArrays(usage, count);
        if (isTransient) {
            node.countArrays(transientUsage, count);
        }
    }

    /** Returns whether a znode is ephemeral or a container. */
    static boolean isTransient(PendingZnode node) {
        return node.isEphemeral() || node.ephemeralOwner() == EphemeralOwner.CONTAINER;
    }

    private void countIfTransient(Znode node, String path, int count) {
        if (node instanceof ZnodeObject object && isTransient(node)) {
            transientUsage.add(Part.ZNODE, count);
            transientUsage.add(Part.DETAILS, count);
            transientUsage.addIndexEntry(path, count);
            object.countArrays(transientUsage, count);
            if (node.acl() != Acl.OPEN_UNSAFE) {
                transientUsage.addAclEstimate(node.sharedAcl.bytes, count);
            }
        }
    }

    /** Replaces the ACL and the aversion. Returns the znode, of which the given view may no longer be valid. */
    Znode setAcl(Znode before, String path, List<Acl> acl, int aversion) {
        ZnodeObject node = toObject(before);
        beforeChange(node, path, path.length());
        changeCount++;
        AclTable.SharedAcl former = node.sharedAcl;
        countIfTransient(node, path, -1);
        node.sharedAcl = acls.use(acl);
        countIfTransient(node, path, 1);
        acls.release(former);
        updateDigestForStat(node, 0, 0, aversion ^ node.aversion());
        node.setAversion(aversion, usage);
        return node;
    }

    /**
     * Sets the cversion and pzxid of a znode.
     *
     * @param path a string whose first {@code length} characters are the znode's path
     */
    void setCversionAndPzxid(ZnodeObject node, String path, int length, int cversion, long pzxid) {
        if (cversion == node.cversion() && pzxid == node.pzxid()) {
            return;
        }
        beforeChange(node, path, length);
        updateDigestForStat(node, pzxid ^ node.pzxid(), cversion ^ node.cversion(), 0);
        node.setCversion(cversion, usage);
        node.setPzxid(pzxid, usage);
    }

    /** Lets a running walk capture a znode. Must be called before every change to an existing znode. */
    void beforeChange(Znode node, String path, int length) {
        if (walk != null) {
            walk.beforeChange(node, path, length);
        }
    }

    /** Updates the digest for a change of stat fields. Each argument is the XOR of the old and the new value. */
    private void updateDigestForStat(Znode node, long pzxidBits, int cversionBits, int aversionBits) {
        if (node.isDigested()) {
            setDigest(node, nodeDigest.afterStatChange(node.digest(), pzxidBits, cversionBits, aversionBits));
        }
    }

    private int digest(String path, Znode node, int knownDigest) {
        return knownDigest == 0 ? nodeDigest.of(path, node) : knownDigest;
    }

    private void setDigest(Znode node, int newDigest) {
        digest += Integer.toUnsignedLong(newDigest) - Integer.toUnsignedLong(node.digest());
        node.digest(newDigest);
    }

    /** A znode with its path, as an entry in the work list of a traversal. */
    private record Located(LinkedPath relativePath, Znode node) {
        void addChildrenTo(Deque<Located> stack) {
            ChildTable children = node.children();
            if (children != null) {
                children.forEach(child -> stack.addLast(new Located(relativePath.child(child), child)));
            }
        }
    }
}
