package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message between a simulated client and its server. */
public sealed interface ClientFrame {
    /** From the client: creates a session (id 0) or resumes one. */
    record Connect(long sessionId, long lastZxid, int timeoutMillis, boolean allowsReadOnly) implements ClientFrame {

        /** Creates the request of a client that does not accept a read-only server. */
        Connect(long sessionId, long lastZxid, int timeoutMillis) {
            this(sessionId, lastZxid, timeoutMillis, false);
        }
    }

    /** From the server: the session id, or 0 if the session cannot be resumed, and whether the server is in read-only mode. */
    record Connected(long sessionId, boolean readOnly) implements ClientFrame {}

    /** From the client: a request. */
    record Request(int xid, ClientOperation operation) implements ClientFrame {}

    /**
     * From the server: a response.
     *
     * @param zxid the zxid of a write, otherwise the last applied zxid
     * @param value the data that was read, otherwise {@code null}
     * @param stat the stat of the znode that was changed or read
     */
    record Reply(
            int xid,
            long zxid,
            ErrorCode error,
            @Nullable String value,
            @Nullable Stat stat) implements ClientFrame {}

    /** From the server: a watch event. */
    record Event(String path) implements ClientFrame {}

    /**
     * From the client, first on a new connection: restores its watches.
     *
     * @param lastZxid the newest zxid that the client has seen
     * @param data the watches on existing znodes
     * @param exists the watches on nonexistent znodes
     */
    record Rewatch(long lastZxid, List<String> data, List<String> exists) implements ClientFrame {}

    /** In either direction: raw protocol bytes, for a client that does its own encoding. */
    record Raw(byte[] bytes) implements ClientFrame {}

    /** A ping from the client, or the server's response to it. */
    record Ping() implements ClientFrame {}
}
