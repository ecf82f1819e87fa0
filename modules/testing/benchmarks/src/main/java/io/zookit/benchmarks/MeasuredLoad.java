package io.zookit.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * A benchmark workload with a title. It is measured repeatedly, alternating with other workloads.
 *
 * @param title the name used in tables
 * @param window runs one measurement
 */
record MeasuredLoad(String title, Window window) {
    private static final Duration WARM_UP = Duration.ofSeconds(1);

    /** Warms up briefly, measures for the given time, and cleans up. */
    @FunctionalInterface
    interface Window {
        LoadResult run(LoadTarget target, Duration measured) throws IOException;
    }

    static MeasuredLoad of(Scenario scenario) {
        return new MeasuredLoad(
                scenario.title(),
                (target, measured) -> LoadDriver.run(LoadPlan.of(target, scenario, WARM_UP, measured)));
    }

    static List<MeasuredLoad> of(List<Scenario> scenarios) {
        return scenarios.stream().map(MeasuredLoad::of).toList();
    }

    /** Measures one window. A failure message includes the server's state. */
    LoadResult on(LoadTarget target, Duration measured) throws IOException {
        return target.under(() -> window.run(target, measured));
    }
}
