package io.zookit.http;

import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.WatchedServer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Serves the {@code /livez} and {@code /readyz} probes. Each returns 200 on success or 503 on failure, with a reason. A
 * server that is alive but not ready should not be restarted.
 */
public final class HealthPages {
    static final String LIVENESS = "/livez";
    static final String READINESS = "/readyz";

    private static final int YES = 200;
    private static final int NO = 503;

    private final WatchedServer server;

    /** Creates the probes for a server. */
    public HealthPages(WatchedServer server) {
        this.server = server;
    }

    /** Returns the response to a probe request, or empty for any other path. */
    public Optional<HttpAnswer> answer(HttpRequest request) {
        return switch (request.path()) {
            case LIVENESS -> Optional.of(answer("alive", server.life()));
            case READINESS -> Optional.of(answer("ready", readiness(request)));
            default -> Optional.empty();
        };
    }

    private Health readiness(HttpRequest request) {
        return "quorum".equals(request.parameters().get("exclude"))
                ? server.readinessExcludingQuorum()
                : server.readiness();
    }

    private static HttpAnswer answer(String question, Health health) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put(question, health.good());
        facts.put("reason", health.reason());
        return HttpAnswer.json(health.good() ? YES : NO, facts);
    }
}
