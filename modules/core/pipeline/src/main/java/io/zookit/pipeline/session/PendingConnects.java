package io.zookit.pipeline.session;

import io.zookit.pipeline.connection.ClientConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connect requests that wait for one kind of event, by session. Not thread-safe; used only by the state thread. */
public final class PendingConnects {
    /** A connect request with its negotiated timeout, and the token that identifies its transaction, or 0. */
    public record Connect(ClientConnection connection, int timeoutMillis, int token) {}

    private final Map<Long, List<Connect>> bySession = new HashMap<>();

    /** Creates an empty table. */
    public PendingConnects() {}

    public void add(long sessionId, Connect connect) {
        bySession.computeIfAbsent(sessionId, _ -> new ArrayList<>(1)).add(connect);
    }

    /** Returns the waiting requests of a session, oldest first. */
    public List<Connect> find(long sessionId) {
        return bySession.getOrDefault(sessionId, List.of());
    }

    /** Removes and returns the oldest waiting request of a session, or returns {@code null} if there is none. */
    public @Nullable Connect poll(long sessionId) {
        List<Connect> connects = find(sessionId);
        if (connects.size() == 1) {
            bySession.remove(sessionId);
        }
        return connects.isEmpty() ? null : connects.removeFirst();
    }

    /** Removes all requests, and passes on their connections. */
    public void clear(Consumer<ClientConnection> removed) {
        bySession.values().forEach(connects -> connects.forEach(connect -> removed.accept(connect.connection())));
        bySession.clear();
    }

    /** Returns the number of sessions for which a request waits. */
    public int size() {
        return bySession.size();
    }
}
