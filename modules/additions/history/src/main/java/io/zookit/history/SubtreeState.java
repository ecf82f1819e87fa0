package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.wire.LoggedTxn;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current state of the queried znodes while a history query replays the log. All other znodes are ignored, so
 * memory use depends only on the size of the queried subtree.
 *
 * <p>A fuzzy snapshot may already contain some effects of the transactions that follow it. Replaying those transactions
 * is safe, because each carries absolute values and a parent's sequence counter never decreases. The state is exact
 * once the replay has reached {@link #newestZxid}.
 */
final class SubtreeState implements SnapshotSink {
    private final Scope scope;
    private final HeapBudget budget;
    private final Runnable checkpoint;
    private final NavigableMap<String, PastZnode> znodes = new TreeMap<>();
    private final Map<Long, Set<String>> ephemerals = new HashMap<>();
    private long newestZxid;

    SubtreeState(Scope scope, QueryLimits limits) {
        this.scope = scope;
        this.budget = new HeapBudget(limits);
        this.checkpoint = limits.checkpoint();
    }

    /** Loads the znodes of a new tree. */
    void loadEmptyTree() {
        PersistedStat zero = new PersistedStat(0, 0, 0, 0, 0, 0, 0, EphemeralOwner.PERSISTENT, 0);
        for (String path : List.of(ZnodePath.ROOT, ZnodePath.ZOOKEEPER, ZnodePath.QUOTA)) {
            node(path, ByteBuffer.allocate(0), Acl.OPEN_UNSAFE, zero);
        }
        node(ZnodePath.CONFIG, ByteBuffer.allocate(0), Acl.READ_UNSAFE, zero);
    }

    NavigableMap<String, PastZnode> znodes() {
        return znodes;
    }

    HeapBudget budget() {
        return budget;
    }

    /** Returns the zxid of the newest transaction whose effects the snapshot may contain. */
    long newestZxid() {
        return newestZxid;
    }

    @Override
    public void session(long id, int timeoutMillis) {}

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        checkpoint.run();
        // Derive the newest zxid from the stats, because snapshots of old ZooKeeper versions do not record which later
        // transactions they contain. Skip the config znode, which can be updated without a logged transaction.
        if (!path.equals(ZnodePath.CONFIG)) {
            newestZxid = Math.max(newestZxid, Math.max(stat.mzxid(), stat.pzxid()));
        }
        if (scope.contains(path)) {
            byte[] bytes = null;
            if (data != null) {
                bytes = new byte[data.remaining()];
                data.duplicate().get(bytes);
            }
            put(new PastZnode(path, bytes, acl, stat));
        }
    }

    @Override
    public void mayHoldLater(long zxid) {
        newestZxid = Math.max(newestZxid, zxid);
    }

    @Override
    public void end(@Nullable Long digest) {}

    /** Applies a transaction and reports its changes within the scope. */
    void apply(LoggedTxn logged, Consumer<ZnodeChange> listener) {
        TxnHeader header = logged.header();
        if (logged.txn() instanceof Txn.CloseSession close) {
            closeSession(header, close, listener);
            return;
        }
        boolean inMulti = logged.txn() instanceof Txn.Multi;
        for (Txn part : Writes.of(logged.txn())) {
            String path = Writes.path(part);
            if (scope.contains(path)) {
                PastZnode before = znodes.get(path);
                PastZnode after = applyWrite(header, part, before);
                // The previous state is not exact while the fuzzy snapshot may already contain this transaction.
                boolean isExact = header.zxid() > newestZxid && !(part instanceof Txn.Create);
                listener.accept(new ZnodeChange(header, part.type(), inMulti, path, isExact ? before : null, after));
            }
        }
    }

    private @Nullable PastZnode applyWrite(TxnHeader header, Txn write, @Nullable PastZnode before) {
        if (write instanceof Txn.Create create) {
            return create(header, create);
        }
        if (write instanceof Txn.Delete delete) {
            delete(header, delete.path());
            return null;
        }
        if (before == null) {
            return null;
        }
        PersistedStat old = before.stat();
        if (write instanceof Txn.SetData set) {
            PersistedStat stat = new PersistedStat(
                    old.czxid(),
                    header.zxid(),
                    old.ctime(),
                    header.timeMillis(),
                    set.version(),
                    old.cversion(),
                    old.aversion(),
                    old.ephemeralOwner(),
                    old.pzxid());
            return put(new PastZnode(before.path(), set.data(), before.acl(), stat));
        }
        Txn.SetAcl set = (Txn.SetAcl) write;
        PersistedStat stat = with(old, old.cversion(), set.aversion(), old.pzxid());
        return put(new PastZnode(before.path(), before.data(), set.acl(), stat));
    }

    private PastZnode create(TxnHeader header, Txn.Create create) {
        long zxid = header.zxid();
        long owner =
                switch (create.type()) {
                    case CREATE_CONTAINER -> EphemeralOwner.CONTAINER;
                    case CREATE_TTL -> EphemeralOwner.ofTtl(create.ttlMillis());
                    default -> create.ephemeral() ? header.sessionId() : EphemeralOwner.PERSISTENT;
                };
        PastZnode parent = znodes.get(ZnodePath.parent(create.path()));
        if (parent != null) {
            int counter = create.parentCversion() == -1 ? parent.stat().cversion() + 1 : create.parentCversion();
            childrenChanged(parent, counter, zxid);
        }
        long time = header.timeMillis();
        PersistedStat stat = new PersistedStat(zxid, zxid, time, time, 0, 0, 0, owner, zxid);
        return put(new PastZnode(create.path(), create.data(), create.acl(), stat));
    }

    private void delete(TxnHeader header, String path) {
        PastZnode parent = znodes.get(ZnodePath.parent(path));
        if (parent != null) {
            childrenChanged(parent, parent.stat().cversion(), header.zxid());
        }
        release(znodes.remove(path));
    }

    /**
     * Deletes the ephemeral znodes of a closed session. Old logs do not list those znodes in the transaction, so the
     * znodes that the session is known to own are deleted too.
     */
    private void closeSession(TxnHeader header, Txn.CloseSession close, Consumer<ZnodeChange> listener) {
        Set<String> paths = new TreeSet<>(ephemerals.getOrDefault(header.sessionId(), Set.of()));
        List<String> listed = close.paths();
        if (listed != null) {
            listed.stream().filter(scope::contains).forEach(paths::add);
        }
        for (String path : paths) {
            PastZnode before = header.zxid() > newestZxid ? znodes.get(path) : null;
            delete(header, path);
            listener.accept(new ZnodeChange(header, OpCode.CLOSE_SESSION, false, path, before, null));
        }
    }

    private void childrenChanged(PastZnode parent, int counter, long zxid) {
        PersistedStat old = parent.stat();
        PersistedStat stat = with(old, Math.max(old.cversion(), counter), old.aversion(), Math.max(old.pzxid(), zxid));
        znodes.put(parent.path(), new PastZnode(parent.path(), parent.data(), parent.acl(), stat));
    }

    private static PersistedStat with(PersistedStat old, int cversion, int aversion, long pzxid) {
        return new PersistedStat(
                old.czxid(),
                old.mzxid(),
                old.ctime(),
                old.mtime(),
                old.version(),
                cversion,
                aversion,
                old.ephemeralOwner(),
                pzxid);
    }

    private PastZnode put(PastZnode znode) {
        release(znodes.put(znode.path(), znode));
        budget.add(znode.heapBytes());
        if (znode.isEphemeral()) {
            ephemerals
                    .computeIfAbsent(znode.stat().ephemeralOwner(), session -> new TreeSet<>())
                    .add(znode.path());
        }
        return znode;
    }

    /** Removes a replaced or deleted znode from the heap budget and from its session's ephemeral znodes. */
    private void release(@Nullable PastZnode znode) {
        if (znode != null) {
            budget.add(-znode.heapBytes());
            Set<String> owned = ephemerals.get(znode.stat().ephemeralOwner());
            if (owned != null && owned.remove(znode.path()) && owned.isEmpty()) {
                ephemerals.remove(znode.stat().ephemeralOwner());
            }
        }
    }
}
