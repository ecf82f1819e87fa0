package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.wire.LoggedTxn;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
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

    private final Scope scope;
    private final long pauseMillis;
    private final Map<Long, Deletion> running = new LinkedHashMap<>();
    private @Nullable Deletion latest;
    private @Nullable Deletion ofTop;
    private @Nullable Deletion largestLater;

    DeletionFinder(Scope scope, long pauseMillis) {
        this.scope = scope;
        this.pauseMillis = pauseMillis;
    }

    /** Returns the last deletion that removed the top of the subtree or, if none did, the last one below it. */
    @Nullable
    Deletion result() {
        return ofTop != null ? ofTop : latest;
    }

    /** Returns the largest deletion below the top of the subtree since the top was last deleted. */
    @Nullable
    Deletion largestLater() {
        return ofTop == null ? null : largestLater;
    }

    @Override
    public void accept(LoggedTxn logged) {
        TxnHeader header = logged.header();
        if (logged.txn() instanceof Txn.CloseSession) {
            running.remove(header.sessionId());
        }
        Set<String> created = new HashSet<>();
        for (Txn write : Writes.of(logged.txn())) {
            String path = Writes.path(write);
            if (!scope.contains(path)) {
                continue;
            }
            if (!(write instanceof Txn.Delete)) {
                running.remove(header.sessionId());
                if (write instanceof Txn.Create) {
                    created.add(path);
                }
            } else if (write.type() == OpCode.DELETE_CONTAINER) {
                removedByServer(header, path);
            } else if (!created.contains(path)) {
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
            ofTop = emptied ? latest : begin(header);
            largestLater = null;
        }
    }

    private void deleted(TxnHeader header, String path) {
        Deletion before = running.remove(header.sessionId());
        Deletion deletion = before == null || header.timeMillis() - before.lastTime() > pauseMillis
                ? begin(header)
                : new Deletion(
                        before.sessionId(),
                        before.firstZxid(),
                        header.zxid(),
                        before.firstTime(),
                        header.timeMillis(),
                        before.znodes() + 1);
        latest = deletion;
        if (path.equals(scope.path())) {
            ofTop = deletion;
            largestLater = null;
        } else {
            largestLater = largestLater == null || deletion.znodes() >= largestLater.znodes() ? deletion : largestLater;
            running.put(header.sessionId(), deletion);
        }
        if (running.size() > SESSIONS_MAX) {
            running.remove(running.keySet().iterator().next());
        }
    }

    private static Deletion begin(TxnHeader header) {
        return new Deletion(
                header.sessionId(), header.zxid(), header.zxid(), header.timeMillis(), header.timeMillis(), 1);
    }
}
