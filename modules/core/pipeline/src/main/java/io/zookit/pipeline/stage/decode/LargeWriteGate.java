package io.zookit.pipeline.stage.decode;

import io.zookit.pipeline.connection.ClientConnection;
import java.util.List;
import java.util.OptionalLong;

/** Decides when a write that needs much of the free memory may be read and decoded. The defaults admit every write. Thread-safe. */
public interface LargeWriteGate {
    LargeWriteGate OPEN = new LargeWriteGate() {};

    /**
     * Returns the largest length with which a connection may continue its write now. Returns empty if the gate has paused the connection,
     * which it resumes later.
     *
     * @param isArriving whether the frame is still incomplete
     */
    default OptionalLong admit(ClientConnection connection, int length, boolean isArriving) {
        return OptionalLong.of(Long.MAX_VALUE);
    }

    /** Records that a connection has decoded a large frame, which may be the admitted write. */
    default void decoded(ClientConnection connection) {}

    /** Forgets a connection whose next frame will never be decoded. */
    default void abandon(ClientConnection connection) {}

    default boolean hasWaiters() {
        return false;
    }

    /** Returns the paused connections. */
    default List<ClientConnection> waiting() {
        return List.of();
    }
}
