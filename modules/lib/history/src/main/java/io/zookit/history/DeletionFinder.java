package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.wire.LoggedTxn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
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
    private final Map<Long, Deletion> running = new LinkedHashMap<>();
    private @Nullable Deletion latest;
    private @Nullable Deletion ofTop;
    private final ClientDeletes deletes = new ClientDeletes();

    /** The newest deletions, by their first zxid. */
    private final NavigableMap<Long, Deletion> found = new TreeMap<>();

    private long firstZxidAfterTop = -1;

    DeletionFinder(Scope scope, long pauseMillis) {
        this.scope = scope;
        this.pauseMillis = pauseMillis;
    }

    /** Returns the last deletion that removed the top of the subtree or, if none did, the last one below it. */
    @Nullable
    Deletion result() {
        return ofTop != null ? ofTop : latest;
    }

    /** Returns the newest deletions, oldest first. */
    List<Deletion> deletions() {
        return List.copyOf(found.values());
    }

    /** Returns the first zxid of the deletions that the user may mean, or -1 if there is only one. */
    long ambiguousSince() {
        Deletion chosen = result();
        if (chosen == null || firstZxidAfterTop < 0) {
            return -1;
        }
        if (ofTop != null) {
            return Math.min(ofTop.firstZxid(), firstZxidAfterTop);
        }
        return found.size() > 1 ? firstZxidAfterTop : -1;
    }

    @Override
    public void accept(LoggedTxn logged) {
        TxnHeader header = logged.header();
        if (logged.txn() instanceof Txn.CloseSession) {
            running.remove(header.sessionId());
        }
        deletes.begin(logged.txn(), header.sessionId());
        for (Txn write : Writes.of(logged.txn())) {
            String path = Writes.path(write);
            if (!scope.contains(path)) {
                continue;
            }
            boolean losesData = deletes.losesData(write, header.sessionId());
            if (!(write instanceof Txn.Delete)) {
                running.remove(header.sessionId());
            } else if (write.type() == OpCode.DELETE_CONTAINER) {
                removedByServer(header, path);
            } else if (losesData) {
                deleted(header, path);
            }
        }
    }

    /**
     * Handles a container or TTL znode that the server deleted. If the znode is the top of the subtree and a client
     * emptied it before, selects that client's deletion as the one to revert.
     */
    private void removedByServer(TxnHeader header, String path) {
        if (path.equals(scope.path())) {
            boolean emptied = latest != null && (ofTop == null || latest.lastZxid() > ofTop.lastZxid());
            if (!emptied) {
                ofTop = begin(header, path);
                found.put(header.zxid(), ofTop);
            } else {
                ofTop = latest;
            }
            firstZxidAfterTop = -1;
        }
    }

    private void deleted(TxnHeader header, String path) {
        Deletion before = running.remove(header.sessionId());
        Deletion deletion = before == null || header.timeMillis() - before.lastTime() > pauseMillis
                ? begin(header, path)
                : new Deletion(
                        before.sessionId(),
                        before.firstZxid(),
                        header.zxid(),
                        before.firstTime(),
                        header.timeMillis(),
                        before.znodes() + 1,
                        commonAncestor(before.root(), path));
        found.put(deletion.firstZxid(), deletion);
        if (found.size() > DELETIONS_MAX) {
            found.pollFirstEntry();
        }
        latest = deletion;
        if (path.equals(scope.path())) {
            ofTop = deletion;
            firstZxidAfterTop = -1;
        } else {
            firstZxidAfterTop = firstZxidAfterTop < 0 ? header.zxid() : firstZxidAfterTop;
            running.put(header.sessionId(), deletion);
        }
        if (running.size() > SESSIONS_MAX) {
            running.remove(running.keySet().iterator().next());
        }
    }

    private static String commonAncestor(String root, String path) {
        String common = root;
        while (!common.equals(path) && !Scope.isBelow(path, common)) {
            common = ZnodePath.parent(common);
        }
        return common;
    }

    private static Deletion begin(TxnHeader header, String path) {
        return new Deletion(
                header.sessionId(), header.zxid(), header.zxid(), header.timeMillis(), header.timeMillis(), 1, path);
    }
}
