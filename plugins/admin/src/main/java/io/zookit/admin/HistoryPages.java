package io.zookit.admin;

import io.zookit.http.Json;
import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.CallerAccess.Privilege;
import io.zookit.spi.metrics.HistoryAccess;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.storage.StorageException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves the HTTP API for the history of znode changes. The history exposes all data, so it requires the
 * superuser. The required {@code Authorization} header also prevents cross-site
 * requests, because a browser never adds it automatically. Thread-safe.
 */
final class HistoryPages implements PluginPages {
    private static final String PATH = "/history";
    private static final String UNDELETE = PATH + "/undelete";
    private static final List<String> ROUTES =
            List.of(PATH + "/range", PATH + "/changes", PATH + "/deletions", PATH + "/znodes", UNDELETE);

    private static final String NEEDS_SUPERUSER =
            "The history requires the superuser, because it shows all data regardless of ACLs. "
                    + AdminCaller.SUPERUSER_SETUP;

    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int CONFLICT = 409;
    private static final int TOO_LARGE = 413;
    private static final int INTERNAL_ERROR = 500;
    private static final int UNAVAILABLE = 503;

    private final boolean enabled;
    private final boolean behindProxy;
    private volatile @Nullable WatchedServer server;

    /**
     * Creates the pages. They are unavailable until {@link #serve} is called.
     *
     * @param enabled whether snapshots may be downloaded
     * @param behindProxy whether the client address is taken from {@code X-Forwarded-For}
     */
    HistoryPages(boolean enabled, boolean behindProxy) {
        this.behindProxy = behindProxy;
        this.enabled = enabled;
    }

    /** Sets the server, or clears it when the plugin is closed. */
    void serve(@Nullable WatchedServer running) {
        server = running;
    }

    @Override
    public String path() {
        return PATH;
    }

    @Override
    public PageAnswer answer(PageRequest request) {
        if (!ROUTES.contains(request.path())) {
            return error(NOT_FOUND, "The routes are " + String.join(", ", ROUTES) + ".");
        }
        String method = request.path().equals(UNDELETE) ? "POST" : "GET";
        if (!request.method().equals(method)) {
            return json(METHOD_NOT_ALLOWED, Map.of("error", "Use " + method + "."), Map.of("Allow", method));
        }
        try {
            return authorizeAndRun(request);
        } catch (HistoryException failure) {
            return error(status(failure.reason()), failure.getMessage());
        } catch (ServerBusyException busy) {
            return error(UNAVAILABLE, busy.getMessage());
        } catch (StorageException failure) {
            return error(INTERNAL_ERROR, failure.getMessage());
        }
    }

    private PageAnswer authorizeAndRun(PageRequest request) {
        String authorization = request.headers().get("authorization");
        if (authorization == null) {
            return error(UNAUTHORIZED, NEEDS_SUPERUSER);
        }
        WatchedServer running = server;
        Optional<StateAccess> state = running == null ? Optional.empty() : running.state();
        if (running == null || state.isEmpty()) {
            return error(UNAVAILABLE, "The server is starting or stopping.");
        }
        AdminCaller caller =
                AdminCaller.of(request.client(), request.headers(), behindProxy).orElse(null);
        CallerAccess access =
                caller == null ? null : caller.authenticate(state.get()).orElse(null);
        if (caller == null || access == null) {
            return error(UNAUTHORIZED, "Not authenticated. " + NEEDS_SUPERUSER);
        }
        if (!access.has(Privilege.HISTORY)) {
            return error(FORBIDDEN, NEEDS_SUPERUSER);
        }
        if (!enabled) {
            return error(UNAVAILABLE, "History is disabled by admin.snapshot.enabled=false.");
        }
        HistoryAccess history = running.history()
                .orElseThrow(
                        () -> new ServerBusyException("History needs the module history, which this distribution omits."
                                + " Remove the line -history from its plugin list."));
        Map<String, String> parameters = request.parameters();
        Map<String, @Nullable Object> fields = switch (request.path().substring(PATH.length())) {
            case "/range" -> history.range();
            case "/changes" -> history.changes(parameters);
            case "/deletions" -> history.deletions(parameters);
            case "/znodes" -> history.znodes(parameters);
            default -> history.undelete(parameters, caller.client(), caller.scheme(), caller.credentials());
        };
        return json(OK, fields, Map.of());
    }

    private static int status(HistoryException.Reason reason) {
        return switch (reason) {
            case INVALID -> BAD_REQUEST;
            case NOT_FOUND -> NOT_FOUND;
            case TOO_LARGE -> TOO_LARGE;
            case UNAVAILABLE -> UNAVAILABLE;
            case REJECTED -> CONFLICT;
        };
    }

    private static PageAnswer error(int status, @Nullable String message) {
        return json(
                status,
                Map.of("error", String.valueOf(message)),
                status == UNAUTHORIZED ? Map.of("WWW-Authenticate", StateCommands.CHALLENGE) : Map.of());
    }

    private static PageAnswer json(int status, Object fields, Map<String, String> extraHeaders) {
        Map<String, String> headers = new HashMap<>(extraHeaders);
        headers.put("Content-Type", "application/json");
        return new PageAnswer(status, headers, Json.text(fields).getBytes(StandardCharsets.UTF_8));
    }
}
