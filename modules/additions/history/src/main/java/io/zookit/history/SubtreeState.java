package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.wire.LoggedTxn;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current state of the queried znodes while a history query replays the log. All other znodes are ignored, so
 * memory use depends only on the size of the queried subtree.
 *
 * <p>A fuzzy snapshot may already contain some effects of the transactions that follow it. Replaying those transactions
 * is safe, because each carries absolute values and a parent's sequence counter never decreases. The state is exact
 * once the replay has reached {@link Timeline.Base#exactZxid}.
 */
final class SubtreeState implements StateSink {
    private static final int SHARED_ACLS_MAX = 1_000;

    private final Scope scope;
    private final HeapBudget budget;
    private final Predicate<PastZnode> isNeeded;

    /** The order of insertion is close to the order of the paths, which makes sorting them fast. */
    private final Map<String, PastZnode> znodes = new LinkedHashMap<>();

    private final Map<Long, Set<String>> ephemerals = new HashMap<>();
    private final Map<List<Acl>, List<Acl>> sharedAcls = new HashMap<>();

    /** @param isNeeded selects the znodes to hold. The changes of the others lack their states, or are not reported at all */
    SubtreeState(Scope scope, QueryLimits limits, Predicate<PastZnode> isNeeded) {
        this.isNeeded = isNeeded;
        this.scope = scope;
        this.budget = new HeapBudget(limits);
    }

    @Nullable
    PastZnode find(String path) {
        return znodes.get(path);
    }

    /** Returns the state, which must be exact at the given zxid. */
    PastSubtree subtree(long zxid) {
        NavigableMap<String, PastZnode> sorted = new TreeMap<>(znodes);
        // The ancestors sort before the path. Move them to their own map.
        NavigableMap<String, PastZnode> above = sorted.headMap(scope.path(), false);
        NavigableMap<String, PastZnode> ancestors = new TreeMap<>(above);
        above.clear();
        return new PastSubtree(zxid, sorted, ancestors);
    }

    /** Charges a znode of this state that the caller keeps after its deletion. */
    void retain(PastZnode znode) {
        budget.add(heapBytes(znode));
    }

    @Override
    public void znode(PastZnode znode) {
        put(znode);
    }

    @Override
    public void transaction(LoggedTxn logged) {
        apply(logged, false, change -> {});
    }

    /**
     * Applies a transaction and reports its changes within the scope.
     *
     * @param isExact false if the fuzzy snapshot may already contain the transaction, so that the previous state is unknown
     */
    void apply(LoggedTxn logged, boolean isExact, Consumer<ZnodeChange> listener) {
        TxnHeader header = logged.header();
        if (logged.txn() instanceof Txn.CloseSession close) {
            closeSession(header, close, isExact, listener);
            return;
        }
        boolean inMulti = logged.txn() instanceof Txn.Multi;
        for (Txn part : Writes.of(logged.txn())) {
            String path = Writes.path(part);
            if (scope.contains(path)) {
                PastZnode before = znodes.get(path);
                PastZnode after = applyWrite(header, part, before);
                boolean knowsBefore = isExact && !(part instanceof Txn.Create) && !isApplied(part, before);
                listener.accept(
                        new ZnodeChange(header, part.type(), inMulti, path, knowsBefore ? before : null, after));
            }
        }
    }

    /** A setACL leaves no zxid in the stat, so only its version shows that a fuzzy snapshot already contains it. */
    private static boolean isApplied(Txn write, @Nullable PastZnode znode) {
        return write instanceof Txn.SetAcl set
                && znode != null
                && set.aversion() - znode.stat().aversion() <= 0;
    }

    private @Nullable PastZnode applyWrite(TxnHeader header, Txn write, @Nullable PastZnode before) {
        return switch (write) {
            case Txn.Create create -> create(header, create);
            case Txn.Delete delete -> {
                delete(header, delete.path());
                yield null;
            }
            case Txn.SetData set -> before == null ? null : setData(header, set, before);
            case Txn.SetAcl set -> before == null ? null : setAcl(set, before);
            case Txn.Multi _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ ->
                throw new IllegalArgumentException("not a write: " + write.type());
        };
    }

    private PastZnode setData(TxnHeader header, Txn.SetData set, PastZnode before) {
        PersistedStat old = before.stat();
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

    private PastZnode setAcl(Txn.SetAcl set, PastZnode before) {
        PersistedStat old = before.stat();
        PersistedStat stat = with(old, old.cversion(), set.aversion(), old.pzxid());
        return put(new PastZnode(before.path(), before.data(), set.acl(), stat));
    }

    private PastZnode create(TxnHeader header, Txn.Create create) {
        long zxid = header.zxid();
        long owner = switch (create.type()) {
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
    private void closeSession(
            TxnHeader header, Txn.CloseSession close, boolean isExact, Consumer<ZnodeChange> listener) {
        Set<String> paths = new TreeSet<>(ephemerals.getOrDefault(header.sessionId(), Set.of()));
        paths.addAll(Writes.paths(close, scope::contains));
        for (String path : paths) {
            PastZnode before = isExact ? znodes.get(path) : null;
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

    /** Returns one instance for equal ACLs, because most znodes have one of a few. */
    private List<Acl> shared(List<Acl> acl) {
        if (sharedAcls.size() < SHARED_ACLS_MAX && sharedAcls.putIfAbsent(acl, acl) == null) {
            budget.add(PastZnode.heapBytes(acl));
        }
        return sharedAcls.getOrDefault(acl, acl);
    }

    private long heapBytes(PastZnode znode) {
        return znode.heapBytes() - (sharedAcls.containsKey(znode.acl()) ? PastZnode.heapBytes(znode.acl()) : 0);
    }

    private PastZnode put(PastZnode written) {
        if (!isNeeded.test(written)) {
            release(znodes.remove(written.path()));
            return written;
        }
        PastZnode znode = new PastZnode(written.path(), written.data(), shared(written.acl()), written.stat());
        release(znodes.put(znode.path(), znode));
        retain(znode);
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
            budget.add(-heapBytes(znode));
            Set<String> owned = ephemerals.get(znode.stat().ephemeralOwner());
            if (owned != null && owned.remove(znode.path()) && owned.isEmpty()) {
                ephemerals.remove(znode.stat().ephemeralOwner());
            }
        }
    }
}
