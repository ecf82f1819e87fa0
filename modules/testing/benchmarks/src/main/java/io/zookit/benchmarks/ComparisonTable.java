package io.zookit.benchmarks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the results of all rounds and prints, for each scenario, the median of each figure and its ratio to the same
 * figure of the baseline server.
 *
 * <p>"times" is Zookit's throughput divided by Apache's, and "less" is Apache's CPU time divided by Zookit's. "waits"
 * are the voluntary context switches of the server threads per operation, and "driver" is the driver's share of a core.
 */
final class ComparisonTable {
    private static final String ROW =
            "| %-20s | %-8s | %,9.0f | %5s | %6.2f | %5s | %5.1f | %7.0f | %7.0f | %4.2f%s |%n";

    private final Map<String, Map<String, List<LoadResult>>> results = new LinkedHashMap<>();

    void add(MeasuredLoad load, String server, LoadResult result) {
        results.computeIfAbsent(load.title(), key -> new LinkedHashMap<>())
                .computeIfAbsent(server, key -> new ArrayList<>())
                .add(result);
    }

    /**
     * Formats the table.
     *
     * @param reference the baseline server; ratios are omitted if it has no results
     */
    String print(String reference) {
        StringBuilder text = new StringBuilder("""
                | scenario | server | op/s | times | CPU us/op | less | waits | p50 us | p99 us | driver |
                |---|---|---:|---:|---:|---:|---:|---:|---:|---:|
                """);
        results.forEach((title, servers) -> servers.forEach(
                (name, own) -> text.append(row(title, name, own, servers.getOrDefault(reference, List.of())))));
        return text.append("""
                        times: its throughput by %s's. less: %s's processor time by its. All figures are medians of the rounds.
                        waits: how often threads of its servers went to sleep for each reply (Linux).
                        driver: the driver's share of a core; with "void" beside it the throughput may be the driver's limit.
                        """.formatted(reference, reference)).toString();
    }

    private static String row(String title, String name, List<LoadResult> own, List<LoadResult> reference) {
        double throughput = Median.of(own, LoadResult::throughput);
        double cpu = Median.of(own, LoadResult::serverCpuMicros);
        return ROW.formatted(
                title,
                name,
                throughput,
                ratio(throughput, Median.of(reference, LoadResult::throughput)),
                cpu,
                ratio(Median.of(reference, LoadResult::serverCpuMicros), cpu),
                Median.of(own, LoadResult::serverWaits),
                Median.of(own, LoadResult::p50Micros),
                Median.of(own, LoadResult::p99Micros),
                Median.of(own, LoadResult::driverCoreShare),
                own.stream().anyMatch(LoadResult::throughputIsVoid) ? " void" : "");
    }

    private static String ratio(double dividend, double divisor) {
        return Double.isNaN(dividend / divisor) ? "-" : "%.2f".formatted(dividend / divisor);
    }
}
