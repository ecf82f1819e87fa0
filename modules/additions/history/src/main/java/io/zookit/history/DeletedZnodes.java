package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Plural;
import io.zookit.wire.LoggedTxn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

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
    private final String root;
    private final Deletion deletion;
    private final NavigableMap<String, PastZnode> deleted = new TreeMap<>();
    private final boolean ofAllSessions;
    private final ClientDeletes deletes = new ClientDeletes();
    private final RecoveryAdvice advice = new RecoveryAdvice();
    private long deletedAgain;
    private long nearby;
    private long firstNearbyZxid;

    /** @param ofAllSessions whether the deletes of other sessions within the zxids of the deletion are collected too */
    DeletedZnodes(Timeline timeline, String root, Deletion deletion, boolean ofAllSessions) {
        this.ofAllSessions = ofAllSessions;
        this.timeline = timeline;
        this.root = root;
        this.deletion = deletion;
    }

    /**
     * Replays the deletion and returns the znodes that it removed.
     *
     * @param withNearby whether other deletes at about the same time are reported
     */
    DeletedSubtree collect(boolean withNearby) {
        // A deletion that was chosen from a list may be a small part of the listed subtree.
        Scope scope = new Scope(withNearby ? root : deletion.root(), true, true);
        SubtreeState state = timeline.stateAt(scope, deletion.firstZxid() - 1);
        timeline.log()
                .replay(
                        scope,
                        deletion.firstZxid() - 1,
                        deletion.lastZxid(),
                        txn -> state.apply(txn, change -> add(change, state.budget())));
        NavigableMap<String, PastZnode> ancestors = survivingAncestors(state);
        List<String> notes = new ArrayList<>(withNearby ? nearbyNotes() : List.of());
        if (!ofAllSessions && mayBeginEarlier()) {
            notes.add(
                    "The history begins, or resumes after a gap, shortly before this deletion, and znodes had been deleted by then. They cannot be restored from this server. Try another member or a backup.");
        }
        if (!ofAllSessions
                && (withNearby || !deleted.containsKey(root))
                && timeline.range().gaps().stream().anyMatch(this::mayHideDeletes)) {
            notes.add("The history has a gap after this deletion, which may hide more deletes. Try another member.");
        }
        if (deletedAgain > 0) {
            notes.add(Plural.of(deletedAgain, "znode was", "znodes were")
                    + " created with other data and deleted again. Only the first data is restored.");
        }
        return new DeletedSubtree(deletion, new PastSubtree(deletion.firstZxid() - 1, deleted, ancestors), notes);
    }

    /** Returns the ancestors of the deleted znodes that still exist after the deletion, except {@code /}. */
    private NavigableMap<String, PastZnode> survivingAncestors(SubtreeState state) {
        NavigableMap<String, PastZnode> ancestors = new TreeMap<>();
        for (String path : deleted.keySet()) {
            String parent = ZnodePath.parent(path);
            while (parent.length() > 1 && !ancestors.containsKey(parent) && !deleted.containsKey(parent)) {
                PastZnode znode = state.znodes().get(parent);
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
    private void add(ZnodeChange change, HeapBudget budget) {
        PastZnode znode = change.before();
        if (znode == null || !change.isDeletion() || change.type() == OpCode.CLOSE_SESSION) {
            return;
        }
        String next = deleted.ceilingKey(Scope.prefix(znode.path()));
        boolean hasRecordedDescendant = next != null && Scope.isBelow(next, znode.path());
        boolean selected = ofAllSessions
                ? change.type() == OpCode.DELETE && !Scope.isBelow(root, znode.path())
                : change.header().sessionId() == deletion.sessionId();
        // No client has seen a znode that one multi created and deleted, such as the child that raises a counter.
        boolean temporary = znode.stat().czxid() == change.header().zxid();
        if (hasRecordedDescendant || (selected && !temporary)) {
            PastZnode first = deleted.putIfAbsent(znode.path(), znode);
            if (first == null) {
                budget.add(znode.heapBytes());
            } else if (!znode.isEphemeral() && !Arrays.equals(first.data(), znode.data())) {
                deletedAgain++;
            }
        }
    }

    /** Returns whether znodes of the subtree may have been deleted during a gap that follows the deletion. */
    private boolean mayHideDeletes(HistoryRange.Gap gap) {
        if (gap.afterZxid() < deletion.lastZxid()) {
            return false;
        }
        NavigableMap<String, PastZnode> znodes =
                timeline.stateAt(new Scope(root, true, true), gap.untilZxid()).znodes();
        // If the root of the subtree was missing after the gap, its nearest ancestor shows when it can have been
        // deleted.
        return znodes.tailMap(Objects.requireNonNullElse(znodes.floorKey(root), root)).values().stream()
                .anyMatch(znode -> znode.stat().pzxid() > gap.afterZxid());
    }

    /** Returns whether deletes of the same mistake may precede the part of the history that holds the deletion. */
    private boolean mayBeginEarlier() {
        HistoryRange range = timeline.range();
        long start = range.fromZxid();
        for (HistoryRange.Gap gap : range.gaps()) {
            start = gap.untilZxid() < deletion.firstZxid() ? gap.untilZxid() : start;
        }
        LoggedTxn first = timeline.log().firstAfter(start);
        if (start == 0 || first == null || deletion.firstTime() - first.header().timeMillis() > NEARBY_MILLIS) {
            return false;
        }
        // A stored cversion counts the children that were ever created.
        NavigableMap<String, PastZnode> znodes =
                timeline.stateAt(new Scope(root, true, false), start).znodes();
        long everCreated = znodes.values().stream()
                .mapToLong(znode -> znode.stat().cversion())
                .sum();
        long existing = znodes.keySet().stream()
                .filter(path -> !path.equals(root) && !ZnodePath.isReserved(path))
                .count();
        return everCreated > existing;
    }

    private List<String> nearbyNotes() {
        Scope scope = new Scope(root, true, false);
        long from = timeline.log()
                .crossings(deletion.firstTime() - NEARBY_MILLIS, timeline.lastZxid(), 1)
                .get(0);
        timeline.log().replay(scope, 0, deletion.lastZxid(), txn -> countNearby(scope, txn, from));
        if (nearby == 0) {
            return List.of();
        }
        return List.of("Not included: " + nearby + " other deletes below " + root + " during this deletion or the "
                + NEARBY_MILLIS / 60_000 + " minutes before it. "
                + advice.text(root, Math.min(firstNearbyZxid, deletion.firstZxid())));
    }

    private void countNearby(Scope scope, LoggedTxn logged, long afterZxid) {
        long zxid = logged.header().zxid();
        long sessionId = logged.header().sessionId();
        boolean isPartOfDeletion = zxid >= deletion.firstZxid() && sessionId == deletion.sessionId();
        deletes.begin(logged.txn(), sessionId);
        for (Txn write : Writes.of(logged.txn())) {
            String path = Writes.path(write);
            if (scope.contains(path)) {
                advice.observe(write);
            }
            if (scope.contains(path)
                    && deletes.losesData(write, sessionId)
                    && !isPartOfDeletion
                    && zxid > afterZxid
                    && !deleted.containsKey(path)) {
                advice.countDeletes(1);
                firstNearbyZxid = nearby++ == 0 ? zxid : firstNearbyZxid;
            }
        }
    }
}
