package io.zookit.pipeline.connection;

import io.zookit.spi.transport.PeerFacts;
import org.jspecify.annotations.Nullable;

/**
 * Completes the admission of a connection, once its first frame shows whose connection it is. Both methods return {@code null} if the
 * connection is admitted, and can then be called again. Otherwise they log and return the reason, and the caller must close the
 * connection. Call only on the transport thread.
 */
public interface Admission {
    /** The admission of a connection that no limit has counted. */
    Admission UNCOUNTED = new Admission() {};

    /** Admits a peer that acts for itself. */
    default @Nullable String admit() {
        return null;
    }

    /**
     * Replaces the address, the certificates and the identities of a proxy with those of its client.
     *
     * @param whenClosed runs when an admitted connection is closed
     */
    default @Nullable String admitFor(PeerFacts client, Runnable whenClosed) {
        return "the connection has not been accepted";
    }
}
