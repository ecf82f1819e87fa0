package io.zookit.health;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.Endpoint;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
     * @param details the complete status, if the caller is an operator and the server supports queries
     */
    record Identity(int idByte, String config, @Nullable MemberStatus details) {}

    /** Returns the identity of the server at an address, or empty if it cannot be read. */
    Optional<Identity> identify(Endpoint server);

    /** Returns the status of a member that cannot be probed, if another member can relay it. */
    default Optional<MemberStatus> relayed(long serverId) {
        return Optional.empty();
    }
}
