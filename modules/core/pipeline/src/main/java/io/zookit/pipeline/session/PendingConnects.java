package io.zookit.pipeline.session;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.session.Session;
import io.zookit.session.SessionPasswords;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ConnectResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the connect requests that wait for the leader, and writes all connect responses.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class PendingConnects {
    private static final Logger LOG = LoggerFactory.getLogger(PendingConnects.class);

    /** What a connect request waits for. */
    enum Awaited {
        CREATION,
        REVALIDATION,
        MOVE,
        CLOSE
    }

    /** A connect request with its negotiated timeout, and the token that identifies its move, if it has one. */
    record Connect(ClientConnection connection, int timeoutMillis, int token) {}

    private final ReplyStage replies;
    private final SessionPasswords passwords;
    private final Map<Awaited, Map<Long, List<Connect>>> waiting = new EnumMap<>(Awaited.class);

    public PendingConnects(ReplyStage replies, SessionPasswords passwords) {
        this.replies = replies;
        this.passwords = passwords;
    }

    private Map<Long, List<Connect>> bySession(Awaited awaited) {
        return waiting.computeIfAbsent(awaited, unused -> new HashMap<>());
    }

    void add(Awaited awaited, long sessionId, Connect connect) {
        bySession(awaited).putIfAbsent(sessionId, new ArrayList<>(1));
        find(awaited, sessionId).add(connect);
    }

    /** Returns the waiting requests of a session, oldest first. */
    List<Connect> find(Awaited awaited, long sessionId) {
        return bySession(awaited).getOrDefault(sessionId, List.of());
    }

    /** Removes and returns the oldest waiting request of a session, or returns {@code null} if there is none. */
    @Nullable
    Connect poll(Awaited awaited, long sessionId) {
        List<Connect> connects = find(awaited, sessionId);
        if (connects.size() == 1) {
            bySession(awaited).remove(sessionId);
        }
        return connects.isEmpty() ? null : connects.remove(0);
    }

    /** Returns the number of sessions for which a request waits. */
    public int size() {
        return waiting.values().stream().mapToInt(Map::size).sum();
    }

    /** Closes all waiting connections, whose clients then reconnect. */
    void closeAll() {
        for (Map<Long, List<Connect>> sessions : waiting.values()) {
            sessions.values().stream().flatMap(List::stream).forEach(connect -> replies.close(connect.connection()));
            sessions.clear();
        }
    }

    boolean hasValidPassword(ConnectRequest request) {
        return passwords.matches(request.sessionId(), request.password());
    }

    /** Returns whether a client already has the password that this server issues. */
    boolean hasCurrentPassword(ConnectRequest request) {
        return Arrays.equals(passwords.password(request.sessionId()), request.password());
    }

    /** Sends the connect response, and starts reading requests. */
    void accept(ClientConnection connection, Session<ClientConnection> session, boolean readOnly) {
        replies.connected(
                connection,
                new ConnectResponse(session.timeoutMillis(), session.id(), passwords.password(session.id()), readOnly));
        connection.acceptRequests();
    }

    /** Rejects an attempt to resume a session that has ended or whose password is wrong, and closes the connection. */
    void refuse(ClientConnection connection, long sessionId) {
        LOG.info(
                "Refusing the request from {} to resume session 0x{}: the session has ended or the password is"
                        + " wrong",
                connection.peer().remoteAddress(),
                Long.toHexString(sessionId));
        replies.connected(connection, ConnectResponse.refused());
        replies.close(connection);
    }
}
