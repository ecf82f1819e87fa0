package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Measures each row of the summary table on each server, in interleaved rounds.
 *
 * <p>Compare a JIT option in {@code cold-set-100@3}, {@code restart@3} and the warm rows. The scripts' limits on inlining
 * win in the first row. Higher compilation thresholds are not used: they shorten the restart a little, but lose more in
 * that row. An AOT cache without training data slows {@code failover@3}.
 */
final class SummaryTrial {
    private static final Duration STANDALONE_WARM_UP = Duration.ofSeconds(16);
    private static final Duration ENSEMBLE_WARM_UP = Duration.ofSeconds(24);

    /** The write load that new servers run first. It triggers JIT compilation of the code that every row uses. */
    static final SummaryRow FIRST_LOAD = SummaryRow.parseAll("set-100").get(0);

    /**
     * The factor by which the measurement window is longer for newly started (cold) servers, which speed up during the
     * measurement.
     */
    private static final int COLD_WINDOW_FACTOR = 3;

    private final BenchmarkOptions options;
    private final PrintStream progress;
    private final SummaryTable table;

    SummaryTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
        this.table = new SummaryTable(
                options.servers().stream().map(ServerCommand::name).toList(), options.rows());
    }

    /** Runs all rows and returns the table. If a row fails, the results so far are printed as progress. */
    String run() throws IOException, InterruptedException {
        try {
            for (List<SummaryRow> sameServers : rows(SummaryRow.Kind.WARM).stream()
                    .collect(Collectors.groupingBy(
                            row -> List.of(row.members(), row.isSecure()), LinkedHashMap::new, Collectors.toList()))
                    .values()) {
                measureWarm(sameServers);
            }
            for (SummaryRow row : rows(SummaryRow.Kind.COLD)) {
                measureCold(row);
            }
            measureCrashes();
        } catch (IOException failure) {
            progress.println(table.print());
            throw failure;
        }
        return table.print();
    }

    private void measureWarm(List<SummaryRow> rows) throws IOException, InterruptedException {
        SummaryRow first = rows.get(0);
        List<ServerCommand> commands = options.servers().stream()
                .filter(command -> rows.stream().anyMatch(row -> row.runsOn(command.name())))
                .toList();
        Duration standard = first.members() == 1 ? STANDALONE_WARM_UP : ENSEMBLE_WARM_UP;
        Duration limit = Objects.requireNonNullElse(options.warmUp(), standard);
        try (AlternatingServers<ServerGroup> groups =
                AlternatingServers.start(commands, command -> first.start(command, options.directory()))) {
            if (options.warmUp() == null) {
                warmUp(groups, FIRST_LOAD, limit);
            }
            for (SummaryRow row : rows) {
                warmUp(groups, row, limit);
                for (int round = 1; round <= options.rounds(); round++) {
                    for (ServerGroup group : next(groups, row)) {
                        add(round, row, group, row.load().on(group, options.measured()));
                    }
                }
            }
        }
    }

    private void warmUp(AlternatingServers<ServerGroup> groups, SummaryRow row, Duration limit) throws IOException {
        for (ServerGroup group : next(groups, row)) {
            progress.printf("warming up %s with %s%n", group.name(), row.name());
            WarmUp.atMost(limit).run(group, List.of(row.warmUpLoad()));
        }
    }

    private static List<ServerGroup> next(AlternatingServers<ServerGroup> groups, SummaryRow row) {
        return groups.next().stream().filter(group -> row.runsOn(group.name())).toList();
    }

    private void measureCold(SummaryRow row) throws IOException, InterruptedException {
        List<ServerCommand> commands = new ArrayList<>(options.servers());
        commands.removeIf(command -> !row.runsOn(command.name()));
        for (int round = 1; round <= options.rounds(); round++) {
            for (ServerCommand command : commands) {
                try (ServerGroup group = row.start(command, options.directory())) {
                    add(
                            round,
                            row,
                            group,
                            row.load().on(group, options.measured().multipliedBy(COLD_WINDOW_FACTOR)));
                }
            }
            Collections.reverse(commands);
        }
    }

    private void measureCrashes() throws IOException, InterruptedException {
        List<SummaryRow> restarts = rows(SummaryRow.Kind.RESTART);
        List<SummaryRow> failovers = rows(SummaryRow.Kind.FAILOVER);
        if (restarts.isEmpty() && failovers.isEmpty()) {
            return;
        }
        new FailoverTrial(options, progress).run(options.rounds(), (server, outage) -> {
            restarts.forEach(row -> table.addMillis(row, server, outage.backMillis()));
            failovers.forEach(row -> table.addMillis(row, server, outage.withoutWritesMillis()));
        });
    }

    private void add(int round, SummaryRow row, ServerGroup group, LoadResult result) {
        table.add(row, group.name(), result);
        progress.printf("round %d, %s, %s: %s%n", round, row.name(), group.name(), SummaryTable.describe(row, result));
    }

    private List<SummaryRow> rows(SummaryRow.Kind kind) {
        return options.rows().stream().filter(row -> row.kind() == kind).toList();
    }
}
