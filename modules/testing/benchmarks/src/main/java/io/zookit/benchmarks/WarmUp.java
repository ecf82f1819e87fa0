package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies load before a measurement until the servers' JIT compilers are mostly idle. This takes longer on a slow
 * machine and with TLS. If per-thread CPU times are unavailable, each load runs for one window.
 *
 * <p>With {@code --all}, the limit is 16 s on one server and 24 s on three, after an initial write load with the same
 * limit. {@code --warm-up} replaces the limit and omits the initial load. The detailed comparisons and the profiles
 * warm up for at most two minutes.
 *
 * @param window the interval over which compiler activity is measured
 * @param windowsMax the maximum number of windows for each load
 */
record WarmUp(Duration window, int windowsMax) {
    /** Two minutes of each load at most. */
    static final WarmUp THOROUGH = new WarmUp(Duration.ofSeconds(5), 24);

    /** The compilers are idle when they use less than this fraction of the servers' CPU time. */
    private static final double QUIET_SHARE = 0.05;

    private static final Pattern COMPILER = Pattern.compile("C[12] Compiler.*");

    /** Returns a warm-up in short windows that add up to at most {@code limit}, which is one second or more. */
    static WarmUp atMost(Duration limit) {
        Duration window = Duration.ofSeconds(Math.min(2, limit.toSeconds()));
        return new WarmUp(window, (int) limit.dividedBy(window));
    }

    /** Alternates between the loads, running each until the compilers are idle for a whole window. */
    void run(LoadTarget server, List<MeasuredLoad> loads) throws IOException {
        List<MeasuredLoad> left = new ArrayList<>(loads);
        for (int turn = 0; turn < windowsMax && !left.isEmpty(); turn++) {
            for (MeasuredLoad load : List.copyOf(left)) {
                Map<Path, Double> before = compilers(server);
                LoadResult result = load.on(server, window);
                double share = spent(before, compilers(server)) / (result.serverCpuMicros() * result.operations());
                if (share < QUIET_SHARE) {
                    left.remove(load);
                }
            }
        }
    }

    /**
     * Returns the CPU time, in microseconds, that compiler threads used between two readings. Ignores threads that have
     * ended, because the JVM ends only compiler threads that have little work.
     */
    static double spent(Map<Path, Double> before, Map<Path, Double> after) {
        return after.entrySet().stream()
                .mapToDouble(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0.0))
                .sum();
    }

    private static Map<Path, Double> compilers(LoadTarget server) throws IOException {
        Map<Path, Double> micros = new HashMap<>();
        for (long process : server.processes()) {
            Path tasks = Path.of("/proc", Long.toString(process), "task");
            if (!Files.isDirectory(tasks)) {
                return Map.of();
            }
            try (Stream<Path> threads = Files.list(tasks)) {
                threads.forEach(thread -> add(thread, micros));
            }
        }
        return micros;
    }

    private static void add(Path thread, Map<Path, Double> micros) {
        ProcessThreads.read(thread.resolve("stat"))
                .map(stat -> ThreadTimes.ThreadTime.parse(null, stat))
                .filter(time -> COMPILER.matcher(time.name()).matches())
                .ifPresent(time -> micros.put(thread, time.totalMicros()));
    }
}
