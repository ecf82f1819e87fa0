package io.zookit.pipeline.connection;

/** The additional state of a relay's connection. Used only by the state thread, unless a field states otherwise. */
public final class RelayState {
    /** Whether the leader logged reconnects when the connection was attached to its session. */
    public boolean fenced;

    /** Whether the connection is being closed, after which it gets no notices. */
    public boolean ended;

    RelayState() {}
}
