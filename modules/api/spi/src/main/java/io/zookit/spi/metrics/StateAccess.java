package io.zookit.spi.metrics;

import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.transport.PeerFacts;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Administrative access to all data of a running server. Thread-safe. The duration of a call grows with the size of the
 * data. {@link #takeSnapshot} and {@link #restore} perform no authorization. To act for a client, use
 * {@link #authenticate}.
 */
public interface StateAccess {
    /**
     * Authenticates a client, with the parameters of {@link #clearance}.
     *
     * @return the client's access, or empty if the credentials are invalid, or if the client is not the superuser and lacks the
     *     authentication scheme or the certificate that the client ports require
     */
    default Optional<CallerAccess> authenticate(PeerFacts client, String scheme, byte[] credentials) {
        return Optional.empty();
    }

    /**
     * Returns the access of a client that has sent no credentials, and is known only by its address and certificates.
     *
     * @return empty if the client ports require more; the plugin must then not {@linkplain WatchedServer#connect connect} for that client
     */
    default Optional<CallerAccess> guestAccess(PeerFacts client) {
        return Optional.empty();
    }

    /**
     * Returns the access of a user whose credentials the plugin has verified against its own list of users. That login replaces a client certificate.
     *
     * @return empty if {@code enforce.auth.schemes} excludes the user
     */
    default Optional<CallerAccess> userAccess(PeerFacts client, String scheme, byte[] credentials) {
        return Optional.empty();
    }

    /**
     * Checks whether a client may read and replace all data now, which requires both
     * {@link CallerAccess.Privilege#SNAPSHOT} and {@link CallerAccess.Privilege#RESTORE}.
     *
     * @param client the client's addresses and certificates
     * @param scheme the authentication scheme that the client specified
     * @param credentials the credentials in the scheme's own format; may be empty if the address or certificate
     *     authenticates the client
     * @throws ServerBusyException if the server does not respond in time
     */
    Clearance clearance(PeerFacts client, String scheme, byte[] credentials);

    /**
     * Explains a {@code NO_AUTH} response, which does not name its cause. ACLs are not considered.
     *
     * @param credentials those that the client's session has sent for the scheme; empty if it has sent none
     * @param permissions the permission bits, of which the request needs any one
     * @return the id of an authorization plugin that denies the request, or empty if the plugins allow it
     * @throws ServerBusyException if the server does not respond in time
     */
    default Optional<String> denyingAuthorizer(
            PeerFacts client, String scheme, byte[] credentials, String path, int permissions) {
        return Optional.empty();
    }

    /**
     * Takes a snapshot of the committed state and waits until it is stored.
     *
     * @throws ServerBusyException if no snapshot can be taken now; the message gives the reason
     */
    StoredSnapshot takeSnapshot();

    /**
     * Replaces all non-ephemeral znodes with those of a snapshot, using transactions that every member of the ensemble
     * applies. All sessions are closed first, which deletes their ephemeral znodes. Ephemeral znodes in the snapshot
     * are skipped. Concurrent client writes interfere with the restore.
     *
     * @param content writes the snapshot to a sink; if it throws, the exception propagates and nothing has changed
     * @return the zxid of the last transaction
     * @throws io.zookit.spi.storage.CorruptStorageException if the snapshot is not a complete state; nothing has
     *     changed
     * @throws ServerBusyException if the restore cannot start or finish now; the message gives the reason and states
     *     whether anything has changed
     */
    long restore(Consumer<SnapshotSink> content);

    /**
     * Closes a randomly chosen share of this server's client connections. Their sessions stay open, and the clients
     * reconnect to any member. Performs no authorization.
     *
     * @param percentage the share of the connections with a session, from 0 to 100
     * @return the number of closed connections
     * @throws IllegalArgumentException if the percentage is out of range
     * @throws ServerBusyException if the server does not respond in time
     */
    default int shedConnections(int percentage) {
        throw new ServerBusyException("this server cannot shed connections");
    }

    /**
     * Charges heap that the plugin is about to allocate to the server's memory account. Does not block. Release the
     * charge with {@link #chargeMemory}.
     *
     * @return false, without a charge, if the server cannot spare that much now
     */
    default boolean tryChargeMemory(long bytes) {
        return true;
    }

    /** Charges heap that the plugin holds in any case, or releases a charge if the number is negative. Does not block. */
    default void chargeMemory(long bytes) {}
}
