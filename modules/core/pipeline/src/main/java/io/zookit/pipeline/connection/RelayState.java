package io.zookit.pipeline.connection;

import io.zookit.operation.WatchReplay;
import org.jspecify.annotations.Nullable;

/** The additional state of a relay's connection. Used only by the state thread, unless a field states otherwise. */
public final class RelayState {
    /** Whether the leader logs reconnects. */
    public boolean fenced;

    /** Whether the connection is being closed, after which it gets no notices. */
    public boolean ended;

    /** The watches and the position of the replay after a move, or {@code null} if there is none in progress. */
    public @Nullable WatchReplay replay;

    /** When the next heartbeat is due, on the monotonic clock. */
    public long heartbeatMillis;

    /** When the connection is closed if the relay has not left, on the monotonic clock. */
    public long leaveMillis = Long.MAX_VALUE;

    /** Why the transport thread has stopped reading. It replaces the next heartbeat, which closes the connection. */
    public volatile @Nullable String invalidInput;

    /** Whether a move would lose identities, or interrupt a login. */
    public boolean identitiesPinned;

    RelayState() {}
}
