package io.zookit.console;

import io.zookit.health.Fields;
import io.zookit.health.LoadQueries;
import io.zookit.health.QueryException;
import io.zookit.health.SessionId;
import io.zookit.health.SessionQueries;
import io.zookit.model.Zxid;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves the diagnostics views, with the queries of {@code zkTool.sh} and the permissions of the visitor. */
final class Diagnostics {
    /** The heap of a session's row, until the response has been written. */
    private static final int ROW_BYTES = 4_096;

    private static final int SESSIONS_MAX = 1_000;
    private static final int TOP_COUNT = 10;
    private static final int SLOW_COUNT = 100;

    private interface Query {
        Fields run() throws InterruptedException;
    }

    private final SessionQueries sessions;
    private final LoadQueries load;

    Diagnostics(Znodes visitor) {
        this.sessions = new SessionQueries(visitor::control);
        this.load = new LoadQueries(visitor::control);
    }

    Map<String, @Nullable Object> view(Map<String, String> parameters) {
        String view = parameters.getOrDefault("view", "");
        return run(() -> switch (view) {
            case "sessions" ->
                sessions.list(parameters.getOrDefault("filter", ""), (int)
                        Math.min(SESSIONS_MAX, ResponseLimits.BUFFER_BYTES / ROW_BYTES));
            case "session" -> session(parameters);
            case "owner" -> sessions.owner(QueryHandler.path(parameters));
            case "top" -> load.top(TOP_COUNT);
            case "slow" -> load.slowRequests(SLOW_COUNT);
            default -> throw new RefusedException(RefusedException.NOT_FOUND, "unknown view: " + view);
        });
    }

    /** Stops serving a session, and does not wait until it has expired. */
    Map<String, @Nullable Object> close(Map<String, String> parameters) {
        return run(() -> {
            Fields session = session(parameters);
            if (sessions.close(session, parameters.containsKey("now")) == SessionQueries.Progress.PENDING) {
                throw new RefusedException(
                        RefusedException.UNAVAILABLE, "the leader has not confirmed the request; try again");
            }
            return new Fields().put("local", session.flag("local"));
        });
    }

    /** Repeats the request to close a global session, which a new leader would not know. The field {@code ended} shows whether it is gone. */
    Map<String, @Nullable Object> continueClose(Map<String, String> parameters) {
        Fields session = new Fields().put("session", Zxid.text(ids(parameters).get(0)));
        return run(() -> new Fields()
                .put("ended", sessions.close(session, parameters.containsKey("now")) == SessionQueries.Progress.ENDED));
    }

    private Fields session(Map<String, String> parameters) throws InterruptedException {
        return sessions.show(ids(parameters));
    }

    private static List<Long> ids(Map<String, String> parameters) {
        try {
            return SessionId.candidates(parameters.getOrDefault("id", ""));
        } catch (IllegalArgumentException invalid) {
            throw new RefusedException(RefusedException.BAD_REQUEST, String.valueOf(invalid.getMessage()));
        }
    }

    private static Map<String, @Nullable Object> run(Query query) {
        try {
            return query.run().map();
        } catch (QueryException failed) {
            throw new RefusedException(RefusedException.CONFLICT, String.valueOf(failed.getMessage()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new RefusedException(RefusedException.UNAVAILABLE, "the server is stopping");
        }
    }
}
