package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Documents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ports that the chart and the manifest of an ensemble open to other pods. */
@Tag("premerge")
class NetworkPolicyIT {
    private static final String ISTIO = "--api-versions=security.istio.io/v1";
    private static final String SHADOW = "networkPolicy.extraPeers[0].podSelector.matchLabels.app=shadow";
    private static final String ELSEWHERE = "198.51.100.1";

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
        assertEquals(List.of(), policies(Chart.render(directory, ISTIO, "--set", "networkPolicy.enabled=false")));
    }

    @Test
    void theMeshPolicyNeedsIstiosApi() throws Exception {
        assertEquals(List.of("NetworkPolicy"), policies(Chart.render(directory, "--set", SHADOW)));
        assertEquals(
                List.of("NetworkPolicy"),
                policies(Chart.render(directory, ISTIO, "--set", SHADOW + ",networkPolicy.istio=false")));
        Chart older = Chart.render(directory, "--api-versions=security.istio.io/v1beta1/AuthorizationPolicy");
        assertEquals(
                "security.istio.io/v1beta1",
                older.resource("AuthorizationPolicy", "").get("apiVersion"));
    }

    @Test
    void inAMeshOnlyServersReachThePortsForMembers() throws Exception {
        Chart chart = Chart.render(directory, ISTIO, "--set", "networkPolicy=null,config.observerMasterPort=2191");
        assertClosedToOthers("[2191, 2888, 3888]", chart);
        assertClosedInMesh(List.of(2191, 2888, 3888), chart, chart);
    }

    @Test
    void theManifestForIstioHasTheSamePolicy() throws Exception {
        assertClosedInMesh(
                List.of(2888, 3888),
                Chart.read(Chart.FOLDER.resolveSibling("kubernetes-ensemble.yaml")),
                Chart.read(Chart.FOLDER.resolveSibling("kubernetes-istio.yaml")));
    }

    @Test
    void theMeshAdmitsThePeers() throws Exception {
        IOException refused = assertThrows(IOException.class, () -> Chart.render(directory, ISTIO, "--set", SHADOW));
        assertTrue(String.valueOf(refused.getMessage()).contains("extraPeers[0].serviceAccount"), refused::toString);

        Path values = Files.writeString(directory.resolve("values.yaml"), """
                networkPolicy:
                  extraPeers:
                    - {podSelector: {matchLabels: {app: shadow}}, serviceAccount: prod/shadow}
                    - ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.128/25]}
                    - ipBlock: {cidr: 192.0.2.192/26, except: [192.0.2.224/27]}
                """);
        Chart chart = Chart.render(directory, ISTIO, "--values", values.toString());
        assertEquals(
                Map.of("podSelector", Map.of("matchLabels", Map.of("app", "shadow"))),
                Documents.at(chart.resource("NetworkPolicy", "zookit"), "spec", "ingress", 0, "from", 1));
        MeshPolicy policy = MeshPolicy.of(chart);
        assertFalse(policy.denies("cluster.local/ns/prod/sa/shadow", ELSEWHERE, 2888));
        assertEquals(
                List.of("192.0.2.130", "192.0.2.230", ELSEWHERE),
                Stream.of("192.0.2.1", "192.0.2.130", "192.0.2.200", "192.0.2.230", ELSEWHERE)
                        .filter(address -> policy.denies("cluster.local/ns/prod/sa/default", address, 2888))
                        .toList());
        assertFalse(policy.denies("cluster.local/ns/prod/sa/zookit", "192.0.2.130", 2888));
    }

    private static void assertClosedInMesh(List<Integer> ports, Chart ensemble, Chart policies) {
        Object set = Documents.at(ensemble.resource("StatefulSet", "zookit"), "spec");
        assertEquals(
                Documents.at(set, "selector"),
                Documents.at(policies.resource("AuthorizationPolicy", ""), "spec", "selector"));
        String account = Documents.text(set, "template", "spec", "serviceAccountName");
        assertEquals(account, Documents.text(ensemble.resource("ServiceAccount", ""), "metadata", "name"));
        MeshPolicy policy = MeshPolicy.of(policies);
        Map.of(
                        "cluster.local/ns/prod/sa/" + account,
                        List.<Integer>of(),
                        "example.org/ns/prod/sa/" + account,
                        List.<Integer>of(),
                        // The NetworkPolicy decides for a pod outside the mesh.
                        "",
                        List.<Integer>of(),
                        "cluster.local/ns/prod/sa/default",
                        ports,
                        "cluster.local/ns/not-prod/sa/" + account,
                        ports)
                .forEach((principal, closed) -> assertEquals(
                        closed,
                        IntStream.rangeClosed(1, 65_535)
                                .filter(port -> policy.denies(principal, ELSEWHERE, port))
                                .boxed()
                                .toList(),
                        principal));
    }

    private static List<String> policies(Chart chart) {
        return chart.resources().stream()
                .map(resource -> Documents.text(resource, "kind"))
                .filter(kind -> kind.endsWith("Policy"))
                .toList();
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
        assertTrue(Documents.list(rules.get(1), "ports").contains(Map.of("port", 15_008)), "the tunnel of a mesh");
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
