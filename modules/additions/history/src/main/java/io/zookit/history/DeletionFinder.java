package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.wire.LoggedTxn;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Searches the log for the deletion that an undelete command should revert. The log does not mark a recursive delete,
 * which appears as a series of deletes or multis interleaved with the writes of other sessions. This class groups the
 * deletes by session. A series ends when its session pauses or makes another kind of write in the subtree.
 */
final class DeletionFinder implements Consumer<LoggedTxn> {
    /** The maximum number of tracked sessions. Beyond it, the session that has been idle longest is dropped. */
    private static final int SESSIONS_MAX = 10_000;

    private static final int DELETIONS_MAX = 10_000;

    private final Scope scope;
    private final long pauseMillis;
    private final Map<Long, DeleteSeries> openSeries = new LinkedHashMap<>();
    private @Nullable Deletion latest;
    /** The last deletion that removed the root of the subtree. */
    private @Nullable Deletion rootDeletion;

    private final ClientDeletes deletes = new ClientDeletes();

    /** The newest deletions by their first zxid, in the order of their last delete. */
    private final Map<Long, Deletion> found = new LinkedHashMap<>();

    private final DeletionRanking ranking = new DeletionRanking();
    private RecoveryAdvice advice = new RecoveryAdvice();

    /** The first client delete since the root was last deleted, or since the start of the log; -1 if there is none. */
    private long firstZxidAfterRootDeletion = -1;

    DeletionFinder(Scope scope, long pauseMillis) {
        this.scope = scope;
        this.pauseMillis = pauseMillis;
    }

    /** Returns the last deletion that removed the root of the subtree or, if none did, the last one below it. */
    @Nullable
    Deletion result() {
        return rootDeletion != null ? rootDeletion : latest;
    }

    /** Returns the newest deletions, oldest first. */
    List<Deletion> deletions() {
        return found.values().stream()
                .sorted(Comparator.comparingLong(Deletion::firstZxid))
                .toList();
    }

    /** Ends all series, and ranks the deletions. Call after the last transaction. */
    RankedDeletions ranked() {
        List.copyOf(openSeries.keySet()).forEach(this::endSeries);
        return ranking.result();
    }

    /** Returns how to revert the deletions since {@link #ambiguousSince}. */
    String advice() {
        return advice.text(scope.path(), ambiguousSince());
    }

    /** Returns the first zxid of the deletions that the user may mean, or -1 if there is only one. */
    long ambiguousSince() {
        Deletion chosen = result();
        if (chosen == null || firstZxidAfterRootDeletion < 0) {
            return -1;
        }
        if (rootDeletion != null) {
            return Math.min(rootDeletion.firstZxid(), firstZxidAfterRootDeletion);
        }
        return found.size() > 1 ? firstZxidAfterRootDeletion : -1;
    }

    @Override
    public void accept(LoggedTxn logged) {
        TxnHeader header = logged.header();
        if (logged.txn() instanceof Txn.CloseSession) {
            endSeries(header.sessionId());
        }
        deletes.begin(logged.txn(), header.sessionId());
        for (Txn write : Writes.of(logged.txn())) {
            String path = Writes.path(write);
            if (!scope.contains(path)) {
                continue;
            }
            advice.observe(write);
            boolean losesData = deletes.losesData(write, header.sessionId());
            if (!(write instanceof Txn.Delete)) {
                endSeries(header.sessionId());
            } else if (write.type() == OpCode.DELETE_CONTAINER) {
                onServerDelete(header, path);
            } else if (losesData) {
                onClientDelete(header, path);
            }
        }
    }

    /**
     * Handles a container or TTL znode that the server deleted. If the znode is the root of the subtree and a client
     * emptied it before, selects that client's deletion as the one to revert.
     */
    private void onServerDelete(TxnHeader header, String path) {
        if (path.equals(scope.path())) {
            boolean emptied = latest != null && (rootDeletion == null || latest.lastZxid() > rootDeletion.lastZxid());
            if (!emptied) {
                rootDeletion = start(header, path);
                remember(rootDeletion);
                ranking.add(new DeleteSeries(rootDeletion, path, false));
            } else {
                rootDeletion = latest;
            }
            advice = new RecoveryAdvice();
            firstZxidAfterRootDeletion = -1;
        }
    }

    private void onClientDelete(TxnHeader header, String path) {
        DeleteSeries before = openSeries.remove(header.sessionId());
        if (before != null && Math.abs(header.timeMillis() - before.deletion().lastTime()) > pauseMillis) {
            ranking.add(before);
            before = null;
        }
        DeleteSeries series =
                before == null ? new DeleteSeries(start(header, path), path, false) : extend(before, header, path);
        openSeries.put(header.sessionId(), series);
        latest = series.deletion();
        remember(latest);
        if (path.equals(scope.path())) {
            rootDeletion = latest;
            firstZxidAfterRootDeletion = -1;
            advice = new RecoveryAdvice();
            advice.countDeletes(series.deletion().znodes());
            endSeries(header.sessionId());
        } else {
            firstZxidAfterRootDeletion = firstZxidAfterRootDeletion < 0 ? header.zxid() : firstZxidAfterRootDeletion;
            advice.countDeletes(1);
        }
        if (openSeries.size() > SESSIONS_MAX) {
            endSeries(openSeries.keySet().iterator().next());
        }
    }

    private void endSeries(long sessionId) {
        DeleteSeries series = openSeries.remove(sessionId);
        if (series != null) {
            ranking.add(series);
        }
    }

    private void remember(Deletion deletion) {
        found.remove(deletion.firstZxid());
        found.put(deletion.firstZxid(), deletion);
        if (found.size() > DELETIONS_MAX) {
            found.remove(found.keySet().iterator().next());
        }
    }

    private static DeleteSeries extend(DeleteSeries series, TxnHeader header, String path) {
        Deletion before = series.deletion();
        Deletion longer = new Deletion(
                before.sessionId(),
                before.firstZxid(),
                header.zxid(),
                before.firstTime(),
                header.timeMillis(),
                before.znodes() + 1,
                commonAncestor(before.root(), path));
        return new DeleteSeries(longer, path, series.removesSubtree() || Scope.isBelow(series.lastPath(), path));
    }

    private static String commonAncestor(String root, String path) {
        String common = root;
        while (!common.equals(path) && !Scope.isBelow(path, common)) {
            common = ZnodePath.parent(common);
        }
        return common;
    }

    private static Deletion start(TxnHeader header, String path) {
        return new Deletion(
                header.sessionId(), header.zxid(), header.zxid(), header.timeMillis(), header.timeMillis(), 1, path);
    }
}
