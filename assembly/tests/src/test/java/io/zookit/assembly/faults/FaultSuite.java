package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.faults.FaultSchedule.Option;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.SlowDisk;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInfo;

/** Runs a schedule in a directory of its own, and reports a failure with what is needed to analyze and repeat it. See the module's README. */
public final class FaultSuite {
    /** The system property that selects the schedules with file damage and divergence. */
    static final String DAMAGE_PROPERTY = "zookit.faults.damage";

    private static final int MESSAGE_LINES_MAX = 8;
    private static final int JOURNAL_LINES_MAX = 6;

    private FaultSuite() {}

    /** What a run does with its ensemble. */
    interface Script<T> {
        T run(FaultRun run) throws Exception;
    }

    /** A script without a result. */
    public interface Scenario {
        void run(FaultRun run) throws Exception;
    }

    /** Runs the schedule of a seed, and returns the number of operations that were checked for linearizability. */
    public static long runSeed(long seed) throws Exception {
        return run("seed-" + seed, command(Long.toString(seed)), schedule(seed), run -> {
            run.start();
            run.executeSchedule();
            run.dataFaultOutcomes().forEach(outcome -> System.out.println("seed-" + seed + ": " + outcome));
            return run.finish();
        });
    }

    /** Runs a scripted scenario, and then the checks of {@link FaultRun#finish}. */
    public static void runScenario(TestInfo test, FaultSchedule schedule, Scenario scenario) throws Exception {
        String method = test.getTestMethod().orElseThrow().getName();
        String command = ".ci/test assembly/tests '%s#%s' -Dzookit.seed=%d"
                .formatted(test.getTestClass().orElseThrow().getSimpleName(), method, schedule.seed());
        run(method, command, schedule, run -> {
            scenario.run(run);
            return run.finish();
        });
    }

    static FaultSchedule schedule(long seed) {
        boolean damage = Boolean.getBoolean(DAMAGE_PROPERTY);
        FaultSchedule schedule =
                ScheduleGenerator.generate(seed, Distribution.other().isPresent(), damage);
        return damage || schedule.isMixed()
                ? schedule
                : schedule.with(Stream.concat(schedule.options().stream(), Stream.of(Option.PRODUCTION))
                        .toArray(Option[]::new));
    }

    /** Returns the command line of {@code faults.sh} for the current distributions. */
    static String command(String arguments) {
        return "assembly/tests/faults.sh --distribution " + Distribution.built().directory()
                + Distribution.other()
                        .map(other -> " --other " + other.directory())
                        .orElse("") + (Boolean.getBoolean(DAMAGE_PROPERTY) ? " --damage" : "")
                + (GatewayProcess.isRequested() ? " --gateway " : " ") + arguments;
    }

    /**
     * Runs a script. The directory of the run is deleted unless it fails.
     *
     * @param command the command that repeats the run
     */
    static <T> T run(String name, String command, FaultSchedule schedule, Script<T> script) throws Exception {
        assumeTrue(SlowDisk.isAvailable() || !schedule.has(Fault.Kind::needsSlowDisk), SlowDisk.MISSING);
        Path parent = Path.of(System.getProperty("zookit.faults.directory", "target/faults"));
        Path directory = Files.createTempDirectory(Files.createDirectories(parent.toAbsolutePath()), name + "-");
        T result;
        try (FaultRun run = new FaultRun(schedule, directory)) {
            try {
                result = script.run(run);
            } catch (Exception | AssertionError failure) {
                run.writeLogs();
                Files.write(directory.resolve("journal.txt"), run.journal());
                try (PrintWriter file = new PrintWriter(Files.newBufferedWriter(directory.resolve("failure.txt")))) {
                    failure.printStackTrace(file);
                }
                // The cause is not attached, because its message can contain the complete logs.
                throw new AssertionError(
                        report(name, failure, schedule, run) + "\n  logs: " + directory + "\n  repeat: " + command);
            }
        }
        Distribution.delete(directory);
        return result;
    }

    private static String report(String name, Throwable failure, FaultSchedule schedule, FaultRun run) {
        StringBuilder text = new StringBuilder(name + " failed:");
        String message = failure instanceof AssertionError ? failure.getMessage() : failure.toString();
        String.valueOf(message)
                .lines()
                .limit(MESSAGE_LINES_MAX)
                .forEach(line -> text.append("\n    ").append(line));
        text.append("\n  schedule: ").append(schedule).append("\n  last events:");
        run.journal().stream()
                .skip(Math.max(0, run.journal().size() - JOURNAL_LINES_MAX))
                .forEach(line -> text.append("\n    ").append(line));
        return text.toString();
    }
}
