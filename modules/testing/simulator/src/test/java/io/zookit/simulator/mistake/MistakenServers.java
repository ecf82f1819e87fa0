package io.zookit.simulator.mistake;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/** Runs servers with one of the mistakes that are not in a storage. */
public final class MistakenServers {
    private MistakenServers() {}

    /** Which seed has found a mistake, and by which rule. */
    public record Found(long seed, String rule) {}

    /**
     * Looks for the first seed that finds a mistake.
     *
     * @return the seed and the rule, {@code null} when none of them does
     */
    public static @Nullable Found find(Mutant mutant, List<Long> seeds) {
        return with(mutant, edited -> {
            ToIntBiFunction<long[], Consumer<String>> run = edited.make(MistakenRun.class);
            String[] rule = new String[1];
            for (long seed : seeds) {
                if (run.applyAsInt(new long[] {mutant.ordinal(), seed, 0}, broken -> rule[0] = broken) != 0) {
                    return new Found(seed, rule[0]);
                }
            }
            return null;
        });
    }

    /** Tells all that happens with one seed, and at the end which rule is broken. */
    public static void replay(Mutant mutant, long seed, Consumer<String> listener) {
        with(mutant, edited -> {
            ToIntBiFunction<long[], Consumer<String>> run = edited.make(MistakenRun.class);
            return run.applyAsInt(new long[] {mutant.ordinal(), seed, 1}, listener);
        });
    }

    /**
     * Explores stories until one finds a mistake, or tells one again.
     *
     * @param story the shape and the deviations of a known one, empty to look for one
     * @param listener hears of each step of a known one
     * @return shape, deviations and rule; nothing when no rule was broken
     */
    public static List<String> explore(Mutant mutant, List<String> story, Consumer<String> listener) {
        return with(mutant, edited -> {
            BiFunction<List<String>, Consumer<String>, List<String>> stories = edited.make(MistakenStories.class);
            return stories.apply(story, listener);
        });
    }

    /** Runs a scripted scenario with each seed, and returns the violated invariants; an empty string where there is none. */
    public static List<String> runScenario(Mutant mutant, String scenario, long[] seeds) {
        return with(mutant, edited -> {
            BiFunction<String, Long, String> run = edited.make(MistakenScenario.class);
            return Arrays.stream(seeds)
                    .mapToObj(seed -> run.apply(scenario, seed))
                    .toList();
        });
    }

    private static <T> T with(Mutant mutant, Function<EditedServer, T> runs) {
        List<Edit> edits = new ArrayList<>(ServerMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(MemberMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(ChangeStreamMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(RecipeMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(KeeperMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(AvailabilityMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(GatewayMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(RepairMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(ScenarioMistakes.edits().getOrDefault(mutant, List.of()));
        edits.addAll(MembershipMistakes.EDITS.getOrDefault(mutant, List.of()));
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
