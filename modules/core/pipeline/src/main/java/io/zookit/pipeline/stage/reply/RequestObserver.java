package io.zookit.pipeline.stage.reply;

import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;

/** Observes the requests of clients, without affecting them. Called on the state thread. */
public interface RequestObserver {
    /**
     * Called after a response has been written.
     *
     * @param readyNanos when the request stopped waiting, on the monotonic clock
     * @param executionNanos how long it then took to build the response, or 0 if that was too short to measure
     */
    default void responded(ClientConnection connection, Request request, long readyNanos, long executionNanos) {}

    /** Called when a closed connection has been detached from its session. */
    default void detached(ClientConnection connection) {}
}
