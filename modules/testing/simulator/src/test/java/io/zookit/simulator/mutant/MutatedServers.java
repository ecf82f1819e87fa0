package io.zookit.simulator.mutant;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/** Runs servers with a mutant that is not in a storage. */
public final class MutatedServers {
    private MutatedServers() {}

    /** The seed that detected a mutant, and the violated invariant. */
    public record Found(long seed, String rule) {}

    /**
     * Searches for the first seed that detects a mutant.
     *
     * @return the seed and the invariant, or {@code null} if no seed detects it
     */
    public static @Nullable Found find(Mutant mutant, List<Long> seeds) {
        return with(mutant, edited -> {
            ToIntBiFunction<long[], Consumer<String>> run = edited.make(MutantSimulationRun.class);
            String[] rule = new String[1];
            for (long seed : seeds) {
                if (run.applyAsInt(new long[] {mutant.ordinal(), seed, 0}, broken -> rule[0] = broken) != 0) {
                    return new Found(seed, rule[0]);
                }
            }
            return null;
        });
    }

    /** Passes the trace of one seed to the listener, followed by the violated invariant. */
    public static void replay(Mutant mutant, long seed, Consumer<String> listener) {
        with(mutant, edited -> {
            ToIntBiFunction<long[], Consumer<String>> run = edited.make(MutantSimulationRun.class);
            return run.applyAsInt(new long[] {mutant.ordinal(), seed, 1}, listener);
        });
    }

    /**
     * Explores executions until one detects a mutant, or replays a known execution.
     *
     * @param execution the shape and the deviations of the execution to replay, or empty to search
     * @param listener receives each step of a replay
     * @return the shape, the deviations and the invariant, or an empty list if there was no violation
     */
    public static List<String> explore(Mutant mutant, List<String> execution, Consumer<String> listener) {
        return with(mutant, edited -> {
            BiFunction<List<String>, Consumer<String>, List<String>> run = edited.make(MutantExplorerRun.class);
            return run.apply(execution, listener);
        });
    }

    /** Runs a scripted scenario with each seed, and returns the violated invariants; an empty string where there is none. */
    public static List<String> runScenario(Mutant mutant, String scenario, long[] seeds) {
        return with(mutant, edited -> {
            BiFunction<String, Long, String> run = edited.make(MutantScenarioRun.class);
            return Arrays.stream(seeds)
                    .mapToObj(seed -> run.apply(scenario, seed))
                    .toList();
        });
    }

    private static <T> T with(Mutant mutant, Function<EditedServer, T> runs) {
        List<Edit> edits = new ArrayList<>(ServerMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(MemberMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(ChangeStreamMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(RecipeMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(KeeperMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(AvailabilityMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(GatewayMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(RepairMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(ScenarioMutants.edits().getOrDefault(mutant, List.of()));
        edits.addAll(MembershipMutants.EDITS.getOrDefault(mutant, List.of()));
        edits.addAll(EarlyCommitMutants.EDITS.getOrDefault(mutant, List.of()));
        edits.addAll(SecretMutants.EDITS.getOrDefault(mutant, List.of()));
        edits.addAll(StrangerMutants.EDITS.getOrDefault(mutant, List.of()));
        if (edits.isEmpty()) {
            throw new IllegalArgumentException("no class is edited for " + mutant);
        }
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        EditedServer edited = new EditedServer(usual, edits);
        thread.setContextClassLoader(edited);
        try {
            return runs.apply(edited);
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
