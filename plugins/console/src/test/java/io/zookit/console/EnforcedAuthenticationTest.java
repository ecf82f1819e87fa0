package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnforcedAuthenticationTest {
    @Test
    void aLocalBrowserIsAskedToLogInAndOpensNoSession(@TempDir Path directory) {
        try (ConsoleServer server = new ConsoleServer(directory, false, true, "digest")) {
            assertEquals(
                    401, server.guest().get("/console/api/znode", "path", "/").status());
            assertEquals(
                    List.of(0.0),
                    server.metrics().stream()
                            .filter(metric -> metric.name().equals("global_sessions"))
                            .map(metric -> metric.samples().get(0).value())
                            .toList());
            assertEquals(
                    200, server.ann().get("/console/api/znode", "path", "/").status());
        }
    }
}
