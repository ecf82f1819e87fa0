package io.zookit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs consecutive seeds on all cores, and reports its progress and the seed with which to continue. A violation is
 * shrunk and printed immediately, and the run continues.
 */
public final class Soak {

    private static final long HEAP_BYTES_PER_THREAD = 200L << 20;
    private static final int FAILURES_MAX = 10;
    private static final String TWINS = "twins: ";
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<String, Long> twins = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private final long beginNanos = System.nanoTime();
    private final long firstSeed;
    private final LongPredicate continues;

    // Guarded by this, like the collections.
    private long reportNanos = beginNanos + REPORT_NANOS;
    private long nextSeed;
    private long steps;
    private long stepsWithFaults;
    private long recoveries;
    private long answered;

    private Soak(long firstSeed, LongPredicate continues) {
        this.firstSeed = firstSeed;
        this.continues = continues;
        nextSeed = firstSeed;
    }

    /**
     * Runs a soak test without a test framework, and exits with 1 after a violation.
     *
     * @param arguments the first seed, and the number of steps after which no further seed starts
     */
    public static void main(String[] arguments) throws InterruptedException {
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
    static List<String> run(long firstSeed, LongPredicate continues) throws InterruptedException {
        Soak soak = new Soak(firstSeed, continues);
        Runtime runtime = Runtime.getRuntime();
        long count = Math.min(runtime.availableProcessors(), Math.max(1, runtime.maxMemory() / HEAP_BYTES_PER_THREAD));
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Thread thread = new Thread(soak::runSeeds, "soak-" + i);
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        soak.print();
        return soak.failures;
    }

    private void runSeeds() {
        for (OptionalLong seed = takeSeed(); seed.isPresent(); seed = takeSeed()) {
            try {
                runSeed(seed.getAsLong());
            } catch (RuntimeException | Error crash) {
                crash.printStackTrace(System.out);
                failed(seed.getAsLong(), "crashed with " + crash);
            }
        }
    }

    private synchronized OptionalLong takeSeed() {
        return continues.test(steps) && failures.size() < FAILURES_MAX
                ? OptionalLong.of(nextSeed++)
                : OptionalLong.empty();
    }

    private void runSeed(long seed) {
        try {
            passed(Simulation.run(SimulationOptions.of(seed, Seeds.STEPS)));
        } catch (SimulationFailure failure) {
            failed(seed, Shrinker.shrink(failure, 40).getMessage());
        }
    }

    private synchronized void passed(SimulationResult result) {
        steps += result.steps();
        stepsWithFaults += Seeds.STEPS;
        recoveries += result.recoveries();
        answered += result.answered();
        result.counts().forEach((event, count) -> {
            if (event.startsWith(TWINS)) {
                twins.merge(event.substring(TWINS.length()), count, Long::sum);
            }
        });
        if (System.nanoTime() - reportNanos > 0) {
            reportNanos = System.nanoTime() + REPORT_NANOS;
            print();
        }
    }

    private synchronized void failed(long seed, @Nullable String reason) {
        String description = "seed " + seed + ": " + reason;
        failures.add(description);
        System.out.println(description);
    }

    private synchronized void print() {
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "soak: seeds %d to %d, %,d steps (%,d with random faults), %,.0f steps/s, %,d crash recoveries,"
                        + " %,d responses checked, %d failures; next seed %d%n",
                firstSeed,
                nextSeed - 1,
                steps,
                stepsWithFaults,
                steps / seconds,
                recoveries,
                answered,
                failures.size(),
                nextSeed);
        if (!twins.isEmpty()) {
            System.out.println(TWINS + twins);
        }
    }
}
