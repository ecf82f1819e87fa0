package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.WatchedServer;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServerTablesTest {
    @Test
    void aTruncatedListOfWatchesIsReportedEvenIfNoRowMatches() {
        assertEquals(Map.of("total", 0, "rows", List.of(), "incomplete", true), watches("truncated"));
        assertEquals(Map.of("total", 0, "rows", List.of(), "incomplete", false), watches(null));
    }

    private static Map<String, Object> watches(String error) {
        CommandAnswer result = new CommandAnswer(Map.of("path_to_session_ids", Map.of("/a", List.of(1L))), error);
        WatchedServer server = (WatchedServer) Proxy.newProxyInstance(
                WatchedServer.class.getClassLoader(),
                new Class<?>[] {WatchedServer.class},
                (proxy, method, arguments) -> result);
        return new ServerTables(server).watches("/other", Optional.empty());
    }
}
