package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TickerTest {
    private final List<Runnable> loop = new ArrayList<>();
    private final List<Long> due = new ArrayList<>();
    private long now;
    private long deadline = Ticker.POLL;
    private long timerMillis = Long.MAX_VALUE;
    private Runnable timerTask = () -> {};
    private int timersSet;

    private final Ticker ticker = new Ticker(loop::add, this::setTimer, () -> now, dueMillis -> {
        due.add(dueMillis);
        return deadline;
    });

    @Test
    void deadlinesWithinAStallWaitForTheNextPassOfTheLoop() {
        ticker.tickBy(Ticker.POLL);
        for (long pass : new long[] {25, 2_000, 4_000, 4_025}) {
            jumpTo(pass);
        }
        assertEquals(List.of(25L, 25L, 2_000L, 4_025L), due);
    }

    @Test
    void aDistantDeadlineTakesTwoTicksAndIsHandledOnTime() {
        deadline = 1_000;
        ticker.tickBy(deadline);
        runUntil(1_000);
        assertEquals(List.of(0L, 1_000L), due);
    }

    @Test
    void aStallDuringAPauseDoesNotMakeTheDeadlineDue() {
        deadline = 1_000;
        ticker.tickBy(deadline);
        jumpTo(1_010);
        assertEquals(List.of(0L), due);
        runUntil(1_035);
        assertEquals(List.of(0L, 1_035L), due);
    }

    @Test
    void anEarlierDeadlineEndsAPauseWithinOneInterval() {
        deadline = 10_000;
        ticker.tickBy(deadline);
        runUntil(5_000);
        ticker.tickBy(5_000);
        runUntil(9_000);
        assertEquals(List.of(5_025L), due);
    }

    @Test
    void laterAndRepeatedDeadlinesDoNotSetTheTimer() {
        ticker.tickBy(1_000);
        ticker.tickBy(1_250);
        assertEquals(1, timersSet);
        ticker.tickBy(Ticker.POLL);
        now = 10;
        ticker.tickBy(Ticker.POLL);
        assertEquals(2, timersSet);
    }

    @Test
    void aReplacedTickDoesNothing() {
        ticker.tickBy(1_000);
        Runnable replaced = timerTask;
        ticker.tickBy(Ticker.POLL);
        replaced.run();
        runUntil(25);
        assertEquals(List.of(25L), due);
    }

    private void setTimer(long delayMillis, Runnable task) {
        timerMillis = now + delayMillis;
        timerTask = task;
        timersSet++;
    }

    private void runUntil(long millis) {
        while (now < millis) {
            jumpTo(now + 1);
        }
    }

    private void jumpTo(long millis) {
        now = millis;
        if (timerMillis <= now) {
            timerMillis = Long.MAX_VALUE;
            timerTask.run();
        }
        loop.forEach(Runnable::run);
        loop.clear();
    }
}
