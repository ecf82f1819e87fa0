package io.zookit.simulator.explore;

import io.zookit.simulator.check.Violation;
import io.zookit.simulator.explore.Action.Kind;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A bounded model checker. It runs every execution that deviates from a default order of events in a limited number of
 * steps. Executions with fewer deviations run first, so the first failure is a simple one. An execution ends when the
 * ensemble has converged, or in a known state from which nothing new is reachable.
 *
 * <p>The <em>budget</em> of an execution is its allowed number of deviations, crashes and partitions.
 */
public final class Explorer {
    /** More steps than any execution needs to converge. */
    private static final int STEPS_MAX = 1_500;

    private static final int PARTS = 3;
    private static final int SPENT_MAX = 256;

    private final InitialDisks shape;
    private final Bounds bounds;
    private final Fingerprint fingerprint = new Fingerprint();
    /** For each known state, the deviations, crashes and partitions used when it was first reached. */
    private final Map<Long, Integer> known = new HashMap<>();

    /** For each step of each execution, the preceding step and the action. */
    private int[] before = new int[1 << 12];

    private int[] actions = new int[1 << 12];
    private int recorded;
    private final List<Action> dictionary = new ArrayList<>();
    private final Map<Action, Integer> numbers = new HashMap<>();

    /** The pending deviations by deviation count: the preceding step, the action, and the budget used. */
    private final List<IntList> todo = new ArrayList<>();

    private long steps;
    private long executions;

    /** A growable list of ints. */
    private static final class IntList {
        private int[] values = new int[1 << 10];
        private int size;

        void add(int value) {
            if (size == values.length) {
                values = Arrays.copyOf(values, 2 * size);
            }
            values[size++] = value;
        }
    }

    private Explorer(InitialDisks shape, Bounds bounds) {
        this.shape = shape;
        this.bounds = bounds;
        for (int i = 0; i <= bounds.deviations(); i++) {
            todo.add(new IntList());
        }
    }

    /**
     * Runs an exploration.
     *
     * @param shape the initial disk state
     * @param seed determines the order in which deviations are tried if the bounds do not allow all of them
     * @throws ExplorationFailure if an invariant is violated
     */
    public static Exploration explore(InitialDisks shape, Bounds bounds, long seed) {
        return new Explorer(shape, bounds).run(seed);
    }

    /**
     * Replays one execution to its end.
     *
     * @param deviations the deviations as reported by a failure
     * @param listener receives a line for every step
     * @throws io.zookit.simulator.check.Violation if an invariant is violated
     */
    public static void replay(InitialDisks shape, String deviations, Consumer<String> listener) {
        Map<Integer, Action> others = new TreeMap<>();
        for (String deviation : deviations.equals("none") ? new String[0] : deviations.split(",", -1)) {
            int colon = deviation.indexOf(':');
            others.put(Integer.parseInt(deviation.substring(0, colon)), Action.parse(deviation.substring(colon + 1)));
        }
        ModelEnsemble world = new ModelEnsemble(shape, listener);
        for (int step = 0; ; step++) {
            Action usual = usual(world);
            Action next = others.getOrDefault(step, usual);
            if (next == null) {
                return;
            }
            requireEnd(step);
            world.happen(next);
        }
    }

    private static @Nullable Action usual(ModelEnsemble world) {
        ModelActions choices = new ModelActions(world);
        List<Action> usual = choices.usual();
        return usual.isEmpty() ? choices.last() : usual.get(0);
    }

    private static void requireEnd(int step) {
        if (step > STEPS_MAX) {
            throw new Violation("L2", "the servers do not come to rest");
        }
    }

    // ---- the search

    private Exploration run(long seed) {
        runExecution(-1, null, 0, 0, 0);
        RandomStream random = new RandomStream(seed);
        int complete = 0;
        for (int deviations = 1; deviations <= bounds.deviations(); deviations++) {
            if (!tryAll(deviations, random)) {
                break;
            }
            complete = deviations;
        }
        return new Exploration(shape, known.size(), steps, executions, complete);
    }

    /** Tries the pending deviations for one deviation count in random order, and returns whether all were tried. */
    private boolean tryAll(int deviations, RandomStream random) {
        IntList level = todo.get(deviations);
        for (int left = level.size / PARTS; left > 0; left--) {
            if (known.size() >= bounds.statesMax()) {
                return false;
            }
            int chosen = PARTS * random.below(left);
            int[] values = level.values;
            int step = values[chosen];
            Action action = dictionary.get(values[chosen + 1]);
            int spent = values[chosen + 2];
            System.arraycopy(values, PARTS * (left - 1), values, chosen, PARTS);
            runExecution(step, action, deviations, crashes(spent), partitions(spent));
        }
        level.values = new int[0];
        level.size = 0;
        return true;
    }

    /** Runs one execution: replays the path to a step, applies one deviation, then follows the default schedule. */
    private void runExecution(int from, @Nullable Action deviation, int deviations, int crashes, int partitions) {
        executions++;
        List<Action> path = pathTo(from);
        int at = from;
        try {
            ModelEnsemble world = new ModelEnsemble(shape, null);
            ModelActions choices = new ModelActions(world);
            for (Action action : path) {
                steps++;
                world.happen(action);
            }
            Action next = deviation;
            while (true) {
                if (next != null) {
                    steps++;
                    path.add(next);
                    world.happen(next);
                    at = record(at, next);
                    requireEnd(path.size());
                }
                if (isKnown(world, deviations, crashes, partitions)) {
                    return;
                }
                List<Action> usual = choices.usual();
                List<Action> others =
                        choices.deviations(usual, crashes < bounds.crashes(), partitions < bounds.partitions());
                plan(others, at, deviations, crashes, partitions);
                next = usual.isEmpty() ? choices.last() : usual.get(0);
                if (next == null) {
                    return;
                }
            }
        } catch (Violation violation) {
            throw failure(path, violation);
        }
    }

    private List<Action> pathTo(int from) {
        List<Action> path = new ArrayList<>();
        for (int step = from; step >= 0; step = before[step]) {
            path.add(dictionary.get(actions[step]));
        }
        Collections.reverse(path);
        return path;
    }

    private int record(int from, Action action) {
        if (recorded == before.length) {
            before = Arrays.copyOf(before, 2 * recorded);
            actions = Arrays.copyOf(actions, 2 * recorded);
        }
        before[recorded] = from;
        actions[recorded] = number(action);
        return recorded++;
    }

    /**
     * Returns whether the state was already reached by an execution that used no more of the budget than the current
     * execution.
     */
    private boolean isKnown(ModelEnsemble world, int deviations, int crashes, int partitions) {
        long state = world.fingerprint(fingerprint);
        int spent = spent(deviations, crashes, partitions);
        Integer first = known.putIfAbsent(state, spent);
        if (first == null) {
            return false;
        }
        boolean covered =
                deviations(first) <= deviations && crashes(first) <= crashes && partitions(first) <= partitions;
        boolean covers =
                deviations(first) >= deviations && crashes(first) >= crashes && partitions(first) >= partitions;
        if (covers && !covered) {
            known.put(state, spent);
        }
        return covered;
    }

    private static int spent(int deviations, int crashes, int partitions) {
        return (deviations * SPENT_MAX + crashes) * SPENT_MAX + partitions;
    }

    private static int deviations(int spent) {
        return spent / SPENT_MAX / SPENT_MAX;
    }

    private static int crashes(int spent) {
        return spent / SPENT_MAX % SPENT_MAX;
    }

    private static int partitions(int spent) {
        return spent % SPENT_MAX;
    }

    /** Returns the number of an action. Actions are numbered in order of first appearance. */
    private int number(Action action) {
        Integer there = numbers.putIfAbsent(action, dictionary.size());
        if (there != null) {
            return there;
        }
        dictionary.add(action);
        return dictionary.size() - 1;
    }

    private void plan(List<Action> others, int at, int deviations, int crashes, int partitions) {
        if (deviations == bounds.deviations()) {
            return;
        }
        IntList next = todo.get(deviations + 1);
        for (Action other : others) {
            int spentCrashes = crashes + (other.kind() == Kind.CRASH ? 1 : 0);
            int spentPartitions = partitions + (other.kind() == Kind.ISOLATE ? 1 : 0);
            next.add(at);
            next.add(number(other));
            next.add(spent(0, spentCrashes, spentPartitions));
        }
    }

    // ---- failure reports

    private ExplorationFailure failure(List<Action> path, Violation violation) {
        List<String> transcript = new ArrayList<>();
        StringBuilder deviations = new StringBuilder();
        try {
            ModelEnsemble world = new ModelEnsemble(shape, transcript::add);
            for (int step = 0; step < path.size(); step++) {
                Action action = path.get(step);
                if (!action.equals(usual(world))) {
                    deviations
                            .append(deviations.isEmpty() ? "" : ",")
                            .append(step)
                            .append(':')
                            .append(action);
                    transcript.add("-- instead of " + usual(world) + ":");
                }
                world.happen(action);
            }
        } catch (Violation again) {
            transcript.add("-- " + again.getMessage());
        }
        String named = deviations.isEmpty() ? "none" : deviations.toString();
        return new ExplorationFailure(shape, named, path.size(), transcript, violation);
    }
}
