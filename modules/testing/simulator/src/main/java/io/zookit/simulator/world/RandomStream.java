package io.zookit.simulator.world;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * A seeded random stream. Each subsystem has its own named stream, so an extra draw in one does not affect the others,
 * and a seed keeps its behavior when unrelated code changes.
 */
public final class RandomStream {
    private static final long GOLDEN = 0x9e37_79b9_7f4a_7c15L;

    private final long seed;
    private final SplittableRandom random;

    /** Creates the stream for a seed. */
    public RandomStream(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /** Derives an independent stream. The same name always yields the same stream, regardless of earlier draws. */
    public RandomStream named(String name) {
        long mixed = seed;
        for (int i = 0; i < name.length(); i++) {
            mixed = (mixed ^ name.charAt(i)) * GOLDEN;
            mixed ^= mixed >>> 29;
        }
        return new RandomStream(mixed);
    }

    /** Returns true with the given probability in percent. */
    public boolean percent(int times) {
        return times > 0 && random.nextInt(100) < times;
    }

    /** Returns true or false with equal probability. */
    public boolean coin() {
        return random.nextBoolean();
    }

    /** Returns a number from 0 (inclusive) to {@code bound} (exclusive). */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns a number in the range, including both ends. */
    public long between(long least, long most) {
        return least >= most ? least : random.nextLong(least, most + 1);
    }

    /** Returns a random element of a non-empty list. */
    public <T> T of(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** Returns a JDK random generator seeded from this stream. */
    public Random newRandom() {
        return new Random(random.nextLong());
    }

    /** Returns a random long. */
    public long any() {
        return random.nextLong();
    }

    /**
     * Returns a long-tailed duration: usually near the minimum, occasionally far above it.
     *
     * @param least the minimum, in the unit of the result
     * @param usual the most that is added to the minimum in the usual case
     * @param most the maximum
     */
    public long duration(long least, long usual, long most) {
        int kind = random.nextInt(32);
        return kind == 0 ? between(least, most) : between(least, Math.min(most, least + usual));
    }
}
