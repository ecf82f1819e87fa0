package io.zookit.status;

import io.zookit.wire.Endpoint;
import java.util.Optional;

/**
 * Obtains the server id and the ensemble membership from a running server whose status response omits them. An
 * implementation may open a client session to do so. Must be thread-safe.
 */
@FunctionalInterface
public interface MembershipLookup {
    /** A lookup that finds nothing. */
    MembershipLookup NONE = server -> Optional.empty();

    /**
     * The result of a lookup.
     *
     * @param idByte the low byte of the server id, which is all that a session id contains
     * @param config the data of {@code /zookeeper/config}
     */
    record Identity(int idByte, String config) {}

    /** Returns the identity of the server at an address, or empty if it cannot be read. */
    Optional<Identity> identify(Endpoint server);
}
