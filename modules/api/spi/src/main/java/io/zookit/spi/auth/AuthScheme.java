package io.zookit.spi.auth;

import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Optional;

/**
 * An authentication scheme, which authenticates clients and matches their identities against ACL entries.
 *
 * <p>{@link #begin} and the exchange run on threads dedicated to this scheme, and may block. After
 * {@code auth.timeoutMillis} the server closes the connection, so that the client retries, and interrupts the thread. If
 * a scheme ignores the interrupt, that thread is unavailable for the scheme's other clients.
 *
 * <p>All other methods run for every request. They must be fast, thread-safe and free of side effects.
 *
 * <p>Any exception other than {@link AuthUnavailableException} causes the server to deny the request. The server logs
 * the scheme and the code location, but not the exception message, which could contain credentials.
 *
 * <p>A scheme that owns threads, files or pools also implements {@link io.zookit.spi.Lifecycle}.
 */
public interface AuthScheme {
    /**
     * Returns the scheme's name in ACLs and auth packets, such as {@code digest}. The name must be constant and
     * available before the scheme is started. Startup fails if two selected plugins use the same name. The names
     * {@code auth} and {@code super} are reserved.
     */
    String scheme();

    /** Returns the identities that a connection has without sending credentials; usually none. */
    default List<String> initialIdentities(PeerFacts peer) {
        return List.of();
    }

    /** Starts an exchange with a client that sent credentials for this scheme. */
    AuthExchange begin(PeerFacts peer);

    /** Returns whether {@code id} is well formed for an ACL entry of this scheme. */
    boolean valid(String id);

    /**
     * Returns whether an ACL entry matches a client's identity.
     *
     * @param identity one of the client's identities in this scheme
     * @param expression the id of an ACL entry of this scheme. It need not be {@linkplain #valid valid}, because an
     *     {@code auth} entry is stored as the client's identity without that check
     */
    boolean matches(String identity, String expression);

    /**
     * Returns a further condition for the ACL entries of this scheme, which depends on the request. The server calls
     * this once, after the scheme is started.
     */
    default Optional<AccessMatcher> accessMatcher() {
        return Optional.empty();
    }

    /**
     * Returns whether an {@code auth} entry in a new ACL expands to the client's identities in this scheme. Return true
     * if these identities are authenticated.
     */
    boolean expandsAuth();

    /**
     * Returns whether an identity is an attribute of the client, such as a group or a claim, rather than its name. An
     * attribute matches ACL entries and reaches the leader like any identity. However, {@code auth} does not expand to
     * it, and it does not count as a user in rate limits and usage statistics. The result must depend only on the
     * argument, because the leader has not seen the credentials.
     */
    default boolean isAttribute(String identity) {
        return false;
    }

    /** Returns the part of an identity that may be shown to others. It must not contain a secret. */
    default String userName(String identity) {
        return identity;
    }
}
