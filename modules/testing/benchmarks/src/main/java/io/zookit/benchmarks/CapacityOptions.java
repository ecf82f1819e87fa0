package io.zookit.benchmarks;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of the capacity comparison.
 *
 * @param results the file that collects the figures of several runs, or {@code null} for none
 */
record CapacityOptions(
        List<Row> rows,
        List<Integer> heapsMegabytes,
        @Nullable Path results) {
    /**
     * A selected dimension.
     *
     * @param size the first size to test, or 0 for the default
     * @param fixed whether no other size is tested
     */
    record Row(CapacityDimension dimension, int size, boolean fixed) {
        static Row parse(String text) {
            String[] parts = text.split("[:=]", 2);
            return new Row(
                    CapacityDimension.named(parts[0]),
                    parts.length == 1 ? 0 : BenchmarkOptions.number(parts[0], parts[1]),
                    text.contains("="));
        }
    }

    static CapacityOptions parse(@Nullable String only, String heaps, @Nullable String results) {
        Stream<String> rows = only == null
                ? Stream.of(CapacityDimension.values()).map(CapacityDimension::option)
                : Stream.of(only.split(",", -1));
        return new CapacityOptions(
                rows.map(Row::parse).toList(),
                Stream.of(heaps.split(",", -1))
                        .map(heap -> BenchmarkOptions.number("--heaps", heap))
                        .toList(),
                results == null ? null : Path.of(results));
    }
}
