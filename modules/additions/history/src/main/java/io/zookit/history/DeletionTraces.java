package io.zookit.history;

import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.wire.LoggedTxn;

/**
 * Finds the traces that deletes have left in the stats of a subtree, without holding the subtree in memory. A delete leaves two traces in the parent:
 * it has fewer children than were ever created, and its pzxid is at least the zxid of the delete.
 */
final class DeletionTraces implements StateSink {
    private final Scope scope;

    /** The number of znodes that were ever created below the root, minus those that exist. */
    private long missingChildren;

    /** The highest pzxid below the root. */
    private long descendantsPzxid;

    /** The root of the subtree or, if that is missing, its nearest ancestor. */
    private String top = "";

    private long topPzxid;

    /** A fuzzy snapshot may lack the traces of the deletes that were logged while it was written. */
    private boolean hasLoggedDelete;

    DeletionTraces(Scope scope) {
        this.scope = scope;
    }

    @Override
    public void znode(PastZnode znode) {
        String path = znode.path();
        if (ZnodePath.isWithin(path, scope.path())) {
            // A stored cversion counts the children that were ever created.
            missingChildren += znode.stat().cversion();
        }
        if (Scope.isBelow(path, scope.path())) {
            missingChildren -= ZnodePath.isReserved(path) ? 0 : 1;
            descendantsPzxid = Math.max(descendantsPzxid, znode.stat().pzxid());
        } else if (path.length() > top.length()) {
            top = path;
            topPzxid = znode.stat().pzxid();
        }
    }

    @Override
    public void transaction(LoggedTxn logged) {
        hasLoggedDelete |= Writes.of(logged.txn()).stream()
                .anyMatch(write -> write instanceof Txn.Delete delete && scope.contains(delete.path()));
    }

    /** Returns whether a znode below the root was ever deleted. */
    boolean showsDelete() {
        return hasLoggedDelete || missingChildren > 0;
    }

    /** Returns whether a znode of the subtree may have been deleted after a zxid. */
    boolean allowsDeleteAfter(long zxid) {
        return hasLoggedDelete || Math.max(topPzxid, descendantsPzxid) > zxid;
    }
}
