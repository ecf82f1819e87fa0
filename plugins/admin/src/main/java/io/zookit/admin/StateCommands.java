package io.zookit.admin;

import io.zookit.http.HttpAnswer;
import io.zookit.http.HttpBody;
import io.zookit.http.HttpRequest;
import io.zookit.json.JsonReader;
import io.zookit.model.Zxid;
import io.zookit.snapshotformat.SnapshotInput;
import io.zookit.snapshotformat.SnapshotReader;
import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.CallerAccess.Privilege;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements the admin commands {@code snapshot}, {@code restore} and {@code shed_connections}. The first two
 * export and replace all data as a byte stream in Apache ZooKeeper's snapshot format.
 * Command names, headers, status codes and the order of the checks match Apache ZooKeeper's admin server.
 */
final class StateCommands {
    private static final Command SNAPSHOT = new Command("snapshot", List.of("snap"));
    private static final Command RESTORE = new Command("restore", List.of("rest"));
    private static final Command SHED = new Command("shed_connections", List.of("shed"));

    /**
     * The {@code WWW-Authenticate} challenge. Its scheme is not named "Digest", because clients would then attempt HTTP
     * Digest authentication, which is unrelated to ZooKeeper's digest scheme.
     */
    static final String CHALLENGE = "ZooKeeper realm=\"admin\"";

    private static final String LACKS_CREDENTIALS =
            "Not authenticated: this command requires the credentials that the client ports require, or the superuser. "
                    + AdminCaller.SUPERUSER_SETUP;

    private static final int SHED_BODY_BYTES_MAX = 256;

    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int INTERNAL_ERROR = 500;
    private static final int DISABLED = 503;

    private final RateLimit snapshots;
    private final RateLimit restores;
    private final boolean maySnapshot;
    private final boolean mayRestore;
    private final boolean behindProxy;

    /**
     * Creates the commands.
     *
     * @param snapshots limits the rate of snapshots
     * @param restores limits the rate of restores
     * @param maySnapshot whether snapshots are enabled
     * @param mayRestore whether restores are enabled
     * @param behindProxy whether the client address is taken from {@code X-Forwarded-For}
     */
    StateCommands(
            RateLimit snapshots, RateLimit restores, boolean maySnapshot, boolean mayRestore, boolean behindProxy) {
        this.snapshots = snapshots;
        this.restores = restores;
        this.maySnapshot = maySnapshot;
        this.mayRestore = mayRestore;
        this.behindProxy = behindProxy;
    }

    /** Returns the three commands, for the admin server's command list. */
    static List<Command> names() {
        return List.of(RESTORE, SHED, SNAPSHOT);
    }

    /** Returns the command with the given name or alias, or empty if it is not one of these. */
    static Optional<Command> find(String name) {
        return names().stream()
                .filter(command ->
                        command.name().equals(name) || command.aliases().contains(name))
                .findFirst();
    }

    /**
     * Runs a command.
     *
     * @param command one of {@link #names}
     * @param state provides access to all data of the server
     */
    HttpAnswer answer(Command command, HttpRequest request, StateAccess state) {
        boolean isSnapshot = command.equals(SNAPSHOT);
        String method = isSnapshot ? "GET" : "POST";
        if (!request.method().equals(method)) {
            return failure(METHOD_NOT_ALLOWED, command, "method not allowed; use " + method)
                    .with("Allow", method);
        }
        try {
            return authorizeAndRun(command, request, state);
        } catch (ServerBusyException | StorageException failure) {
            return failure(INTERNAL_ERROR, command, String.valueOf(failure.getMessage()));
        }
    }

    private HttpAnswer authorizeAndRun(Command command, HttpRequest request, StateAccess state) {
        if (request.header("authorization").isEmpty()) {
            return failure(UNAUTHORIZED, command, "Auth info is missing for the command");
        }
        CallerAccess caller = authenticate(request, state).orElse(null);
        if (caller == null) {
            return failure(
                    UNAUTHORIZED,
                    command,
                    guestAccess(request, state).isPresent() ? "Not authenticated" : LACKS_CREDENTIALS);
        }
        if (!caller.has(Privilege.MANAGE)) {
            return failure(FORBIDDEN, command, "Not authorized");
        }
        if (command.equals(SHED)) {
            return shed(request, state);
        }
        boolean isSnapshot = command.equals(SNAPSHOT);
        if (!caller.has(isSnapshot ? Privilege.SNAPSHOT : Privilege.RESTORE)) {
            return failure(
                    FORBIDDEN,
                    command,
                    "Not authorized: the ACL of a znode denies this caller. Use the superuser. "
                            + AdminCaller.SUPERUSER_SETUP);
        }
        return unavailable(command).orElseGet(() -> isSnapshot ? snapshot(request, caller) : restore(request, caller));
    }

    /** Returns the access of a request's caller, or empty if it has no accepted credentials. */
    Optional<CallerAccess> authenticate(HttpRequest request, StateAccess state) {
        return AdminCaller.of(request.client(), request.headers(), behindProxy)
                .flatMap(caller -> caller.authenticate(state));
    }

    /** Returns the access that a caller has by its address and certificates, or empty if the client ports require more. */
    Optional<CallerAccess> guestAccess(HttpRequest request, StateAccess state) {
        return AdminCaller.client(request.client(), request.headers(), behindProxy)
                .flatMap(state::guestAccess);
    }

    private Optional<HttpAnswer> unavailable(Command command) {
        boolean isSnapshot = command.equals(SNAPSHOT);
        if (isSnapshot ? !maySnapshot : !mayRestore) {
            return Optional.of(failure(DISABLED, command, "disabled by admin." + command.name() + ".enabled=false"));
        }
        long waitMillis = (isSnapshot ? snapshots : restores).take();
        return waitMillis == 0
                ? Optional.empty()
                : Optional.of(failure(
                        TOO_MANY_REQUESTS,
                        command,
                        "rate limit exceeded (admin.rateLimiterIntervalInMS); retry in " + waitMillis + " ms"));
    }

    /** Returns whether the client address is taken from {@code X-Forwarded-For}. */
    boolean isBehindProxy() {
        return behindProxy;
    }

    /** Returns whether snapshots may be downloaded. */
    boolean allowsSnapshots() {
        return maySnapshot;
    }

    private static HttpAnswer failure(int status, Command command, String reason) {
        HttpAnswer answer = HttpAnswer.json(status, AdminPages.fields(command.name(), Map.of(), reason));
        return status == UNAUTHORIZED ? answer.with("WWW-Authenticate", CHALLENGE) : answer;
    }

    private static HttpAnswer shed(HttpRequest request, StateAccess state) {
        byte[] body;
        try {
            body = request.body().readNBytes(SHED_BODY_BYTES_MAX + 1);
        } catch (IOException unreadable) {
            return failure(BAD_REQUEST, SHED, "cannot read the request body: " + unreadable.getMessage());
        }
        int percentage = body.length <= SHED_BODY_BYTES_MAX ? percentage(new String(body, StandardCharsets.UTF_8)) : -1;
        if (percentage < 0 || percentage > 100) {
            return failure(BAD_REQUEST, SHED, "the request body must be {\"percentage\": N}, with N from 0 to 100");
        }
        Map<String, Integer> result = new LinkedHashMap<>();
        result.put("connections_shed", state.shedConnections(percentage));
        result.put("percentage_requested", percentage);
        return HttpAnswer.json(OK, AdminPages.fields(SHED.name(), result, null));
    }

    /** Returns the field {@code percentage}, which may be a number or a string, or -1 if the body lacks a valid one. */
    private static int percentage(String body) {
        try {
            return JsonReader.read(body) instanceof Map<?, ?> fields
                    ? Integer.parseInt(String.valueOf(fields.get("percentage")))
                    : -1;
        } catch (IllegalArgumentException invalid) {
            return -1;
        }
    }

    private static HttpAnswer snapshot(HttpRequest request, CallerAccess caller) {
        StoredSnapshot taken = caller.takeSnapshot();
        // This reads the snapshot once, so a znode that the caller may not read fails the command before anything is
        // sent.
        SnapshotStream stream = new SnapshotStream(taken::read, taken.zxid());
        boolean streams = request.parameters().getOrDefault("streaming", "true").equalsIgnoreCase("true");
        HttpAnswer answer = streams
                ? HttpAnswer.of(OK, "application/octet-stream", new Stream(stream))
                : HttpAnswer.json(OK, AdminPages.fields(SNAPSHOT.name(), Map.of(), null));
        return answer.with("last_zxid", Zxid.text(taken.zxid())).with("snapshot_size", Long.toString(stream.length()));
    }

    /** A response body that streams a snapshot. */
    private record Stream(SnapshotStream snapshot) implements HttpBody {
        @Override
        public long length() {
            return snapshot.length();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            try {
                snapshot.writeTo(out);
            } catch (StorageException failure) {
                throw new IOException("cannot read the complete snapshot", failure);
            }
        }
    }

    private static HttpAnswer restore(HttpRequest request, CallerAccess caller) {
        try {
            long zxid = caller.restore(sink -> read(request.body(), sink));
            return HttpAnswer.json(OK, AdminPages.fields(RESTORE.name(), Map.of("last_zxid", zxid), null));
        } catch (UncheckedIOException e) {
            return failure(
                    INTERNAL_ERROR, RESTORE, "the snapshot is invalid, and nothing has changed: " + e.getMessage());
        }
    }

    private static void read(InputStream body, SnapshotSink sink) {
        try {
            new SnapshotReader(
                            new SnapshotInput(body, MemoryBudget.ofThisJvm().managementBufferBytes()),
                            SnapshotReader.UNNAMED,
                            sink)
                    .read();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }
}
