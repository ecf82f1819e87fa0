package io.zookit.gateway;

import java.nio.ByteBuffer;
import java.util.List;

/** Carries the traffic of one client to and from its {@link MemberLink}s. */
interface Upstream {
    /** Consumes what it can of the client's bytes. */
    void fromClient(ByteBuffer bytes);

    /** Consumes what it can of a member's bytes. */
    void fromMember(MemberLink link, ByteBuffer bytes);

    void memberConnected(MemberLink link);

    /** Signals that a member connection has ended or could not be opened. */
    void memberClosed(MemberLink link);

    /** Returns whether to stop reading from a link while the client is slow. */
    default boolean pauseReading(MemberLink link) {
        return true;
    }

    /** Signals that reading from a paused link continues. */
    default void readingResumed(MemberLink link) {}

    /** Returns the links that may be open. */
    List<MemberLink> links();

    /** @param clientHasRead whether the client has read output since the previous call, at a time when its pings may not have arrived */
    void tick(long now, boolean clientHasRead);

    /** Returns the timeout of the session, or {@link Integer#MAX_VALUE} if it is unknown. */
    default int sessionTimeoutMillis() {
        return Integer.MAX_VALUE;
    }

    /** Returns when {@link #tick} has work, {@link Ticker#POLL} or {@link Long#MAX_VALUE}. Any other call may change the result. */
    long deadlineMillis();

    /** Plans a move if another member is preferable, and returns whether it did. */
    default boolean rebalance() {
        return false;
    }

    /** Signals that a member has fallen silent on all its connections, or is back. */
    default void sharedSilence(MemberTable.Member member, boolean silent) {}

    /** Signals that the client has disconnected. */
    default void clientClosed() {}

    /** Returns whether the session of a client that has disconnected is being renewed. */
    default boolean isRenewing() {
        return false;
    }

    /** Releases the memory of a closed connection. */
    default void closed() {}

    /** Returns whether to read from the client, given a limit on the output for its member. */
    boolean acceptsRequests(long bytesMax);

    /** Returns whether {@link #fromClient} has stopped at a request for which there was no memory. */
    default boolean hasUnreadRequest() {
        return false;
    }

    /** Returns whether requests are about to be sent on the current member connection. */
    default boolean hasHeldRequests() {
        return false;
    }

    /** Returns the memory of the pending requests that this object holds. */
    default long requestBytes() {
        return 0;
    }

    /** Returns the memory that is needed only to move the session. */
    default long retainedBytes() {
        return 0;
    }

    /** Frees the {@link #retainedBytes} if that is possible now. The session can then no longer move. */
    default void releaseRetained() {}

    /** Adds the session's state to the metrics. */
    default void count(GatewayMetrics.Census census, long now) {}
}
