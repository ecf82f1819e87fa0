package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Documents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The manifests for Kubernetes without Helm. */
class ManifestsTest {
    /** A probe that connects as a client would restart a healthy server that has reached its connection limit. */
    @ParameterizedTest
    @ValueSource(strings = {"kubernetes.yaml", "kubernetes-ensemble.yaml"})
    void probesDoNotConnectAsClients(String name) throws IOException {
        String text = Files.readString(Path.of("../../deploy").resolve(name));
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        Map<String, Object> set = StreamSupport.stream(yaml.loadAll(text).spliterator(), false)
                .map(Documents::map)
                .filter(each -> each.get("kind").equals("StatefulSet"))
                .findFirst()
                .orElseThrow();
        Map<String, Object> container =
                Documents.list(set, "spec", "template", "spec", "containers").get(0);
        for (String probe : List.of("livenessProbe", "startupProbe")) {
            assertEquals("/livez", Documents.text(container, probe, "httpGet", "path"));
            String port = Documents.text(container, probe, "httpGet", "port");
            String number = Documents.list(container, "ports").stream()
                    .filter(each -> Documents.text(each, "name").equals(port))
                    .map(each -> Documents.text(each, "containerPort"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(text.contains("metricsProvider.httpPort=" + number + "\n"), "the port that the server opens");
        }
        assertEquals(
                name.contains("ensemble") ? "/readyz?exclude=quorum" : "/readyz",
                Documents.text(container, "readinessProbe", "httpGet", "path"));
    }
}
