package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.zookit.simulator.mistake.KeeperMistakes;
import io.zookit.simulator.mistake.MistakenServers;
import io.zookit.simulator.mistake.Mutant;
import io.zookit.simulator.mistake.RecipeMistakes;
import io.zookit.simulator.mistake.StorageMistakes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Who checks the checkers: every known mistake is found, and within few seeds. */
class MutantsTest {
    private static final int STEPS = 8_000;
    private static final int SEEDS_MAX = Boolean.getBoolean("zookit.sim.fresh") ? 2_000 : 400;
    /** With fresh seeds it is not known before whether they find anything. */
    private static final long FIRST_SEED = Boolean.getBoolean("zookit.sim.fresh") ? System.currentTimeMillis() : 1;

    @TestFactory
    Stream<DynamicTest> everyMutantIsDetected() {
        return Arrays.stream(Mutant.values())
                .map(mutant -> DynamicTest.dynamicTest(mutant.name(), () -> isFound(mutant)));
    }

    private static void isFound(Mutant mutant) {
        System.out.print(
                StorageMistakes.has(mutant) ? StorageMistakes.with(mutant, () -> find(mutant)) : findInServer(mutant));
    }

    private static String findInServer(Mutant mutant) {
        MistakenServers.Found found = MistakenServers.find(mutant, seeds(mutant), STEPS);
        return found == null ? tooKind(mutant) : row(mutant, found.seed(), found.rule());
    }

    /** The seed of the page first: mostly it tells at once that the mistake is still found. */
    private static long[] seeds(Mutant mutant) {
        Matcher row = Pattern.compile("`" + mutant + "` \\| ([0-9]+) \\|").matcher(page());
        LongStream known =
                FIRST_SEED == 1 && row.find() ? LongStream.of(Long.parseLong(row.group(1))) : LongStream.empty();
        long first = KeeperMistakes.has(mutant) ? Math.max(FIRST_SEED, KeeperScenario.FIRST_SEED) : FIRST_SEED;
        return LongStream.concat(
                        known,
                        LongStream.iterate(first, seed -> seed + 1)
                                .filter(seed -> mayShow(mutant, SimulationOptions.of(seed, STEPS)))
                                .limit(SEEDS_MAX))
                .toArray();
    }

    /** Two mistakes take a rare chain of events. Seeds that leave out one of its parts do not count for them. */
    private static boolean mayShow(Mutant mutant, SimulationOptions options) {
        if (KeeperMistakes.has(mutant)) {
            return KeeperScenario.isPartOf(options);
        }
        boolean dataLost = options.faults().contains(SimulationOptions.Fault.WIPE);
        return switch (mutant) {
            case UNSYNCED_NOT_NOTED -> dataLost;
            // A learner is sent a long part of the log, slowly, while the log forgets it.
            case PURGE_NOT_NOTICED ->
                dataLost
                        && options.logSyncTransactions() > 0
                        && options.latency().usual() > 500;
            default -> !RecipeMistakes.has(mutant) || RecipeClients.takePartIn(options.seed());
        };
    }

    private static String page() {
        try {
            return Files.readString(Path.of("MUTANTS.md"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String row(Mutant mutant, long seed, String rule) {
        return String.format("| `%s` | %d | %s |%n", mutant, seed, rule);
    }

    private static String tooKind(Mutant mutant) {
        return fail(mutant + " was not found within " + SEEDS_MAX + " seeds from " + FIRST_SEED
                + ": the simulation is too kind");
    }

    private static String find(Mutant mutant) {
        for (long seed : seeds(mutant)) {
            try {
                Simulation.run(SimulationOptions.of(seed, STEPS));
            } catch (SimulationFailure found) {
                return row(mutant, seed, found.rule());
            }
        }
        return tooKind(mutant);
    }

    @Test
    void thePageOfMistakesNamesThemAll() {
        String page = page();
        for (Mutant mutant : Mutant.values()) {
            assertTrue(page.contains("`" + mutant + "`"), () -> "not in MUTANTS.md: " + mutant);
        }
    }

    @Test
    void thereAreMistakesOfManyKinds() {
        assertTrue(Mutant.values().length > 30);
    }
}
