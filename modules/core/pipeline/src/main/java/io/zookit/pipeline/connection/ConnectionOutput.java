package io.zookit.pipeline.connection;

import io.zookit.watch.WatchEventType;
import io.zookit.wire.RelayNotice;

/** What a {@link ClientConnection} needs from the REPLY stage. Used only by the state thread. */
public interface ConnectionOutput {
    /** Sends a notice, if the connection belongs to a relay. */
    void notice(ClientConnection connection, RelayNotice.Kind kind, byte[] data);

    /** Sends a watch event. */
    void event(ClientConnection connection, WatchEventType type, String path, long zxid);

    /** Charges the events that wait for a renewal of credentials, and returns false if they do not fit. */
    boolean chargeHeldEvents(ClientConnection connection);

    /** Closes a connection that has too many such events. */
    void abortForHeldEvents(ClientConnection connection);
}
