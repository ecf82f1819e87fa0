package io.zookit.benchmarks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The summary table, with a line for each figure of each row. It shows the median of each server, and the first server's
 * median divided by that of each other server.
 */
final class SummaryTable {

    private record Line(String row, Figure figure) {}

    private record Cell(Line line, String server) {}

    private record Sample(double value, double driverShare) {}

    private final List<String> servers;
    private final List<SummaryRow> rows;
    private final Map<Cell, List<Sample>> samples = new HashMap<>();

    /** @param servers the names of the servers, starting with the one under test */
    SummaryTable(List<String> servers, List<SummaryRow> rows) {
        this.servers = List.copyOf(servers);
        this.rows = List.copyOf(rows);
    }

    /** Formats the figures of one round for a progress message. */
    static String describe(SummaryRow row, LoadResult result) {
        return row.figures().stream()
                        .map(figure -> number(figure.of(result)) + " " + figure.label())
                        .collect(Collectors.joining(", "))
                + String.format(
                        Locale.ROOT, ", %.2f waits/op, driver %.2f", result.serverWaits(), result.driverCoreShare());
    }

    void add(SummaryRow row, String server, LoadResult result) {
        for (Figure figure : row.figures()) {
            samples(new Line(row.name(), figure), server)
                    .add(new Sample(figure.of(result), figure.includesDriver() ? result.driverCoreShare() : 0));
        }
    }

    void addMillis(SummaryRow row, String server, double millis) {
        samples(new Line(row.name(), Figure.MILLIS), server).add(new Sample(millis, 0));
    }

    /** Formats the table as Markdown. */
    String print() {
        List<String> header = new ArrayList<>(List.of("workload", "figure"));
        header.addAll(servers);
        servers.stream().skip(1).forEach(other -> header.add("ratio to " + other));
        String alignment = "|---|---|" + "---:|".repeat(header.size() - 2);
        StringBuilder text = new StringBuilder(join(header)).append(alignment).append('\n');
        for (SummaryRow row : rows) {
            String title = row.title();
            for (Figure figure : row.figures()) {
                text.append(join(cells(title, new Line(row.name(), figure))));
                title = "";
            }
        }
        return text.toString();
    }

    private List<String> cells(String title, Line line) {
        List<String> cells = new ArrayList<>(List.of(title, line.figure.label()));
        for (String server : servers) {
            boolean isDriverBound =
                    Median.of(samples(line, server), Sample::driverShare) > LoadResult.LARGEST_DRIVER_SHARE;
            cells.add(number(median(line, server)) + (isDriverBound ? "*" : ""));
        }
        servers.stream().skip(1).forEach(other -> cells.add(number(ratio(line, other))));
        return cells;
    }

    private double ratio(Line line, String other) {
        return median(line, servers.get(0)) / median(line, other);
    }

    private double median(Line line, String server) {
        return Median.of(samples(line, server), Sample::value);
    }

    private List<Sample> samples(Line line, String server) {
        return samples.computeIfAbsent(new Cell(line, server), cell -> new ArrayList<>());
    }

    private static String join(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** Formats a value with at least three significant digits. */
    private static String number(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        return String.format(
                Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f", value);
    }
}
