package io.zookit.memberstatus;

import io.zookit.wire.Endpoint;
import org.jspecify.annotations.Nullable;

/** Checks whether a serving member can commit a transaction, without changing a znode. Must be thread-safe. */
@FunctionalInterface
public interface WriteCheck {
    /** A check that tests nothing. */
    WriteCheck NONE = (server, serverId) -> Result.NOT_CHECKED;

    /** The result of a check. */
    enum Result {
        COMPLETED,
        /** The member accepted the connection, and did not respond in time. */
        TIMED_OUT,
        /** Nothing is known, for example because the member rejects this client. */
        NOT_CHECKED
    }

    /**
     * Checks the server at an address.
     *
     * @param serverId the member that the result must refer to, or {@code null} if its id is not known
     */
    Result check(Endpoint server, @Nullable Long serverId);
}
