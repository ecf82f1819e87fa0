package io.zookit.benchmarks;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The summary table, with a line for each figure of each row. It shows the median of each server, and the first server's
 * median divided by that of each other server, with the range of that ratio in the single rounds.
 */
final class SummaryTable {

    private record Line(String title, String unit) {}

    private record Cell(Line line, String server) {}

    private record Sample(double value, double driverShare) {}

    private final List<String> servers;
    private final Set<Line> lines = new LinkedHashSet<>();
    private final Map<Cell, List<Sample>> samples = new HashMap<>();

    /** @param servers the names of the servers, starting with the one under test */
    SummaryTable(List<String> servers, List<SummaryRow> rows) {
        this.servers = List.copyOf(servers);
        rows.forEach(row -> row.figures().forEach(figure -> lines.add(new Line(row.title(), figure.label()))));
    }

    /** Returns a copy with the columns of these servers, starting with the one under test. */
    SummaryTable of(List<String> selected) {
        SummaryTable copy = new SummaryTable(selected, List.of());
        copy.lines.addAll(lines);
        samples.forEach((cell, values) -> copy.samples.put(cell, new ArrayList<>(values)));
        return copy;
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
            samples(new Line(row.title(), figure.label()), server)
                    .add(new Sample(figure.of(result), figure.includesDriver() ? result.driverCoreShare() : 0));
        }
    }

    void addMillis(SummaryRow row, String server, double millis) {
        add(row.title(), Figure.MILLIS.label(), server, millis);
    }

    /** Adds the value of one round, and appends its line to the table if it is new. */
    void add(String title, String unit, String server, double value) {
        Line line = new Line(title, unit);
        lines.add(line);
        samples(line, server).add(new Sample(value, 0));
    }

    /** Formats the table as Markdown. */
    String print() {
        List<String> header = new ArrayList<>(List.of("workload", "figure"));
        header.addAll(servers);
        servers.stream().skip(1).forEach(other -> header.add("ratio to " + other));
        String alignment = "|---|---|" + "---:|".repeat(header.size() - 2);
        StringBuilder text = new StringBuilder(join(header)).append(alignment).append('\n');
        String previous = "";
        for (Line line : lines) {
            text.append(join(cells(line.title.equals(previous) ? "" : line.title, line)));
            previous = line.title;
        }
        return text.toString();
    }

    private List<String> cells(String title, Line line) {
        List<String> cells = new ArrayList<>(List.of(title, line.unit));
        for (String server : servers) {
            boolean isDriverBound =
                    Median.of(samples(line, server), Sample::driverShare) > LoadResult.LARGEST_DRIVER_SHARE;
            cells.add(number(median(line, server)) + (isDriverBound ? "*" : ""));
        }
        servers.stream().skip(1).forEach(other -> cells.add(number(ratio(line, other)) + range(line, other)));
        return cells;
    }

    private double ratio(Line line, String other) {
        return median(line, servers.get(0)) / median(line, other);
    }

    /** Formats the lowest and the highest ratio of the single rounds, or nothing if they do not differ. */
    private String range(Line line, String other) {
        List<Sample> own = samples(line, servers.get(0));
        List<Sample> others = samples(line, other);
        DoubleSummaryStatistics ratios = IntStream.range(0, Math.min(own.size(), others.size()))
                .mapToDouble(round -> own.get(round).value() / others.get(round).value())
                .summaryStatistics();
        return ratios.getMin() < ratios.getMax()
                ? " (" + number(ratios.getMin()) + " to " + number(ratios.getMax()) + ")"
                : "";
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
    static String number(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        return String.format(
                Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f", value);
    }
}
