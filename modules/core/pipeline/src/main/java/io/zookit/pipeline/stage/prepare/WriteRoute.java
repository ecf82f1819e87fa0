package io.zookit.pipeline.stage.prepare;

import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;

/**
 * Takes the requests that must be ordered with all writes. The leader passes a write to {@link PrepareStage}, and any other
 * member forwards it. Called on the state thread.
 */
public interface WriteRoute {
    /** Starts a write, for which a proposal credit is available. Its response follows when its transaction has been applied here. */
    void write(ClientConnection connection, WriteRequest<?> request);

    /** Starts a sync. Its response follows when all earlier writes have been applied here. */
    void sync(ClientConnection connection, Request request);

    /** Returns whether all requests of a connection must stay queued, because the route is changing. */
    default boolean holdsRequests(ClientConnection connection) {
        return false;
    }

    /** Returns whether the started requests of closed connections may never complete. Called once in each cycle. */
    default boolean pollInterruption() {
        return false;
    }
}
