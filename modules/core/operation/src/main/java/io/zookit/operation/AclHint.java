package io.zookit.operation;

/**
 * The position of the ACL entry that last granted a client access. The znodes of a client usually share an ACL, so {@link AccessCheck}
 * tries that position first. It evaluates the entry again, so the hint stays safe after any change. Not thread-safe.
 */
public final class AclHint {
    int index;

    /** Creates a hint for the first entry. */
    public AclHint() {}
}
