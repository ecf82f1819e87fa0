package io.zookit.gateway;

import java.nio.ByteBuffer;

/** Carries the traffic of one client to and from its {@link MemberLink}. */
interface Upstream {
    /** Consumes what it can of the client's bytes. */
    void fromClient(ByteBuffer bytes);

    /** Consumes what it can of the member's bytes. */
    void fromMember(ByteBuffer bytes);

    void memberConnected();

    /** Signals that the member connection has ended or could not be opened. */
    void memberClosed();

    /** Signals that reading from the member pauses or resumes, because of a slow client. */
    default void memberReadPaused(boolean paused) {}

    default void tick(long now) {}

    /** Starts a move if another member is preferable, and returns whether it did. */
    default boolean rebalance() {
        return false;
    }

    /** Returns whether to read from the client, given a limit on its pending requests. */
    boolean acceptsRequests(long bytesMax);

    /** Returns whether requests are about to be sent on the current member connection. */
    default boolean hasHeldRequests() {
        return false;
    }

    /** Returns the memory that this object holds. */
    default long heldBytes() {
        return 0;
    }
}
