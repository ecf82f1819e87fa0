package io.zookit.benchmarks;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The latencies of one measurement: a histogram of each kind, and the highest ones of each 100 ms. Not thread-safe. */
final class LatencyRecording {
    private static final long INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    /** The format of the JVM's log decoration {@code time}. */
    private static final String TIME_FORMAT = "uuuu-MM-dd'T'HH:mm:ss.SSSZ";

    private final long startNanos;
    private final ZonedDateTime start;
    private final int servers;
    private final Map<LatencyKind, LatencyHistogram> histograms = new EnumMap<>(LatencyKind.class);
    private final List<Interval> intervals = new ArrayList<>();

    /** The requests that were due in one interval. */
    private final class Interval {
        /** The highest latency of each kind, by server. */
        final Map<LatencyKind, long[]> worstByKind = new EnumMap<>(LatencyKind.class);

        long slowestNanos;
        long slowestDueNanos;

        long[] worstNanos(LatencyKind kind) {
            return worstByKind.computeIfAbsent(kind, _ -> new long[servers]);
        }
    }

    /** @param start the time of day at {@code startNanos}, before which no request is due */
    LatencyRecording(long startNanos, ZonedDateTime start, int servers) {
        this.startNanos = startNanos;
        this.start = start;
        this.servers = servers;
    }

    long startNanos() {
        return startNanos;
    }

    /** @param server the index of the server that the session is connected to */
    void add(LatencyKind kind, int server, long dueNanos, long nowNanos) {
        long nanos = nowNanos - dueNanos;
        histogram(kind).add(nanos);
        int index = Math.toIntExact((dueNanos - startNanos) / INTERVAL_NANOS);
        while (intervals.size() <= index) {
            intervals.add(new Interval());
        }
        Interval interval = intervals.get(index);
        long[] worst = interval.worstNanos(kind);
        worst[server] = Math.max(worst[server], nanos);
        if (nanos > interval.slowestNanos) {
            interval.slowestNanos = nanos;
            interval.slowestDueNanos = dueNanos;
        }
    }

    LatencyHistogram histogram(LatencyKind kind) {
        return histograms.computeIfAbsent(kind, _ -> new LatencyHistogram());
    }

    /** Returns the latencies of reads and writes together. */
    LatencyHistogram requests() {
        LatencyHistogram both = new LatencyHistogram();
        both.addAll(histogram(LatencyKind.READ));
        both.addAll(histogram(LatencyKind.WRITE));
        return both;
    }

    /**
     * Formats the slowest intervals in the order of time, as tab-separated values. A line has the due time of the
     * interval's slowest request, which is about when a pause began, and the highest latency of each kind on each server.
     */
    String timeline(int intervalsMax) {
        StringBuilder text = new StringBuilder("due");
        for (LatencyKind kind : LatencyKind.values()) {
            IntStream.rangeClosed(1, servers)
                    .forEach(id -> text.append("\t%s ms, server %d".formatted(kind.label(), id)));
        }
        intervals.stream()
                .filter(interval -> interval.slowestNanos > 0)
                .sorted(Comparator.comparingLong(interval -> -interval.slowestNanos))
                .limit(intervalsMax)
                .sorted(Comparator.comparingLong(interval -> interval.slowestDueNanos))
                .forEach(interval -> text.append('\n').append(line(interval)));
        return text.append('\n').toString();
    }

    private String line(Interval interval) {
        ZonedDateTime due = start.plusNanos(interval.slowestDueNanos - startNanos);
        return DateTimeFormatter.ofPattern(TIME_FORMAT, Locale.ROOT).format(due)
                + Arrays.stream(LatencyKind.values())
                        .map(interval::worstNanos)
                        .flatMapToLong(Arrays::stream)
                        .mapToObj(nanos -> String.format(Locale.ROOT, "\t%.1f", nanos / 1e6))
                        .collect(Collectors.joining());
    }
}
