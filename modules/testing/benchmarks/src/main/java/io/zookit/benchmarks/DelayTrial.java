package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToDoubleFunction;

/**
 * Measures ensembles whose packets and file syncs are delayed, and reports the delays that were achieved under each load.
 *
 * <p>The servers warm up without delays, and then run in each deployment.
 */
final class DelayTrial {
    static final String ROWS = "set-100-1x1@3,curator-lock@3,sync-get@3,new-session@3,resumed-session@3,set-100-64x1@3";

    private static final List<Deployment> DEPLOYMENTS =
            List.of(new Deployment("One data center", 100, 500), new Deployment("Three zones", 500, 2_000));
    private static final Duration WARM_UP = Duration.ofSeconds(8);

    private final BenchmarkOptions options;
    private final InjectedDelays delays;
    private final PrintStream progress;

    /** The intended times of a one-way trip and of a file sync. */
    private record Deployment(String title, int tripMicros, int syncMicros) {}

    /** The result of one row on one server, with the delays that were achieved during it. */
    record Measurement(SummaryRow row, double throughput, double heldMicros, double tripMicros, double syncMicros) {}

    DelayTrial(BenchmarkOptions options, InjectedDelays delays, PrintStream progress) {
        this.options = options;
        this.delays = delays;
        this.progress = progress;
    }

    /** Returns a table for each deployment. */
    String run() throws IOException, InterruptedException {
        SummaryRow first = options.rows().get(0);
        try (AlternatingServers<ServerGroup> groups = AlternatingServers.start(
                options.servers(), command -> first.start(delays.applyTo(command), options.directory()))) {
            warmUp(groups, SummaryTrial.FIRST_LOAD);
            for (SummaryRow row : options.rows()) {
                warmUp(groups, row);
            }
            List<String> tables = new ArrayList<>();
            for (Deployment deployment : DEPLOYMENTS) {
                tables.add(measure(groups, deployment));
            }
            return String.join("\n", tables);
        }
    }

    private void warmUp(AlternatingServers<ServerGroup> groups, SummaryRow row) throws IOException {
        for (ServerGroup group : groups.next()) {
            progress.printf("warming up %s with %s%n", group.name(), row.name());
            WarmUp.atMost(Objects.requireNonNullElse(options.warmUp(), WARM_UP)).run(group, List.of(row.warmUpLoad()));
        }
    }

    private String measure(AlternatingServers<ServerGroup> groups, Deployment deployment)
            throws IOException, InterruptedException {
        delays.setSyncMicros(deployment.syncMicros);
        delays.setTripMicros(deployment.tripMicros);
        SummaryTable table = new SummaryTable(
                options.servers().stream().map(ServerCommand::name).toList(), List.of());
        for (int round = 1; round <= options.rounds(); round++) {
            progress.printf("%s, round %d%n", deployment.title, round);
            Map<String, List<Measurement>> byServer = new HashMap<>();
            List<ServerGroup> order = groups.next();
            for (SummaryRow row : options.rows()) {
                for (ServerGroup group : order) {
                    byServer.computeIfAbsent(group.name(), name -> new ArrayList<>())
                            .add(measure(group, row));
                }
            }
            byServer.forEach((server, measurements) -> addRound(table, server, measurements));
        }
        return String.format(
                Locale.ROOT,
                "%s: %,d us for each one-way trip, and %,d us for each fsync.%n%n%s",
                deployment.title,
                deployment.tripMicros,
                deployment.syncMicros,
                table.print());
    }

    private Measurement measure(ServerGroup group, SummaryRow row) throws IOException, InterruptedException {
        AtomicBoolean isLoaded = new AtomicBoolean(true);
        BackgroundThread<Double> probe =
                BackgroundThread.start(() -> InjectedDelays.probeTripMicros(probes -> isLoaded.get()));
        InjectedDelays.Totals before = delays.totals(group.name());
        LoadResult result;
        try {
            result = row.load().on(group, options.measured());
        } finally {
            isLoaded.set(false);
        }
        InjectedDelays.Totals totals = delays.totals(group.name()).since(before);
        if (totals.packets() == 0 || totals.syncs() == 0) {
            throw new IOException("the delays do not apply to %s: %s".formatted(group.name(), totals));
        }
        Measurement measurement = new Measurement(
                row, result.throughput(), totals.meanHeldMicros(), probe.result(), totals.meanSyncMicros());
        progress.printf(
                Locale.ROOT,
                "%s, %s: %,.0f op/s, p50 %,.0f us, %,.0f CPU us/op, held %,.0f us, trip %,.0f us, fsync %,.0f us; %,d fsyncs and %,d packets with the setup%n",
                row.name(),
                group.name(),
                result.throughput(),
                result.p50Micros(),
                result.serverCpuMicros(),
                measurement.heldMicros,
                measurement.tripMicros,
                measurement.syncMicros,
                totals.syncs(),
                totals.packets());
        return measurement;
    }

    /** Adds the rows of one round of a server, and the median and the longest of their delays. */
    static void addRound(SummaryTable table, String server, List<Measurement> round) {
        for (Measurement each : round) {
            table.add(each.row.title(), Figure.THROUGHPUT.label(), server, each.throughput);
        }
        addDelay(table, server, "achieved packet delay", round, Measurement::heldMicros);
        addDelay(table, server, "achieved one-way trip", round, Measurement::tripMicros);
        addDelay(table, server, "achieved fsync", round, Measurement::syncMicros);
    }

    private static void addDelay(
            SummaryTable table,
            String server,
            String title,
            List<Measurement> round,
            ToDoubleFunction<Measurement> micros) {
        table.add(title, "us, median row", server, Median.of(round, micros));
        table.add(
                title,
                "us, highest row",
                server,
                round.stream().mapToDouble(micros).max().orElseThrow());
    }
}
