package io.zookit.benchmarks;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the largest size that passes a probe, assuming that all smaller sizes pass too. */
final class CapacitySearch {
    /** Twenty sizes for each power of ten, 10% to 15% apart. */
    private static final List<Integer> STEPS =
            List.of(100, 112, 125, 140, 160, 180, 200, 225, 250, 280, 320, 360, 400, 450, 500, 560, 640, 720, 800, 900);

    private CapacitySearch() {}

    /** A failed probe. Its size is below the requested one if the load failed while it grew. */
    record Failure(int size, String description) {}

    /**
     * The outcome of a search.
     *
     * @param size the largest size that passed, or 0
     * @param beyond the smallest failure, or {@code null} if nothing failed and the size is only a lower bound
     */
    record Result(int size, @Nullable Failure beyond) {}

    /** Tests one size, and returns {@code null} if it passes. */
    interface Probe {
        @Nullable
        Failure test(int size) throws IOException, InterruptedException;
    }

    /** Returns the sizes that a search may test, in ascending order. */
    static List<Integer> sizesUpTo(int max) {
        return Stream.iterate(1L, scale -> scale <= max, scale -> scale * 10)
                .flatMap(scale -> STEPS.stream().map(step -> step * scale / 100))
                .filter(size -> size <= max)
                .map(Math::toIntExact)
                .distinct()
                .toList();
    }

    /** Moves away from {@code first} in doubling strides until one size has passed and one has failed, and then bisects. */
    static Result run(List<Integer> sizes, int first, Probe probe) throws IOException, InterruptedException {
        int passed = -1;
        int failed = sizes.size();
        int next = countBelow(sizes, first);
        Failure beyond = null;
        for (int stride = 1; passed + 1 < failed; stride *= 2) {
            next = Math.max(passed + 1, Math.min(failed - 1, next));
            Failure failure = probe.test(sizes.get(next));
            if (failure == null) {
                passed = next;
            } else {
                beyond = failure;
                failed = countBelow(sizes, failure.size());
            }
            if (beyond == null) {
                next = passed + stride;
            } else if (passed < 0) {
                next = failed - stride;
            } else {
                next = (passed + failed) / 2;
            }
        }
        return new Result(passed < 0 ? 0 : sizes.get(passed), beyond);
    }

    private static int countBelow(List<Integer> sizes, int limit) {
        return (int) sizes.stream().filter(size -> size < limit).count();
    }
}
