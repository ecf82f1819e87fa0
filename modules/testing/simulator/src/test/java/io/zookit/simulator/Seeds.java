package io.zookit.simulator;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Selects the seeds of the tests. A test forces features on by skipping the seeds that lack them, so the seed alone
 * still reproduces a run.
 */
final class Seeds {
    /** The number of steps with faults in a run. */
    static final int STEPS = 8_000;

    /** The number of seeds of {@link SimulationTest} in the pre-merge tier. */
    static final int PRE_MERGE = 270;

    /** The most runs in which a test looks for an event or a mutant. */
    static final int SEARCH_MAX = 400;

    /** Whether the tests use new seeds. */
    static final boolean FRESH = Boolean.getBoolean("zookit.sim.fresh");

    /** The first seed unless {@link #FRESH} is set. */
    static final long FIRST_FIXED = 1;

    static final long FIRST = FRESH ? System.currentTimeMillis() : FIRST_FIXED;

    /** Ends the search for a combination that no seed has. */
    private static final int DRAWS_MAX = 10_000_000;

    private Seeds() {}

    /** Returns the options of consecutive seeds. */
    static Stream<SimulationOptions> from(long first) {
        return LongStream.range(first, first + DRAWS_MAX).mapToObj(seed -> SimulationOptions.of(seed, STEPS));
    }

    /** Returns a condition for runs with all the features. */
    static Predicate<SimulationOptions> with(Feature... features) {
        return options -> options.features().containsAll(List.of(features));
    }

    /** Returns a condition for runs with none of the features. */
    static Predicate<SimulationOptions> without(Feature... features) {
        return options -> Stream.of(features).noneMatch(options::has);
    }

    static Predicate<SimulationOptions> withFaults(SimulationOptions.Fault... faults) {
        return options -> options.faults().containsAll(List.of(faults));
    }

    static Predicate<SimulationOptions> withSingleFault(Availability.SingleFault fault) {
        return with(Feature.SINGLE_FAULT).and(options -> Availability.faultOf(options) == fault);
    }

    static Predicate<SimulationOptions> withTwins(TwinScenario.Outage outage) {
        return with(Feature.TWINS)
                .and(options -> !TwinScenario.hasRandomFaults(options) && TwinScenario.outageOf(options) == outage);
    }

    static Predicate<SimulationOptions> withFork(ForkScenario.Kind kind) {
        return with(Feature.FORKS).and(options -> ForkScenario.kindOf(options) == kind);
    }
}
