package io.zookit.http;

import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.WatchedServer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * {@code /livez} and {@code /readyz}: 200 for yes and 503 for no, each with a reason. A server that is alive and not ready is to be left
 * alone, and not to be restarted.
 */
public final class HealthPages {
    static final String LIVENESS = "/livez";
    static final String READINESS = "/readyz";

    private static final int YES = 200;
    private static final int NO = 503;

    private final WatchedServer server;

    /** The health of a server. */
    public HealthPages(WatchedServer server) {
        this.server = server;
    }

    /** Answers a request for one of the two; empty for any other. */
    public Optional<HttpAnswer> answer(HttpRequest request) {
        return switch (request.path()) {
            case LIVENESS -> Optional.of(answer("alive", server.life()));
            case READINESS -> Optional.of(answer("ready", server.readiness()));
            default -> Optional.empty();
        };
    }

    private static HttpAnswer answer(String question, Health health) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put(question, health.good());
        facts.put("reason", health.reason());
        return HttpAnswer.json(health.good() ? YES : NO, facts);
    }
}
