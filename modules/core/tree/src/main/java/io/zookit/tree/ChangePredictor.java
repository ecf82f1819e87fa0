package io.zookit.tree;

import io.zookit.model.Check;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates a transaction into the znode changes that {@link DataTree} will make, for a {@link PendingTree}. */
final class ChangePredictor {
    private static final byte[] NO_BYTES = new byte[0];

    private final DataTree tree;
    private final PendingTree pending;

    ChangePredictor(DataTree tree, PendingTree pending) {
        this.tree = tree;
        this.pending = pending;
    }

    void add(TxnHeader header, Txn txn) {
        switch (txn) {
            case Txn.SetData set -> setData(header, set);
            case Txn.Create create -> create(header, create);
            case Txn.Delete delete -> delete(header.zxid(), delete.path());
            case Txn.SetAcl setAcl -> setAcl(header, setAcl);
            case Txn.CloseSession close -> closeSession(header, close);
            case Txn.Multi multi
            when !multi.isRejected() -> {
                for (Txn part : multi.parts()) {
                    add(header, part);
                }
            }
            case Txn.Multi _, Txn.Check _, Txn.CreateSession _, Txn.Rejected _ -> {}
        }
    }

    private void create(TxnHeader header, Txn.Create create) {
        String path = create.path();
        PendingZnode existing = pending.find(path);
        PendingZnode parent = path.startsWith("/") ? pending.findParent(path) : null;
        if (parent == null) {
            return;
        }
        if (existing != null) {
            // As in DataTree.replayCreate, only the znode's ACL and the parent's cversion and pzxid change.
            putStat(
                    path,
                    existing,
                    new ChangedZnode(existing, header.zxid()).withAcl(create.acl(), existing.aversion()));
            changeChildren(
                    pending.parentPath(),
                    pending.find(pending.parentPath()),
                    0,
                    create.parentCversion(),
                    header.zxid());
            return;
        }
        changeChildren(pending.parentPath(), parent, 1, DataTree.cversionAfter(create, parent), header.zxid());
        byte[] data = create.data();
        byte[] bytes = data == null ? NO_BYTES : data;
        PersistedStat stat = DataTree.initialStat(header, create);
        boolean ephemeral = tree.znodes().owners.isSession(stat.ephemeralOwner());
        ChangedZnode after = new ChangedZnode(stat, ephemeral, create.acl(), bytes, data == null ? -1 : bytes.length);
        after.packed = PackedLeaf.fits(path, bytes.length, stat);
        putData(path, null, after);
    }

    private void changeChildren(String path, @Nullable PendingZnode node, int added, int cversion, long zxid) {
        if (node == null) {
            return;
        }
        boolean advancesCversion = cversion > node.cversion();
        if (advancesCversion || added != 0) {
            ChangedZnode after = new ChangedZnode(node, zxid)
                    .withChildren(
                            node.childCount() + added,
                            advancesCversion ? cversion : node.cversion(),
                            advancesCversion ? zxid : node.pzxid());
            putStat(path, node, after);
        }
    }

    private void delete(long zxid, String path) {
        PendingZnode node = pending.find(path);
        PendingZnode parent = path.length() > 1 && path.startsWith("/") ? pending.findParent(path) : null;
        if (parent == null) {
            return;
        }
        Check.state(node == null || node.childCount() == 0, "a proposed deletion of a znode with children");
        if (node != null || zxid > parent.pzxid()) {
            ChangedZnode after = new ChangedZnode(parent, zxid)
                    .withChildren(
                            parent.childCount() - (node == null ? 0 : 1),
                            parent.cversion(),
                            Math.max(zxid, parent.pzxid()));
            putStat(pending.parentPath(), parent, after);
        }
        if (node != null) {
            pending.put(path, node, new ChangedZnode(node, zxid).gone());
        }
    }

    private void setData(TxnHeader header, Txn.SetData set) {
        String path = set.path();
        PendingZnode node = pending.find(path);
        if (node == null) {
            return;
        }
        byte[] data = set.data();
        byte[] bytes = data == null ? NO_BYTES : data;
        ChangedZnode after = new ChangedZnode(node, header.zxid())
                .withData(bytes, data == null ? -1 : bytes.length, set.version(), header.timeMillis());
        putData(path, node, after);
    }

    private void setAcl(TxnHeader header, Txn.SetAcl setAcl) {
        PendingZnode node = pending.find(setAcl.path());
        if (node != null) {
            ChangedZnode after = new ChangedZnode(node, header.zxid()).withAcl(setAcl.acl(), setAcl.aversion());
            putStat(setAcl.path(), node, after);
        }
    }

    private void closeSession(TxnHeader header, Txn.CloseSession close) {
        List<String> listed = close.paths();
        if (listed != null) {
            for (String path : listed) {
                delete(header.zxid(), path);
            }
        }
        for (String path : pending.ephemerals(header.sessionId())) {
            delete(header.zxid(), path);
        }
    }

    private void putData(String path, @Nullable PendingZnode before, ChangedZnode after) {
        if (isInDigest(path)) {
            after.digest = tree.znodes().nodeDigest.of(path, after);
        }
        pending.put(path, before, after);
    }

    private void putStat(String path, PendingZnode before, ChangedZnode after) {
        if (isInDigest(path)) {
            after.digest = tree.znodes()
                    .nodeDigest
                    .afterStatChange(
                            ChangedZnode.digest(before),
                            before.pzxid() ^ after.pzxid(),
                            before.cversion() ^ after.cversion(),
                            before.aversion() ^ after.aversion());
        }
        pending.put(path, before, after);
    }

    private boolean isInDigest(String path) {
        return tree.options().digestEnabled() && NodeDigest.counts(path);
    }
}
