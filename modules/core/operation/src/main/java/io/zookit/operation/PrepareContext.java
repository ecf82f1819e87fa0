package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.TxnHeader;
import io.zookit.tree.PendingTree;
import java.util.List;

/**
 * The inputs for preparing a write.
 *
 * @param header the header of the future transaction: session ID, xid, zxid and time
 * @param pending the tree after all transactions proposed so far
 * @param identities the client's identities; empty for a request of the server itself
 * @param ephemerals whether the session is global and can therefore own ephemeral znodes
 * @param extendedTypes whether TTL znodes are enabled
 * @param members validates reconfiguration requests
 * @param limits the per-client limits and quota enforcement
 * @param check performs all access checks of this request
 */
public record PrepareContext(
        TxnHeader header,
        PendingTree pending,
        List<Id> identities,
        boolean ephemerals,
        boolean extendedTypes,
        MemberChange members,
        RequestLimits limits,
        AccessCheck check) {

    /**
     * Returns whether the client has a permission on a znode.
     *
     * @param acl the ACL that applies: that of the parent for DELETE
     */
    boolean allows(String path, List<Acl> acl, int permission) {
        return check.allows(path, acl, permission, identities);
    }

    /** Like {@link #allows(String, List, int)}, for a request that stores an ACL. */
    boolean allows(String path, List<Acl> acl, int permission, List<Acl> newAcl) {
        return check.allows(path, acl, permission, newAcl, identities);
    }
}
