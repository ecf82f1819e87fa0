package io.zookit.pipeline.connection;

import io.zookit.watch.WatchEventType;

/** What a {@link ClientConnection} needs from the REPLY stage. Used only by the state thread. */
public interface ConnectionOutput {

    /** Sends a watch event. */
    void event(ClientConnection connection, WatchEventType type, String path, long zxid);

    /** Charges what a connection holds for its identities and its protocol, and returns false if that does not fit. */
    boolean recharge(ClientConnection connection);

    /** Closes a connection that has too many such events. */
    void abortForHeldEvents(ClientConnection connection);
}
