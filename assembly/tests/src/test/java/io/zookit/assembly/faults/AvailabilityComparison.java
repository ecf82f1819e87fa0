package io.zookit.assembly.faults;

import static io.zookit.assembly.faults.FaultSchedule.Software.BUILD;

import io.zookit.assembly.faults.Fault.Kind;
import io.zookit.assembly.faults.Fault.Target;
import io.zookit.assembly.faults.FaultSchedule.Option;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Timing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** Runs schedules both as planned and on an ensemble of only Apache ZooKeeper members, and tabulates the {@link Disruption} of each kind of fault. */
final class AvailabilityComparison {
    private static final int SHORT_MILLIS = 1_500;
    private static final int MEDIUM_MILLIS = 5_000;
    private static final int LONG_MILLIS = Timing.COMPARISON.longFaultMillis();

    /** The disruptions of one step on both ensembles. */
    record Row(String fault, Disruption zookit, Disruption apache) {}

    private AvailabilityComparison() {}

    /** Returns the schedules that {@code modules/testing/benchmarks/METHOD.md} describes. */
    private static List<FaultSchedule> standardSchedules() {
        FaultSchedule three = FaultSchedule.of(BUILD, BUILD, BUILD).with(Timing.COMPARISON);
        return List.of(
                three.with(List.of(
                        step(Kind.KILL, Target.LEADER, MEDIUM_MILLIS),
                        step(Kind.KILL, Target.FOLLOWER, MEDIUM_MILLIS),
                        step(Kind.KILL, Target.ALL, SHORT_MILLIS),
                        step(Kind.PAUSE, Target.LEADER, SHORT_MILLIS),
                        step(Kind.PAUSE, Target.LEADER, LONG_MILLIS),
                        step(Kind.PAUSE, Target.FOLLOWER, LONG_MILLIS))),
                three.with(Option.LINKS)
                        .with(List.of(
                                step(Kind.SILENCE, Target.LEADER, LONG_MILLIS),
                                step(Kind.SILENCE_OUTBOUND, Target.LEADER, LONG_MILLIS),
                                step(Kind.SILENCE_INBOUND, Target.LEADER, LONG_MILLIS),
                                step(Kind.SILENCE, Target.FOLLOWER, LONG_MILLIS),
                                step(Kind.DELAY, Target.ALL, MEDIUM_MILLIS))),
                three.with(List.of(
                        step(Kind.SLOW_DISK, Target.LEADER, LONG_MILLIS),
                        step(Kind.SLOW_DISK, Target.ALL, LONG_MILLIS),
                        step(Kind.STALLED_DISK, Target.LEADER, LONG_MILLIS),
                        step(Kind.STALLED_DISK, Target.FOLLOWER, LONG_MILLIS),
                        step(Kind.STALLED_DISK, Target.ALL, LONG_MILLIS))),
                three.with(Option.RECONFIGURATION)
                        .with(List.of(
                                step(Kind.TRANSFER, Target.LEADER, SHORT_MILLIS),
                                step(Kind.DRAIN, Target.FOLLOWER, MEDIUM_MILLIS),
                                step(Kind.RECONFIGURATION, Target.FOLLOWER, MEDIUM_MILLIS),
                                step(Kind.RECONFIGURATION, Target.LEADER, MEDIUM_MILLIS))),
                three.with(Option.LOCAL_SESSIONS)
                        .with(List.of(
                                step(Kind.PAUSE, Target.LEADER, SHORT_MILLIS),
                                step(Kind.KILL, Target.LEADER, MEDIUM_MILLIS),
                                step(Kind.TRANSFER, Target.LEADER, SHORT_MILLIS))),
                three.with(List.of(
                        step(Kind.THROTTLE, Target.LEADER, LONG_MILLIS),
                        step(Kind.THROTTLE, Target.FOLLOWER, LONG_MILLIS),
                        step(Kind.THROTTLE, Target.ALL, LONG_MILLIS),
                        step(Kind.LARGE_WRITES, Target.ALL, MEDIUM_MILLIS))),
                three.with(Option.LINKS)
                        .with(List.of(
                                step(Kind.LATENCY, Target.ALL, MEDIUM_MILLIS),
                                withLatency(Kind.PAUSE, SHORT_MILLIS),
                                withLatency(Kind.KILL, MEDIUM_MILLIS))),
                three.with(List.of(
                        inMaintenance(Kind.KILL, Target.LEADER, SHORT_MILLIS),
                        inMaintenance(Kind.KILL, Target.FOLLOWER, SHORT_MILLIS),
                        inMaintenance(Kind.PAUSE, Target.LEADER, MEDIUM_MILLIS),
                        inMaintenance(Kind.PAUSE, Target.FOLLOWER, MEDIUM_MILLIS),
                        inMaintenance(Kind.PAUSE, Target.LEADER, LONG_MILLIS),
                        inMaintenance(Kind.PAUSE, Target.FOLLOWER, LONG_MILLIS))),
                three.with(Option.LINKS)
                        .with(List.of(
                                inMaintenance(Kind.SILENCE, Target.LEADER, MEDIUM_MILLIS),
                                inMaintenance(Kind.SILENCE_OUTBOUND, Target.LEADER, MEDIUM_MILLIS),
                                inMaintenance(Kind.SILENCE_INBOUND, Target.LEADER, MEDIUM_MILLIS),
                                inMaintenance(Kind.SILENCE, Target.LEADER, LONG_MILLIS),
                                inMaintenance(Kind.DELAY, Target.LEADER, MEDIUM_MILLIS))),
                three.with(List.of(
                        inMaintenance(Kind.SLOW_DISK, Target.LEADER, LONG_MILLIS),
                        inMaintenance(Kind.STALLED_DISK, Target.LEADER, LONG_MILLIS),
                        inMaintenance(Kind.STALLED_DISK, Target.FOLLOWER, LONG_MILLIS))),
                three.with(List.of(
                        inMaintenance(Kind.TRANSFER, Target.LEADER, SHORT_MILLIS),
                        inMaintenance(Kind.DRAIN, Target.FOLLOWER, SHORT_MILLIS),
                        inMaintenance(Kind.THROTTLE, Target.FOLLOWER, MEDIUM_MILLIS),
                        inMaintenance(Kind.LARGE_WRITES, Target.LEADER, MEDIUM_MILLIS))));
    }

    /** Returns the standard schedules, reduced to the steps whose row title contains a match. */
    static List<FaultSchedule> standardSchedules(Pattern rows) {
        return standardSchedules().stream()
                .map(schedule -> schedule.with(schedule.steps().stream()
                        .filter(step -> rows.matcher(title(schedule, step)).find())
                        .toList()))
                .filter(schedule -> !schedule.steps().isEmpty())
                .toList();
    }

    private static String title(FaultSchedule schedule, FaultStep step) {
        return step.title() + ", " + seconds(step.millis()).replace(".0", "") + " s"
                + (schedule.has(Option.LOCAL_SESSIONS) ? ", with local sessions" : "");
    }

    private static FaultStep inMaintenance(Kind kind, Target target, int millis) {
        return FaultStep.lasting(millis, new Fault(Kind.MAINTENANCE, Target.FOLLOWER), new Fault(kind, target));
    }

    private static FaultStep withLatency(Kind ofLeader, int millis) {
        return FaultStep.lasting(millis, new Fault(Kind.LATENCY, Target.ALL), new Fault(ofLeader, Target.LEADER));
    }

    private static FaultStep step(Kind kind, Target target, int millis) {
        return FaultStep.lasting(millis, new Fault(kind, target));
    }

    /** Returns the schedule of a seed with the timing of a comparison, in which each fault lasts equally long on both ensembles. */
    static FaultSchedule schedule(long seed) {
        FaultSchedule schedule =
                ScheduleGenerator.generate(seed, Distribution.other().isPresent(), false);
        List<FaultStep> steps = schedule.steps().stream()
                .map(step -> new FaultStep(step.faults(), step.awaitsProgress() ? LONG_MILLIS : SHORT_MILLIS, false))
                .toList();
        return schedule.with(Timing.COMPARISON).with(steps);
    }

    /**
     * Runs a schedule on both ensembles at the same time, so that other load on the machine affects both alike.
     *
     * @param command the command that repeats the comparison
     */
    static List<Row> compare(FaultSchedule schedule, String command) throws Exception {
        FutureTask<List<Disruption>> apache = new FutureTask<>(() -> measure("apache", schedule.onApache(), command));
        Thread thread = new Thread(apache, "comparison on Apache ZooKeeper");
        thread.start();
        List<Disruption> zookit;
        try {
            zookit = measure("zookit", schedule, command);
        } finally {
            thread.join();
        }
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < zookit.size(); i++) {
            rows.add(new Row(
                    title(schedule, schedule.steps().get(i)),
                    zookit.get(i),
                    apache.get().get(i)));
        }
        return rows;
    }

    private static List<Disruption> measure(String name, FaultSchedule schedule, String command) throws Exception {
        return FaultSuite.run("comparison-" + name, command, schedule, run -> {
            run.start();
            return run.executeSchedule();
        });
    }

    /** Returns a Markdown table with one line for each kind of fault. Each cell has the medians of Zookit and of Apache ZooKeeper. */
    static String table(List<Row> rows) {
        Map<String, List<Row>> byFault = new LinkedHashMap<>();
        rows.forEach(row -> byFault.computeIfAbsent(row.fault(), unused -> new ArrayList<>())
                .add(row));
        StringBuilder table = new StringBuilder("""
                | fault (Zookit / Apache) | lost sessions | disconnects | failed requests | longest pause (s) |
                | --- | --- | --- | --- | --- |
                """);
        byFault.forEach((fault, same) -> {
            List<Disruption> zookit = same.stream().map(Row::zookit).toList();
            List<Disruption> apache = same.stream().map(Row::apache).toList();
            table.append("| ").append(fault);
            for (ToLongFunction<Disruption> count : List.<ToLongFunction<Disruption>>of(
                    Disruption::lostResidentSessions, each -> each.disconnects().size(), Disruption::failedRequests)) {
                table.append(" | %d / %d".formatted(median(zookit, count), median(apache, count)));
            }
            table.append(" | %s / %s |\n"
                    .formatted(
                            seconds(median(zookit, Disruption::longestPauseMillis)),
                            seconds(median(apache, Disruption::longestPauseMillis))));
        });
        return table.toString();
    }

    /** Returns the median, or the greater of the two middle values. */
    private static long median(List<Disruption> disruptions, ToLongFunction<Disruption> figure) {
        return disruptions.stream().mapToLong(figure).sorted().toArray()[disruptions.size() / 2];
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f", millis / 1000.0);
    }
}
