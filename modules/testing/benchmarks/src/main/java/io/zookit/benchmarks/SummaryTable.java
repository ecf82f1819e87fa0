package io.zookit.benchmarks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The summary table, with a line for each figure of each row. It shows the median of each server, the first server's
 * median divided by that of each other server, and whether the first server meets its target.
 */
final class SummaryTable {
    /** The ratio to Apache ZooKeeper that a figure should reach: a minimum for throughput, otherwise a maximum. */
    private static final Map<Line, Double> TARGETS = Map.ofEntries(
            Map.entry(new Line("children-10000", Figure.CPU), 0.4),
            Map.entry(new Line("children-100", Figure.CPU), 0.12),
            Map.entry(new Line("discovery", Figure.MILLIS), 0.4),
            Map.entry(new Line("sessions", Figure.THROUGHPUT), 2.0),
            Map.entry(new Line("sessions@3", Figure.THROUGHPUT), 2.5),
            Map.entry(new Line("watches", Figure.CPU), 0.3),
            Map.entry(new Line("set-100-1x1@3", Figure.THROUGHPUT), 1.6),
            Map.entry(new Line("set-100-1x1@3", Figure.P99), 1.0),
            Map.entry(new Line("set-100@3", Figure.CPU), 0.125),
            Map.entry(new Line("cold-set-100@3", Figure.CPU), 0.25),
            Map.entry(new Line("restart@3", Figure.MILLIS), 0.6));

    /**
     * A figure also meets its target if it is within this factor of the null server's figure, because the null server
     * is the lower bound on cost.
     */
    private static final double NEAR_FLOOR = 1.3;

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
        StringBuilder alignment = new StringBuilder("|---|---|").append("---:|".repeat(header.size() - 2));
        if (hasTargets()) {
            header.add("target");
            alignment.append("---|");
        }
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
        if (hasTargets()) {
            cells.add(verdict(line));
        }
        return cells;
    }

    private boolean hasTargets() {
        return servers.indexOf(ServerCommand.APACHE) > 0;
    }

    private String verdict(Line line) {
        Double target = TARGETS.get(line);
        double toApache = ratio(line, ServerCommand.APACHE);
        if (target == null || Double.isNaN(toApache)) {
            return "";
        }
        boolean isRate = line.figure == Figure.THROUGHPUT;
        double toFloor = ratio(line, ServerCommand.NULL);
        String bound = (isRate ? "at least " : "at most ") + target;
        if (isRate ? toApache >= target : toApache <= target) {
            return bound + ": met";
        }
        return bound + ((isRate ? 1 / toFloor : toFloor) <= NEAR_FLOOR ? ": near null" : ": missed");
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
