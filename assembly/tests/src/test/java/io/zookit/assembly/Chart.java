package io.zookit.assembly;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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
     * Renders the chart for a release named zookit, as for an upgrade, so that all hooks are there.
     *
     * @param options of Helm, for values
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
        Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        try (var text = Files.newBufferedReader(output)) {
            return new Chart(StreamSupport.stream(yaml.loadAll(text).spliterator(), false)
                    .filter(Map.class::isInstance)
                    .map(Chart::map)
                    .toList());
        }
    }

    /** Returns Helm from the PATH, or skips the test. */
    private static Path helm() {
        return program("helm").orElseThrow(() -> new TestAbortedException("helm is not installed"));
    }

    static Optional<Path> program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    List<Map<String, Object>> resources() {
        return resources;
    }

    /** The resource of a kind whose name ends so. */
    Map<String, Object> resource(String kind, String nameEnd) {
        return resources.stream()
                .filter(each -> each.get("kind").equals(kind)
                        && text(each, "metadata", "name").endsWith(nameEnd))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " ..." + nameEnd));
    }

    @SuppressWarnings("unchecked") // The keys of YAML's maps are text here.
    static Map<String, Object> map(Object yaml) {
        return (Map<String, Object>) yaml;
    }

    /** What is at a path of keys; a number stands for a place in a list. */
    static Object at(Object yaml, Object... path) {
        Object here = yaml;
        for (Object step : path) {
            here = step instanceof Integer place
                    ? ((List<?>) here).get(place)
                    : map(here).get(step);
            if (here == null) {
                throw new AssertionError("no " + step + " in " + yaml);
            }
        }
        return here;
    }

    static String text(Object yaml, Object... path) {
        return at(yaml, path).toString();
    }

    static List<Map<String, Object>> list(Object yaml, Object... path) {
        return ((List<?>) at(yaml, path)).stream().map(Chart::map).toList();
    }

    /** The variables of a container, by name. */
    static Map<String, String> environment(Object container) {
        return list(container, "env").stream()
                .filter(each -> each.containsKey("value"))
                .collect(java.util.stream.Collectors.toMap(each -> text(each, "name"), each -> text(each, "value")));
    }
}
