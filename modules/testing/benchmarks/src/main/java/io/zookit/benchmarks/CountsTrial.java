package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Measures counts that depend little on the speed of the machine, so that a short run shows a small regression.
 *
 * <p>It needs Linux. The counts of an ensemble are the totals of its members, except for the classes, which are those
 * of a follower. Classes are counted once the server has served a session and has been idle for 13 s, and wakeups for 5
 * s without clients. Each round sends 20,000 reads or 2,000 writes with one request in flight, and otherwise 100,000.
 *
 * <p>Context switches repeat only on an otherwise idle machine. The counts of pipelined requests vary with the batch
 * size, and allocation falls once the optimizing compiler has removed temporary objects. Use a longer {@code --warm-up}
 * to confirm a small difference.
 */
final class CountsTrial {
    /** Counts repeat best with one request in flight, because nothing is batched. */
    static final List<Scenario> SCENARIOS = Scenario.parseAll("get-100-1x1,set-100-1x1,set-100");

    /** Covers the work that follows a startup, such as the registration of JMX beans and the release of the startup's heap. */
    private static final Duration SETTLING = Duration.ofSeconds(13);

    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final Duration WARM_UP = Duration.ofSeconds(6);
    private static final List<MeasuredLoad> FIRST_LOAD =
            List.of(SummaryRow.parseAll("mixed-100").get(0).load());
    private static final int SERIAL_WRITES = 2_000;
    private static final int SERIAL_READS = 20_000;
    private static final int PIPELINED_REQUESTS = 100_000;
    private static final Pattern LOADED_CLASSES =
            Pattern.compile("^java\\.cls\\.(?:loaded|sharedLoaded)Classes=(\\d+)$", Pattern.MULTILINE);

    private final BenchmarkOptions options;
    private final JavaProgram java;
    private final PrintStream progress;
    private final SummaryTable table;

    CountsTrial(BenchmarkOptions options, JavaProgram java, PrintStream progress) {
        this.options = options;
        this.java = java;
        this.progress = progress;
        this.table = new SummaryTable(
                options.servers().stream().map(ServerCommand::name).toList(), List.of());
    }

    /** Measures one server and then three, and returns the table. */
    String run() throws IOException, InterruptedException {
        for (int members : List.of(1, 3)) {
            try (AlternatingServers<ServerGroup> groups = AlternatingServers.start(
                    options.servers(), command -> ServerGroup.start(command, options.directory(), members))) {
                Thread.sleep(SETTLING.toMillis());
                for (ServerGroup group : groups.next()) {
                    progress.printf("counting on %d of %s%n", members, group.name());
                    measure(group, members == 1 ? "" : ", three servers");
                }
            }
        }
        return table.print();
    }

    private void measure(ServerGroup group, String suffix) throws IOException, InterruptedException {
        // The leader of an ensemble varies, so the first server would have another role in each run.
        int place = suffix.isEmpty()
                ? 0
                : (group.awaitLeader() + 1) % group.addresses().size();
        String counters = java.jcmd(group.processes().get(place), "PerfCounter.print");
        table.add("startup" + suffix, "classes", group.name(), (double) loadedClasses(counters));
        double wakeups = IdleUsage.measure(group.processes(), List.of(), IDLE).stream()
                .mapToDouble(IdleUsage::wakeups)
                .sum();
        table.add("idle" + suffix, "wakeups/s", group.name(), wakeups);
        WarmUp.atMost(Objects.requireNonNullElse(options.warmUp(), WARM_UP)).run(group, FIRST_LOAD);
        for (Scenario scenario : options.scenarios()) {
            LoadPlan plan = new LoadPlan(
                    scenario.connections() == 1 ? List.of(group.address(place)) : group.addresses(),
                    group.processes(),
                    scenario,
                    0,
                    scenario.znodesInFlight(),
                    Duration.ZERO,
                    Duration.ZERO);
            group.under(() -> LoadDriver.load(plan));
            for (int round = 0; round < options.rounds(); round++) {
                count(group, plan, scenario.title() + suffix);
            }
            group.under(() -> LoadDriver.unload(plan));
        }
    }

    private void count(ServerGroup group, LoadPlan plan, String title) throws IOException {
        long allocated = AllocatedBytes.total(group.processes());
        LoadResult result;
        OptionalLong calls;
        try (SystemCalls counter = SystemCalls.start(group.processes())) {
            result = group.under(() -> LoadDriver.send(plan, requests(plan.scenario())));
            calls = counter.stop();
        }
        double requests = result.operations();
        table.add(
                title,
                "allocated B/op",
                group.name(),
                (AllocatedBytes.total(group.processes()) - allocated) / requests);
        if (calls.isPresent()) {
            table.add(title, "system calls/op", group.name(), calls.getAsLong() / requests);
        } else {
            progress.println("system calls are not counted: perf is missing, or may not read tracepoints");
        }
        table.add(title, "context switches/op", group.name(), result.serverWaits());
    }

    /** Returns enough requests to outweigh opening the sessions. */
    private static int requests(Scenario scenario) {
        if (scenario.connections() * scenario.inFlight() > 1) {
            return PIPELINED_REQUESTS;
        }
        return scenario.workload() == Workload.GET || scenario.workload() == Workload.EXISTS
                ? SERIAL_READS
                : SERIAL_WRITES;
    }

    /** Returns the number of loaded classes in the output of {@code jcmd PerfCounter.print}. */
    static long loadedClasses(String counters) {
        return LOADED_CLASSES
                .matcher(counters)
                .results()
                .mapToLong(counter -> Long.parseLong(counter.group(1)))
                .sum();
    }
}
