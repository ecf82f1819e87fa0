package io.zookit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Runs consecutive seeds, and reports its progress and the seed with which to continue. A violation is shrunk and
 * printed immediately, and the run continues.
 */
public final class Soak {

    private static final int STEPS = 8_000;
    private static final int FAILURES_MAX = 10;
    private static final String TWINS = "twins: ";
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<String, Long> twins = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private final long beginNanos = System.nanoTime();
    private long steps;
    private long stepsWithFaults;
    private long recoveries;
    private long answered;

    private Soak() {}

    /**
     * Runs a soak test without a test framework, and exits with 1 after a violation.
     *
     * @param arguments the first seed, and the number of steps after which no further seed starts
     */
    public static void main(String[] arguments) {
        if (arguments.length != 2) {
            System.err.println("Usage: Soak FIRST_SEED STEPS");
            System.exit(2);
        }
        long stepsMin = Long.parseLong(arguments[1]);
        List<String> failures = run(Long.parseLong(arguments[0]), steps -> steps < stepsMin);
        System.exit(failures.isEmpty() ? 0 : 1);
    }

    /**
     * Runs seeds and returns their failures.
     *
     * @param continues receives the number of steps so far, and decides whether another seed starts
     */
    static List<String> run(long firstSeed, LongPredicate continues) {
        Soak soak = new Soak();
        long reportNanos = soak.beginNanos + REPORT_NANOS;
        long seed = firstSeed;
        while (continues.test(soak.steps) && soak.failures.size() < FAILURES_MAX) {
            soak.runSeed(seed++);
            if (System.nanoTime() - reportNanos > 0) {
                reportNanos += REPORT_NANOS;
                soak.print(firstSeed, seed);
            }
        }
        soak.print(firstSeed, seed);
        return soak.failures;
    }

    private void runSeed(long seed) {
        try {
            SimulationResult result = Simulation.run(SimulationOptions.of(seed, STEPS));
            steps += result.steps();
            stepsWithFaults += STEPS;
            recoveries += result.recoveries();
            answered += result.answered();
            result.counts().forEach((event, count) -> {
                if (event.startsWith(TWINS)) {
                    twins.merge(event.substring(TWINS.length()), count, Long::sum);
                }
            });
        } catch (SimulationFailure failure) {
            String description =
                    "seed " + seed + ": " + Shrinker.shrink(failure, 40).getMessage();
            failures.add(description);
            System.out.println(description);
        } catch (RuntimeException crash) {
            throw new IllegalStateException("seed " + seed + " crashed", crash);
        }
    }

    private void print(long first, long next) {
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "soak: seeds %d to %d, %,d steps (%,d with random faults), %,.0f steps/s, %,d crash recoveries,"
                        + " %,d responses checked, %d failures; next seed %d%n",
                first,
                next - 1,
                steps,
                stepsWithFaults,
                steps / seconds,
                recoveries,
                answered,
                failures.size(),
                next);
        if (!twins.isEmpty()) {
            System.out.println(TWINS + twins);
        }
    }
}
