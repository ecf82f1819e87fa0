package io.zookit.spi.auth;

/**
 * Limits the ACL entries of an {@link AuthScheme} to some paths, permissions or new ACLs. Runs for every request, so it
 * must be fast, thread-safe and free of side effects. An exception counts as a mismatch.
 */
@FunctionalInterface
public interface AccessMatcher {
    /**
     * Returns whether an ACL entry applies to a request. Called only if the entry has the requested permission and
     * {@link AuthScheme#matches} has returned true.
     *
     * @param identity one of the client's identities in the scheme
     * @param expression the id of the ACL entry
     */
    boolean matches(String identity, String expression, AccessRequest request);
}
