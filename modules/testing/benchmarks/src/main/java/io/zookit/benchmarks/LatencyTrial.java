package io.zookit.benchmarks;

import io.zookit.benchmarks.FixedRateDriver.Measurement;
import io.zookit.benchmarks.LatencyOptions.Rate;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the latency of three servers with a large tree at fixed rates, while they write snapshots and purge them.
 * Only one ensemble runs at a time. Each measurement starts a new one from the {@link StoredTrees}, and warms it up with
 * a saturating load and then at the rate.
 *
 * <p>With default settings, a low rate causes a snapshot only after minutes, and no server purges. All servers therefore
 * get the same {@linkplain #settings settings} for both. These make {@code mapdb} write snapshots as often as ZooKeeper,
 * although by default it postpones them. A measurement continues after {@code --seconds} until every member has written
 * a snapshot and purged one. ZooKeeper's capacity is measured with default settings.
 *
 * <p>{@code --timeline} gets a directory for each measurement, with its slowest intervals, and with each member's log at
 * the level INFO and its log of collections and safepoints. All have the local time. The logs cost time, so do not
 * publish the figures of such a run.
 */
final class LatencyTrial {
    private static final int MEMBERS = 3;
    private static final int DEFAULT_SNAP_COUNT = 100_000;
    private static final int TIMELINE_INTERVALS = 50;
    private static final String JVM_LOG = "jvm.log";
    private static final long POLL_MILLIS = 100;
    private static final Duration WARM_UP = Duration.ofSeconds(60);

    /** The longest wait for the snapshots that a purge needs, and for those of a measurement after its regular end. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(5);

    /** The share of a measurement in which a snapshot must start. The rest is for writing it, and for the purge. */
    private static final double SNAPSHOT_START_SHARE = 0.8;

    private final BenchmarkOptions options;
    private final LatencyOptions latency;
    private final PrintStream progress;
    private final TreeLoad tree;
    private final StoredTrees stored;
    private final SummaryTable table;

    @FunctionalInterface
    private interface Work {
        LoadResult run(FixedRateDriver driver) throws IOException, InterruptedException;
    }

    LatencyTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.latency = Objects.requireNonNull(options.latency());
        this.progress = progress;
        this.tree = new TreeLoad(TreeShape.named(options.shape()), options.znodes());
        this.stored = new StoredTrees(
                options.directory().resolve("tree-" + options.shape() + "-" + options.znodes()), tree, progress);
        this.table = new SummaryTable(names(options.servers().stream()), List.of());
    }

    /** Runs all rounds and returns the tables. If a round fails, the results so far are printed as progress. */
    String run() throws IOException, InterruptedException {
        List<ServerCommand> commands = new ArrayList<>(options.servers());
        for (ServerCommand command : commands) {
            // One at a time, because a storage engine cannot load the snapshot of another.
            stored.prepare(List.of(treeOwner(command)));
        }
        try {
            double capacity = 0;
            for (ServerCommand command : commands) {
                if (latency.needsCapacity() && command.isApache()) {
                    capacity = Math.max(capacity, capacity(command));
                }
            }
            for (int round = 1; round <= options.rounds(); round++) {
                for (Rate rate : latency.rates()) {
                    for (ServerCommand command : commands) {
                        measure(command, rate, rate.schedule(capacity), round);
                    }
                }
                Collections.reverse(commands);
            }
        } catch (IOException failure) {
            progress.println(print());
            throw failure;
        }
        return print();
    }

    /**
     * Returns the settings with which a measurement includes a snapshot and a purge. Each server starts a snapshot after
     * half to all of {@code snapCount}, which is never above its default. ZooKeeper ignores the key of the history.
     */
    static Map<String, String> settings(RequestSchedule schedule, Duration measured) {
        double writes = schedule.writesPerSecond() * measured.toMillis() / 1e3;
        return Map.of(
                "snapCount",
                Integer.toString(Math.clamp(Math.round(SNAPSHOT_START_SHARE * writes), 2, DEFAULT_SNAP_COUNT)),
                "autopurge.purgeInterval",
                Math.clamp(measured.toSeconds() / 10, 1, 5) + "s",
                "history.retentionHours",
                "0");
    }

    private double capacity(ServerCommand command) throws IOException, InterruptedException {
        try (ServerGroup group = start(command, Map.of())) {
            LoadResult result = drive(group, driver -> driver.saturate(options.measured()));
            table.add("capacity", Figure.THROUGHPUT.label(), command.name(), result.throughput());
            table.add("capacity", "driver's cores", command.name(), result.driverCoreShare());
            progress.printf(Locale.ROOT, "%s: capacity %,.0f op/s%n", command.name(), result.throughput());
            return result.throughput();
        }
    }

    private void measure(ServerCommand command, Rate rate, RequestSchedule schedule, int round)
            throws IOException, InterruptedException {
        Map<String, String> settings = settings(schedule, options.measured());
        Path timeline = latency.timeline();
        try (ServerGroup group = start(timeline == null ? command : command.withLogs(JVM_LOG), settings)) {
            var _ = drive(group, driver -> {
                fillRetention(group, driver);
                // The servers finish the work of the saturating load, and compile the code that idle threads run.
                var _ = driver.atRate(schedule, warmUpLimit().dividedBy(6), () -> true);
                Measurement measured = measureWithSnapshots(group, driver, schedule, " at " + rate.title());
                progress.printf(
                        "round %d, %s at %s (%d op/s, snapCount %s): p99 %s us, p99.9 %s us%n",
                        round,
                        command.name(),
                        rate.title(),
                        schedule.perSecond(),
                        command.settings().getOrDefault("snapCount", settings.get("snapCount")),
                        SummaryTable.number(measured.totals().p99Micros()),
                        SummaryTable.number(measured.totals().p999Micros()));
                if (timeline != null) {
                    String name = "%s-%d-round-%d".formatted(command.name(), schedule.perSecond(), round);
                    writeTimeline(timeline.resolve(name), group, measured.latencies());
                }
                return measured.totals();
            });
        }
    }

    private ServerGroup start(ServerCommand command, Map<String, String> settings)
            throws IOException, InterruptedException {
        return ServerGroup.start(command, options.directory(), MEMBERS, resources -> {
            resources.set(settings);
            stored.install(treeOwner(command), resources);
        });
    }

    /** Opens the sessions, warms the servers up, does the work, and kills the servers, because a graceful stop takes long. */
    private LoadResult drive(ServerGroup group, Work work) throws IOException, InterruptedException {
        LoadResult result = group.under(() -> {
            try (FixedRateDriver driver = FixedRateDriver.open(group, tree, latency.sessions())) {
                MeasuredLoad saturation = new MeasuredLoad("warm-up", (_, window) -> driver.saturate(window));
                WarmUp.atMost(warmUpLimit()).run(group, List.of(saturation));
                return work.run(driver);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("the trial was interrupted", interrupted);
            }
        });
        group.killAll();
        return result;
    }

    /** Loads the servers until each has so many snapshots that the next one causes a purge. */
    private static void fillRetention(ServerGroup group, FixedRateDriver driver) throws IOException {
        long began = System.nanoTime();
        for (int member = 0; member < MEMBERS; member++) {
            while (group.resources(member).snapshots().size() < SnapshotTurnover.RETAINED) {
                checkTimeout(began, member, "has too few snapshots for a purge");
                var _ = driver.saturate(Duration.ofSeconds(1));
            }
        }
    }

    private Measurement measureWithSnapshots(
            ServerGroup group, FixedRateDriver driver, RequestSchedule schedule, String atRate)
            throws IOException, InterruptedException {
        List<SnapshotTurnover> turnovers = new ArrayList<>();
        for (int member = 0; member < MEMBERS; member++) {
            turnovers.add(SnapshotTurnover.begin(group.resources(member).data(), driver.lastZxid()));
        }
        BackgroundThread<Integer> snapshots = BackgroundThread.start(() -> awaitSnapshots(turnovers));
        long stolenBefore = ProcessCpu.stolenMillis();
        Measurement measured = driver.atRate(schedule, options.measured(), snapshots::isDone);
        long stolenMillis = ProcessCpu.stolenMillis() - stolenBefore;
        int snapshotCount = snapshots.result();
        for (LatencyKind kind : LatencyKind.values()) {
            addPercentiles(
                    kind.label() + atRate, group.name(), measured.latencies().histogram(kind));
        }
        LoadResult totals = measured.totals();
        String title = "load" + atRate;
        table.add(title, Figure.THROUGHPUT.label(), group.name(), totals.throughput());
        double seconds = totals.operations() / totals.throughput();
        table.add(title, "s", group.name(), seconds);
        table.add(title, "snapshots", group.name(), snapshotCount);
        table.add(title, "servers' cores", group.name(), totals.serverCpuMicros() * totals.throughput() / 1e6);
        table.add(title, "driver's cores", group.name(), totals.driverCoreShare());
        table.add(title, "stolen cores", group.name(), stolenMillis / 1e3 / seconds);
        return measured;
    }

    /** Waits for the regular end of a measurement, and then for its snapshots and purges. Returns the snapshots of all members. */
    private int awaitSnapshots(List<SnapshotTurnover> turnovers) throws IOException, InterruptedException {
        Thread.sleep(options.measured());
        long began = System.nanoTime();
        int snapshots = 0;
        for (int member = 0; member < MEMBERS; member++) {
            while (!turnovers.get(member).isComplete()) {
                checkTimeout(began, member, "has not written a snapshot and purged one");
                Thread.sleep(POLL_MILLIS);
            }
        }
        for (SnapshotTurnover turnover : turnovers) {
            snapshots += turnover.snapshots();
        }
        return snapshots;
    }

    private static void checkTimeout(long beganNanos, int member, String problem) throws IOException {
        if (System.nanoTime() - beganNanos > SNAPSHOT_TIMEOUT.toNanos()) {
            throw new IOException(
                    "server %d %s after %d more minutes".formatted(member + 1, problem, SNAPSHOT_TIMEOUT.toMinutes()));
        }
    }

    private void addPercentiles(String title, String server, LatencyHistogram histogram) {
        // A percentile is the middle of a bucket, which can be above the exact maximum.
        double worst = histogram.worstMicros();
        table.add(title, Figure.P50.label(), server, Math.min(worst, histogram.micros(0.5)));
        table.add(title, Figure.P99.label(), server, Math.min(worst, histogram.micros(0.99)));
        table.add(title, "p99.9 us", server, Math.min(worst, histogram.micros(0.999)));
        table.add(title, "max us", server, worst);
    }

    private void writeTimeline(Path directory, ServerGroup group, LatencyRecording latencies) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("slowest.tsv"), latencies.timeline(TIMELINE_INTERVALS));
        int leader = group.leader();
        for (int member = 0; member < MEMBERS; member++) {
            ServerResources resources = group.resources(member);
            String name = "server-" + (member + 1) + (member == leader ? "-leader" : "");
            Files.copy(resources.output(), directory.resolve(name + ".log"), StandardCopyOption.REPLACE_EXISTING);
            Files.copy(
                    resources.directory().resolve(JVM_LOG),
                    directory.resolve(name + "-" + JVM_LOG),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        progress.println("The timeline is in " + directory);
    }

    /** Returns a table for each server beside all ZooKeeper servers, or one table if there is no such pair. */
    private String print() {
        List<String> references = names(options.servers().stream().filter(ServerCommand::isApache));
        List<String> tested = names(options.servers().stream().filter(command -> !command.isApache()));
        if (references.isEmpty() || tested.isEmpty()) {
            return table.print();
        }
        return tested.stream()
                .map(name -> table.of(Stream.concat(Stream.of(name), references.stream())
                                .toList())
                        .print())
                .collect(Collectors.joining("\n"));
    }

    private Duration warmUpLimit() {
        return Objects.requireNonNullElse(options.warmUp(), WARM_UP);
    }

    /** Both transports of ZooKeeper use the same stored tree. */
    private static ServerCommand treeOwner(ServerCommand command) {
        return command.isApache() ? command.named(ServerCommand.APACHE) : command;
    }

    private static List<String> names(Stream<ServerCommand> commands) {
        return commands.map(ServerCommand::name).toList();
    }
}
