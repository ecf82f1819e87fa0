package io.zookit.growth;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The program that runs with {@link StepAgent}. For each task, it prints the name and the steps at two sizes. */
final class Measurement {
    static final int SMALL_SIZE = 2_000;
    static final int LARGE_SIZE = 10 * SMALL_SIZE;

    /** Tasks whose quadratic work is hidden in the collections of the JDK. */
    static final Map<String, IntFunction<Runnable>> CONTROLS = new TreeMap<>(Map.of(
            "shifting-a-list", Measurement::shiftList,
            "searching-a-list", Measurement::searchList,
            "probing-a-set", Measurement::probeSet));

    /** Loads the classes of a task, which takes steps too. */
    private static final int WARM_UP_SIZE = 200;

    private Measurement() {}

    public static void main(String[] arguments) {
        CONTROLS.forEach(Measurement::measure);
        for (LoadTermination ending : LoadTermination.values()) {
            measure(ending.name(), ending::prepare);
        }
    }

    private static void measure(String name, IntFunction<Runnable> task) {
        task.apply(WARM_UP_SIZE).run();
        long small = StepCounter.count(task.apply(SMALL_SIZE));
        long large = StepCounter.count(task.apply(LARGE_SIZE));
        System.out.println(name + " " + small + " " + large);
    }

    private static List<Integer> numbers(int size) {
        return new ArrayList<>(IntStream.range(0, size / 10).boxed().toList());
    }

    private static Runnable shiftList(int size) {
        List<Integer> list = numbers(size);
        return () -> {
            while (!list.isEmpty()) {
                list.remove(0);
            }
        };
    }

    private static Runnable searchList(int size) {
        List<Integer> list = numbers(size);
        return () -> new HashSet<>(list).removeAll(list);
    }

    /** An immutable set has open addressing, and these numbers have the same hash. */
    private static Runnable probeSet(int size) {
        List<Long> colliding = numbers(size).stream()
                .map(number -> (long) number << Integer.SIZE | number)
                .toList();
        return () -> Set.copyOf(colliding);
    }
}
