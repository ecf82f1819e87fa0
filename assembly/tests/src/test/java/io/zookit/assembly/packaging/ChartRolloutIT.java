package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Documents;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart refuses an upgrade that would restart a ready pod while another one is unready. */
@Timeout(120)
@Tag("premerge")
class ChartRolloutIT {
    private final KubernetesApi api;

    @TempDir
    Path directory = Path.of("");

    ChartRolloutIT() throws IOException {
        api = new KubernetesApi();
    }

    @AfterEach
    void stopApi() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unready ready ready             | image.tag=next                        | 2 | 0
            ready missing ready             | config.tickTime=1000                  | 2 | 1
            ready terminating ready         | heap=256                              | 2 | 1
            pending ready unready           | podLabels.a=b                         | 1 | 0
            ready ready ready ready unready | image.tag=next,replicas=3             | 2 | 4
            unready ready ready             | image.tag=next,forceRolloutRevision=7 | 2 | 0
            """)
    void aRestartBesideAnUnreadyPodIsRefused(String pods, String values, int restarted, int unready) throws Exception {
        install(pods, currentAnnotations());
        assertRefused(values, "restart zookit-%d while zookit-%d is not ready".formatted(restarted, unready));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ready ready ready       | image.tag=next
            ready ready unready     | image.tag=next
            unready unready unready | image.tag=next
            unready ready ready     | replicas=5
            unready ready ready     | backup.keep=3
            unready ready ready     | image.tag=next,forceRolloutRevision=1
            """)
    void otherUpgradesAreAccepted(String pods, String values) throws Exception {
        install(pods, currentAnnotations());
        upgrade(values);
    }

    @Test
    void aStatefulSetWithoutAChecksumIsAssumedToRestart() throws Exception {
        install("unready ready ready", "{}");
        assertRefused("forceRolloutRevision=null", "--set forceRolloutRevision=1");
    }

    @Test
    void aFirstInstallationIsAccepted() throws Exception {
        render("--is-upgrade=false");
    }

    private String currentAnnotations() throws Exception {
        Object set = Chart.render(directory).resource("StatefulSet", "zookit");
        return "{'zookit/pod-template': '%s'}"
                .formatted(Documents.text(set, "metadata", "annotations", "zookit/pod-template"));
    }

    /** Creates the StatefulSet, and a pod for each of the states, which are separated by spaces. */
    private void install(String pods, String annotations) {
        String[] states = pods.split(" ", -1);
        api.put("/apis/apps/v1/namespaces/prod/statefulsets/zookit", """
                {'apiVersion': 'apps/v1', 'kind': 'StatefulSet', 'metadata': {'annotations': %s}, 'spec': {'replicas': %d}}
                """.formatted(annotations, states.length));
        for (int ordinal = 0; ordinal < states.length; ordinal++) {
            String fields = switch (states[ordinal]) {
                case "ready" -> conditions("True");
                case "unready" -> conditions("False");
                case "terminating" ->
                    conditions("True") + ", 'metadata': {'deletionTimestamp': '2030-01-01T00:00:00Z'}";
                case "pending" -> "'status': {'phase': 'Pending'}";
                case "missing" -> "";
                default -> throw new IllegalArgumentException(states[ordinal]);
            };
            if (!fields.isEmpty()) {
                api.put(
                        "/api/v1/namespaces/prod/pods/zookit-" + ordinal,
                        "{'apiVersion': 'v1', 'kind': 'Pod', " + fields + "}");
            }
        }
    }

    private static String conditions(String ready) {
        return "'status': {'conditions': [{'type': 'Ready', 'status': '%s'}, {'type': 'PodScheduled', 'status': 'True'}]}"
                .formatted(ready);
    }

    private void assertRefused(String values, String message) {
        // Without Helm, skip the test here, because assertThrows would report that as a failure.
        Chart.helm();
        IOException refusal = assertThrows(IOException.class, () -> upgrade(values));
        assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
    }

    private void upgrade(String values) throws Exception {
        render("--set=" + values);
    }

    /** Renders revision 1 of the release with access to the API server. */
    private void render(String option) throws Exception {
        Chart.render(
                directory,
                "--dry-run=server",
                "--disable-openapi-validation",
                "--kubeconfig=" + api.writeConfig(directory),
                option);
    }
}
