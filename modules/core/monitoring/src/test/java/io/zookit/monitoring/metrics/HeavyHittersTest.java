package io.zookit.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.monitoring.metrics.HeavyHitters.Hit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeavyHittersTest {
    private static final int COUNTERS = 20;

    @Test
    void fewKeysAreCountedExactly() {
        HeavyHitters<String> hitters = new HeavyHitters<>(3);
        hitters.add("a", 1);
        hitters.add("b", 5);
        hitters.add("c", 2);
        hitters.add("a", 3);
        assertEquals(List.of(new Hit<>("b", 5), new Hit<>("a", 4), new Hit<>("c", 2)), hitters.hits());
    }

    @Test
    void rareKeysAreNotOverestimated() {
        HeavyHitters<Integer> hitters = new HeavyHitters<>(COUNTERS);
        for (int key = 0; key < 10_000; key++) {
            hitters.add(key, 1);
        }
        assertTrue(hitters.hits().stream().allMatch(hit -> hit.sum() == 1), () -> "" + hitters.hits());
    }

    /** Checks the algorithm's guarantees for skewed key frequencies, in random order. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyHeavyKeyIsReportedAndNoneIsOverestimated(long seed) {
        Random random = new Random(seed);
        HeavyHitters<Integer> hitters = new HeavyHitters<>(COUNTERS);
        Map<Integer, Long> truth = new HashMap<>();
        long total = 0;
        for (int i = 0; i < 20_000; i++) {
            int key = (int) (1 / (random.nextDouble() + 1e-4));
            long weight = 1 + random.nextInt(3);
            hitters.add(key, weight);
            truth.merge(key, weight, Long::sum);
            total += weight;
        }
        Map<Integer, Long> reported = hitters.hits().stream().collect(Collectors.toMap(Hit::key, Hit::sum));
        assertTrue(reported.size() <= COUNTERS);
        reported.forEach((key, sum) ->
                assertTrue(sum <= truth.get(key), () -> "key " + key + ": " + sum + " of " + truth.get(key)));
        long sure = 2 * total / COUNTERS;
        truth.forEach((key, sum) -> assertTrue(
                sum <= sure || reported.getOrDefault(key, 0L) >= sum - sure / 2, () -> "key " + key + ": " + reported));
        assertEquals(1, hitters.hits().get(0).key());
    }
}
