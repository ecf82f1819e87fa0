package io.zookit.admin;

import io.zookit.http.HealthPages;
import io.zookit.http.HttpAnswer;
import io.zookit.http.HttpBody;
import io.zookit.http.HttpRequest;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.WatchedServer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Routes HTTP requests to the command list, the commands, the health checks and the HTTP handlers of other plugins. As
 * in Apache ZooKeeper's admin server, a command that reports a failure in its {@code error} field still returns status
 * 200.
 */
final class AdminPages {
    /** The path of the web console. A request for {@code /} is redirected there if a plugin provides the console. */
    static final String CONSOLE = "/console";

    private static final int OK = 200;
    private static final int FOUND = 302;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;
    /** A command that succeeds if and only if the server is serving clients. */
    private static final String SERVING_CHECK = "ruok";

    private static final Set<String> PROBES = Set.of(SERVING_CHECK, "is_read_only", "isro");

    /** The commands that change state, besides the {@link StateCommands}. */
    private static final Set<String> MUTATING =
            Set.of("connection_stat_reset", "observer_connection_stat_reset", "set_trace_mask", "stat_reset");
    /** The names and aliases of the commands whose responses grow with the data. */
    private static final Set<String> BULK = Set.of("dump", "watches", "wchc", "watches_by_path", "wchp");
    /** The commands that show more paths or users to a caller with credentials. The others ignore credentials. */
    private static final Set<String> LISTING_PATHS = Set.of("dump", "top", "watches", "watches_by_path");

    private final WatchedServer server;
    private final StateCommands commands;
    private final CrossSiteGuard guard;
    private final HealthPages health;
    private final String listPath;
    private final BooleanSupplier isLocal;

    /**
     * Creates the request router.
     *
     * @param commands the commands that export or replace all data
     * @param guard rejects requests that pages of other sites trigger
     * @param path the URL path of the command list
     * @param isLocal returns whether the port is bound to loopback; called for each request
     */
    AdminPages(
            WatchedServer server, StateCommands commands, CrossSiteGuard guard, String path, BooleanSupplier isLocal) {
        this.server = server;
        this.commands = commands;
        this.guard = guard;
        this.health = new HealthPages(server);
        this.listPath = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        this.isLocal = isLocal;
    }

    /** Responds to a client that may use only the health checks. */
    HttpAnswer answerProbe(HttpRequest request) {
        boolean isProbe = isCommandPath(request.path()) && PROBES.contains(commandName(request));
        return health.answer(request)
                .orElseGet(
                        () -> isProbe
                                ? runCommand(request)
                                : HttpAnswer.text(
                                        FORBIDDEN,
                                        "only health checks are served on this address; to serve all commands, set admin.serverAddress=0.0.0.0\n"));
    }

    HttpAnswer answer(HttpRequest request) {
        if (guard.isForeign(request, isLocal.getAsBoolean())) {
            return HttpAnswer.text(
                    FORBIDDEN,
                    "cross-site requests are not allowed; if a proxy is used, add its host name to admin.hostNames\n");
        }
        Optional<PluginPages> pages = server.pages().stream()
                .filter(each -> !each.path().equals(listPath))
                .filter(each -> (request.path() + "/").startsWith(each.path() + "/"))
                .findFirst();
        if (pages.isPresent()) {
            return pluginPage(pages.get(), request);
        }
        Optional<Command> command =
                isCommandPath(request.path()) ? StateCommands.find(commandName(request)) : Optional.empty();
        if (command.isPresent()) {
            return guard.mayChangeState(request) ? runStateCommand(command.get(), request) : rejectCrossSiteChange();
        }
        if (isCommandPath(request.path()) && MUTATING.contains(primaryName(commandName(request)))) {
            if (!request.method().equals("GET")) {
                return HttpAnswer.methodNotAllowed("GET");
            }
            return guard.mayChangeState(request) ? runCommand(request) : rejectCrossSiteChange();
        }
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return HttpAnswer.methodNotAllowed("GET, HEAD");
        }
        return health.answer(request).orElseGet(() -> runCommand(request));
    }

    /**
     * Returns whether the console is available: a plugin provides it, and the command list is not configured at the
     * same path.
     */
    boolean hasConsole() {
        return !listPath.equals(CONSOLE)
                && server.pages().stream().anyMatch(pages -> pages.path().equals(CONSOLE));
    }

    /** Returns whether the response for a path can need much memory. */
    boolean isBulk(String path) {
        return isCommandPath(path) && BULK.contains(path.substring(listPath.length() + 1));
    }

    private HttpAnswer rejectCrossSiteChange() {
        return HttpAnswer.text(
                FORBIDDEN,
                "this command changes state, and the request may come from another site. Use curl or a link at "
                        + listPath
                        + "; in a browser, the host must be localhost, an IP address or listed in admin.hostNames\n");
    }

    private static HttpAnswer pluginPage(PluginPages pages, HttpRequest request) {
        PageAnswer answer = pages.answer(new PageRequest(
                request.method(),
                request.path(),
                request.parameters(),
                request.headers(),
                request.client(),
                request.encrypted(),
                request.body()));
        return new HttpAnswer(answer.status(), answer.headers(), HttpBody.of(answer.body()));
    }

    private boolean isCommandPath(String path) {
        return path.startsWith(listPath + "/");
    }

    private String commandName(HttpRequest request) {
        return request.path().substring(listPath.length() + 1);
    }

    private HttpAnswer runStateCommand(Command command, HttpRequest request) {
        try {
            CommandAnswer servingCheck = server.run(SERVING_CHECK, Map.of());
            Optional<StateAccess> state = server.state();
            return servingCheck.error() == null && state.isPresent()
                    ? commands.answer(command, request, state.get())
                    : HttpAnswer.json(OK, fields(command.name(), Map.of(), servingCheck.error()));
        } catch (ServerBusyException busy) {
            return HttpAnswer.json(UNAVAILABLE, fields(command.name(), Map.of(), busy.getMessage()));
        }
    }

    private HttpAnswer runCommand(HttpRequest request) {
        String path = request.path();
        if (path.equals(listPath) || path.equals(listPath + "/")) {
            return commandList();
        }
        if (path.equals("/") && hasConsole()) {
            return HttpAnswer.text(
                            FOUND,
                            "the web console is at " + CONSOLE + ", and the list of commands at " + listPath + "\n")
                    .with("Location", CONSOLE);
        }
        if (!isCommandPath(path)) {
            return HttpAnswer.text(NOT_FOUND, "the list of commands is at " + listPath + "\n");
        }
        String name = primaryName(commandName(request));
        try {
            CommandAnswer answer = server.state()
                    .filter(state -> LISTING_PATHS.contains(name))
                    .flatMap(state ->
                            commands.authenticate(request, state).or(() -> commands.guestAccess(request, state)))
                    .map(caller -> caller.run(name, request.parameters()))
                    .orElseGet(() -> server.run(commandName(request), request.parameters()));
            return HttpAnswer.json(OK, fields(name, answer.facts(), answer.error()));
        } catch (ServerBusyException busy) {
            return HttpAnswer.json(UNAVAILABLE, fields(name, Map.of(), busy.getMessage()));
        }
    }

    /**
     * Returns the primary name of a command, given its name or an alias. As in Apache ZooKeeper, a response contains
     * the primary name even if the request used an alias.
     */
    private String primaryName(String requested) {
        return server.commands().stream()
                .filter(command -> command.aliases().contains(requested))
                .map(Command::name)
                .findFirst()
                .orElse(requested);
    }

    /**
     * Returns the fields of a JSON response, followed by the {@code command} and {@code error} fields with which every
     * response ends.
     */
    static Map<String, @Nullable Object> fields(
            String name, Map<String, ? extends @Nullable Object> facts, @Nullable String error) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(facts);
        fields.put("command", name);
        fields.put("error", error);
        return fields;
    }

    private HttpAnswer commandList() {
        StringBuilder page = new StringBuilder();
        Stream.concat(server.commands().stream(), StateCommands.names().stream())
                .sorted(Comparator.comparing(Command::name))
                .forEach(command -> page.append("<a href=\"")
                        .append(escaped(listPath))
                        .append('/')
                        .append(command.name())
                        .append("\">")
                        .append(command.name())
                        .append("</a>\n<br/>\n"));
        return HttpAnswer.of(OK, "text/html; charset=utf-8", page.toString());
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
    }
}
