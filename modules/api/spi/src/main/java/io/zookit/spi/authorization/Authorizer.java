package io.zookit.spi.authorization;

import io.zookit.model.Id;
import io.zookit.spi.auth.AccessRequest;
import java.util.List;
import java.util.Optional;

/**
 * An access policy that applies in addition to ACLs. A client needs the consent of the znode's ACL and of every selected
 * authorizer, so an authorizer can only deny. It also applies with {@code skipACL}, but not to the superuser.
 *
 * <p>{@link #allows} and {@link #allowsFullAccess} run on the thread that serves all clients, possibly several times for
 * one request. They must be fast, thread-safe and free of I/O. An exception denies the request. The leader repeats the
 * check of a write with the identities alone, so the result must not depend on anything that a login has stored.
 *
 * <p>An authorizer that reads files or owns threads also implements {@link io.zookit.spi.Lifecycle}.
 */
public interface Authorizer {
    /**
     * Returns whether a client may access a znode.
     *
     * @param identities all identities of the client, including its address, groups and granted identities. The list
     *     may be empty, and does not contain {@code world:anyone}
     */
    boolean allows(List<Id> identities, AccessRequest request);

    /**
     * Returns whether a client may read and replace all data, without a check of each znode. Snapshots, restores and the
     * history need this over HTTP. Return true only if {@link #allows} permits everything to this client.
     */
    default boolean allowsFullAccess(List<Id> identities) {
        return false;
    }

    /**
     * Reads the policy again for {@code zkTool.sh reload}, without using it yet. Runs on a thread that may block. The
     * server discards the result in a dry run, or if another part of the reload is invalid.
     *
     * @return the action that puts the policy into effect, or empty if it is unchanged. The action runs between two
     *     requests, and must neither block nor fail
     * @throws Exception if the policy is unreadable or invalid; the reload then changes nothing and reports the message,
     *     which must not contain secrets
     */
    default Optional<Runnable> prepareReload() throws Exception {
        return Optional.empty();
    }
}
