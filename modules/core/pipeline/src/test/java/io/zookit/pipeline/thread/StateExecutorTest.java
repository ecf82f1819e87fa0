package io.zookit.pipeline.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StateExecutorTest {
    /** A field, so that the cycle passed to the constructor can call it. */
    private StateExecutor executor;

    @Test
    void callerRunsWorkInlineWhenTheExecutorIsIdle() {
        AtomicInteger cycles = new AtomicInteger();
        executor = new StateExecutor(cycles::incrementAndGet, task -> {
            throw new AssertionError("no hand-over is needed");
        });
        executor.runInline();
        executor.runInline();
        assertEquals(2, cycles.get());
    }

    @Test
    void workAnnouncedDuringACycleGetsItsOwnCycleWithoutOverlap() {
        AtomicInteger cycles = new AtomicInteger();
        AtomicBoolean inCycle = new AtomicBoolean();
        executor = new StateExecutor(
                () -> {
                    assertFalse(inCycle.getAndSet(true), "two cycles overlap");
                    if (cycles.incrementAndGet() == 1) {
                        executor.runInline();
                        executor.schedule();
                    }
                    inCycle.set(false);
                },
                task -> {
                    throw new AssertionError("the calling thread runs the second cycle");
                });
        executor.runInline();
        assertEquals(2, cycles.get());
    }

    @Test
    void aThreadDoesNotWorkForOthersForEver() {
        ArrayDeque<Runnable> home = new ArrayDeque<>();
        AtomicInteger cyclesLeft = new AtomicInteger(100);
        executor = new StateExecutor(
                () -> {
                    if (cyclesLeft.decrementAndGet() > 0) {
                        executor.schedule();
                    }
                },
                home::add);
        executor.runInline();
        assertTrue(cyclesLeft.get() > 0, "the remaining cycles were handed to the home thread");
        int handOvers = 0;
        while (!home.isEmpty()) {
            home.poll().run();
            handOvers++;
        }
        assertEquals(0, cyclesLeft.get());
        assertTrue(handOvers > 1);
    }

    @Test
    void callerLeavesLongWorkToTheHomeThread() {
        ArrayDeque<Runnable> home = new ArrayDeque<>();
        AtomicInteger cycles = new AtomicInteger();
        executor = new StateExecutor(
                () -> {
                    if (cycles.incrementAndGet() < 10) {
                        executor.schedule();
                    }
                },
                home::add);
        executor.runInlineBriefly();
        assertEquals(2, cycles.get());
        home.remove().run();
        assertEquals(10, cycles.get());
        assertTrue(home.isEmpty());
    }

    @Test
    void onlyTheThreadInACycleIsTheStateThread() {
        List<Boolean> isStateThread = new CopyOnWriteArrayList<>();
        executor = new StateExecutor(
                () -> {
                    isStateThread.add(executor.isStateThread());
                    Thread other = new Thread(() -> isStateThread.add(executor.isStateThread()));
                    other.start();
                    join(other);
                },
                Runnable::run);
        executor.runInline();
        isStateThread.add(executor.isStateThread());
        assertEquals(List.of(true, false, false), isStateThread, "in the cycle, on another thread, after the cycle");
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void nothingAnnouncedByManyThreadsIsLost() throws InterruptedException {
        ConcurrentLinkedQueue<Integer> submitted = new ConcurrentLinkedQueue<>();
        AtomicBoolean inCycle = new AtomicBoolean();
        AtomicInteger done = new AtomicInteger();
        ExecutorService home = Executors.newSingleThreadExecutor();
        executor = new StateExecutor(
                () -> {
                    assertFalse(inCycle.getAndSet(true), "two cycles overlap");
                    while (submitted.poll() != null) {
                        done.incrementAndGet();
                    }
                    inCycle.set(false);
                },
                home);
        int threads = 4;
        int itemsPerThread = 50_000;
        CountDownLatch ended = new CountDownLatch(threads);
        for (int t = 0; t < threads; t++) {
            Runnable notify = t % 2 == 0 ? executor::runInline : executor::schedule;
            Runnable producer = () -> {
                for (int i = 0; i < itemsPerThread; i++) {
                    submitted.add(i);
                    notify.run();
                }
                ended.countDown();
            };
            new Thread(producer).start();
        }
        assertTrue(ended.await(60, TimeUnit.SECONDS));
        home.shutdown();
        assertTrue(home.awaitTermination(60, TimeUnit.SECONDS));
        assertEquals(threads * itemsPerThread, done.get());
    }
}
