package io.zookit.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a znode's access control list.
 *
 * @param permissions the granted {@link Permissions}, as a bit mask
 * @param id the identity that receives the permissions
 */
public record Acl(int permissions, Id id) {
    /** Grants all permissions to everyone. This is the usual default for new znodes. */
    public static final List<Acl> OPEN_UNSAFE = List.of(new Acl(Permissions.ALL, Id.ANYONE));
    /** Grants read permission to everyone. */
    public static final List<Acl> READ_UNSAFE = List.of(new Acl(Permissions.READ, Id.ANYONE));
    /**
     * Grants all permissions to the identities with which the client has authenticated, and none to others. ZooKeeper's
     * client calls it {@code CREATOR_ALL_ACL}. A client that has not authenticated receives {@link ErrorCode#INVALID_ACL}.
     */
    public static final List<Acl> CREATOR_ALL = List.of(new Acl(Permissions.ALL, new Id("auth", "")));
    /** Denies access to everyone except the superuser. An empty list would grant all permissions to everyone. */
    public static final List<Acl> NOBODY = List.of(new Acl(0, Id.ANYONE));

    /** Returns an entry that shares its scheme, and the id {@code world:anyone}, with other entries. This saves memory in large trees. */
    public static Acl of(int permissions, String scheme, String id) {
        Id identity = new Id(scheme.intern(), id);
        return new Acl(permissions, identity.equals(Id.ANYONE) ? Id.ANYONE : identity);
    }

    // Implemented by hand: the first call of a generated record method adds 20 ms or more to startup.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Acl that && permissions == that.permissions && id.equals(that.id);
    }

    @Override
    public int hashCode() {
        return 31 * permissions + id.hashCode();
    }
}
