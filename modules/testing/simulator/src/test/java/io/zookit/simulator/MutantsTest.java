package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.simulator.mistake.MistakenServers;
import io.zookit.simulator.mistake.Mutant;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Who checks the checkers: every known mistake is found, and within few seeds. */
@Tag("full")
class MutantsTest {
    private static final int SEEDS_MAX = Boolean.getBoolean("zookit.sim.fresh") ? 2_000 : 400;
    /** With fresh seeds it is not known before whether they find anything. */
    private static final long FIRST_SEED = Boolean.getBoolean("zookit.sim.fresh") ? System.currentTimeMillis() : 1;

    @TestFactory
    Stream<DynamicTest> everyMutantIsDetected() {
        return MutantSeeds.detectedBySeeds().stream()
                .map(mutant -> DynamicTest.dynamicTest(mutant.name(), () -> isFound(mutant)));
    }

    /** Tries the recorded seed first, which usually still detects the mutant. */
    private static void isFound(Mutant mutant) {
        LongStream recorded = FIRST_SEED == 1 ? MutantSeeds.recorded(mutant) : LongStream.empty();
        MistakenServers.Found found = MutantSeeds.find(
                mutant, LongStream.concat(recorded, MutantSeeds.candidates(mutant, FIRST_SEED, SEEDS_MAX)));
        if (found == null) {
            throw new AssertionError(mutant + " is not detected within " + SEEDS_MAX + " seeds from " + FIRST_SEED);
        }
        System.out.println(MutantSeeds.row(mutant, found));
    }

    @Test
    void thePageOfMistakesNamesThemAll() {
        String page = MutantSeeds.page();
        for (Mutant mutant : Mutant.values()) {
            assertTrue(page.contains("`" + mutant + "`"), () -> "not in MUTANTS.md: " + mutant);
        }
    }
}
