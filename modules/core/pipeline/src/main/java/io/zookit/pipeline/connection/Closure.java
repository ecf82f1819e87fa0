package io.zookit.pipeline.connection;

/** What the end of a connection means for its client. */
public enum Closure {
    /** The client must notice that the connection has ended. */
    FINAL,
    /** Another server may continue the connection. */
    TRY_ANOTHER_SERVER
}
