package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Hosts;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates a pod of the chart: runs its command and variables on a separate host, with temporary directories as
 * volumes.
 */
final class Pod implements AutoCloseable {
    private final Hosts hosts;
    private final int place;
    private final Path directory;
    private final Map<String, Object> container;
    private Distribution image = Distribution.built();
    private Running running;

    Pod(Hosts hosts, int place, Path directory, Map<String, Object> container) {
        this.hosts = hosts;
        this.place = place;
        this.directory = directory;
        this.container = container;
    }

    /** Selects the image for the next commands. */
    void runs(Distribution other) {
        image = other;
    }

    /** Deletes the pod's volumes, like deleting its claims and then the pod. */
    void deleteVolumes() throws IOException {
        Distribution.delete(directory.resolve("volume-" + place));
        Distribution.delete(directory.resolve("tmp-" + place));
    }

    /** Writes the configuration files that the chart provides to the container. */
    static void configure(Path directory, Chart chart) throws IOException {
        Path folder = Files.createDirectories(directory.resolve("configuration"));
        for (Map.Entry<String, Object> file : Documents.map(Documents.at(chart.resource("ConfigMap", "zookit"), "data"))
                .entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue().toString());
        }
    }

    private Map<String, String> environment() throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (Map.Entry<String, String> variable : Chart.environment(container).entrySet()) {
            variables.put(variable.getKey(), here(variable.getValue()));
        }
        variables.putIfAbsent("ZOO_MEMBER_NAME", "zookit-" + place);
        variables.put("ZK_SERVER_HEAP", "128");
        variables.put(
                "TMPDIR",
                Files.createDirectories(directory.resolve("tmp-" + place)).toString());
        return variables;
    }

    /** Maps the container's paths to the test's directories. */
    private String here(String value) {
        if (value.startsWith("/etc/zookit")) {
            return directory.resolve("configuration").toString();
        }
        return value.startsWith("/data") || value.startsWith("/tmp")
                ? directory.resolve("volume-" + place) + value
                : value;
    }

    private Running run(List<String> command, Map<String, String> more) throws IOException {
        Map<String, String> variables = environment();
        variables.putAll(more);
        List<String> words = new ArrayList<>(command);
        words.set(0, words.get(0).replace("/opt/zookit", image.directory().toString()));
        return Running.start(directory, variables, hosts.on(place, words));
    }

    private static List<String> words(Object command) {
        return ((List<?>) command).stream().map(Object::toString).toList();
    }

    /** Starts the container's command. */
    Running command() throws IOException {
        return run(words(Documents.at(container, "command")), Map.of());
    }

    void start() throws IOException {
        running = command();
    }

    /** Stops the pod like Kubernetes: first the preStop hook, then the signal. */
    void stop(int wanted) throws Exception {
        List<String> hook = words(Documents.at(container, "lifecycle", "preStop", "exec", "command"));
        try (Running before = run(hook, Map.of("ZOO_MEMBERS_WANTED", Integer.toString(wanted)))) {
            before.exitCode();
        }
        running.terminate();
        running.exitCode();
    }

    /** Waits until the container has exited, as Kubernetes does before a restart. */
    void awaitEnd() throws Exception {
        running.exitCode();
    }

    /** Runs the command-line client in this pod, and returns its output. */
    String client(String... words) throws Exception {
        return script("zkCli.sh", Map.of(), words);
    }

    /** Runs a script of the distribution in this pod, and returns its output. */
    String script(String name, Map<String, String> variables, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("/opt/zookit/bin/" + name));
        command.addAll(List.of(words));
        try (Running script = run(command, variables)) {
            assertEquals(0, script.exitCode(), script::text);
            return script.text();
        }
    }

    /** Pipes a backup into the documented restore command. */
    Running restore(Path backup) throws IOException {
        Path script = image.directory().resolve("image/member.sh");
        return run(List.of("sh", "-c", "cat \"$1\" | \"$0\" restore", script.toString(), backup.toString()), Map.of());
    }

    /** Sends a four-letter command over the pod's loopback interface. */
    String word(String word) throws Exception {
        String script = "exec 3<> /dev/tcp/127.0.0.1/2181 && printf %s \"$0\" >&3 && cat <&3";
        try (Running query = Running.start(directory, Map.of(), hosts.on(place, List.of("bash", "-c", script, word)))) {
            return query.exitCode() == 0 ? query.text() : "";
        }
    }

    /** Waits until the server is in one of these modes. */
    void awaitMode(String... modes) throws Exception {
        Waiting.until(
                () -> List.of(modes).stream().anyMatch(word("srvr")::contains),
                () -> "server " + place + " is one of " + List.of(modes) + "\n" + text());
    }

    /** Waits until the server's membership has this number of voters. */
    void awaitVoters(int count) throws Exception {
        Waiting.until(
                () -> word("conf")
                                .lines()
                                .filter(line -> line.matches("server\\.\\d+=.*:participant.*"))
                                .count()
                        == count,
                () -> "there are " + count + " voters\n" + text());
    }

    String text() {
        return running == null ? "" : running.text();
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
    }
}
