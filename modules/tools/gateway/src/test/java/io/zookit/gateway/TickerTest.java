package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TickerTest {
    private long now;

    @Test
    void deadlinesWithinAStallWaitForTheNextPassOfTheLoop() {
        List<Runnable> loop = new ArrayList<>();
        List<Long> due = new ArrayList<>();
        Ticker ticker = new Ticker(loop::add, () -> now, due::add);
        for (long pass : new long[] {25, 2_000, 4_000, 4_025}) {
            for (; now < pass; now += Ticker.INTERVAL_MILLIS) {
                ticker.run();
            }
            loop.forEach(Runnable::run);
            loop.clear();
        }
        assertEquals(List.of(25L, 25L, 2_000L, 4_025L), due);
    }
}
