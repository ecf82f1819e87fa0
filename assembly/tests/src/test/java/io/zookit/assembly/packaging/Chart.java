package io.zookit.assembly.packaging;

import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.opentest4j.TestAbortedException;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The Helm chart as Helm renders it. */
final class Chart {
    static final Path FOLDER = Path.of("../../deploy/helm").toAbsolutePath().normalize();

    private final List<Map<String, Object>> resources;

    private Chart(List<Map<String, Object>> resources) {
        this.resources = resources;
    }

    /**
     * Renders the chart as an upgrade of a release named zookit, so that it includes all hooks.
     *
     * @param options Helm options that set values
     */
    static Chart render(Path directory, String... options) throws Exception {
        Path output = directory.resolve("rendered.yaml");
        List<String> command = new ArrayList<>(
                List.of("sh", "-c", "\"$@\" > \"$0\"", output.toString(), helm().toString(), "template", "zookit"));
        command.addAll(List.of(FOLDER.toString(), "--is-upgrade", "--namespace", "prod"));
        command.addAll(List.of(options));
        try (Running helm = Running.start(directory, Map.of("HOME", directory.toString()), command)) {
            if (helm.exitCode() != 0) {
                throw new IOException(helm.text());
            }
        }
        return read(output);
    }

    /** Reads the resources of a manifest. */
    static Chart read(Path manifest) throws IOException {
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        try (var text = Files.newBufferedReader(manifest)) {
            return new Chart(StreamSupport.stream(yaml.loadAll(text).spliterator(), false)
                    .filter(Map.class::isInstance)
                    .map(Documents::map)
                    .toList());
        }
    }

    /** Returns Helm from the PATH, or skips the test. */
    static Path helm() {
        return Running.program("helm").orElseThrow(() -> new TestAbortedException("helm is not installed"));
    }

    List<Map<String, Object>> resources() {
        return resources;
    }

    /** Returns the resource with this kind and name suffix. */
    Map<String, Object> resource(String kind, String nameEnd) {
        return resources.stream()
                .filter(each -> each.get("kind").equals(kind)
                        && Documents.text(each, "metadata", "name").endsWith(nameEnd))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " ..." + nameEnd));
    }

    /** The variables of a container, by name. */
    static Map<String, String> environment(Object container) {
        return Documents.list(container, "env").stream()
                .filter(each -> each.containsKey("value"))
                .collect(java.util.stream.Collectors.toMap(
                        each -> Documents.text(each, "name"), each -> Documents.text(each, "value")));
    }
}
