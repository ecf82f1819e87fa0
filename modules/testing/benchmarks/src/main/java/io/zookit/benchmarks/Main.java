package io.zookit.benchmarks;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * The command-line entry point. Prints progress to standard error and tables to standard output. Exits with code 2 if
 * the arguments are invalid, and with code 1 if a trial fails.
 */
final class Main {
    private static final int ENSEMBLE_SIZE = 3;

    private Main() {}

    /** Runs the benchmark that the arguments select. */
    public static void main(String[] words) throws IOException, InterruptedException {
        if (List.of(words).contains("--help")) {
            System.out.print(BenchmarkOptions.USAGE);
            return;
        }
        JavaProgram java = JavaProgram.running();
        BenchmarkOptions options;
        try {
            options = BenchmarkOptions.parse(List.of(words), java);
        } catch (IllegalArgumentException notUnderstood) {
            System.err.println(notUnderstood.getMessage());
            System.exit(2);
            return;
        }
        // Do not leave servers running if the benchmark is interrupted.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        AlternatingServers.Starting<LoadTarget> secure =
                command -> ServerGroup.start(command, options.directory(), 1, true);
        String report = switch (options.mode()) {
            case ALL -> new SummaryTrial(options, System.err).run();
            case ETCD -> new EtcdTrial(options, System.err).run();
            case DELAYS ->
                new DelayTrial(
                                options,
                                new InjectedDelays(Objects.requireNonNull(options.delayDirectory())),
                                System.err)
                        .run();
            case LOAD -> Objects.requireNonNull(options.attached()).run(options, System.err);
            case COMPARE -> compare(options, servers(options, 1));
            case ENSEMBLE -> compare(options, servers(options, ENSEMBLE_SIZE));
            case TLS -> compare(options, secure);
            case FAILOVER, FREEZE -> new FailoverTrial(options, System.err).run();
            case FOOTPRINT -> new FootprintTrial(options, System.err).run();
            case COUNTS -> new CountsTrial(options, java, System.err).run();
            case START -> new StartTrial(options, System.err).run();
            case OLD_DIRECTORY -> new OldDirectoryTrial(options, System.err).run();
            case TOOLS -> new ToolTrial(options, System.err).run();
            case COMEBACK -> new ReconnectTrial(options, System.err).run();
            case LARGE -> new LargeTreeTrial(options, java, System.err).run();
            case LATENCY -> new LatencyTrial(options, System.err).run();
            case CAPACITY -> capacity(options);
            case CAPACITY_TABLE ->
                CapacityTable.read(Objects.requireNonNull(
                                Objects.requireNonNull(options.capacity()).results()))
                        .print();
            case GROWTH -> new GrowthTrial(options, System.err).run();
            case PROFILE ->
                new ProfileTrial(options, java, row -> command -> row.start(command, options.directory()), System.err)
                        .run();
            case ENSEMBLE_PROFILE ->
                new ProfileTrial(
                                options,
                                java,
                                row -> command ->
                                        ServerGroup.start(command, options.directory(), ENSEMBLE_SIZE, row.isSecure()),
                                System.err)
                        .run();
            case TLS_PROFILE -> new ProfileTrial(options, java, row -> secure, System.err).run();
        };
        System.out.println(report);
    }

    private static String capacity(BenchmarkOptions options) throws IOException, InterruptedException {
        CapacityTrial.Report report = new CapacityTrial(options, System.err).run();
        if (!report.complete()) {
            System.out.println(report.table());
            System.exit(1);
        }
        return report.table();
    }

    private static String compare(BenchmarkOptions options, AlternatingServers.Starting<LoadTarget> starting)
            throws IOException, InterruptedException {
        ComparisonTable table = new ComparisonTable();
        new Comparison(options, starting, System.err)
                .run(MeasuredLoad.of(options.scenarios()), WarmUp.THOROUGH, table::add);
        return table.print(options.reference());
    }

    private static AlternatingServers.Starting<LoadTarget> servers(BenchmarkOptions options, int size) {
        return command -> ServerGroup.start(command, options.directory(), size);
    }
}
