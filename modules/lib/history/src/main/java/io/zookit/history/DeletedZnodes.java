package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.wire.LoggedTxn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the znodes that a deletion removed. Each znode is captured as it was just before it was deleted. The result
 * therefore includes what other sessions wrote to the subtree while the deletion was running.
 */
final class DeletedZnodes {
    /**
     * The time window before the deletion in which other deletes are reported, because they may belong to the same
     * mistake.
     */
    private static final long NEARBY_MILLIS = 10 * 60_000;

    private final Timeline timeline;
    private final String top;
    private final Deletion deletion;
    private final NavigableMap<String, PastZnode> deleted = new TreeMap<>();
    private long nearby;
    private long firstNearbyZxid;

    DeletedZnodes(Timeline timeline, String top, Deletion deletion) {
        this.timeline = timeline;
        this.top = top;
        this.deletion = deletion;
    }

    /**
     * Replays the deletion and returns the znodes that it removed.
     *
     * @param later a later deletion, made after the subtree was recreated, which the user may have meant instead
     */
    DeletedSubtree collect(@Nullable Deletion later) {
        Scope scope = new Scope(top, true, true);
        SubtreeState state = timeline.stateAt(scope, deletion.firstZxid() - 1);
        timeline.log()
                .replay(
                        scope,
                        deletion.firstZxid() - 1,
                        deletion.lastZxid(),
                        txn -> state.apply(txn, change -> add(change, state.budget())));
        NavigableMap<String, PastZnode> ancestors = new TreeMap<>();
        for (String path : deleted.keySet()) {
            String parent = ZnodePath.parent(path);
            for (; parent.length() > 1 && !ancestors.containsKey(parent); parent = ZnodePath.parent(parent)) {
                if (deleted.containsKey(parent)) {
                    break;
                }
                PastZnode znode = state.znodes().get(parent);
                if (znode != null) {
                    ancestors.put(parent, znode);
                }
            }
        }
        List<String> notes = new ArrayList<>(notes());
        if (later != null) {
            notes.add("A later deletion of " + later.znodes() + " znodes below " + top + ", at "
                    + Moment.ofTime(later.firstTime()) + ", is not included. To revert it, run: "
                    + recoverCommand(later.firstZxid()));
        }
        return new DeletedSubtree(deletion, new PastSubtree(deletion.firstZxid() - 1, deleted, ancestors), notes);
    }

    /**
     * Records a deleted znode if the deletion's session removed it. If the server or another session
     * deleted an ancestor of a recorded znode, also records that ancestor, which is needed to restore the znode. If a path was
     * deleted twice, keeps the first znode, which is the original.
     */
    private void add(ZnodeChange change, HeapBudget budget) {
        PastZnode znode = change.before();
        if (znode == null || !change.isDeletion() || change.type() == OpCode.CLOSE_SESSION) {
            return;
        }
        String next = deleted.ceilingKey(Scope.prefix(znode.path()));
        boolean isParent = next != null && Scope.isBelow(next, znode.path());
        if ((isParent || change.header().sessionId() == deletion.sessionId())
                && deleted.putIfAbsent(znode.path(), znode) == null) {
            budget.add(znode.heapBytes());
        }
    }

    private List<String> notes() {
        Scope scope = new Scope(top, true, false);
        long from = timeline.boundOf(Moment.ofTime(deletion.firstTime() - NEARBY_MILLIS));
        timeline.log()
                .replay(scope, Math.min(from, deletion.firstZxid()), deletion.lastZxid(), txn -> count(scope, txn));
        if (nearby == 0) {
            return List.of();
        }
        return List.of("Not included: " + nearby + " other deletes below " + top + " during this deletion or the "
                + NEARBY_MILLIS / 60_000 + " minutes before it. To revert them too, run: "
                + recoverCommand(firstNearbyZxid));
    }

    private String recoverCommand(long firstZxid) {
        String quoted = top.matches("[\\w/.-]+") ? top : "'" + top.replace("'", "'\\''") + "'";
        return "zkTool.sh recover " + quoted + " --missing-only --at " + Zxid.text(firstZxid - 1);
    }

    private void count(Scope scope, LoggedTxn logged) {
        long zxid = logged.header().zxid();
        if (zxid >= deletion.firstZxid() && logged.header().sessionId() == deletion.sessionId()) {
            return;
        }
        Set<String> created = new HashSet<>();
        for (Txn write : Writes.of(logged.txn())) {
            String path = Writes.path(write);
            if (write instanceof Txn.Create) {
                created.add(path);
            } else if (write.type() == OpCode.DELETE
                    && scope.contains(path)
                    && !created.contains(path)
                    && !deleted.containsKey(path)) {
                firstNearbyZxid = nearby++ == 0 ? zxid : firstNearbyZxid;
            }
        }
    }
}
