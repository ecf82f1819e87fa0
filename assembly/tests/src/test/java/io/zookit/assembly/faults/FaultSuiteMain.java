package io.zookit.assembly.faults;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.GatewayProcess;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** The program behind {@code faults.sh}. */
final class FaultSuiteMain {
    private static final String USAGE = """
            Usage: faults.sh [OPTION]... SEEDS...
                   faults.sh [OPTION]... --compare [SEEDS]...
            Runs fault schedules on real servers. SEEDS is a number or a range, such as 1-40.

              --distribution DIR  the distribution to test (default: assembly/target/zookit)
              --other DIR         a second distribution, which replaces Apache ZooKeeper in every second mixed ensemble
              --gateway           add clients that connect through a session gateway, and their direct twins
              --damage            use the schedules that damage files and make members diverge
              --jobs N            run N schedules at a time (default: 1)
              --list              print the schedules without running them
              --compare           also run each schedule on Apache ZooKeeper, and print a table of the disruptions;
                                  without seeds, the schedules are those of modules/testing/benchmarks/METHOD.md
              --rows REGEX        with --compare and no seeds, run only the rows whose title contains a match
              --rounds N          repeat each comparison N times, and report the medians (default: 1)
              --build             rebuild the distribution and the suite first

            The exit code is 0 if all schedules pass, 1 if any fails or cannot run, and 2 for invalid arguments.
            """;

    private final List<Long> seeds = new ArrayList<>();
    private int jobs = 1;
    private int rounds = 1;
    private Pattern rows = Pattern.compile("");
    private boolean list;
    private boolean compare;
    private int failures;

    private FaultSuiteMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        if (List.of(arguments).contains("--help")) {
            System.out.print(USAGE);
            return;
        }
        FaultSuiteMain main = new FaultSuiteMain();
        try {
            main.parse(List.of(arguments).iterator());
        } catch (IllegalArgumentException | IllegalStateException invalid) {
            System.err.println("Invalid arguments: " + invalid.getMessage() + ". See --help.");
            System.exit(2);
        }
        // Do not leave servers running after an interrupt.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        if (main.compare) {
            main.compare();
        } else if (main.list) {
            main.seeds.forEach(seed -> System.out.println("seed " + seed + ": " + FaultSuite.schedule(seed)));
        } else {
            main.check();
        }
        System.exit(main.failures == 0 ? 0 : 1);
    }

    private void parse(Iterator<String> words) {
        while (words.hasNext()) {
            String word = words.next();
            switch (word) {
                case "--distribution" -> System.setProperty("zookit.distribution", value(word, words));
                case "--other" -> System.setProperty("zookit.otherDistribution", value(word, words));
                case "--gateway" -> System.setProperty(GatewayProcess.PROPERTY, "true");
                case "--damage" -> System.setProperty(FaultSuite.DAMAGE_PROPERTY, "true");
                case "--jobs" -> jobs = positive(word, words);
                case "--rounds" -> rounds = positive(word, words);
                case "--rows" -> rows = Pattern.compile(value(word, words));
                case "--list" -> list = true;
                case "--compare" -> compare = true;
                default -> seeds.addAll(parseSeeds(word));
            }
        }
        if (seeds.isEmpty() && !compare) {
            throw new IllegalArgumentException("no seeds");
        }
        if (!rows.pattern().isEmpty() && !seeds.isEmpty()) {
            throw new IllegalArgumentException("--rows and seeds exclude each other");
        }
        if (AvailabilityComparison.standardSchedules(rows).isEmpty()) {
            throw new IllegalArgumentException("no row matches " + rows);
        }
        if (list && compare) {
            throw new IllegalArgumentException("--list and --compare exclude each other");
        }
        if (compare && GatewayProcess.isRequested()) {
            throw new IllegalArgumentException("--gateway and --compare exclude each other");
        }
        if (compare && Boolean.getBoolean(FaultSuite.DAMAGE_PROPERTY)) {
            throw new IllegalArgumentException("--damage and --compare exclude each other");
        }
        // Both throw if a directory holds no distribution.
        Distribution.built();
        Distribution.other();
    }

    private static String value(String option, Iterator<String> words) {
        if (!words.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return words.next();
    }

    private static int positive(String option, Iterator<String> words) {
        String value = value(option, words);
        if (!value.matches("[1-9]\\d{0,2}")) {
            throw new IllegalArgumentException(option + " needs a number from 1 to 999, not " + value);
        }
        return Integer.parseInt(value);
    }

    private static List<Long> parseSeeds(String word) {
        if (!word.matches("\\d{1,18}(-\\d{1,18})?")) {
            throw new IllegalArgumentException(word + " is not an option, a seed or a range of seeds");
        }
        String[] ends = word.split("-");
        long first = Long.parseLong(ends[0]);
        long last = Long.parseLong(ends[ends.length - 1]);
        if (last < first || last - first >= 1_000_000) {
            throw new IllegalArgumentException("the range " + word + " must have from 1 to 1,000,000 seeds");
        }
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private void check() throws InterruptedException {
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (long seed : seeds) {
            tasks.add(() -> {
                long start = System.nanoTime();
                long operations = FaultSuite.runSeed(seed);
                boolean mixed = FaultSuite.schedule(seed).isMixed();
                System.out.printf(
                        "seed-%d passed in %d s: %s%d operations on shared znodes%n",
                        seed,
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
                        mixed ? "mixed, " : "",
                        operations);
                return mixed;
            });
        }
        List<Boolean> passed = runAll(tasks);
        long mixed = passed.stream().filter(Boolean::booleanValue).count();
        System.out.printf("%d of %d schedules passed, %d of them mixed%n", passed.size(), seeds.size(), mixed);
    }

    private void compare() throws InterruptedException {
        List<Callable<List<AvailabilityComparison.Row>>> tasks = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            for (long seed : seeds) {
                tasks.add(() -> compare(AvailabilityComparison.schedule(seed), "--compare " + seed));
            }
            if (seeds.isEmpty()) {
                AvailabilityComparison.standardSchedules(rows)
                        .forEach(schedule -> tasks.add(() -> compare(schedule, "--compare")));
            }
        }
        System.out.print(AvailabilityComparison.table(
                runAll(tasks).stream().flatMap(List::stream).toList()));
        if (failures > 0) {
            System.out.printf("%nThe table is incomplete: %d of %d schedules failed.%n", failures, tasks.size());
        }
    }

    private static List<AvailabilityComparison.Row> compare(FaultSchedule schedule, String arguments) throws Exception {
        List<AvailabilityComparison.Row> rows = AvailabilityComparison.compare(schedule, FaultSuite.command(arguments));
        rows.forEach(row ->
                System.err.printf("%s%n    Zookit: %s%n    Apache: %s%n", row.fault(), row.zookit(), row.apache()));
        return rows;
    }

    /** Runs the tasks, prints and counts the failures, and returns the other results in order. */
    private <T> List<T> runAll(List<Callable<T>> tasks) throws InterruptedException {
        ExecutorService executor = Executors.newFixedThreadPool(jobs);
        List<Future<T>> futures = tasks.stream().map(executor::submit).toList();
        executor.shutdown();
        List<T> results = new ArrayList<>();
        for (Future<T> future : futures) {
            try {
                results.add(future.get());
            } catch (ExecutionException e) {
                failures++;
                Throwable cause = e.getCause();
                System.out.println(cause instanceof AssertionError ? cause.getMessage() : cause.toString());
            }
        }
        return results;
    }
}
