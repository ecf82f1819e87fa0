package io.zookit.kernel.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.kernel.loading.PluginName;
import io.zookit.spi.PluginKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortConflictsTest {
    private static final String ENSEMBLE = "dataDir=/data initLimit=1 syncLimit=1 config.serverId=1"
            + " server.1=a:2888:3888 server.2=b:2889:3889 server.3=c:2888:3888 ";
    private static final List<PluginName> HTTP =
            List.of(new PluginName(PluginKind.MANAGEMENT, "admin"), new PluginName(PluginKind.METRICS, "prometheus"));

    private static List<Problem> conflicts(String lines, List<PluginName> plugins) {
        Config config = Config.parse("zoo.cfg", (ENSEMBLE + lines).replace(' ', '\n'), Map.of());
        assertEquals(List.of(), Problem.errorsOf(config.problems()));
        List<Problem> problems = new ArrayList<>();
        PortConflicts.check(config, plugins, problems);
        return problems;
    }

    @ParameterizedTest
    @CsvSource({
        "clientPort=2181, ''",
        "clientPort=2888, ERROR",
        "secureClientPort=3888, ERROR",
        "clientPort=2889, ''",
        "clientPort=8080, ERROR",
        "clientPort=7000, ERROR",
        "clientPort=8080 clientPortAddress=localhost, ERROR",
        "clientPort=8080 clientPortAddress=10.0.0.1, ''",
        "clientPort=0 admin.serverPort=0, ''",
        "clientPort=2181 admin.serverPort=3888, ''",
        "clientPort=2181 admin.serverPort=3888 quorumListenOnAllIPs=true, ERROR",
        "clientPort=2181 metricsProvider.httpPort=8080, WARNING",
        "clientPort=2181 metricsProvider.httpsPort=2181, ERROR",
        "clientPort=7000 metricsProvider.httpsPort=7001, ''",
        "clientPort=2181 metricsProvider.httpPort=7001 metricsProvider.httpsPort=7001, ''"
    })
    void aPortConflictsOnlyOnOverlappingAddresses(String lines, String severity) {
        assertEquals(
                severity,
                conflicts(lines, HTTP).stream()
                        .map(problem -> problem.severity().name())
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void theErrorNamesBothSettings() {
        assertEquals(
                List.of("port 8080 is used twice: as the client port (zoo.cfg:8 clientPort=8080) and as the admin port"
                        + " (the default of admin.serverPort). Change one of them."),
                Problem.errorsOf(conflicts("clientPort=8080", HTTP)));
        assertEquals(List.of(), conflicts("clientPort=8080", List.of()));
    }
}
