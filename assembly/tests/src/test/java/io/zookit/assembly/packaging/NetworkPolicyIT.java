package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Documents;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ports that the chart and the manifest of an ensemble open to other pods. */
@Tag("premerge")
class NetworkPolicyIT {
    @TempDir
    Path directory = Path.of("");

    /** A null value stands for {@code --reuse-values} from a chart without that key. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls.clients.secret=a                                        | [2888, 3888]
            networkPolicy=null                                          | [2888, 3888]
            config.observerMasterPort=12191                             | [2888, 3888, 12191]
            env.ZOO_MEMBER_PORTS=4001:4000,config.observerMasterPort=0  | [4000, 4001]
            """)
    void onlyServersReachThePortsForMembers(String values, String ports) throws Exception {
        assertClosedToOthers(ports, Chart.render(directory, "--set", values));
    }

    @Test
    void theManifestHasTheSamePolicy() throws Exception {
        assertClosedToOthers("[2888, 3888]", Chart.read(Chart.FOLDER.resolveSibling("kubernetes-ensemble.yaml")));
    }

    @Test
    void oneValueAddsPeers() throws Exception {
        Chart chart = Chart.render(
                directory, "--set", "networkPolicy.enabled=null,networkPolicy.extraPeers[0].ipBlock.cidr=192.0.2.0/24");
        assertEquals(
                List.of(servers(chart), Map.of("ipBlock", Map.of("cidr", "192.0.2.0/24"))),
                Documents.list(chart.resource("NetworkPolicy", "zookit"), "spec", "ingress", 0, "from"));
    }

    @Test
    void oneValueDisablesThePolicy() throws Exception {
        assertTrue(Chart.render(directory, "--set", "networkPolicy.enabled=false").resources().stream()
                .noneMatch(resource -> resource.get("kind").equals("NetworkPolicy")));
    }

    private static Map<String, Object> servers(Chart chart) {
        return Map.of("podSelector", Documents.at(chart.resource("StatefulSet", "zookit"), "spec", "selector"));
    }

    private static void assertClosedToOthers(String ports, Chart chart) {
        Object policy = Documents.at(chart.resource("NetworkPolicy", "zookit"), "spec");
        assertEquals(servers(chart).get("podSelector"), Documents.at(policy, "podSelector"));
        List<Map<String, Object>> rules = Documents.list(policy, "ingress");
        assertEquals(2, rules.size());
        assertEquals(List.of(servers(chart)), rules.get(0).get("from"));
        assertEquals(ports, select(rules.get(0), true));
        assertEquals(null, rules.get(1).get("from"));
        assertEquals(ports, select(rules.get(1), false));
    }

    /** Lists the ports that a rule admits, or those that it does not. */
    private static String select(Map<String, Object> rule, boolean admitted) {
        List<Map<String, Object>> ranges = Documents.list(rule, "ports");
        return IntStream.rangeClosed(1, 65_535)
                .filter(port -> ranges.stream().anyMatch(range -> contains(range, port)) == admitted)
                .boxed()
                .toList()
                .toString();
    }

    private static boolean contains(Map<String, Object> range, int port) {
        int first = (Integer) Documents.at(range, "port");
        return first <= port && port <= (Integer) range.getOrDefault("endPort", first);
    }
}
