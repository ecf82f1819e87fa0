package io.zookit.status;

import io.zookit.wire.Endpoint;

/** Checks whether a serving member can commit a transaction, without changing a znode. Must be thread-safe. */
@FunctionalInterface
public interface WriteCheck {
    /** A check that tests nothing. */
    WriteCheck NONE = server -> Result.NOT_CHECKED;

    /** The result of a check. */
    enum Result {
        COMPLETED,
        /** The member accepted the connection, and did not respond in time. */
        TIMED_OUT,
        /** Nothing is known, for example because the member rejects this client. */
        NOT_CHECKED
    }

    /** Checks the server at an address. */
    Result check(Endpoint server);
}
