package io.zookit.pipeline;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ProtocolSelector;

/** The connections of one server that can move their sessions. Called on the state thread, unless a method states otherwise. */
public interface Relays extends ProtocolSelector {
    /** The time that a relay has to receive its outstanding responses after it was dismissed. */
    int LEAVE_MILLIS = 1_000;

    /** Treats a relay as Apache ZooKeeper does, so that it falls back to the ordinary protocol. */
    Relays NONE = new Relays() {};

    /** Replaces the trusted gateways, and closes the connections of those that lose their trust. */
    default void reload(GatewayTrust trust) {}

    /** Returns the number of relays that have a session. Thread-safe. */
    default int count() {
        return 0;
    }

    /** Makes a connection move to another member, and closes it soon. Returns false, and does neither, if it cannot move. */
    default boolean dismiss(ClientConnection connection) {
        return false;
    }

    /** Dismisses or closes all relays, and runs a callback when they have left. */
    default void dismissAll(Runnable done) {
        done.run();
    }
}
