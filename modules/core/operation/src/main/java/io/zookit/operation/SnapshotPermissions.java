package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.tree.DataTree;
import io.zookit.tree.PendingTree;
import io.zookit.tree.PendingZnode;
import io.zookit.tree.Znode;
import java.util.List;

/**
 * Decides which znodes the ACLs let a caller download in a snapshot, or replace in a restore. The authorization plugins consent separately, through
 * {@link AccessControl#allowsFullAccess}. Immutable and thread-safe.
 */
public record SnapshotPermissions(AccessControl access, List<Id> identities) {

    /** Returns whether {@code getData} and {@code getACL} would give the caller all that a snapshot holds of a znode with this ACL. */
    public boolean mayDownload(List<Acl> acl) {
        return grants(acl, Permissions.READ)
                && (grants(acl, Permissions.ADMIN) || acl.stream().noneMatch(GetAclOperation::hasPasswordHash));
    }

    /** Returns whether the caller has all permissions on a znode with this ACL. */
    public boolean mayReplace(List<Acl> acl) {
        for (int permission = 1; permission <= Permissions.ALL; permission <<= 1) {
            if (!grants(acl, permission)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether a restore may propose a transaction. Call on the state thread.
     *
     * @param snapshot the tree that is being restored
     */
    public boolean mayPropose(Txn txn, PendingTree pending, DataTree snapshot) {
        return switch (txn) {
            case Txn.Create create -> mayChange(ZnodePath.parent(create.path()), pending, snapshot);
            case Txn.Delete delete ->
                mayChange(ZnodePath.parent(delete.path()), pending, snapshot)
                        && mayChange(delete.path(), pending, snapshot);
            case Txn.SetData set -> mayChange(set.path(), pending, snapshot);
            case Txn.SetAcl set -> mayChange(set.path(), pending, snapshot);
            case Txn.Check _, Txn.Multi _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> false;
        };
    }

    private boolean mayChange(String path, PendingTree pending, DataTree snapshot) {
        PendingZnode live = pending.find(path);
        if (live == null || mayReplace(live.acl())) {
            return true;
        }
        // An ACL that the restore itself has set must not keep it from completing that subtree.
        Znode restored = snapshot.find(path);
        return restored != null && restored.acl().equals(live.acl());
    }

    /** Leaves out the entries whose scheme has a matcher, because they may grant the permission for some paths only. */
    private boolean grants(List<Acl> acl, int permission) {
        if (access.isOpen(acl) || AccessControl.isSuper(identities)) {
            return true;
        }
        List<Acl> unconditional = acl.stream()
                .filter(entry -> access.matcher(entry.id().scheme()) == null)
                .toList();
        return !unconditional.isEmpty() && access.singleCheck().aclAllows(unconditional, permission, identities);
    }
}
