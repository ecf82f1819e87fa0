package io.zookit.spi.auth;

import io.zookit.model.Acl;
import java.util.List;

/**
 * One permission that a client needs for one znode.
 *
 * @param path the znode that is read or changed, as a valid absolute path. For CREATE and DELETE, this is the znode
 *     that is created or deleted, not its parent. The counter of a new sequential znode is not known yet, and appears
 *     as ten zeros
 * @param permission exactly one bit of {@link io.zookit.model.Permissions}
 * @param newAcl the ACL that a create or setACL would store, with {@code auth} entries expanded, or the requested ACL
 *     if that is invalid; empty for other requests
 */
public record AccessRequest(String path, int permission, List<Acl> newAcl) {
    /** Copies the ACL. */
    public AccessRequest {
        newAcl = List.copyOf(newAcl);
    }

    /** Creates a request that sets no ACL. */
    public AccessRequest(String path, int permission) {
        this(path, permission, List.of());
    }
}
