package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A session gateway of the built distribution. */
final class GatewayProcess implements AutoCloseable {
    static final String PROPERTY = "zookit.viaGateway";

    private final int port = Ports.free();
    private final int metricsPort = Ports.free();
    private final Running running;

    /** Starts a gateway with the lines of a configuration file and further options, and waits until it listens. */
    GatewayProcess(Path directory, String servers, List<String> lines, String... options) {
        this(directory, Map.of(), servers, lines, options);
    }

    /** Starts a gateway with additional environment variables. */
    GatewayProcess(
            Path directory, Map<String, String> environment, String servers, List<String> lines, String... options) {
        this(Distribution.built(), directory, environment, servers, lines, options);
    }

    /** Starts the gateway of any distribution. */
    GatewayProcess(
            Distribution distribution,
            Path directory,
            Map<String, String> environment,
            String servers,
            List<String> lines,
            String... options) {
        try {
            Path file = Files.writeString(
                    Files.createDirectories(directory).resolve("gateway-" + port + ".cfg"),
                    "metricsProvider.httpHost=127.0.0.1\n" + String.join("\n", lines));
            List<String> all = new ArrayList<>(List.of(
                    "--servers=" + servers, "--port=" + port, "--metrics-port=" + metricsPort, "--config=" + file));
            all.addAll(List.of(options));
            running = launch(distribution, directory, environment, all);
            running.awaitLine("Gateway is ready");
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("Cannot start a gateway", e);
        }
    }

    /** Returns whether the property {@code zookit.viaGateway} routes the clients of other tests through a gateway. */
    static boolean isRequested() {
        return Boolean.getBoolean(PROPERTY);
    }

    static Running launch(Path directory, List<String> options) {
        return launch(directory, Map.of(), options);
    }

    static Running launch(Path directory, Map<String, String> environment, List<String> options) {
        return launch(Distribution.built(), directory, environment, options);
    }

    private static Running launch(
            Distribution distribution, Path directory, Map<String, String> environment, List<String> options) {
        List<String> command = new ArrayList<>(options);
        command.add(0, distribution.directory().resolve("bin/zkGateway.sh").toString());
        Map<String, String> variables = new HashMap<>(environment);
        variables.put(
                "GATEWAY_JVMFLAGS",
                "-Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 " + environment.getOrDefault("GATEWAY_JVMFLAGS", ""));
        return Running.start(directory, variables, command);
    }

    int port() {
        return port;
    }

    String connectString() {
        return "127.0.0.1:" + port;
    }

    Running process() {
        return running;
    }

    HttpPage page(String path) {
        return HttpPage.get(metricsPort, path);
    }

    /** Returns the sum of the samples whose name and labels start with {@code gateway_} and this text, except those of longer names. */
    long metric(String start) {
        String prefix = "gateway_" + start;
        HttpPage page = page("/metrics");
        assertEquals(200, page.status(), running::text);
        return (long) page.body()
                .lines()
                .filter(line -> line.startsWith(prefix) && !line.startsWith(prefix + "_"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    void awaitMetric(String start, long value) throws Exception {
        Waiting.until(
                Running.PATIENCE, () -> metric(start) == value, () -> start + " is " + value + "\n" + running.text());
    }

    @Override
    public void close() {
        running.close();
    }
}
