package io.zookit.cli.backup;

import io.zookit.cli.common.Progress;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.StatMargins;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.subtree.SavedZnode;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.tree.Znode;
import java.io.PrintWriter;
import java.util.UUID;

/** Builds the tree of a backup in memory, as if one transaction had written all znodes. Not thread-safe. */
final class RestoredTree {
    private final DataTree tree = new DataTree(new TreeOptions(false, true));
    private final String temporaryName = UUID.randomUUID().toString();
    private final TxnHeader header;

    RestoredTree(long zxid, long timeMillis) {
        this.header = new TxnHeader(0, 0, zxid, timeMillis);
    }

    /**
     * Writes the tree as a snapshot. {@code /zookeeper} gets its zxid as the czxid, from which the members see that their ensemble is new, and
     * needs a session secret at once.
     */
    void writeTo(Storage storage, StatMargins margins, PrintWriter out) {
        Progress progress = new Progress(out, "znodes written");
        try (SnapshotWriter writer = storage.snapshots().write(header.zxid())) {
            RecoveredState.writeTree(tree, writer, progress, (path, stat) -> margins.raise(path, dated(path, stat)));
            writer.end(null);
        }
        progress.end();
    }

    private PersistedStat dated(String path, PersistedStat stat) {
        long zxid = header.zxid();
        return path.equals(ZnodePath.ZOOKEEPER)
                ? new PersistedStat(zxid, zxid, stat.mtime(), stat.mtime(), 0, stat.cversion(), 0, 0, zxid)
                : stat;
    }

    /** Adds a znode or replaces a built-in one. Returns false if it lacks its parent or exists already. */
    boolean add(SavedZnode znode) {
        String path = znode.path();
        boolean isBuiltIn = ZnodePath.isReserved(path);
        if (isBuiltIn) {
            apply(new Txn.SetAcl(path, znode.acl(), 0));
        } else {
            String parentPath = ZnodePath.parent(path);
            Znode parent = tree.find(parentPath);
            if (parent == null || tree.find(path) != null) {
                return false;
            }
            // The saved counter may have been read before the last children were created. It omits the built-in ones.
            int counter = Math.max(parent.cversion(), parent.childCount() + (ZnodePath.isReserved(parentPath) ? 0 : 1));
            counter = Math.max(counter, SequenceNumbers.counterAbove(path, counter));
            apply(Txn.Create.ofOwner(znode.owner(), path, znode.data(), znode.acl(), counter));
        }
        if (isBuiltIn || znode.version() != 0) {
            apply(new Txn.SetData(OpCode.SET_DATA, path, znode.data(), znode.version()));
        }
        if (znode.nextNumber() > 0) {
            // Only the creation of a child sets a counter.
            String child = ZnodePath.child(path, temporaryName);
            apply(new Txn.Create(OpCode.CREATE, child, null, znode.acl(), false, 0, znode.nextNumber()));
            apply(new Txn.Delete(OpCode.DELETE, child));
        }
        return true;
    }

    private void apply(Txn txn) {
        tree.apply(header, txn, TreeListener.NONE);
    }
}
