package io.zookit.benchmarks;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of the {@link LatencyTrial}.
 *
 * @param timeline the directory for the slowest intervals and the servers' logs, or {@code null} for none
 */
record LatencyOptions(
        int sessions, List<Rate> rates, @Nullable Path timeline) {
    /** A rate in requests per second, or as a percentage of ZooKeeper's capacity. */
    record Rate(int number, boolean isPercentage) {
        static Rate parse(String text) {
            return new Rate(BenchmarkOptions.number("--rates", text.replaceFirst("%$", "")), text.endsWith("%"));
        }

        RequestSchedule schedule(double capacity) {
            return new RequestSchedule(isPercentage ? (int) Math.ceil(capacity * number / 100) : number);
        }

        String title() {
            return String.format(Locale.ROOT, isPercentage ? "%d%%" : "%,d/s", number);
        }
    }

    /** @throws IllegalArgumentException if a rate is invalid, or needs a ZooKeeper that is not among the servers */
    static LatencyOptions parse(int sessions, String rates, @Nullable String timeline, List<ServerCommand> servers) {
        LatencyOptions options = new LatencyOptions(
                sessions,
                Stream.of(rates.split(",", -1)).map(Rate::parse).toList(),
                timeline == null ? null : Path.of(timeline));
        if (options.needsCapacity() && servers.stream().noneMatch(ServerCommand::isApache)) {
            throw new IllegalArgumentException(
                    "--rates %s needs apache or apache-netty in --servers. Add one, or give requests per second"
                            .formatted(rates));
        }
        return options;
    }

    boolean needsCapacity() {
        return rates.stream().anyMatch(Rate::isPercentage);
    }
}
