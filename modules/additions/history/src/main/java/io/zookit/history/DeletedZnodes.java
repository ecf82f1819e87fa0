package io.zookit.history;

import io.zookit.history.FoundDeletion.Choice;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Plural;
import io.zookit.wire.LoggedTxn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the znodes that a deletion removed. Each znode is captured as it was just before it was deleted. The result
 * therefore includes what other sessions wrote to the subtree while the deletion was running.
 */
final class DeletedZnodes implements StateSink {
    private final FoundDeletion found;
    private final Deletion deletion;
    private final SubtreeState state;
    private final NavigableMap<String, PastZnode> deleted = new TreeMap<>();
    private long deletedAgain;
    private long nearby;
    private long firstNearbyZxid;
    private long createsBeforeNearby;
    private long createsBetweenNearby;

    DeletedZnodes(FoundDeletion found, QueryLimits limits) {
        this.found = found;
        this.deletion = found.deletion();
        this.state = new SubtreeState(found.scope(), limits, _ -> true);
    }

    @Override
    public void znode(PastZnode znode) {
        state.znode(znode);
    }

    @Override
    public void transaction(LoggedTxn logged) {
        state.apply(logged, logged.header().zxid() >= deletion.firstZxid(), this::add);
    }

    @Override
    public void nearbyDelete(long zxid, String path, long creates) {
        if (deleted.containsKey(path)) {
            return;
        }
        if (nearby++ == 0) {
            firstNearbyZxid = zxid;
            createsBeforeNearby = creates;
        }
        createsBetweenNearby = creates - createsBeforeNearby;
    }

    /** Returns the znodes that the deletion removed. Call after the last record. */
    DeletedSubtree result() {
        String root = found.root();
        List<String> notes = new ArrayList<>();
        if (nearby > 0) {
            notes.add("Not included: " + nearby + " other deletes below " + root + " during this deletion or the "
                    + FoundDeletion.NEARBY_MILLIS / 60_000 + " minutes before it. "
                    + RecoveryAdvice.text(
                            root, Math.min(firstNearbyZxid, deletion.firstZxid()), nearby, createsBetweenNearby));
        }
        if (found.mayBeginEarlier()) {
            notes.add(
                    "The history begins, or resumes after a gap, shortly before this deletion, and znodes had been deleted by then. They cannot be restored from this server. Try another member or a backup.");
        }
        if (found.precedesGap() && (found.choice() != Choice.LISTED || !deleted.containsKey(root))) {
            notes.add("The history has a gap after this deletion, which may hide more deletes. Try another member.");
        }
        if (deletedAgain > 0) {
            notes.add(Plural.of(deletedAgain, "znode was", "znodes were")
                    + " created with other data and deleted again. Only the first data is restored.");
        }
        return new DeletedSubtree(
                deletion, new PastSubtree(deletion.firstZxid() - 1, deleted, survivingAncestors()), notes);
    }

    /** Returns the ancestors of the deleted znodes that still exist after the deletion, except {@code /}. */
    private NavigableMap<String, PastZnode> survivingAncestors() {
        NavigableMap<String, PastZnode> ancestors = new TreeMap<>();
        Set<String> visited = new HashSet<>();
        for (String path : deleted.keySet()) {
            String parent = ZnodePath.parent(path);
            while (parent.length() > 1 && visited.add(parent) && !deleted.containsKey(parent)) {
                PastZnode znode = state.find(parent);
                if (znode != null) {
                    ancestors.put(parent, znode);
                }
                parent = ZnodePath.parent(parent);
            }
        }
        return ancestors;
    }

    /**
     * Records a deleted znode if the deletion's session removed it. If the server or another session
     * deleted an ancestor of a recorded znode, also records that ancestor, which is needed to restore the znode. If a path was
     * deleted twice, keeps the first znode, which is the original.
     */
    private void add(ZnodeChange change) {
        PastZnode znode = change.before();
        if (znode == null || !change.isDeletion() || change.type() == OpCode.CLOSE_SESSION) {
            return;
        }
        boolean selected = found.choice() == Choice.RANGE
                ? change.type() == OpCode.DELETE && !Scope.isBelow(found.root(), znode.path())
                : change.header().sessionId() == deletion.sessionId();
        // No client has seen a znode that one multi created and deleted, such as the child that raises a counter.
        boolean temporary = znode.stat().czxid() == change.header().zxid();
        if ((selected && !temporary) || hasRecordedDescendant(znode.path())) {
            PastZnode first = deleted.putIfAbsent(znode.path(), znode);
            if (first == null) {
                state.retain(znode);
            } else if (!znode.isEphemeral() && !Arrays.equals(first.data(), znode.data())) {
                deletedAgain++;
            }
        }
    }

    private boolean hasRecordedDescendant(String path) {
        String next = deleted.ceilingKey(Scope.prefix(path));
        return next != null && Scope.isBelow(next, path);
    }
}
