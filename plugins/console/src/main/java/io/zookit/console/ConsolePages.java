package io.zookit.console;

import io.zookit.json.JsonWriter;
import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.subtree.MemoryLimitException;
import io.zookit.subtree.SubtreeException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console's web page and its HTTP API. Security headers and origin checks ensure that the page loads only
 * its own resources, and that other sites cannot frame it, read it or send requests on behalf of its user.
 */
final class ConsolePages implements AutoCloseable {
    static final String PATH = "/console";
    private static final String REQUESTS = PATH + "/api/";
    private static final int OK = 200;
    private static final int WRONG_METHOD = 405;

    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none';"
                    + " frame-ancestors 'none'",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "no-referrer");

    private final OwnPage page;
    private final SessionCache kept;
    private final WebSessions visitors;
    private final QueryHandler questions;
    private final UpdateHandler changes;

    /**
     *
     * @param page the origin check for requests
     * @param writes whether logged-in users may change znodes
     * @param threads creates the thread that expires idle visitors
     */
    ConsolePages(
            WatchedServer server,
            OwnPage page,
            Users users,
            boolean writes,
            ChartSamples samples,
            ServerClock clock,
            ThreadFactory threads) {
        this.page = page;
        this.kept = new SessionCache(server::state);
        this.visitors = new WebSessions(server, users, writes, clock, kept, threads);
        BulkPermit bulk = new BulkPermit();
        ZnodeHistory history = new ZnodeHistory(server);
        this.questions = new QueryHandler(visitors, new ServerTables(server), samples, history, kept, bulk);
        this.changes = new UpdateHandler(
                visitors, users, history, new ImportHandler(kept, bulk), kept.deletionPreviews(), bulk);
    }

    /** Returns the response to use while the server is starting or stopping. */
    static PageAnswer closed() {
        return secured(failure(RefusedException.UNAVAILABLE, "the server is starting or stopping"));
    }

    PageAnswer answer(PageRequest request) {
        kept.requestStarted();
        try {
            return secured(found(request));
        } catch (RefusedException refused) {
            return secured(failure(refused.status(), refused.getMessage()));
        } catch (SubtreeException rejected) {
            RefusedException refused = RefusedException.of(rejected.code(), ResponseLimits.abbreviate(rejected.path()));
            return secured(failure(refused.status(), refused.getMessage()));
        } catch (MemoryLimitException tooLarge) {
            return secured(failure(
                    RefusedException.TOO_LARGE,
                    ResponseLimits.abbreviate(tooLarge.subject()) + " exceed the console's limit; use zkCli.sh"));
        } catch (ServerBusyException busy) {
            return secured(failure(RefusedException.UNAVAILABLE, busy.getMessage()));
        } finally {
            kept.requestEnded();
        }
    }

    private PageAnswer found(PageRequest request) {
        boolean changes = request.method().equals("POST");
        if (!changes && !request.method().equals("GET") && !request.method().equals("HEAD")) {
            throw new RefusedException(WRONG_METHOD, "only GET and POST are supported");
        }
        if (!request.path().startsWith(REQUESTS)) {
            return PageFiles.answer(request.path().substring(PATH.length()).replaceFirst("^/", ""));
        }
        if (!page.isSourceOf(request)) {
            throw new RefusedException(RefusedException.FORBIDDEN, "cross-site requests are not allowed");
        }
        String name = request.path().substring(REQUESTS.length());
        return changes ? this.changes.answer(name, request) : questions.answer(name, request);
    }

    static PageAnswer json(Map<String, ? extends @Nullable Object> facts) {
        return json(OK, facts);
    }

    private static PageAnswer json(int status, Map<String, ? extends @Nullable Object> facts) {
        return new PageAnswer(
                status,
                Map.of("Content-Type", "application/json"),
                JsonWriter.text(facts, JsonWriter.Style.JAVASCRIPT).getBytes(StandardCharsets.UTF_8));
    }

    private static PageAnswer failure(int status, @Nullable String reason) {
        return json(status, Map.of("error", String.valueOf(reason)));
    }

    private static PageAnswer secured(PageAnswer answer) {
        Map<String, String> headers = new LinkedHashMap<>(answer.headers());
        headers.putAll(HEADERS);
        if (answer.status() == WRONG_METHOD) {
            headers.put("Allow", "GET, HEAD, POST");
        } else if (answer.status() == RefusedException.UNKNOWN) {
            // RFC 9110 requires a challenge. Browsers show no dialog for a scheme that they do not know.
            headers.put("WWW-Authenticate", "Cookie realm=\"console\"");
        }
        return new PageAnswer(answer.status(), headers, answer.body());
    }

    @Override
    public void close() {
        visitors.close();
    }
}
