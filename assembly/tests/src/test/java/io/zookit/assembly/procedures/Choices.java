package io.zookit.assembly.procedures;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/** The random choices of a generator. */
final class Choices {
    private final Random random;

    Choices(long seed) {
        // The first values of Random are similar for consecutive seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    <T> List<T> shuffled(Collection<T> values) {
        List<T> order = new ArrayList<>(values);
        Collections.shuffle(order, random);
        return order;
    }

    Set<Procedure.Option> options() {
        Set<Procedure.Option> options = EnumSet.allOf(Procedure.Option.class);
        options.removeIf(option -> !oneIn(option == Procedure.Option.QUORUM_TLS ? 5 : 2));
        return options;
    }
}
