package io.zookit.benchmarks;

import io.zookit.benchmarks.Growth.Of;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Measures how request cost scales with the number of znodes, children, sessions and watches. One process of each
 * server runs the whole trial, so all results are taken after JIT warm-up.
 */
final class GrowthTrial {
    private static final Scenario GET = Scenario.parse("get-100");
    private static final Scenario SET = Scenario.parse("set-100");
    private static final Scenario CREATE = Scenario.parse("create-100");
    /** A single connection, so that all znodes have the same parent. */
    private static final String ONE_DIRECTORY = "-100-1x512";

    private static final Duration WARM_UP = Duration.ofSeconds(1);
    private static final int STEP = 10;
    private static final int FEWEST_ZNODES = 10_000;
    private static final int CHILDREN_MAX = 1_000_000;
    private static final List<Integer> SESSIONS = List.of(1_000, 5_000, 15_000);
    private static final List<Integer> WATCHES = List.of(10_000, 100_000, 1_000_000);
    private static final int WATCHES_PER_REQUEST = 10_000;

    private static final String HEADER = """
            | with many | how many | get, CPU us | set, CPU us | create, CPU us |
            |---|---:|---:|---:|---:|
            """;
    private static final String LEGEND = """
            Values of 100 bytes, 512 requests in flight; no snapshot is taken meanwhile.
            """;

    private final BenchmarkOptions options;
    private final PrintStream progress;

    GrowthTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Runs the trial on each server and returns the tables. Also charts the first table if a chart file is given. */
    String run() throws IOException {
        StringBuilder text = new StringBuilder();
        for (ServerCommand command : options.servers()) {
            List<Growth> grown = grown(command);
            text.append("%n%s%n%n".formatted(command.name())).append(HEADER);
            grown.forEach(each -> text.append(each.row()));
            Path chart = options.chart();
            if (chart != null && command == options.servers().get(0)) {
                Files.writeString(chart, GrowthChart.svg(grown));
            }
        }
        return text.append(LEGEND).toString();
    }

    private List<Growth> grown(ServerCommand command) throws IOException {
        List<Growth> grown = new ArrayList<>();
        try (ServerResources resources = ServerResources.below(options.directory())) {
            Map<String, String> settings = new HashMap<>(ServerResources.LONG_SESSIONS);
            settings.put("snapCount", Integer.toString(Integer.MAX_VALUE));
            settings.put("snapSizeLimitInKb", "-1");
            resources.configure(settings);
            try (ServerProcess server = ServerProcess.start(command, resources)) {
                WarmUp.THOROUGH.run(server, MeasuredLoad.of(List.of(GET, SET, CREATE)));
                for (int count = FEWEST_ZNODES; count <= options.znodes(); count *= STEP) {
                    add(grown, withZnodes(server, Of.ZNODES, count, "-100"));
                }
                for (int count = FEWEST_ZNODES; count <= CHILDREN_MAX; count *= STEP) {
                    add(grown, withZnodes(server, Of.CHILDREN, count, ONE_DIRECTORY));
                }
                for (int count : SESSIONS) {
                    add(grown, withSessions(server, count));
                }
                for (int count : WATCHES) {
                    add(grown, withWatches(server, count));
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", interrupted);
            }
        }
        return grown;
    }

    private void add(List<Growth> grown, Growth growth) {
        progress.print(growth.row());
        grown.add(growth);
    }

    private Growth withZnodes(ServerProcess server, Of of, int count, String load) throws IOException {
        Scenario get = Scenario.parse("get" + load);
        int each = count / get.connections();
        LoadPlan there = plan(server, get, 0, each);
        server.under(() -> LoadDriver.load(there));
        double getMicros = server.under(() -> LoadDriver.measure(there)).serverCpuMicros();
        LoadPlan sets = plan(server, Scenario.parse("set" + load), 0, each);
        double setMicros = server.under(() -> LoadDriver.measure(sets)).serverCpuMicros();
        LoadPlan further = plan(server, Scenario.parse("create" + load), each, each);
        double createMicros = server.under(() -> LoadDriver.run(further)).serverCpuMicros();
        server.under(() -> LoadDriver.unload(there));
        return new Growth(of, count, getMicros, setMicros, createMicros);
    }

    private Growth withSessions(ServerProcess server, int count) throws IOException {
        try (ClientSockets sockets = new ClientSockets()) {
            for (int session = 0; session < count; session++) {
                sockets.open(server.address());
            }
            return beside(server, Of.SESSIONS, count);
        }
    }

    private Growth withWatches(ServerProcess server, int count) throws IOException {
        try (ClientSockets sockets = new ClientSockets()) {
            for (int first = 0; first < count; first += WATCHES_PER_REQUEST) {
                sockets.open(server.address())
                        .watch(IntStream.range(first, first + WATCHES_PER_REQUEST)
                                .mapToObj(number -> "/watched/" + number)
                                .toList());
            }
            return beside(server, Of.WATCHES, count);
        }
    }

    private Growth beside(ServerProcess server, Of of, int count) throws IOException {
        return new Growth(of, count, micros(server, GET), micros(server, SET), micros(server, CREATE));
    }

    private double micros(ServerProcess server, Scenario scenario) throws IOException {
        LoadPlan plan = plan(server, scenario, 0, scenario.znodesInFlight());
        return server.under(() -> LoadDriver.run(plan)).serverCpuMicros();
    }

    private LoadPlan plan(ServerProcess server, Scenario scenario, int firstZnode, int znodesPerConnection) {
        return new LoadPlan(
                server.addresses(),
                server.processes(),
                scenario,
                firstZnode,
                znodesPerConnection,
                WARM_UP,
                options.measured());
    }
}
