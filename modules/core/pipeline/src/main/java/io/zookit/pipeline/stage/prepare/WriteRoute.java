package io.zookit.pipeline.stage.prepare;

import io.zookit.pipeline.connection.ClientConnection;

/** Reports the state of the route on which writes reach the leader. Called on the state thread. */
public interface WriteRoute {
    /** Returns whether all requests of a connection must stay queued, because the route is changing. */
    default boolean holdsRequests(ClientConnection connection) {
        return false;
    }

    /** Returns whether the started requests of closed connections may never complete. Called once in each cycle. */
    default boolean pollInterruption() {
        return false;
    }
}
