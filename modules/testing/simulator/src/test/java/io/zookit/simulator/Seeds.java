package io.zookit.simulator;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Selects the seeds of the tests. */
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

    /** Returns a condition for runs whose {@link Feature#SINGLE_FAULT} would be the given one. */
    static Predicate<SimulationOptions> draws(AvailabilityScenario.SingleFault fault) {
        return options -> AvailabilityScenario.faultOf(options) == fault;
    }

    /** Returns a condition for runs whose {@link Feature#TWINS} would have the given outage. */
    static Predicate<SimulationOptions> draws(TwinScenario.Outage outage) {
        return options -> !TwinScenario.hasRandomFaults(options) && TwinScenario.outageOf(options) == outage;
    }

    /** Returns a condition for runs whose {@link Feature#FORKS} would be of the given kind. */
    static Predicate<SimulationOptions> draws(ForkScenario.Kind kind) {
        return options -> ForkScenario.kindOf(options) == kind;
    }

    /** Returns a condition for runs whose {@link Feature#SESSION_SECRET} would be of the given kind. */
    static Predicate<SimulationOptions> draws(SecretScenario.Kind kind) {
        return options -> SecretScenario.kind(options) == kind;
    }

    /** Returns a condition for runs whose {@link Feature#RECIPES} would have the given focus. */
    static Predicate<SimulationOptions> draws(RecipeClients.Focus focus) {
        return options -> RecipeClients.focusOf(options) == focus;
    }
}
