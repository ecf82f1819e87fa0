package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.simulator.SimulationOptions.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the features of the pre-merge seeds, without running them. */
class FeatureTest {
    private static List<SimulationOptions> seeds(long first) {
        return Seeds.from(first).limit(Seeds.PRE_MERGE).toList();
    }

    private static long count(List<SimulationOptions> seeds, Predicate<SimulationOptions> condition) {
        return seeds.stream().filter(condition).count();
    }

    @Test
    void everyFeatureAndEveryCombinablePairOccurs() {
        List<SimulationOptions> seeds = seeds(Seeds.FIRST_FIXED);
        List<String> missing = new ArrayList<>();
        for (Feature one : Feature.values()) {
            for (Feature other : Feature.values()) {
                if (one.compareTo(other) <= 0 && one.combinesWith(other) && count(seeds, Seeds.with(one, other)) == 0) {
                    missing.add(one == other ? one.name() : one + " with " + other);
                }
            }
        }
        for (Fault fault : Fault.values()) {
            if (count(seeds, Seeds.withFaults(fault)) == 0) {
                missing.add("fault " + fault);
            }
        }
        assertEquals(List.of(), missing, "in no pre-merge seed");
    }

    @Test
    void noSeedHasExclusiveFeatures() {
        Seeds.from(Seeds.FIRST_FIXED).limit(10_000).forEach(options -> {
            for (Feature feature : options.features()) {
                assertTrue(options.features().stream().allMatch(feature::combinesWith), options::toString);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {Seeds.FIRST_FIXED, 300_000_000, 1_800_000_000_000L})
    void mostSeedsOfAnyRangeHaveEachDefaultOfTheProduct(long first) {
        List<SimulationOptions> seeds = seeds(first);
        for (Feature on : List.of(Feature.HEARTBEATS, Feature.DATA_CHECKS, Feature.SNAPSHOT_AFTER_REPLAY)) {
            assertTrue(count(seeds, Seeds.with(on)) > seeds.size() / 2, on::name);
        }
        for (Feature off : List.of(
                Feature.MIXED_STORAGES,
                Feature.OBSERVER_MASTERS,
                Feature.SMALL_HISTORY,
                Feature.LOCAL_SESSIONS,
                Feature.READ_ONLY_MODE,
                Feature.APACHE_MEMBERS)) {
            assertTrue(count(seeds, Seeds.without(off)) > seeds.size() / 2, off::name);
        }
    }
}
