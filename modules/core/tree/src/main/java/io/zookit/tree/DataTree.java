package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.Check;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The committed data tree. Applying the same transactions in the same order yields the same tree and the same digest on
 * every server.
 *
 * <p>Transactions are validated before they are proposed, so this class never rejects one. However, recovery from a
 * fuzzy Apache ZooKeeper snapshot replays transactions whose effects are already in the tree. Such a replay never
 * decreases a parent's cversion or pzxid, and the tree is correct once the replay is complete.
 *
 * <p>Not thread-safe; only one thread at a time may use a tree.
 */
public final class DataTree implements TreeReader {
    private static final byte[] NO_BYTES = new byte[0];

    /** The memory for earlier versions, as a multiple of that for recent changes. */
    private static final int VERSIONS_FACTOR = 2;

    private final TreeOptions options;
    private final RecentChanges changes;
    private final RecentVersions versions;
    private ZnodeStore znodes;
    private long lastZxid;
    private boolean loading;
    private long ttlZnodesCreated;
    private long ttlZnodesDeleted;

    /** Creates a tree with only the root and the built-in znodes, whose zxids and timestamps are zero. */
    public DataTree(TreeOptions options) {
        this.options = options;
        changes = new RecentChanges(options.changesBytesMax());
        versions = new RecentVersions(VERSIONS_FACTOR * options.changesBytesMax());
        znodes = new ZnodeStore(options);
        addBuiltIn(ZnodePath.ROOT, Acl.OPEN_UNSAFE, 0);
        addBuiltIn(ZnodePath.ZOOKEEPER, Acl.OPEN_UNSAFE, 0);
        addBuiltIn(ZnodePath.QUOTA, Acl.OPEN_UNSAFE, 0);
        addConfig();
    }

    private Znode addConfig() {
        return addBuiltIn(ZnodePath.CONFIG, Acl.READ_UNSAFE, -1);
    }

    private Znode addBuiltIn(String path, List<Acl> acl, int aversion) {
        PersistedStat stat = new PersistedStat(0, 0, 0, 0, 0, 0, aversion, EphemeralOwner.PERSISTENT, 0);
        ZnodeObject parent = znodes.directoryToChange(path, Math.max(path.lastIndexOf('/'), 1));
        return znodes.add(parent, path, NO_BYTES, acl, stat, 0);
    }

    /** Returns the salt of the hashes of names: that of the options, or of the blocks from which the tree was loaded. */
    public long hashSalt() {
        return znodes.names.salt();
    }

    /** Returns the options of this tree. */
    public TreeOptions options() {
        return options;
    }

    @Override
    public @Nullable Znode find(String path) {
        return znodes.find(path, path.length());
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path. */
    public @Nullable Znode child(Znode parent, String path, int from, int to) {
        return znodes.child(parent, path, from, to);
    }

    /** Returns the zxid of the last completely applied transaction. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Returns the changes made by the most recent transactions. */
    public RecentChanges recentChanges() {
        return changes;
    }

    /** Returns the states that znodes had before the most recent marked transactions. */
    public RecentVersions recentVersions() {
        return versions;
    }

    /** Returns the digest of the tree (digest version 2), or 0 if digests are disabled. */
    public long digest() {
        return znodes.digest();
    }

    /** Returns the number of znodes, including the root and the built-in znodes. A new tree has 4. */
    public int nodeCount() {
        return znodes.nodeCount();
    }

    /** Returns the number of znodes that were created, changed or deleted since the tree was created or loaded. */
    public long changeCount() {
        return znodes.changeCount();
    }

    /**
     * Returns the number of descendants of a znode, or -1 if it does not exist. Does not traverse the subtree.
     */
    @Override
    public int descendantCount(String path) {
        Znode node = find(path);
        return node == null ? -1 : node.subtreeCount() - 1;
    }

    /** Returns the total number of characters in all paths plus the bytes of all data. */
    public long approximateDataBytes() {
        return znodes.dataBytes();
    }

    /**
     * Returns the heap memory that this tree uses in a JVM with the given layout: znodes, names, data, ACLs, child
     * tables and indexes. The result includes the temporary memory needed to close the sessions that own ephemeral
     * znodes, and the ACL copies made during snapshot transfers. Takes constant time.
     */
    public long heapBytes(HeapLayout layout) {
        return znodes.heapBytes(layout);
    }

    /** Returns the heap of the largest znode value, or 0 if it is below a megabyte. */
    public long largestValueBytes() {
        return znodes.largestValueBytes();
    }

    /** Returns the length of the longest encoded list of children. Lists below a megabyte may count as 0. */
    public long largestListingBytes() {
        long bytes = 0;
        for (ChildTable table : znodes.leaves.largeTables) {
            bytes = Math.max(bytes, table.listingBytes());
        }
        return bytes;
    }

    /** Returns the part of {@link #heapBytes} that is not due to ephemeral and container znodes. Takes constant time. */
    public long persistentHeapBytes(HeapLayout layout) {
        return znodes.heapBytes(layout) - znodes.transientUsage.bytes(layout);
    }

    /** Returns the number of ephemeral znodes. */
    public int ephemeralCount() {
        return znodes.owners.ephemeralCount();
    }

    /** Returns the distinct ACLs in use. */
    public List<List<Acl>> acls() {
        return znodes.acls.all();
    }

    /** Returns the distinct ACLs of all znodes but the config znode. */
    public List<List<Acl>> aclsWithoutConfig() {
        Znode config = find(ZnodePath.CONFIG);
        List<List<Acl>> acls = new ArrayList<>(acls());
        if (config != null && config.sharedAcl.uses == 1) {
            acls.remove(config.acl());
        }
        return acls;
    }

    /** Returns the number of distinct ACLs in use. */
    public int aclCount() {
        return znodes.aclCount();
    }

    /** Returns the paths of a session's ephemeral znodes, in the order they were created or loaded. Valid until the next transaction. */
    @Override
    public Collection<String> ephemerals(long sessionId) {
        return znodes.owners.ephemerals(sessionId);
    }

    /** Returns the paths of all ephemeral znodes, by owning session. Valid until the next transaction. */
    public Map<Long, Set<String>> ephemeralsBySession() {
        return znodes.owners.ephemeralsBySession();
    }

    /**
     * Returns a view of the paths of all container znodes, in no particular order. An iteration by descending index may
     * be paused while transactions are applied; it visits every path that exists throughout at least once.
     */
    public List<String> containers() {
        return znodes.owners.containers();
    }

    /** Returns a view of the paths of all TTL znodes, which can be iterated like {@link #containers}. */
    public List<String> ttlZnodes() {
        return znodes.owners.ttlZnodes();
    }

    /** Returns the number of TTL znodes that applied transactions have created, including replayed ones. */
    public long ttlZnodesCreated() {
        return ttlZnodesCreated;
    }

    /** Returns the number of TTL znodes that applied transactions have deleted, including replayed ones. */
    public long ttlZnodesDeleted() {
        return ttlZnodesDeleted;
    }

    ZnodeStore znodes() {
        return znodes;
    }

    /**
     * Starts an incremental snapshot of the tree's current state.
     *
     * @param capture receives the znodes, both during the steps of the walk and during {@link #apply}
     * @throws IllegalStateException if another walk is in progress or the tree is being loaded
     */
    public SnapshotWalk startWalk(NodeCapture capture) {
        Check.state(!loading, "a tree that is being loaded cannot be walked");
        return znodes.startWalk(capture, lastZxid);
    }

    /**
     * Clears the tree and starts loading it from a snapshot.
     *
     * @throws IllegalStateException if a walk is in progress; abort it first
     */
    public TreeLoader startLoad() {
        Check.state(znodes.walk() == null, "abort the snapshot walk before loading the tree");
        loading = true;
        lastZxid = 0;
        versions.clear();
        znodes = new ZnodeStore(options);
        return new TreeLoader(this, znodes);
    }

    void loaded(ZnodeStore loadedZnodes, long zxid) {
        Check.state(loading && znodes == loadedZnodes, "another load has begun since this one");
        znodes.loaded();
        loading = false;
        lastZxid = zxid;
        changes.restart(zxid);
    }

    /**
     * Stores the ensemble configuration in the config znode. This is not a transaction: each member stores the
     * configuration locally, with timestamps from its own clock, and the znode is excluded from the digest.
     *
     * @param text the configuration text
     * @param configVersion the zxid at which the configuration was created
     * @param timeMillis the current time since the Unix epoch
     */
    public void storeConfig(byte[] text, long configVersion, long timeMillis, TreeListener listener) {
        Check.state(!loading, "the tree is being loaded");
        Znode config = find(ZnodePath.CONFIG);
        if (config == null) {
            // Snapshots from servers that predate reconfiguration lack the config znode, but have its parent.
            Check.state(find(ZnodePath.ZOOKEEPER) != null, "the tree has no " + ZnodePath.ZOOKEEPER);
            config = addConfig();
        }
        znodes.replaceData(config, ZnodePath.CONFIG, text, configVersion, timeMillis, -1);
        listener.dataChanged(ZnodePath.CONFIG, config.acl());
    }

    /**
     * Applies a committed transaction.
     *
     * @param listener is notified of each change
     * @return the result needed for the response
     */
    public Outcome apply(TxnHeader header, Txn txn, TreeListener listener) {
        return apply(header, txn, listener, new ProposedChanges());
    }

    /**
     * Applies a committed transaction, reusing the work done when it was proposed.
     *
     * @param proposed holds the transaction's predicted changes, if this server proposed it
     */
    Outcome apply(TxnHeader header, Txn txn, TreeListener listener, ProposedChanges proposed) {
        Check.state(!loading, "a tree that is being loaded takes no transaction");
        Outcome outcome;
        if (txn instanceof Txn.Multi multi) {
            outcome = multi.isRejected() ? Outcome.rejected(multi) : applyParts(header, multi, listener, proposed);
        } else {
            outcome = applySingle(header, txn, listener, proposed);
        }
        lastZxid = Math.max(lastZxid, header.zxid());
        changes.applied(header.zxid());
        return outcome;
    }

    private Outcome applyParts(TxnHeader header, Txn.Multi multi, TreeListener listener, ProposedChanges proposed) {
        List<Outcome> parts = new ArrayList<>(multi.parts().size());
        for (Txn part : multi.parts()) {
            parts.add(applySingle(header, part, listener, proposed));
        }
        return new Outcome(OpCode.MULTI, ErrorCode.OK, null, null, List.copyOf(parts));
    }

    private Outcome applySingle(TxnHeader header, Txn txn, TreeListener listener, ProposedChanges proposed) {
        return switch (txn) {
            case Txn.SetData set -> setData(header, set, listener, proposed.advanceTo(header.zxid(), set.path()));
            case Txn.Create create ->
                create(header, create, listener, proposed.advanceTo(header.zxid(), create.path()));
            case Txn.Delete delete -> {
                ErrorCode error = delete(header, delete.path(), listener);
                yield error == ErrorCode.OK
                        ? Outcome.done(delete, delete.path(), null)
                        : Outcome.failed(delete, delete.path(), error);
            }
            case Txn.SetAcl setAcl -> setAcl(header, setAcl);
            case Txn.Check check -> Outcome.done(check, check.path(), null);
            case Txn.CloseSession close -> closeSession(header, close, listener);
            case Txn.Rejected rejected -> Outcome.rejected(rejected);
            case Txn.CreateSession _ -> Outcome.withoutZnode(txn);
            case Txn.Multi _ -> throw new IllegalStateException("a multi inside a multi");
        };
    }

    private Outcome create(
            TxnHeader header, Txn.Create create, TreeListener listener, @Nullable ProposedChange predicted) {
        String path = create.path();
        int slash = path.lastIndexOf('/');
        int parentLength = Math.max(slash, 1);
        ZnodeObject parent = slash < 0 ? null : znodes.directoryToChange(path, parentLength);
        if (parent == null) {
            return Outcome.failed(create, path, ErrorCode.NO_NODE);
        }
        Znode existing = path.length() == 1 ? parent : znodes.child(parent, path, slash + 1, path.length());
        versions.changing(header.zxid(), parent, path, parentLength);
        if (existing != null) {
            versions.changing(header.zxid(), existing, path, path.length());
            return replayCreate(header, create, existing, parent, parentLength);
        }
        Check.state(slash + 1 < path.length(), "a transaction creates a znode without a name: " + path);
        versions.creating(header.zxid(), path);
        // Never decrease the parent's cversion or pzxid: during a replay, both values may already reflect a later
        // create.
        advanceCversionAndPzxid(parent, path, parentLength, cversionAfter(create, parent), header.zxid());
        Znode node =
                znodes.add(parent, path, create.data(), create.acl(), initialStat(header, create), digestOf(predicted));
        Outcome outcome = Outcome.done(create, path, node.stat());
        znodes.quotas.created(path);
        if (create.type() == OpCode.CREATE_TTL) {
            ttlZnodesCreated++;
        }
        changes.add(header.zxid(), RecentChanges.Kind.CREATED, path, node.sharedAcl, parent.sharedAcl);
        if (listener != TreeListener.NONE) {
            listener.created(path, node.acl(), path.substring(0, parentLength), parent.acl());
        }
        return outcome;
    }

    /** Returns the znode's digest as computed for the proposal, or 0 if there is no prediction. */
    private static int digestOf(@Nullable ProposedChange predicted) {
        return predicted == null ? 0 : predicted.after.digest;
    }

    /** Replays the creation of an existing znode. Only its ACL and the parent's cversion and pzxid are updated. */
    private Outcome replayCreate(
            TxnHeader header, Txn.Create create, Znode existing, ZnodeObject parent, int parentLength) {
        String path = create.path();
        znodes.setAcl(existing, path, create.acl(), existing.aversion());
        advanceCversionAndPzxid(parent, path, parentLength, create.parentCversion(), header.zxid());
        return Outcome.failed(create, path, ErrorCode.NODE_EXISTS);
    }

    private void advanceCversionAndPzxid(ZnodeObject parent, String path, int parentLength, int cversion, long zxid) {
        if (cversion > parent.cversion()) {
            znodes.setCversionAndPzxid(parent, path, parentLength, cversion, zxid);
        }
    }

    /** Returns the parent's cversion after a create. Very old logs do not record it. */
    static int cversionAfter(Txn.Create create, PendingZnode parent) {
        return create.parentCversion() == -1 ? parent.cversion() + 1 : create.parentCversion();
    }

    static PersistedStat initialStat(TxnHeader header, Txn.Create create) {
        long zxid = header.zxid();
        long time = header.timeMillis();
        return new PersistedStat(zxid, zxid, time, time, 0, 0, 0, owner(header, create), zxid);
    }

    /**
     * Returns the ephemeral owner of a new znode. It is derived from the transaction, never from the client's flags.
     */
    private static long owner(TxnHeader header, Txn.Create create) {
        return switch (create.type()) {
            case CREATE_CONTAINER -> EphemeralOwner.CONTAINER;
            case CREATE_TTL -> EphemeralOwner.ofTtl(create.ttlMillis());
            default -> create.ephemeral() ? header.sessionId() : EphemeralOwner.PERSISTENT;
        };
    }

    private ErrorCode delete(TxnHeader header, String path, TreeListener listener) {
        int slash = path.lastIndexOf('/');
        int parentLength = Math.max(slash, 1);
        ZnodeObject parent = slash < 0 || path.length() == 1 ? null : znodes.directoryToChange(path, parentLength);
        if (parent == null) {
            return ErrorCode.NO_NODE;
        }
        versions.changing(header.zxid(), parent, path, parentLength);
        // Update pzxid even if the znode is gone: a fuzzy snapshot may hold the parent's state from before the deletion
        // and the parent's child list from after the deletion.
        znodes.setCversionAndPzxid(
                parent, path, parentLength, parent.cversion(), Math.max(parent.pzxid(), header.zxid()));
        Znode node = znodes.child(parent, path, slash + 1, path.length());
        if (node == null) {
            return ErrorCode.NO_NODE;
        }
        if (EphemeralOwner.isTtl(node.ephemeralOwner())) {
            ttlZnodesDeleted++;
        }
        versions.changing(header.zxid(), node, path, path.length());
        znodes.remove(parent, path, node);
        changes.add(header.zxid(), RecentChanges.Kind.DELETED, path, node.sharedAcl, parent.sharedAcl);
        if (listener != TreeListener.NONE) {
            listener.deleted(path, node.acl(), path.substring(0, parentLength), parent.acl());
        }
        return ErrorCode.OK;
    }

    private Outcome setData(
            TxnHeader header, Txn.SetData set, TreeListener listener, @Nullable ProposedChange predicted) {
        // Reuse the znode that was looked up for the proposal, unless that reference may be stale.
        Znode cached = predicted == null ? null : predicted.after.committed;
        Znode node = cached == null || cached.mayHaveMoved() ? find(set.path()) : cached;
        if (node == null) {
            return Outcome.failed(set, set.path(), ErrorCode.NO_NODE);
        }
        versions.changing(header.zxid(), node, set.path(), set.path().length());
        node = znodes.setData(node, header, set, digestOf(predicted));
        changes.add(header.zxid(), RecentChanges.Kind.DATA_CHANGED, set.path(), node.sharedAcl, node.sharedAcl);
        listener.dataChanged(set.path(), node.acl());
        return Outcome.done(set, set.path(), node.stat());
    }

    private Outcome setAcl(TxnHeader header, Txn.SetAcl setAcl) {
        Znode node = find(setAcl.path());
        if (node == null) {
            return Outcome.failed(setAcl, setAcl.path(), ErrorCode.NO_NODE);
        }
        versions.changing(header.zxid(), node, setAcl.path(), setAcl.path().length());
        node = znodes.setAcl(node, setAcl.path(), setAcl.acl(), setAcl.aversion());
        return Outcome.done(setAcl, setAcl.path(), node.stat());
    }

    /**
     * Deletes the listed znodes, and then any ephemeral znodes that the session still owns, because closeSession
     * transactions in old logs list no znodes.
     */
    private Outcome closeSession(TxnHeader header, Txn.CloseSession close, TreeListener listener) {
        List<String> listed = close.paths();
        if (listed != null) {
            for (String path : listed) {
                delete(header, path, listener);
            }
        }
        for (String path : List.copyOf(ephemerals(header.sessionId()))) {
            delete(header, path, listener);
        }
        return Outcome.withoutZnode(close);
    }
}
