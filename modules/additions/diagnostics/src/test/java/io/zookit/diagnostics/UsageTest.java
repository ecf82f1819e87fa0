package io.zookit.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.diagnostics.Usage.By;
import io.zookit.diagnostics.Usage.Share;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UsageTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void rareRequestsAreCountedExactlyAndFrequentOnesSampled() {
        // A monotonic clock may be negative.
        long nanos = -1_000 * SECOND;
        AdaptiveSampler sampling = new AdaptiveSampler(1_000, nanos);
        long rare = 0;
        for (int i = 0; i < 1_500; i++, nanos += SECOND / 25) {
            rare += sampling.next(nanos) == 1 ? 1 : 0;
        }
        assertEquals(1_500, rare);
        int chosen = 0;
        long estimated = 0;
        int many = 2_000_000;
        for (int i = 0; i < many; i++, nanos += SECOND / 200_000) {
            int weight = sampling.next(nanos);
            chosen += weight > 0 ? 1 : 0;
            estimated += weight;
        }
        assertTrue(chosen < 2 * 10 * 1_000, "chosen: " + chosen);
        assertTrue(Math.abs(estimated - many) < many / 10, "estimated: " + estimated);
    }

    @Test
    void moderateRatesAreEstimatedFromFewSamples() {
        AdaptiveSampler sampling = new AdaptiveSampler(2_000, 0);
        int chosen = 0;
        long[] estimated = new long[2];
        int requests = 30_000;
        for (int i = 0; i < requests; i++) {
            int weight = sampling.next(i * SECOND / 500);
            chosen += weight > 0 ? 1 : 0;
            estimated[i % 2] += weight;
        }
        assertTrue(chosen < requests / 8, "chosen: " + chosen);
        for (long ofPath : estimated) {
            assertEquals(requests / 2.0, ofPath, requests / 20.0);
        }
    }

    @Test
    void theLastTwoMinutesAreCounted() {
        Usage usage = new Usage(0);
        usage.add(By.PATH, "/a", 120, 12_000);
        usage.add(By.PATH, "/b", 60, 60_000);
        assertTrue(usage.turns(60 * SECOND));
        usage.add(By.PATH, "/b", 120, 0);
        assertEquals(List.of(new Share("/b", 1.5), new Share("/a", 1)), usage.requests(By.PATH, 10, 120 * SECOND));
        assertEquals(List.of(new Share("/b", 500)), usage.bytes(By.PATH, 1, 120 * SECOND));
        assertEquals(List.of(), usage.requests(By.USER, 10, 120 * SECOND));
        assertTrue(usage.turns(120 * SECOND));
        assertEquals(List.of(new Share("/b", 2)), usage.requests(By.PATH, 10, 120 * SECOND));
        assertTrue(usage.turns(1_000 * SECOND));
        assertEquals(List.of(), usage.requests(By.PATH, 10, 1_000 * SECOND));
    }

    @Test
    void sequentialZnodesCountTogether() {
        assertEquals("/locks/x-", UsageSamples.withoutSequence("/locks/x-0000000042"));
        assertEquals("/locks/", UsageSamples.withoutSequence("/locks/0000000042"));
        for (String path : List.of("/", "/a", "/0000000042", "/a/x-000000004a", "/a/x-123")) {
            assertEquals(path, UsageSamples.withoutSequence(path));
        }
    }

    @Test
    void topKKeepsTheLargestValuesAndRenewsThem() {
        TopK<String> greatest = new TopK<>(2);
        greatest.offer("a", 5);
        greatest.offer("b", 1);
        greatest.offer("c", 3);
        greatest.offer("d", 2);
        greatest.offer("none", 0);
        assertEquals(Map.of("a", 5L, "c", 3L), greatest.values());
        greatest.renew(key -> key.equals("a") ? 0 : 1);
        greatest.offer("d", 2);
        assertEquals(Map.of("c", 1L, "d", 2L), greatest.values());
    }
}
